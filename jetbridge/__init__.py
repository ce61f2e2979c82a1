"""Jetbridge gets a GPU, or any PCI device, into a virtual machine."""

import sys

from jetbridge.moved import MovedModules, RenamedNames

try:
    from jetbridge.build_version import VERSION
except ModuleNotFoundError:  # a checkout that was never installed
    VERSION = "0.2+unknown"

__version__: str = VERSION

sys.meta_path.append(MovedModules())
sys.meta_path.insert(0, RenamedNames())
