"""DNS servers, kea-dhcp-ddns, and clients with names, for the tests and benches of DNS updates."""
