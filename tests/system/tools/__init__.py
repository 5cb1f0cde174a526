"""System tests of leasehold-admin, and of people's own SQL."""
