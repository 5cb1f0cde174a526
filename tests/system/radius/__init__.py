"""Cases about RADIUS."""
