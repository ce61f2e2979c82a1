"""Disk operations on qcow2 files, with qemu-img and libvirt's backup jobs."""

from __future__ import annotations

import json
import subprocess
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial
from operator import methodcaller
from pathlib import Path, PosixPath
from typing import Any
from uuid import uuid4

from lxml import etree

from jetbridge.errors import HypervisorError, Invalid, JetbridgeError
from jetbridge.formats.boot_loaders import boot_loaders
from jetbridge.model.firmware import BootLoaders
from jetbridge.virt.disks import Disks, publish
from jetbridge.virt.folders import GuestFolders
from jetbridge.virt.helper import Helper, regain_access
from jetbridge.virt.image_conversion import inspect_overlay
from jetbridge.virt.libvirt.backing import Backing
from jetbridge.virt.libvirt.backup_jobs import abort_own_backup
from jetbridge.virt.libvirt.session import Session
from jetbridge.virt.storage import DiskExport, Progress, Remote, ScratchKind
from jetbridge.virt.transfer import copier
from jetbridge.virt.xml import parse_xml

_POLL_SECONDS = 0.2
# cloud-init mounts the file system with this label on /mnt.
_FORMATTERS = {
    "ephemeral": ("/sbin/mkfs.ext4", "-qF", "-L", "ephemeral0", "-E", "lazy_itable_init,lazy_journal_init"),
    "swap": ("/sbin/mkswap", "-L", "swap"),
}


class QcowDisks(Disks):
    disk_name, config_drive_name = "root.qcow2", "config-drive.iso"

    def __init__(self, folders: GuestFolders, session: Session, helper: Helper | None = None) -> None:
        super().__init__(folders)
        self._session = session
        self._helper = helper

    def base_of(self, disk: Path) -> PosixPath | None:
        base = self._info(disk).get("full-backing-filename")
        return PosixPath(base) if base else None

    def backing_of(self, disk: Path) -> Backing | None:
        """Return a root disk's image. Other disks, and a root disk that is missing or damaged, are left to libvirt."""
        if disk.name == self.disk_name:
            with suppress(HypervisorError, OSError, KeyError):
                info = self._info(disk)
                return Backing(Path(info["full-backing-filename"]), info["backing-filename-format"])
        return None

    def virtual_size(self, disk: Path) -> int:
        return int(self._info(disk)["virtual-size"])

    def boot_loaders(self, folder: str) -> BootLoaders:
        disk = self.root_disk(folder)
        with self.folders.errors(f"inspecting {disk}"):
            info = self._info(disk)
            image = info.get("full-backing-filename")
            below = [(Path(image), info.get("backing-filename-format", "raw"))] if image else []
            return boot_loaders((disk, "qcow2"), *below)

    def standalone_size(self, folder: str) -> int:
        disk = self.root_disk(folder)
        try:
            return int(
                json.loads(self.qemu_img("measure", "--force-share", "--output=json", "-O", "qcow2", disk))["required"]
            )
        except HypervisorError:  # libvirt may have given a running guest's disk to QEMU's user
            with self.folders.errors(f"measuring {disk}"):
                return sum(file.stat().st_blocks * 512 for file in (disk, self.recorded_base(disk)) if file)

    def _export(self, file: Path) -> DiskExport:
        regain_access(self._helper, file)
        if file.suffix == ".qcow2":
            self.qemu_img("info", file)  # without --force-share, this fails while a guest has the disk open
        return super()._export(file)

    def flatten(self, folder: str) -> None:
        if self.base_of(disk := self.root_disk(folder)) is not None:
            with self.staging(disk, f"flattening {disk}") as staging:
                publish(self._convert(disk, staging / "flat"), disk, replace=True)
            self.record_base(disk)

    def _snapshot(self, domain: str | None, disk: Path, target: Path, progress: Progress) -> str:
        if domain is not None:
            backup = target.with_name(uuid4().hex)
            self.back_up(domain, {str(disk): backup}, progress=progress)
            self._convert(backup, target)
            backup.unlink()
        else:
            self._convert(disk, target)
        return "qcow2"

    def _create_blank(self, folder: Path, size_mb: int, content: ScratchKind | None) -> Path:
        raw, disk = folder / "raw", folder / "disk"
        with raw.open("wb") as sparse:
            sparse.truncate(size_mb * 1024**2)
        if content is not None:
            self._run(f"formatting the {content} disk", *_FORMATTERS[content], raw)
        self._run("qemu-img convert", "qemu-img", "convert", "-f", "raw", "-O", "qcow2", raw, disk)
        return disk

    def _resize(self, disk: Path, size_gb: int) -> None:
        self.qemu_img("resize", disk, f"{size_gb}G")

    def _copy(self, source: DiskExport, remote: Remote, folder: Path, base: Path | None, progress: Progress) -> Path:
        path = Path(source.path)
        local_path = self.root / path.parent.name / path.name
        on_shared_storage = (
            source.storage_id == self.storage_id() and local_path.exists()
        )  # cloned hosts also have equal IDs
        copy, image = folder / "disk", base or folder / "base"
        with copier(None if on_shared_storage else remote) as transfer:
            transfer(str(local_path if on_shared_storage else path), copy, progress)
            if source.base is not None and base is None:
                transfer(source.base, image, lambda _: progress(100))
        if path.suffix != ".qcow2":
            return copy
        operation = f"copying {source.path}"
        info = self._inspect(copy, operation)
        if info.get("full-backing-filename") != source.base:
            raise self._error(operation, "the disk refers to a file other than its image")
        if source.base is None:
            return copy
        if (base_format := info.get("backing-filename-format")) not in ("raw", "qcow2"):
            raise self._error(operation, "the disk's image is neither raw nor qcow2")
        if base is None and base_format == "qcow2" and "backing-filename" in self._inspect(image, operation):
            raise self._error(operation, "the disk's image refers to another file")
        self.qemu_img("rebase", "-u", "-b", image.absolute(), "-F", base_format, copy)
        if base is not None:
            return copy
        # Compressed clusters can expand far beyond the size that the source announced.
        needed = json.loads(self.qemu_img("measure", "--output=json", "-O", "qcow2", copy))["required"]
        if refusal := self.folders.space(remote.min_free_mb).refusal(needed):
            raise self._error(operation, refusal)
        return self._convert(copy, folder / "flat")

    def _inspect(self, file: Path, operation: str) -> Any:
        """Describe a file that has arrived. Another host's file must not make qemu-img read local files."""
        try:
            return inspect_overlay(file)
        except Invalid as error:
            raise self._error(operation, error.message) from error

    def _convert(self, disk: Path, target: Path) -> Path:
        """Write a standalone copy and compare its content with the original."""
        self.qemu_img("convert", "-O", "qcow2", disk, target)
        self.qemu_img("compare", "-F", "qcow2", disk, target)
        return target

    def back_up(
        self,
        domain: str,
        targets: Mapping[str, Path],
        on_started: Callable[[], None] = lambda: None,
        progress: Progress = lambda percent: None,
    ) -> None:
        """Copy a running guest's disks as of one instant: https://libvirt.org/kbase/live_full_disk_backup.html

        ``targets`` is as for ``begin_backup``. ``on_started`` runs right after that instant.
        """
        libvirt = self._session.libvirt
        self.begin_backup(domain, targets)
        try:
            on_started()
            while (stats := self._on_domain(domain, methodcaller("jobStats")))["type"] != libvirt.VIR_DOMAIN_JOB_NONE:
                progress(100 * stats.get("disk_processed", 0) // (stats.get("disk_total") or 1))
                time.sleep(_POLL_SECONDS)
        except BaseException:
            with suppress(JetbridgeError):  # the guest has stopped, or libvirt is unreachable
                self._on_domain(domain, partial(abort_own_backup, libvirt))
            raise
        result = self._on_domain(domain, lambda guest: guest.jobStats(libvirt.VIR_DOMAIN_JOB_STATS_COMPLETED))
        if result["type"] != libvirt.VIR_DOMAIN_JOB_COMPLETED:
            raise self._error(f"snapshot {domain}", result.get("errmsg", "libvirt's backup job did not complete"))
        for target in targets.values():
            target.parent.chmod(0o700)

    def begin_backup(self, domain: str, files: Mapping[str, Path], nbd_socket: Path | None = None) -> dict[str, str]:
        """Start a backup job that copies the disks, or that serves them on ``nbd_socket``. Return each disk's device.

        ``files`` has a qcow2 file to create for each disk, by the disk's path or serial: its copy, or its scratch file.
        Each is in a staging folder, and named by the hex digits of a random UUID.
        """
        libvirt = self._session.libvirt
        if other := self._on_domain(domain, partial(abort_own_backup, libvirt)):
            reason = f"another program's {other} is running. Retry when `virsh domjobinfo {domain}` shows no job"
            raise self._error(f"snapshot {domain}", reason)
        document = parse_xml(self._on_domain(domain, lambda guest: guest.XMLDesc()))
        backup = etree.Element("domainbackup", mode="pull" if nbd_socket else "push")
        if nbd_socket:
            etree.SubElement(backup, "server", transport="unix", socket=str(nbd_socket))
        entries, devices = etree.SubElement(backup, "disks"), {}
        for disk, file in files.items():
            device = str(document.xpath("string(devices/disk[source/@file=$key or serial=$key]/target/@dev)", key=disk))
            size, _, _ = self._on_domain(domain, methodcaller("blockInfo", device))
            self.qemu_img("create", file, str(size))
            # QEMU's user writes the file and this one reads it. Other users cannot list the folder to learn its name.
            file.parent.chmod(0o711)
            file.chmod(0o666)
            entry = etree.SubElement(entries, "disk", name=device, type="file")
            etree.SubElement(entry, "scratch" if nbd_socket else "target", file=str(file))
            etree.SubElement(entry, "driver", type="qcow2")
            devices[disk] = device
        xml = etree.tostring(backup, encoding="unicode")
        self._on_domain(domain, methodcaller("backupBegin", xml, None, libvirt.VIR_DOMAIN_BACKUP_BEGIN_REUSE_EXTERNAL))
        return devices

    def _end_copy(self, folder: str) -> None:
        with suppress(JetbridgeError):  # the guest is not running, or the next backup aborts this one
            if uuid := self.folders.owner(folder):
                libvirt = self._session.libvirt
                self._session.call("snapshot", lambda virt: abort_own_backup(libvirt, virt.lookupByUUIDString(uuid)))

    def _on_domain(self, domain: str, call: Callable[[Any], Any]) -> Any:
        return self._session.call("snapshot", lambda virt: call(virt.lookupByName(domain)), subject=domain)

    def _info(self, disk: Path) -> Any:
        return json.loads(self.qemu_img("info", "--force-share", "--output=json", disk))

    def qemu_img(self, command: str, *arguments: str | Path, disk_format: str = "qcow2") -> str:
        """Run without a timeout, because the duration grows with the disk. The format is never probed."""
        for argument in arguments:
            if isinstance(argument, Path):
                regain_access(self._helper, argument)
        return self._run(f"qemu-img {command}", "qemu-img", command, "-f", disk_format, *arguments)

    def _run(self, operation: str, *command: str | Path) -> str:
        with self.folders.errors(operation):
            done = subprocess.run(command, capture_output=True, text=True)
        if done.returncode:
            raise self._error(operation, (done.stderr or done.stdout).strip() or f"exit status {done.returncode}")
        return done.stdout
