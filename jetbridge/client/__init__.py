"""The client of Jetbridge's API."""
