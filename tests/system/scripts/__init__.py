"""The libraries run_script and legal_log."""
