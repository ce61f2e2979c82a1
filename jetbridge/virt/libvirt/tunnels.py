"""Finds the bridge and tap device of a guest's NIC in libvirt's live XML."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import asdict
from functools import partial

from jetbridge.errors import Conflict, DomainNotFound
from jetbridge.virt import arp_probe, guest_link
from jetbridge.virt.guest import parse_domain
from jetbridge.virt.guest_link import NET, GuestLink
from jetbridge.virt.helper import Helper
from jetbridge.virt.libvirt.session import Session
from jetbridge.virt.tunnels import Connect, Tunnels


class LibvirtTunnels(Tunnels):
    def __init__(self, session: Session, helper: Helper | None) -> None:
        self._session = session
        self._helper = helper

    def find_address(self, domain: str, mac: str, last: str | None) -> str | None:
        # OSError: the agent has neither root nor a helper, or the guest has just stopped.
        with suppress(DomainNotFound, OSError):
            if (link := self._link(domain, mac)) is None:
                return None
            if self._helper is None:
                return arp_probe.find_address(link, last or "")
            found: str | None = self._helper.call("find_guest_address", **asdict(link), last=last or "")
            return found
        return None

    def _connector(self, domain: str, mac: str) -> Connect:
        if (link := self._link(domain, mac)) is None:
            raise Conflict(
                f"The guest is not running, or its port {mac} is not on a Linux bridge. A tunnel needs both."
            )
        return partial(guest_link.connect, link)

    def _link(self, domain: str, mac: str) -> GuestLink | None:
        xml = self._session.call(
            "domain_xml", lambda virt: virt.lookupByName(domain).XMLDesc(0), subject=domain, repeatable=True
        )
        for nic in parse_domain(xml).interfaces:
            if nic.mac == mac and nic.bridge and nic.tap and (NET / nic.bridge / "brif" / nic.tap).exists():
                return GuestLink(nic.bridge, nic.tap, mac)
        return None
