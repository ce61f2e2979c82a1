"""Finds what was added to a domain by hand, and carries added devices over to regenerated XML."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass
from itertools import product
from string import ascii_lowercase

from jetbridge.model.guests.load import PORT
from jetbridge.virt.guest import cds, mapping
from jetbridge.virt.guest.definition import folder_of
from jetbridge.virt.guest.document import hostdevs_of, mdevs_of
from jetbridge.virt.guest.volumes import volume_of
from jetbridge.virt.shares import LAUNCHERS
from jetbridge.virt.storage import HostPath
from jetbridge.virt.xml import Element

_ROOT_DISKS = ("root.qcow2", "disk")
_OUR_DISKS = (*_ROOT_DISKS, "config-drive.iso", "disk.config", "ephemeral.qcow2", "swap.qcow2", "cdrom.iso")
_NEVER_GENERATED = ("sound", "redirdev", "smartcard", "shmem", "vsock", "parallel", "hub")
_OUR_CHANNELS = ("org.qemu.guest_agent.0", PORT)
# libvirt fills these in by itself, some only at the first start or after an upgrade.
_ADDED_BY_LIBVIRT = ("address", "alias", "backingStore", "loader", "nvram", "firmware", "profile", "active_pcr_banks")
_SINGLE_DEVICES = ("controller", "audio", "emulator")
_DEVICES_ADDED_BY_LIBVIRT = (*_SINGLE_DEVICES, "console")
# A port that is attached again can have another binding.
_SET_BY_BINDING = ("mac", "source", "target", "virtualport", "vlan", "mtu", "filterref")
# By a detach or a release.
_REMOVED_BY_JETBRIDGE = ("interface", "hostdev", "disk", "cputune", "memoryBacking", "numatune")


@dataclass(frozen=True)
class Edit:
    """One element that Jetbridge did not write.

    ``kept`` means that it stays in a new definition on the same host. ``blocks`` means that it holds data that would be
    lost together with the guest folder.
    """

    text: str
    element: Element
    kept: bool = False
    blocks: bool = False
    replaces_root: bool = False


def manual_edits(xml: str, generated: str | None, assigned: Collection[str]) -> list[Edit]:
    """List the edits in a domain's XML.

    ``generated`` is the definition as Jetbridge left it. Without it, only added devices can be found.
    ``assigned`` holds the server's MAC addresses, PCI addresses and mdev UUIDs.
    """
    root, folder = mapping.read(xml), folder_of(xml)
    generated_root = mapping.read(generated or "<domain/>")
    unchanged = {_canonical(each) for each in _elements(generated_root)}
    originals = {_identity(each): each for each in generated_root.findall("devices/*")}
    our_device_ids = set(assigned)
    if generated:
        our_device_ids.update(hostdevs_of(generated), mdevs_of(generated))

    edits = []
    for element in _elements(root):
        if cds.needs_no_report(element, folder):
            continue
        if _is_portable(element, folder):
            edits.append(_added_device(root, element, folder))
            continue
        device_id = _assigned_device_id(element)
        if device_id in our_device_ids:
            for tag in _changed_parts(element, originals.get(_identity(element))):
                edits.append(Edit(f"the changed element <{tag}> of {element.tag} {device_id}", element))
        elif device_id is not None:  # a NIC or host device that Jetbridge did not assign
            edits.append(Edit(f"{element.tag} {device_id}", element))
        elif generated and _canonical(element) not in unchanged:
            edits.append(Edit(f"the changed element <{_tag(element)}>", element))
    edits += _changed_settings(root, originals)

    removed = Counter(map(_tag, _elements(generated_root))) - Counter(map(_tag, _elements(root)))
    edits += [Edit(f"an edit that removes <{tag}>", root) for tag in removed if tag not in _REMOVED_BY_JETBRIDGE]
    return edits


def _added_device(root: Element, device: Element, folder: HostPath | None) -> Edit:
    """Describe a portable device. If the guest's own root disk is gone, the first disk has taken its place."""
    disks = root.findall("devices/disk[@device='disk']")
    has_own_root = any(_source(disk) == f"{folder}/{name}" for disk in disks for name in _ROOT_DISKS)
    replaces_root = not has_own_root and device in disks[:1]
    in_guest_folder = folder is not None and HostPath(_source(device)).is_relative_to(folder)
    return Edit(
        _describe(device), device, kept=True, blocks=in_guest_folder or replaces_root, replaces_root=replaces_root
    )


def _changed_settings(root: Element, originals: Mapping[tuple[object, ...], Element]) -> Iterator[Edit]:
    """Yield the edits of volumes, and of the devices that libvirt adds.

    Such devices also appear later, so only those that the generated definition has can be compared.
    """
    for device in root.findall("devices/*"):
        volume = volume_of(device)
        if not volume and device.tag not in _SINGLE_DEVICES:
            continue
        original = originals.get(_identity(device))
        if original is None or device.get("type") == "pci":
            continue
        if _settings(device) != _settings(original):
            yield Edit(f"the changed element <{device.tag}> {volume or ''}".strip(), device)


def _tag(element: Element) -> str:
    return element.tag.rpartition("}")[2]


def _identity(device: Element) -> tuple[object, ...]:
    """Return what identifies a device in two definitions of one guest."""
    if device.tag == "controller":
        return device.tag, device.get("type"), device.get("index")
    targets = [each.get("dev") for each in device.findall("target") if device.tag == "disk"]
    return device.tag, _assigned_device_id(device), volume_of(device), *targets


def _settings(device: Element) -> tuple[object, ...]:
    """Return the canonical form, without the direct I/O that a volume gets if it is plugged in again."""
    for driver in (device := deepcopy(device)).findall("driver[@cache='none'][@io='native']"):
        del driver.attrib["cache"], driver.attrib["io"]
    return _canonical(device)


def _changed_parts(device: Element, original: Element | None) -> list[str]:
    """Name the edited children of a NIC or a passed device. Of one that was attached later, only a ROM stands out."""
    if original is None:
        return ["rom"] if device.find("rom") is not None else []
    now, before = (
        {_canonical(each) for each in element.findall("*") if each.tag not in (*_ADDED_BY_LIBVIRT, *_SET_BY_BINDING)}
        for element in (device, original)
    )
    return sorted({str(tag) for tag, *_ in now ^ before})


def keep_devices(regenerated: str, previous: str) -> str:
    """Return ``regenerated`` with the disks, folders and other portable devices that were added to ``previous``."""
    edits = [edit for edit in manual_edits(previous, None, ()) if edit.kept]
    if not edits:
        return regenerated
    new, old = mapping.read(regenerated), mapping.read(previous)
    devices = new.findall("devices")[0]
    for edit in edits:
        device = deepcopy(edit.element)
        _remove(device, "address", "boot")
        if device.tag == "disk":
            _resolve_target_conflict(devices, device, replaces_root=edit.replaces_root)
        devices.append(device)
    _keep_prerequisites(new, old, [edit.element for edit in edits])
    return mapping.to_text(new)


def _resolve_target_conflict(devices: Element, disk: Element, *, replaces_root: bool) -> None:
    """If the disk's target name is taken, rename it, or remove the generated root disk that it replaces."""
    taken = {target.get("dev", ""): target for target in devices.findall("disk/target")}
    for target in disk.findall("target"):
        if (name := target.get("dev", "")) in taken and replaces_root:
            devices.remove(next(taken[name].iterancestors()))
        elif name in taken:
            names = (name[:2] + "".join(each) for size in (1, 2) for each in product(ascii_lowercase, repeat=size))
            target.set("dev", next(each for each in names if each not in taken))


def _keep_prerequisites(new: Element, old: Element, added: Sequence[Element]) -> None:
    devices = new.findall("devices")[0]
    on_scsi = any(each.find("target[@bus='scsi']") is not None or each.get("type") == "scsi" for each in added)
    if on_scsi and devices.find("controller[@type='scsi']") is None:
        for controller in map(deepcopy, old.findall("devices/controller[@type='scsi']")):
            _remove(controller, "address")
            devices.append(controller)
    if any(each.find("driver[@type='virtiofs']") is not None for each in added):  # it needs shared memory
        if new.find("memoryBacking") is None:
            new.append(mapping.read("<memoryBacking/>"))
        backing = new.findall("memoryBacking")[0]
        _remove(backing, "access")
        tags = ["access"] if len(backing) else ["source", "access"]
        backing.extend([deepcopy(each) for tag in tags for each in old.findall(f"memoryBacking/{tag}")])


def _elements(root: Element) -> Iterator[Element]:
    for element in (*root.findall("*"), *root.findall("devices/*")):
        is_chipset_watchdog = element.tag == "watchdog" and element.get("model") == "itco"
        implied = element.tag in _DEVICES_ADDED_BY_LIBVIRT or is_chipset_watchdog
        if element.tag != "devices" and not implied and volume_of(element) is None:
            yield element


def _is_portable(element: Element, folder: HostPath | None) -> bool:
    """Return whether it is a manually added device of a kind that Jetbridge does not assign, and so is safe to keep."""
    match element.tag:
        case "disk":
            return not cds.is_own_drive(element) and _source(element) not in {f"{folder}/{name}" for name in _OUR_DISKS}
        case "filesystem":
            return not any(each.get("path") in LAUNCHERS.values() for each in element.findall("binary"))
        case "hostdev":
            return element.get("type") not in ("pci", "mdev")
        case "input":
            return element.get("type") in ("passthrough", "evdev")
        case "channel":
            is_ours = any(each.get("name") in _OUR_CHANNELS for each in element.findall("target"))
            return element.get("type") != "spicevmc" and not is_ours
    return element.tag in _NEVER_GENERATED and element.get("type") != "spicevmc"


def _assigned_device_id(element: Element) -> str | None:
    """Return the MAC address, PCI address or UUID of a device of a kind that Jetbridge assigns."""
    if element.tag == "interface":
        return next((mac.get("address", "").lower() for mac in element.findall("mac")), "")
    if element.tag != "hostdev":
        return None
    xml = f"<domain><devices>{mapping.to_text(deepcopy(element))}</devices></domain>"
    return next(iter((*hostdevs_of(xml), *mdevs_of(xml))), "")


def _source(element: Element) -> str:
    values = (each.get(name) for each in element.findall("source") for name in ("file", "dev", "dir", "name", "volume"))
    return next(filter(None, values), "")


def _describe(element: Element) -> str:
    kind = element.get("type") if element.tag == "hostdev" else None
    target = next((each.get("dev") for each in element.findall("target")), None)
    return " ".join(filter(None, (kind, element.tag, _source(element) or target)))


def _canonical(element: Element) -> tuple[object, ...]:
    children = tuple(_canonical(each) for each in element.findall("*") if each.tag not in _ADDED_BY_LIBVIRT)
    attributes = sorted(pair for pair in element.items() if (element.tag, pair[0]) != ("os", "firmware"))
    return element.tag, tuple(attributes), (element.text or "").strip(), children


def _remove(parent: Element, *tags: str) -> None:
    for element in [each for tag in tags for each in parent.findall(tag)]:
        parent.remove(element)
