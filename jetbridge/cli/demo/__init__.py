"""The demo: boots a server of each device model on a simulated fleet."""

from jetbridge.moved import former_names

__getattr__ = former_names(__name__)
