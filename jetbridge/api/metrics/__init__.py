"""Prometheus metrics. They are read from the database, so one API process reports for all services."""
