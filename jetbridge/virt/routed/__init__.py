"""Enforces the routed network on this machine. Apart from ``lan``, it needs root."""
