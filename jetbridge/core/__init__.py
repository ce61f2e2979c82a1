"""Jetbridge as a library: read a host, fit a flavor, claim its devices, and get their ``<hostdev>`` elements.

It is a front on the functions that the service runs, and stands in only for its database and Placement. The names in
``__all__`` are public, with their attributes and methods. The modules are not. See docs/how-to/core-library.md.
"""

from jetbridge.core.host import Host
from jetbridge.core.readers import describe_host, load_host, read_host
from jetbridge.core.values import Device, Fit, Flavor, Pool, Refusal
from jetbridge.errors import JetbridgeError

__all__ = [
    "Device",
    "Fit",
    "Flavor",
    "Host",
    "JetbridgeError",
    "Pool",
    "Refusal",
    "describe_host",
    "load_host",
    "read_host",
]
