"""The embedded Network API."""
