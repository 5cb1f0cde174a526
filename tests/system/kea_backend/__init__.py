"""The import of Kea's configuration database."""
