"""The commands with which admins manage an installation through its API."""
