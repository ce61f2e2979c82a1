"""Jetbridge gets a GPU, or any PCI device, into a virtual machine."""

import sys

from jetbridge.moved import MovedModules

__version__ = "0.1.0"

sys.meta_path.append(MovedModules())
