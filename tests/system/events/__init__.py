"""Cases about durable lease events and their subscribers."""
