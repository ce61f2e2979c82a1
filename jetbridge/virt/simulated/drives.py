"""The checks that are made when QEMU opens a guest's volumes and CDs."""

from __future__ import annotations

import os
from collections.abc import Mapping

from jetbridge.virt.simulated.guest import as_text, child_attribute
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


def check_hot_plug(device_xml: str) -> None:
    for bus in (target.get("bus") for target in parse_xml(device_xml).findall("target")):
        if bus in ("sata", "ide"):
            raise Refused(f"Operation not supported: disk bus '{bus}' cannot be hotplugged.")


def with_medium(xml: str, disk_xml: str) -> str:
    """Return the domain with the source of this ``<disk>`` in its CD drive of the same target."""
    root, disk = parse_xml(xml), parse_xml(disk_xml)
    target = child_attribute(disk, "target", "dev")
    for drive in root.findall("devices/disk[@device='cdrom']"):
        if child_attribute(drive, "target", "dev") == target:
            if (file := child_attribute(disk, "source", "file")) and not os.path.exists(file):
                raise Refused(f"Cannot access storage file '{file}': No such file or directory")
            for source in drive.findall("source"):
                drive.remove(source)
            drive.extend(disk.findall("source"))
            return as_text(root)
    raise Refused(f"internal error: disk '{target}' not found")


def _writable_raw_files(xml: str) -> list[str]:
    disks = (
        disk for disk in parse_xml(xml).findall("devices/disk/driver[@type='raw']/..") if disk.find("readonly") is None
    )
    return [str(source.get("file")) for disk in disks for source in disk.findall("source[@file]")]
