"""The demo: boots servers with alias passthrough, PCI in Placement, a vGPU and Cyborg on a simulated fleet."""

from jetbridge.moved import former_names

__getattr__ = former_names(__name__)
