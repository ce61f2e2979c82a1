"""The demo: boots servers with alias passthrough, PCI in Placement, a vGPU and Cyborg on a simulated fleet."""
