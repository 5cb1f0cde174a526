"""Cases about the configuration in the database (docs/cluster-configuration.md)."""
