"""Cases about packet-hook."""
