"""Cases about the library `limits`."""
