"""The hypervisor layer: reads node-device XML and writes domain XML."""
