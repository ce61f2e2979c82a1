"""Jetbridge's own API at /jetbridge/v1, used by the CLI and the console."""
