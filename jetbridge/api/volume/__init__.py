"""The embedded Block Storage API."""
