"""Jetbridge gets a GPU, or any PCI device, into a virtual machine."""

try:
    from jetbridge.build_version import VERSION
except ModuleNotFoundError:  # a checkout that was never installed
    VERSION = "0.2+unknown"

__version__: str = VERSION
