"""Defines the network filter that restricts a guest to its own MAC and IPv4 address.

libvirt's ``clean-traffic`` would let a guest act as a DHCP server, and would block IPv6.
"""

from __future__ import annotations

from typing import Any

from jetbridge.virt.guest.nics import ANTI_SPOOFING

FIX = "For the anti-spoofing filter, install libvirt's nwfilter driver and ebtables, or set [libvirt]anti_spoofing = false"

_RULES = (
    ("drop", "<ip protocol='udp' srcportstart='67' dstportstart='68'/>"),  # DHCP offers
    ("accept", "<ip srcmacaddr='$MAC' srcipaddr='$IP'/>"),
    ("accept", "<ip srcmacaddr='$MAC' srcipaddr='0.0.0.0' protocol='udp' srcportstart='68' dstportstart='67'/>"),
    ("accept", "<arp srcmacaddr='$MAC' arpsrcmacaddr='$MAC' arpsrcipaddr='$IP'/>"),
    ("accept", "<arp srcmacaddr='$MAC' arpsrcmacaddr='$MAC' arpsrcipaddr='0.0.0.0'/>"),  # probes for duplicates
    ("drop", "<ipv6 protocol='icmpv6' type='134'/>"),  # router advertisements
    ("accept", "<mac srcmacaddr='$MAC' protocolid='ipv6'/>"),
    ("drop", "<mac/>"),  # including VLAN tags, which would hide a packet from the rules above
)
_XML = "".join(
    (
        f"<filter name='{ANTI_SPOOFING}' chain='root'><uuid>7c1f0c5e-5b0d-4f57-9d3a-6a2f8e41b7c9</uuid>",
        *(
            f"<rule action='{action}' direction='out' priority='{100 + index}'>{match}</rule>"
            for index, (action, match) in enumerate(_RULES)
        ),
        "</filter>",
    )
)


def provide_filter(virt: Any, xml: str) -> None:
    """Define the filter if the domain or device refers to it, and libvirt does not have it."""
    if ANTI_SPOOFING in xml and ANTI_SPOOFING not in virt.listNWFilters():
        virt.nwfilterDefineXML(_XML)
