"""The embedded Identity API."""
