"""The checks that are made when QEMU opens a guest's volume files."""

from __future__ import annotations

import os
from collections.abc import Mapping

from jetbridge.virt.simulated.rules import Refused
from jetbridge.virt.simulated.state import Domain
from jetbridge.virt.xml import parse_xml


def check_drives(xml: str, name: str, domains: Mapping[str, Domain]) -> None:
    """Refuse a missing file, and one that another running guest has locked for writing."""
    others = (each.live_xml for each in domains.values() if each.live_xml and each.name != name)
    files = _writable_raw_files(xml)
    locked = {file for other in others for file in _writable_raw_files(other)} if files else ()
    for file in files:
        if not os.path.exists(file):
            raise Refused(f"Cannot access storage file '{file}': No such file or directory")
        if file in locked:
            raise Refused(f'internal error: Failed to get "write" lock. Is another process using the image [{file}]?')


def _writable_raw_files(xml: str) -> list[str]:
    disks = (
        disk for disk in parse_xml(xml).findall("devices/disk/driver[@type='raw']/..") if disk.find("readonly") is None
    )
    return [str(source.get("file")) for disk in disks for source in disk.findall("source[@file]")]
