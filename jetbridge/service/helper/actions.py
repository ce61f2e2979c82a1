"""The privileged actions. Each validates its arguments, because the caller is less trusted than this process."""

from __future__ import annotations

import base64
import json
import os
import re
import socket
import stat
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, ExitStack, contextmanager
from dataclasses import asdict, dataclass, field
from pathlib import Path

from jetbridge import __version__
from jetbridge.accelerator.device_spec import first_match, parse_accelerator_specs
from jetbridge.config.settings import Settings
from jetbridge.errors import Forbidden
from jetbridge.image.permissions import grant
from jetbridge.jsonform import from_json
from jetbridge.model.networks.host_network import NetworkUpdate
from jetbridge.model.networks.network import Plug
from jetbridge.pci.device_spec import parse_device_specs
from jetbridge.virt import arp_probe
from jetbridge.virt.apparmor import read_denials
from jetbridge.virt.cleaner import Cleaner
from jetbridge.virt.connection import HostFiles
from jetbridge.virt.firmware import MAX_FILE_BYTES, TPM_COPY, LibvirtFirmware
from jetbridge.virt.folders import OWNER_FILE
from jetbridge.virt.guest_link import GuestLink
from jetbridge.virt.helper import BACKUP_SOCKET, DOMAIN_FOLDERS
from jetbridge.virt.hostfacts import SysfsFacts
from jetbridge.virt.libvirt.files import ROOT_ONLY_FILES
from jetbridge.virt.libvirt.shares import install_launchers
from jetbridge.virt.nodedev import host_report
from jetbridge.virt.open_devices import DEVICE_FILE
from jetbridge.virt.routed.keeper import Keeper
from jetbridge.virt.storage import EMPTY_TPM_STATE, TPM_SAVED
from jetbridge.virt.switch import Switch
from jetbridge.virt.sysfs_documents import pci_documents
from jetbridge.virt.volume_folder import DEFAULT_FOLDER

_DEVICE = r"/sys/bus/pci/devices/[0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]"
WRITABLE: Mapping[str, str] = {f"{_DEVICE}/nvidia/current_vgpu_type": r"[0-9]{1,9}\n?"}
"""Patterns of the sysfs files that the agent may write, and of their values."""


@dataclass(frozen=True)
class Machine:
    """The helper's view of this machine.

    ``settings`` reads the root-owned configuration, and ``instances`` holds the guest folders.
    """

    settings: Callable[[], Settings]
    files: HostFiles
    instances: Path
    firmware: LibvirtFirmware = field(default_factory=LibvirtFirmware.system)
    network: Keeper = field(default_factory=Keeper)
    domain_folders: Path = DOMAIN_FOLDERS


@dataclass(frozen=True)
class Caller:
    uid: int
    gone: threading.Event


def read_sysfs(machine: Machine, caller: Caller, *, path: str) -> str | None:
    if path not in ROOT_ONLY_FILES:
        raise Forbidden(f"reading {path!r} is not permitted")
    return machine.files.read_text(path)


def write_sysfs(machine: Machine, caller: Caller, *, path: str, text: str) -> None:
    if not any(re.fullmatch(file, path) and re.fullmatch(value, text) for file, value in WRITABLE.items()):
        raise Forbidden(f"writing {text!r} to {path!r} is not permitted")
    machine.files.write_text(path, text)


def clean_device(machine: Machine, caller: Caller, *, address: str, mark: str) -> object:
    """Run the configured cleaner on a device that the configuration offers to guests."""
    settings = machine.settings()
    if settings.pci_cleaner is None:
        raise Forbidden("its configuration has no [pci]cleaner. Give it the agent's --config-file")
    pci_specs = parse_device_specs(settings.pci_device_spec, SysfsFacts(machine.files))
    reports = host_report(pci_documents(machine.files), machine.files, host="this host")
    accelerator_specs = parse_accelerator_specs(settings.accelerator_device_spec, SysfsFacts(machine.files))
    offered = [report for report in reports if any(spec.gives(report) for spec in pci_specs)]
    offered += [
        report
        for report in reports
        if (accelerator_spec := first_match(accelerator_specs, report)) and accelerator_spec.mdev_type is None
    ]
    if not any(address in (report["address"], *report["iommu_members"]) for report in offered):
        raise Forbidden(f"no [accelerator]device_spec or [pci]device_spec offers the device {address!r}")
    return asdict(Cleaner(settings.pci_cleaner, settings.pci_cleaner_timeout).run(address, mark, caller.gone))


def share_guest_file(machine: Machine, caller: Caller, *, path: str) -> None:
    """Let the caller use a file in its guest folders or volume folder. The ACL survives libvirt's changes of owner."""
    if Path(path).is_relative_to(machine.instances):
        pinned = _guest_file(machine, caller, path)
    else:
        volumes = (machine.settings().volume_dir or machine.instances.with_name(DEFAULT_FOLDER)).absolute()
        pinned = (
            _open_without_links(volumes, caller, path)
            if _is_below(volumes, Path(path))
            else _guest_file(machine, caller, path)
        )
    with pinned as file:
        grant(file, {caller.uid}, os.R_OK | os.W_OK)


def _is_below(root: Path, path: Path) -> bool:
    return ".." not in path.parts and root in path.parents


def _guest_file(machine: Machine, caller: Caller, path: str) -> AbstractContextManager[Path]:
    if not _is_below(machine.instances, Path(path).parent) or Path(path).name == "..":
        raise Forbidden(f"{path!r} is not in a guest folder under {machine.instances}")
    return _open_without_links(machine.instances, caller, path)


@contextmanager
def _open_without_links(root: Path, caller: Caller, path: str) -> Iterator[Path]:
    """Pin a regular file in the caller's folders below ``root``, so that it cannot be replaced with a link."""
    with ExitStack() as opened:
        current = os.open(root, os.O_PATH)
        opened.callback(os.close, current)
        for name in Path(path).relative_to(root).parts:
            if os.fstat(current).st_uid != caller.uid:
                raise Forbidden(f"a folder above {path!r} does not belong to the caller")
            current = os.open(name, os.O_PATH | os.O_NOFOLLOW, dir_fd=current)
            opened.callback(os.close, current)
        status = os.fstat(current)
        if not stat.S_ISREG(status.st_mode) or status.st_nlink != 1:
            raise Forbidden(f"{path!r} is a link, or not a regular file")
        yield Path(f"/proc/self/fd/{current}")


def _read_guest_file(machine: Machine, caller: Caller, folder: str, name: str) -> bytes:
    with _guest_file(machine, caller, f"{machine.instances}/{folder}/{name}") as file, file.open("rb") as opened:
        return opened.read(MAX_FILE_BYTES)


def _owner(machine: Machine, caller: Caller, folder: str) -> str:
    return _read_guest_file(machine, caller, folder, OWNER_FILE).decode().strip()


def read_tpm(machine: Machine, caller: Caller, *, folder: str) -> str:
    """Return libvirt's TPM state of the server that owns the guest folder."""
    return machine.firmware.read_tpm(_owner(machine, caller, folder)).decode()


def write_tpm(machine: Machine, caller: Caller, *, folder: str, name: str) -> None:
    """Replace that state with a file in the guest folder. Without ``name``, remove it."""
    if name not in ("", TPM_SAVED, TPM_COPY):
        raise Forbidden(f"{name!r} is not a file with TPM state")
    state = _read_guest_file(machine, caller, folder, name) if name else EMPTY_TPM_STATE
    machine.firmware.write_tpm(_owner(machine, caller, folder), state)


def read_nvram(machine: Machine, caller: Caller, *, name: str) -> str:
    """Return in Base64 the UEFI variables that libvirt keeps for a guest of the first release."""
    return base64.b64encode(machine.firmware.read_nvram(name)).decode()


def connect_backup(machine: Machine, caller: Caller, *, folder: str) -> socket.socket:
    """Connect to the NBD socket of a guest's backup job. QEMU owns the folder, so no link in it is followed."""
    if not re.fullmatch(r"domain-[0-9]+-[^/]+", folder):
        raise Forbidden(f"{folder!r} is not libvirt's folder for a domain")
    with ExitStack() as opened:
        current = os.open(machine.domain_folders, os.O_PATH)
        opened.callback(os.close, current)
        for name in (folder, BACKUP_SOCKET):
            current = os.open(name, os.O_PATH | os.O_NOFOLLOW, dir_fd=current)
            opened.callback(os.close, current)
        if not stat.S_ISSOCK(os.fstat(current).st_mode):
            raise Forbidden(f"{BACKUP_SOCKET} in {folder!r} is not a socket")
        server = opened.enter_context(socket.socket(socket.AF_UNIX))
        server.connect(f"/proc/self/fd/{current}")
        return server.dup()


def change_port(machine: Machine, caller: Caller, *, operation: str, plug: str) -> None:
    """Plug or unplug a Neutron port. Only devices named after a port id are created or removed."""
    settings = machine.settings()
    if not settings.neutron.is_configured and ("os_vif_ovs", "ovsdb_connection") not in settings.origins:
        raise Forbidden(
            "its configuration has no [neutron]. Give it the agent's --config-file."
            " On a joined host, set [os_vif_ovs]ovsdb_connection instead"
        )
    Switch(settings.ovsdb_connection).change(operation, Plug(**json.loads(plug)))


def apparmor_denials(machine: Machine, caller: Caller) -> object:
    """Return the denials of libvirt's profiles, and nothing else from the kernel log."""
    if (denials := read_denials()) is None:
        raise Forbidden("it cannot read the kernel log")
    return [asdict(denial) for denial in denials]


def kernel_messages(machine: Machine, caller: Caller, *, addresses: str) -> object:
    """Return the kernel's messages about PCI functions, and nothing else. ``addresses`` are separated by spaces."""
    return machine.files.kernel_messages(addresses.split())


def qemu_messages(machine: Machine, caller: Caller, *, domain: str, uuid: str) -> object:
    return machine.files.qemu_messages(domain, uuid)


def device_users(machine: Machine, caller: Caller, *, paths: str) -> object:
    """Name the processes that have these device files open. ``paths`` are separated by spaces."""
    if not all(map(DEVICE_FILE.fullmatch, paths.split())):
        raise Forbidden(f"{paths!r} is not a list of files in /dev")
    return machine.files.device_users(paths.split())


def install_share_launchers(machine: Machine, caller: Caller) -> None:
    """Write the two fixed programs through which libvirt starts virtiofsd."""
    try:
        install_launchers()
    except OSError as error:
        raise Forbidden(f"{error}. The unit jetbridge-helper needs ReadWritePaths=-/etc/libvirt/hooks") from error


def find_guest_address(machine: Machine, caller: Caller, *, bridge: str, tap: str, mac: str, last: str) -> str | None:
    """Send ARP requests to one guest's tap device, and return the address that it answers for."""
    return arp_probe.find_address(GuestLink(bridge, tap, mac), last)


def apply_network(machine: Machine, caller: Caller, *, update: str) -> bool:
    """Change only our own nftables tables, devices and routes, from plain data that the keeper validates."""
    return machine.network.apply(from_json(NetworkUpdate, json.loads(update)))


def network_key(machine: Machine, caller: Caller) -> str | None:
    """Return the public WireGuard key. The private one never leaves this process's folder."""
    return machine.network.public_key()


def network_problems(machine: Machine, caller: Caller) -> object:
    return [asdict(problem) for problem in machine.network.problems()]


def network_refusals(machine: Machine, caller: Caller) -> object:
    return [asdict(refusal) for refusal in machine.network.refusals()]


def probe_network(machine: Machine, caller: Caller) -> object:
    """Send packets to the gateway and to the other hosts. The caller chooses no address."""
    return [asdict(step) for step in machine.network.probe()]


def version(machine: Machine, caller: Caller) -> str:
    return __version__


ACTIONS: Mapping[str, Callable[..., object]] = {
    "apparmor_denials": apparmor_denials,
    "apply_network": apply_network,
    "network_key": network_key,
    "network_problems": network_problems,
    "network_refusals": network_refusals,
    "probe_network": probe_network,
    "change_port": change_port,
    "connect_backup": connect_backup,
    "device_users": device_users,
    "kernel_messages": kernel_messages,
    "qemu_messages": qemu_messages,
    "install_share_launchers": install_share_launchers,
    "find_guest_address": find_guest_address,
    "read_sysfs": read_sysfs,
    "write_sysfs": write_sysfs,
    "clean_device": clean_device,
    "share_guest_file": share_guest_file,
    "read_tpm": read_tpm,
    "write_tpm": write_tpm,
    "read_nvram": read_nvram,
    "version": version,
}
