"""The libvirt implementation of the hypervisor interface."""

from jetbridge.virt.libvirt.connection import LibvirtConnection
from jetbridge.virt.libvirt.files import LocalHostFiles

__all__ = ["LibvirtConnection", "LocalHostFiles"]
