"""Decides what an import keeps of another program's libvirt definition, and names everything else. Pure.

Each rule lists the XPaths that it accounts for. What no rule covers is named, so an unknown element is never lost silently.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Literal

from jetbridge import limits
from jetbridge.errors import Invalid, NotSupported
from jetbridge.extra_specs.image_properties import BOOT_PROPERTIES
from jetbridge.extra_specs.resolve import guest_settings
from jetbridge.model.flavor import Flavor
from jetbridge.virt.xml import Element

IS_UEFI = "os[@firmware='efi' or loader/@type='pflash']"
_SECURE_BOOT = "os/loader[@secure='yes']|os/firmware/feature[@name='secure-boot' and @enabled='yes']"
_TPM = "devices/tpm[backend/@type='emulator']"
QCOW2_NVRAM, ENCRYPTED_TPM = "os/nvram[@format != 'raw']", f"{_TPM}/backend/encryption"
_WINDOWS = "features/hyperv|metadata//*[local-name()='os'][contains(@id, 'microsoft.com/win')]"
_ENLIGHTENMENTS = ("relaxed", "vapic", "vpindex", "runtime", "synic", "reset", "frequencies", "tlbflush", "ipi")
_UNCOPYABLE = "self::*[not(source/@file or source/@dev or source/@pool) or .//encryption]"
_MAX_DESCRIPTION = 255
_KEPT_OF_A_DISK = (
    "@type|@device|source|backingStore|backingStore//*|target/@dev|target/@bus|boot"
    "|driver/@name|driver/@type|driver/@discard[. = 'unmap']"
)

_SAME_IN_EVERY_SERVER = (
    "@type|@id|name|memory|currentMemory[. = ../memory]|vcpu/text()|vcpu/@placement[. = 'static']",
    "os/type/text()|os/boot[@dev='hd']|os/bootmenu[@enable='no']|features/acpi|features/apic[not(@*)]",
    "cpu/@mode[. = 'host-passthrough']|cpu/@check|cpu/@migratable",
    "clock/timer[@name='rtc']/@*[. = 'rtc' or . = 'catchup']|clock/timer[@name='pit']/@*[. = 'pit' or . = 'delay']",
    "on_poweroff[. = 'destroy']|on_reboot[. = 'restart']|on_crash[. = 'destroy']|pm/suspend-to-mem[@enabled='no']",
    "devices/emulator|devices/audio[@type='none']|devices/input[@bus='ps2']|devices/watchdog[@model='itco']",
    "devices/controller[@type='pci' or @type='sata' or @type='ide' or @type='virtio-serial']",
    "devices/serial[@type='pty'][target/@port='0']|devices/console[@type='pty'][target/@type='serial']",
    "devices/controller[@type='pci']/*[self::model or self::target]",
    "devices/serial[@type='pty']/target[@port='0']|devices/serial[@type='pty']/target[@port='0']/model",
    "devices/console[@type='pty']/target[@type='serial']",
    "devices/memballoon/@model[. = 'virtio']",
    "devices/rng[@model='virtio'][backend = '/dev/urandom']/@model|devices/rng[@model='virtio']/backend[. = '/dev/urandom']",
    "devices/interface[@type='network' or @type='bridge']/@type|devices/interface/source/@*[name()='network' or name()='bridge']",
)
_DROPPED = {
    "passed-through devices, and any data on them": "devices/hostdev|devices/disk[@device='lun']",
    "the MAC and IP addresses": "devices/interface/mac",
    "its CD-ROM and floppy drives, with their media": "devices/disk[@device='cdrom' or @device='floppy']",
    "shared folders": "devices/filesystem",
    "the kernel and ramdisk files": "os/kernel|os/initrd|os/cmdline",
    "the UUID, by which licensed software may know the machine": "uuid",
    "the version of the machine type, and the addresses of the devices": "os/type/@machine|devices/*/address",
    "the UEFI variables, which are in qcow2. Add the boot entry again in the VNC console": QCOW2_NVRAM,
    "the TPM's state, which is encrypted. A disk that it unlocks needs its recovery key": ENCRYPTED_TPM,
}


@dataclass(frozen=True)
class DataDisk:
    element: Element
    bus: Literal["scsi", "sata"]


@dataclass(frozen=True)
class Account:
    """``properties`` are the image properties that give the server the same hardware. ``dropped`` names the rest."""

    root: Element
    data_disks: tuple[DataDisk, ...]
    properties: dict[str, str]
    description: str | None
    dropped: tuple[str, ...]


def account_for(domain: Element) -> Account:
    """Sort each part of the definition into kept or dropped. Raises ``Invalid`` if the copy could not boot."""
    root = _root_disk(domain)
    other_disks = [each for each in _disks(domain) if each is not root]
    uncopyable = [each for each in other_disks if each.xpath(_UNCOPYABLE)]
    data_disks = _with_buses([each for each in other_disks if each not in uncopyable])
    rules = {name: (value, path) for name, (value, path) in _properties(domain, root).items() if value}
    covered: set[_Key] = set()

    def cover(element: Element, path: str, *, whole: bool = False) -> None:
        for node in _nodes(element, path):
            covered.update(_keys(node, whole=whole))

    # What the server keeps.
    for path in _SAME_IN_EVERY_SERVER:
        cover(domain, path)
    properties = {}
    for name, (value, path) in _supported(domain, rules).items():
        properties[name] = value
        cover(domain, path)
    description = _description(domain)
    if description is not None:
        cover(domain, "description|title[not(../description)]")
    cover(root, _KEPT_OF_A_DISK)
    for each in data_disks:
        cover(each.element, _KEPT_OF_A_DISK)

    # The losses that have a wording of their own.
    dropped = []
    for text, path in _DROPPED.items():
        if domain.xpath(path):
            cover(domain, path, whole=True)
            dropped.append(text)
    for each in data_disks:
        if (bus := text_of(each.element, "target/@bus")) != each.bus:
            dropped.append(f"the bus {bus} of the disk {_name(each.element)}, which becomes a volume on {each.bus}")
    for disk in uncopyable:
        cover(disk, ".", whole=True)
        dropped.append(f"the disk {_name(disk)}, which is not a local file or device, or is encrypted by libvirt")

    # The rest is named by its XML, so that an element that no rule knows is never lost in silence.
    for text, count in Counter(_uncovered(domain, covered, "")).items():
        dropped.append(text if count == 1 else f"{text} ({count} times)")
    return Account(root, data_disks, properties, description, tuple(dropped))


def _description(domain: Element) -> str | None:
    """Return the domain's description or title, if a server can have it."""
    text = text_of(domain, "description") or text_of(domain, "title")
    return text if 0 < len(text) <= _MAX_DESCRIPTION and text.isprintable() else None


def text_of(element: Element, path: str) -> str:
    return str(element.xpath(f"string({path})"))


def _nodes(element: Element, path: str) -> list[Any]:
    found = element.xpath(path)
    assert isinstance(found, list)
    return found


def _name(disk: Element) -> str:
    return text_of(disk, "target/@dev")


def _disks(domain: Element) -> list[Element]:
    return [each for each in domain.iterfind("devices/disk") if each.get("device", "disk") == "disk"]


def _root_disk(domain: Element) -> Element:
    """Return the disk that the guest boots. Without a boot order, libvirt boots the first that it lists."""
    guest, disks = text_of(domain, "name"), _disks(domain)
    drives = _nodes(domain, "devices/disk[not(@device='cdrom' or @device='floppy')][boot]|devices/hostdev[boot]")
    # A USB device that comes before a disk is an installer.
    drives.sort(key=lambda each: (each.get("type") == "usb", int(text_of(each, "boot/@order"))))
    root: Element | None = next(iter((*drives, *disks)), None)
    if root is None:
        raise Invalid(f"The guest {guest} has no disk to copy.")
    if root not in disks:
        raise Invalid(
            f"The guest {guest} boots from a passed-through drive, so its copy could not boot. Copy the drive into a"
            f" disk file, and give that disk the first boot order with `virsh edit {guest}`."
        )
    if root.xpath(_UNCOPYABLE):
        raise Invalid(
            f"The boot disk {_name(root)} is not a local file or device, or is encrypted by libvirt. Convert it to a"
            " plain file first."
        )
    return root


def _with_buses(disks: Sequence[Element]) -> tuple[DataDisk, ...]:
    """A guest whose disk is on SATA, IDE or USB may have no virtio driver."""
    onboard = [each for each in disks if text_of(each, "target/@bus") in ("sata", "ide", "usb")]
    return tuple(DataDisk(each, "sata" if each in onboard[: limits.SATA_VOLUMES.maximum] else "scsi") for each in disks)


_Rule = tuple[str, str]
"""A property's value, which is empty if the guest needs none, and the XPath of what it keeps."""


def _properties(domain: Element, root: Element) -> dict[str, _Rule]:
    def copied(path: str, also: str = "") -> _Rule:
        return text_of(domain, path), f"({path})[1]{also and '|'}{also}"

    def when(condition: str, value: str, path: str = "") -> _Rule:
        return value if domain.xpath(condition) else "", path or condition

    machine, arch = text_of(domain, "os/type/@machine"), text_of(domain, "os/type/@arch")
    nic = text_of(domain, "devices/interface/model/@type")
    scsi = f"devices/controller[@type='scsi'][@index='{int(text_of(root, 'address/@controller') or 0)}']"
    shape, video, usb = "cpu/topology", "devices/video[1]/model", "devices/controller[@type='usb'][@index='0']"
    dies, clusters = (int(text_of(domain, f"{shape}/@{name}") or 1) for name in ("dies", "clusters"))
    cores = int(text_of(domain, f"{shape}/@cores") or 0) * dies * clusters
    enlightenments = "|".join(f"features/hyperv/{name}[@state='on']" for name in _ENLIGHTENMENTS)
    agent = "devices/channel[target/@name='org.qemu.guest_agent.0']"
    is_x86 = arch in ("", "x86_64", "i686")
    return {
        "hw_architecture": ("x86_64" if is_x86 else arch, "os/type/@arch"),
        "hw_machine_type": ("q35" if "q35" in machine else "pc" if machine.startswith("pc") else "", "os/type/@machine"),
        "hw_firmware_type": when(IS_UEFI, "uefi", "os/@firmware|os/firmware|os/firmware/feature|os/loader|os/nvram"),
        "os_secure_boot": when(_SECURE_BOOT, "required", "features/smm[@state='on']"),
        "hw_boot_menu": when("os/bootmenu/@enable[. = 'yes']", "true"),
        "hw_disk_bus": (text_of(root, "target/@bus"), "@type"),
        "hw_scsi_model": (_plain(text_of(domain, f"{scsi}/@model")), f"{scsi}/@*"),
        "hw_vif_model": (_plain(nic), "devices/interface/model[@type = (../../interface/model/@type)[1]]"),
        "hw_tpm_version": copied(f"{_TPM}/backend/@version", f"{_TPM}/backend/@type|{_TPM}/backend/profile"),
        "hw_tpm_model": copied(f"{_TPM}/@model"),
        "hw_cpu_sockets": copied(f"{shape}/@sockets"),
        "hw_cpu_cores": (str(cores or ""), f"{shape}/@cores|{shape}/@dies[. = 1]|{shape}/@clusters[. = 1]"),
        "hw_cpu_threads": copied(f"{shape}/@threads"),
        "hw_pmu": copied("features/pmu/@state"),
        "img_hide_hypervisor_id": when("features/kvm/hidden[@state='on']|features/hyperv/vendor_id/@state[. = 'on']", "true"),
        "os_type": when(
            _WINDOWS,
            "windows",
            f"features/hyperv/@mode[. = 'custom']|{enlightenments}|features/hyperv/spinlocks[@retries='8191']"
            "|clock/timer[@name='hypervclock'][@present='yes']",
        ),
        "hw_time_offset": copied("clock/@offset"),
        "hw_time_hpet": copied("clock/timer[@name='hpet']/@present", "clock/timer[@name='hpet']/@name"),
        "hw_video_model": copied(f"{video}/@type", f"{video}/@primary|{video}/@heads[. = 1]"),
        "hw_usb_model": copied(f"{usb}/@model", f"{usb}/@type|{usb}/@index"),
        "hw_pointer_model": when("devices/input[@type='tablet'][@bus='usb']", "usbtablet"),
        "hw_qemu_guest_agent": when(agent, "true", f"{agent}|{agent}/target"),
        "hw_watchdog_action": copied("devices/watchdog[@model='i6300esb']/@action", "devices/watchdog/@model[. = 'i6300esb']"),
    }  # fmt: skip


def _plain(model: str) -> str:
    """Return the name of a virtio model without its variant, which guest drivers need not know."""
    return model.removesuffix("-non-transitional").removesuffix("-transitional")


def _supported(domain: Element, rules: dict[str, _Rule]) -> dict[str, _Rule]:
    """Return the rules whose values a server can have. The elements of the others are then named."""
    flavor = Flavor(0, "", "", int(text_of(domain, "vcpu") or 1), 1, 1)
    if rules.get("hw_scsi_model", ("",))[0] == "virtio":
        rules = {**rules, "hw_scsi_model": ("virtio-scsi", rules["hw_scsi_model"][1])}
    while True:
        try:
            guest_settings(flavor, {name: value for name, (value, _) in rules.items()})
        except NotSupported as error:
            if error.facts["key"] in BOOT_PROPERTIES:
                raise Invalid(f"The copy of {text_of(domain, 'name')} could not boot. {error.message}") from None
            rules = {name: rule for name, rule in rules.items() if name != error.facts["key"]}
        else:
            return rules


_Key = tuple[Element, str | None]
"""An element, with the name of an attribute, with "" for its text, or with None for everything in it."""


def _keys(node: Any, *, whole: bool = False) -> list[_Key]:
    """Return what an XPath's result covers. An element covers its children only if it is dropped as a ``whole``."""
    if hasattr(node, "attrname"):
        return [(node.getparent(), node.attrname or "")]
    return [(node, None)] if whole else [(node, name) for name in ("", *node.attrib)]


def _uncovered(element: Element, covered: Collection[_Key], parent_path: str) -> Iterator[str]:
    """Name each largest part of the element's content that nothing covers."""
    for child in element.iterfind("*"):
        tag = child.tag.rpartition("}")[2]
        path = f"{parent_path}<{f'{child.prefix}:' if child.prefix else ''}{tag}"
        if (child, None) in covered:
            continue
        if tag == "devices" or any(_is_partly_covered(each, covered) for each in child.iter() if each.tag != "address"):
            where = " ".join(filter(None, (path, _name(child) if tag == "disk" else "")))
            if rest := [name for name in child.attrib if (child, name) not in covered]:
                yield f"{_attributes(child, rest)} in {where}>"
            if (child.text or "").strip() and (child, "") not in covered:
                yield f"the text of {where}>"
            yield from _uncovered(child, covered, "" if tag == "devices" else f"{where}>")
        else:
            text = (child.text or "").strip()[:60]
            yield " ".join(filter(None, (path, _attributes(child, child.attrib)))) + f">{text}"
    if element.getparent() is None and (rest := [name for name in element.attrib if (element, name) not in covered]):
        yield f"{_attributes(element, rest)} in <domain>"


def _is_partly_covered(element: Element, covered: Collection[_Key]) -> bool:
    return any((element, name) in covered for name in (None, "", *element.attrib))


def _attributes(element: Element, names: Iterable[Any]) -> str:
    return " ".join(f"{name}={element.get(name, '')[:60]!r}" for name in names)
