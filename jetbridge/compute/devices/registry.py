"""The device kinds, in the order in which they are prepared."""

from __future__ import annotations

from jetbridge.compute.devices.accelerator.driver import AcceleratorDriver
from jetbridge.compute.devices.pci.driver import PciDriver
from jetbridge.compute.devices.port.driver import PortDriver
from jetbridge.compute.devices.vgpu.driver import VgpuDriver

# Ports come last: they use a function that an earlier driver provides.
DRIVERS = (PciDriver, VgpuDriver, AcceleratorDriver, PortDriver)
