"""The embedded Identity API."""

from jetbridge.moved import former_names

__getattr__ = former_names(__name__)
