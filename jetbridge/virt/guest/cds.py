"""The CD drives that a server's owner fills, in a new definition and in an existing domain."""

from __future__ import annotations

import re
from collections.abc import Collection
from copy import deepcopy
from dataclasses import dataclass

from jetbridge.virt.guest import mapping
from jetbridge.virt.guest.spec import Disk
from jetbridge.virt.storage import CD_FILE, OWN_ISO, HostPath
from jetbridge.virt.xml import Element

ALIAS = "ua-cd-"
_DRIVES = "devices/disk[@device='cdrom']"


@dataclass(frozen=True)
class GuestCds:
    """``paths`` has the file in each drive, or None. ``installer`` is as for ``model.cds.Cds``."""

    paths: tuple[HostPath | None, ...] = ()
    installer: bool = False


NO_DRIVES = GuestCds()


def cd_drive(number: int, path: HostPath | None, bus: str, taken: Collection[str]) -> Disk:
    """Build a drive whose name does not depend on the other drives, so that adding it moves none of them.

    ``sde`` and ``sdf`` are the last two ports of q35's own SATA controller. An IDE bus may be full.
    """
    on_ide = f"hd{'cd'[number]}"
    if bus == "ide" and on_ide in taken:
        bus = "sata"
    target = on_ide if bus == "ide" else f"sd{'ef'[number]}"
    return Disk(
        device="cdrom",
        path=str(path) if path else None,
        target=target,
        bus=bus,
        read_only=True,
        alias=f"{ALIAS}{number}",
    )


def is_own_drive(device: Element) -> bool:
    return any(alias.get("name", "").startswith(ALIAS) for alias in device.findall("alias"))


def needs_no_report(device: Element, folder: HostPath | None) -> bool:
    """Return whether this is one of our drives, with one of our CDs or none.

    A drive of an earlier release has libvirt's own alias until its guest stops.
    """
    if device.get("device") != "cdrom":
        return False
    is_running = any(not alias.get("name", "").startswith("ua-") for alias in device.findall("alias"))
    if (file := _file(device)) is None:
        is_empty = all(dict(source.items()).keys() <= {"index"} for source in device.findall("source"))
        return is_empty and (is_running or is_own_drive(device))
    is_ours = re.fullmatch(CD_FILE, file.name) or (file.name == OWN_ISO and is_own_drive(device))
    return file.parent == folder and bool(is_ours)


def media_of(domain_xml: str) -> dict[int, HostPath | None]:
    """Return the file in each of our drives in a definition."""
    return {number: _file(drive) for number, drive in _drives(mapping.read(domain_xml)).items()}


def files_in(domain_xml: str) -> set[HostPath]:
    return set(filter(None, map(_file, mapping.read(domain_xml).findall(_DRIVES))))


def with_media(defined_xml: str, paths: Collection[HostPath | None]) -> str:
    """Return the definition with these files in the drives that it has."""
    root = mapping.read(defined_xml)
    drives = _drives(root)
    for number, path in enumerate(paths):
        if (drive := drives.get(number)) is not None:
            _set_file(drive, path)
            if not is_own_drive(drive):
                drive.append(mapping.read(f"<alias name='{ALIAS}{number}'/>"))
    return mapping.to_text(root)


def live_changes(live_xml: str, defined_xml: str) -> list[str]:
    """Return each ``<disk>`` that gives a drive of the running guest the medium that its definition has."""
    live = {_target(each): each for each in mapping.read(live_xml).findall(_DRIVES)}
    changes = []
    for drive in _drives(mapping.read(defined_xml)).values():
        if (running := live.get(_target(drive))) is not None and _file(running) != _file(drive):
            changed = deepcopy(running)
            _set_file(changed, _file(drive))
            changes.append(mapping.to_text(changed))
    return changes


def targets_of(domain_xml: str) -> set[str]:
    return {_target(each) for each in mapping.read(domain_xml).findall("devices/disk")}


def _drives(root: Element) -> dict[int, Element]:
    found = {}
    for drive in root.findall(_DRIVES):
        names = [alias.get("name", "").removeprefix(ALIAS) for alias in drive.findall("alias")]
        if is_own_drive(drive) and names[0].isdecimal():
            found[int(names[0])] = drive
        elif (file := _file(drive)) is not None and file.name == OWN_ISO:
            found.setdefault(0, drive)
    return found


def _target(disk: Element) -> str:
    return next((target.get("dev", "") for target in disk.findall("target")), "")


def _file(drive: Element) -> HostPath | None:
    return next((HostPath(str(source.get("file"))) for source in drive.findall("source[@file]")), None)


def _set_file(drive: Element, path: HostPath | None) -> None:
    for element in (*drive.findall("source"), *drive.findall("backingStore"), *drive.findall("driver")):
        drive.remove(element)
    # libvirt forgets the format of an empty drive, and a medium must never be probed.
    drive.append(mapping.read("<driver name='qemu' type='raw'/>"))
    for target in drive.findall("target[@tray]"):
        del target.attrib["tray"]
    if path is not None:
        drive.append(source := mapping.read("<source/>"))
        source.set("file", str(path))
