"""Addresses that belong to the cluster, the work that their holders share, and the list of relays."""
