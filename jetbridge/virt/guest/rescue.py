"""Gives a rescue system's XML the disks of its server's definition. Pure.

This XML is only ever started, never defined. So whatever stops the rescue system, the domain is the server's again.

A rescue image often has the same file system UUIDs and labels as the server's disk, and Linux would mount either as its
root. The server's disks are therefore plugged in only after it has booted, on a SCSI controller of their own.
"""

from __future__ import annotations

import re
from copy import deepcopy
from itertools import count

from lxml import etree

from jetbridge.model.block_device import drive_letters
from jetbridge.virt.guest import mapping
from jetbridge.virt.guest.volumes import VIRTIO_SCSI
from jetbridge.virt.storage import HostPath
from jetbridge.virt.xml import Element

_IMAGE_ALIAS, _CONTROLLER_ALIAS = "ua-rescue-image-", "ua-rescue-disks"
_CONFIG_DRIVES = ("config-drive.iso", "disk.config")
_SCSI_DRIVER_OPTIONS = ("name", "type", "cache", "io", "discard", "detect_zeroes", "error_policy")


def rescue_xml(generated: str, defined: str, image_id: str, *, keep_buses: bool) -> str:
    """Return the XML to start. ``generated`` is the rescue system alone, and ``defined`` the server's definition.

    With ``keep_buses``, the server's drives are there from the start, on the buses that it has drivers for.
    """
    domain, server = mapping.read(generated), mapping.read(defined)
    devices = domain.findall("devices")[0]
    # The server's TPM state must not change. An empty TPM would replace it, because libvirt keeps one per domain.
    _remove(domain, "devices/tpm", "os/boot", "devices/*/boot")
    own = devices.findall("disk")
    _rename(own, taken={_target(each) for each in _drives(server)})
    etree.SubElement(own[0], "boot", order="1")
    _remove(own[0], "alias")
    etree.SubElement(own[0], "alias", name=_IMAGE_ALIAS + image_id)
    if keep_buses:
        _add_in_place(devices, server)
        return mapping.to_text(domain)
    index = 1 + max((int(each.get("index", "0")) for each in devices.findall("controller[@type='scsi']")), default=-1)
    controller = etree.SubElement(devices, "controller", type="scsi", index=str(index), model=VIRTIO_SCSI)
    etree.SubElement(controller, "alias", name=_CONTROLLER_ALIAS)
    # A kernel that is given /dev/vda cannot mistake a SCSI disk for it.
    if re.search(r"(^| )root=/dev/vda", domain.findtext("os/cmdline") or ""):
        devices.extend(_on_scsi(server, str(index)))
    return mapping.to_text(domain)


def missing_disks(live: str, defined: str) -> list[str]:
    """Return the XML of the server's disks that the running rescue system has yet to get."""
    domain = mapping.read(live)
    present = {_target(each) for each in domain.findall("devices/disk")}
    return [
        mapping.to_text(disk)
        for controller in domain.findall(f"devices/controller/alias[@name='{_CONTROLLER_ALIAS}']/..")
        for disk in _on_scsi(mapping.read(defined), controller.get("index", "0"))
        if _target(disk) not in present
    ]


def rescue_image_of(xml: str) -> str | None:
    """Return the ID of the image if this is a rescue system's XML."""
    names = (alias.get("name", "") for alias in mapping.read(xml).findall("devices/disk/alias"))
    return next((name.removeprefix(_IMAGE_ALIAS) for name in names if name.startswith(_IMAGE_ALIAS)), None)


def _drives(server: Element) -> list[Element]:
    """Copy the server's drives. Its config drive stays out: the rescue system would run the user data."""
    drives = [deepcopy(each) for each in server.findall("devices/disk") if _file(each).name not in _CONFIG_DRIVES]
    for drive in drives:
        _remove(drive, "boot", "address[@type='pci']")
    return drives


def _add_in_place(devices: Element, server: Element) -> None:
    for controller in map(deepcopy, server.findall("devices/controller[@type='scsi']")):
        _remove(controller, "address")
        _remove(devices, f"controller[@type='scsi'][@index='{controller.get('index')}']")
        devices.append(controller)
    devices.extend(_drives(server))


def _on_scsi(server: Element, controller: str) -> list[Element]:
    """Return the server's disks for this controller. They keep libvirt's names, which say what slot a volume has."""
    disks = [each for each in _drives(server) if each.get("device") != "cdrom"]
    for number, disk in enumerate(disks):
        name = _target(disk)
        _remove(disk, "address", "target", "driver/*")
        disk.attrib.pop("model", "")
        for driver in disk.findall("driver"):
            for option in set(driver.keys()).difference(_SCSI_DRIVER_OPTIONS):
                del driver.attrib[option]
        etree.SubElement(disk, "target", dev=name, bus="scsi")
        etree.SubElement(disk, "address", type="drive", controller=controller, bus="0", target=str(number), unit="0")
        if disk.find("serial") is None and disk.get("device") != "lun":
            etree.SubElement(disk, "serial").text = re.sub(r"[^A-Za-z0-9_-]", "_", _file(disk).stem)[:20] or name
    return disks


def _rename(drives: list[Element], taken: set[str]) -> None:
    for target in (each for drive in drives for each in drive.findall("target")):
        prefix = target.get("dev", "")[:2]
        name = next(name for index in count() if (name := prefix + drive_letters(index)) not in taken)
        target.set("dev", name)
        taken.add(name)


def _target(disk: Element) -> str:
    return next((target.get("dev", "") for target in disk.findall("target")), "")


def _file(disk: Element) -> HostPath:
    return HostPath(next((source.get("file", "") for source in disk.findall("source")), ""))


def _remove(parent: Element, *paths: str) -> None:
    for element in [each for path in paths for each in parent.findall(path)]:
        next(element.iterancestors()).remove(element)
