"""The simulated hypervisor. It presents a fleet file's hardware and runs no real guests."""

from jetbridge.virt.simulated.connection import SimulatedConnection, check_fleet_host, open_fleet_host
from jetbridge.virt.simulated.sysfs import SimulatedHostFiles

__all__ = ["SimulatedConnection", "SimulatedHostFiles", "check_fleet_host", "open_fleet_host"]
