"""Jetbridge gets a GPU, or any PCI device, into a virtual machine."""

import sys

from jetbridge.moved import MovedModules, RenamedNames

try:
    from jetbridge.build_version import VERSION
except ModuleNotFoundError:  # a checkout that was never installed
    VERSION = "0.2+unknown"

__version__: str = VERSION

# These come first. Otherwise Python would load the modules of a moved package a second time, under their old paths.
sys.meta_path[:0] = [MovedModules(), RenamedNames()]
