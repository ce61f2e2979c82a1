"""The guest's XML: declarations that build and parse it, and the translation from a server."""

from jetbridge.virt.guest.address import read_address
from jetbridge.virt.guest.document import build_domain, hostdevs_of, mdevs_of, parse_domain, uses_nvram
from jetbridge.virt.guest.nics import GuestNic, attached_xml, host_backed_paths
from jetbridge.virt.guest.options import GuestOptions
from jetbridge.virt.guest.spec import GuestSpec, HostAddress, MdevHostdev, PciHostdev
from jetbridge.virt.guest.translate import GuestDevices, Translation, guest_spec
from jetbridge.virt.storage import GuestFiles

__all__ = [
    "GuestDevices",
    "GuestFiles",
    "GuestNic",
    "GuestOptions",
    "GuestSpec",
    "HostAddress",
    "MdevHostdev",
    "PciHostdev",
    "Translation",
    "attached_xml",
    "build_domain",
    "guest_spec",
    "host_backed_paths",
    "hostdevs_of",
    "mdevs_of",
    "parse_domain",
    "read_address",
    "uses_nvram",
]
