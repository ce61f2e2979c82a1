"""Reads a stopped libvirt guest that is not a server, and copies it into an export. The guest is never changed."""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from io import BytesIO
from pathlib import Path
from typing import Any, BinaryIO

from jetbridge.errors import Conflict, Invalid
from jetbridge.files.space import measure
from jetbridge.formats.archive import FIRMWARE_FILES, ExportedFlavor, ExportedVolume, Manifest, Member, Role
from jetbridge.model.hardware_version import EXPORT_PROPERTY, LATEST
from jetbridge.model.space import GIB
from jetbridge.virt.firmware import LibvirtFirmware
from jetbridge.virt.guest.definition import has_tpm, nvram_of
from jetbridge.virt.libvirt.foreign_definition import ENCRYPTED_TPM, IS_UEFI, QCOW2_NVRAM, account_for, text_of
from jetbridge.virt.storage import EMPTY_TPM_STATE
from jetbridge.virt.xml import Element, parse_xml


@dataclass(frozen=True)
class _Disk:
    path: str
    disk_format: str

    def qemu_img(self, command: str, *arguments: str, target: Path | None = None) -> str:
        return _run(
            "qemu-img", command, "-f", self.disk_format, *arguments, self.path, *([str(target)] if target else [])
        )

    def info(self) -> Any:
        return json.loads(self.qemu_img("info", "--output=json"))


@dataclass(frozen=True)
class ForeignGuest:
    """``manifest`` lists the disks without their file sizes. Methods raise ``Invalid`` or ``Conflict``."""

    name: str
    xml: str
    manifest: Manifest
    disks: tuple[_Disk, ...]

    @classmethod
    def read(cls, name: str) -> ForeignGuest:
        _require_stopped(name)
        xml = _virsh("dumpxml", "--inactive", "--domain", name)
        domain = parse_xml(xml)
        account = account_for(domain)
        disks = tuple(map(_disk, (account.root, *(each.element for each in account.data_disks))))
        sizes = [int(each.info()["virtual-size"]) for each in disks]
        files = [Member(name="root.qcow2", role="root", disk_format="qcow2", virtual_size=sizes[0])]
        for number, (data, size) in enumerate(zip(account.data_disks, sizes[1:], strict=True), 1):
            volume = ExportedVolume(
                name=f"{name}-{text_of(data.element, 'target/@dev')}",
                size_gb=-(-size // GIB),
                disk_bus="sata" if data.bus == "sata" else None,
            )
            files.append(
                Member(
                    name=f"volume-{number}.qcow2", role="volume", disk_format="qcow2", virtual_size=size, volume=volume
                )
            )
        manifest = Manifest(
            created_at=f"{datetime.now(UTC):%Y-%m-%dT%H:%M:%SZ}",
            name=text_of(domain, "name"),
            networks=tuple(
                text_of(each, "source/@network|source/@bridge") for each in domain.iterfind("devices/interface")
            ),
            flavor=ExportedFlavor(
                name=name,
                vcpus=int(text_of(domain, "vcpu") or 1),
                memory_mb=int(text_of(domain, "memory")) // 1024,
                root_gb=-(-sizes[0] // GIB),
            ),
            description=account.description,
            properties={**account.properties, EXPORT_PROPERTY: str(LATEST)},
            left_out=(*account.dropped, *_state_left_out(name, xml)),
            files=tuple(files),
        )
        return cls(name, xml, manifest, disks)

    @contextmanager
    def copied(self, folder: Path) -> Iterator[tuple[Manifest, dict[str, BinaryIO]]]:
        """Copy the disks into ``folder``, and yield the complete manifest with its open files."""
        needed = sum(
            json.loads(each.qemu_img("measure", "--output=json", "-O", "qcow2"))["required"] for each in self.disks
        )
        if refusal := measure(folder, None).refusal(needed):
            raise Conflict(f"The copy does not fit: {refusal}. Name a larger file system in TMPDIR.")
        modified, firmware = self._modification_times(), self._firmware()
        with ExitStack() as closing:
            files: dict[Member, BinaryIO] = {}
            for disk, member in zip(self.disks, self.manifest.files, strict=True):
                disk.qemu_img("convert", "-O", "qcow2", target=(copy := folder / member.name))
                files[member.model_copy(update={"size": copy.stat().st_size})] = closing.enter_context(copy.open("rb"))
            _require_stopped(self.name)
            if self._modification_times() != modified:
                raise Conflict(f"The guest {self.name} ran during the copy. Keep it shut off, and try again.")
            for role, content in firmware.items():
                files[Member(name=FIRMWARE_FILES[role], role=role, size=len(content))] = BytesIO(content)
            manifest = self.manifest.model_copy(update={"files": tuple(files)})
            yield manifest, {member.name: file for member, file in files.items()}

    def _modification_times(self) -> list[int]:
        return [os.stat(each.path).st_mtime_ns for each in self.disks]

    def _firmware(self) -> dict[Role, bytes]:
        state: dict[Role, bytes] = {}
        try:
            if (nvram := _nvram(self.xml)) and not _is_outdated_nvram(nvram):
                state["nvram"] = nvram.read_bytes()
            if (
                has_tpm(self.xml)
                and not parse_xml(self.xml).xpath(ENCRYPTED_TPM)
                and (tpm := _libvirt_firmware().read_tpm(text_of(parse_xml(self.xml), "uuid"))) != EMPTY_TPM_STATE
            ):
                state["tpm"] = tpm
        except (OSError, ValueError) as error:
            raise Invalid(f"Cannot read the firmware state of {self.name}: {error}. Run the command as root.") from None
        return state


def _libvirt_firmware() -> LibvirtFirmware:
    return LibvirtFirmware.session() if "/session" in _uri() else LibvirtFirmware.system()


def _nvram(xml: str) -> Path | None:
    """Return the file of the UEFI variables, once the guest has run. libvirt before 9.2 does not store its default name."""
    domain = parse_xml(xml)
    path = Path(nvram_of(xml) or _libvirt_firmware().nvram / f"{text_of(domain, 'name')}_VARS.fd")
    try:
        return path if domain.xpath(IS_UEFI) and not domain.xpath(QCOW2_NVRAM) and path.exists() else None
    except OSError as error:
        raise Invalid(f"Cannot read {path}: {error.strerror}. Run the command as root.") from None


def _is_outdated_nvram(nvram: Path) -> bool:
    """Return whether the UEFI variables are from OVMF's 2 MiB build, on which the installed 4 MiB build hangs."""
    return nvram.stat().st_size == 128 * 1024 and Path("/usr/share/OVMF/OVMF_VARS_4M.fd").exists()


def _require_stopped(name: str) -> None:
    dominfo = _virsh("dominfo", "--domain", name)
    if not re.search(r"^State:\s+shut off$", dominfo, re.MULTILINE):
        raise Conflict(f"The guest {name} is not shut off. Shut it down first, so that its disks are consistent.")
    if re.search(r"^Managed save:\s+yes$", dominfo, re.MULTILINE):
        raise Conflict(f"The guest {name} is saved with its memory. Start it, shut it down, and try again.")


def _disk(drive: Element) -> _Disk:
    """Return a disk whose every file has a declared format. QEMU would otherwise guess from data that the guest wrote."""
    path, device = text_of(drive, "source/@file|source/@dev"), text_of(drive, "target/@dev")
    if pool := text_of(drive, "source/@pool"):
        path = _virsh("vol-path", "--pool", pool, "--vol", text_of(drive, "source/@volume")).strip()
    if not os.path.isabs(path):
        raise Invalid(f"The disk {device} is in a pool on the network. Convert it to a plain file first.")
    layer = disk = _Disk(path, text_of(drive, "driver/@type") or "raw")
    seen = set()
    while layer not in seen and (base := (info := layer.info()).get("full-backing-filename")):
        if "backing-filename-format" not in info:
            raise Invalid(
                f"{layer.path} does not record the format of its backing file. Set it with `qemu-img rebase -u`."
            )
        seen.add(layer)
        layer = _Disk(base, info["backing-filename-format"])
    return disk


def _state_left_out(name: str, xml: str) -> tuple[str, ...]:
    found = []
    if _virsh("snapshot-list", "--name", "--domain", name).strip():
        found.append("libvirt's snapshots")
    if (nvram := _nvram(xml)) and _is_outdated_nvram(nvram):
        found.append(
            "the UEFI variables, which are from an older firmware. Add the boot entry again in the VNC console"
        )
    return tuple(found)


def _uri() -> str:
    return os.environ.get("LIBVIRT_DEFAULT_URI") or "qemu:///system"


def _virsh(*arguments: str) -> str:
    return _run("virsh", "--readonly", "--connect", _uri(), *arguments)


def _run(*command: str) -> str:
    try:
        done = subprocess.run(command, capture_output=True, text=True, env={**os.environ, "LC_ALL": "C.UTF-8"})
    except OSError as error:
        raise Invalid(f"Cannot run {command[0]}: {error.strerror}. Run this command on the guest's host.") from None
    if done.returncode:
        fix = "" if os.geteuid() == 0 else " Run the command as root."
        raise Invalid(f"{command[0]} failed: {' '.join(done.stderr.split())}.{fix}")
    return done.stdout
