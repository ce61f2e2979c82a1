"""PCI devices, vGPUs and accelerators."""
