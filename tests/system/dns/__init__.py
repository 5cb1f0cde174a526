"""Cases about DNS updates. Their servers and clients are in lab/dns."""
