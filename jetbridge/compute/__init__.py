"""The compute agent: a host's inventory, claims and guests."""
