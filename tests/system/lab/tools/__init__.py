"""Small programs that the cases run inside a namespace."""
