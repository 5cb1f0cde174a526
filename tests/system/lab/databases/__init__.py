"""The database servers of a lab."""
