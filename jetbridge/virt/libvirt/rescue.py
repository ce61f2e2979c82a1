"""A rescue system's files and disks on libvirt."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from lxml import etree

from jetbridge.virt import files as guest_files
from jetbridge.virt.connection import DiskRequest
from jetbridge.virt.libvirt.backing import with_backing
from jetbridge.virt.libvirt.disks import QcowDisks
from jetbridge.virt.libvirt.session import Session
from jetbridge.virt.rescue import RescueFolders
from jetbridge.virt.storage import ImageFile
from jetbridge.virt.xml import parse_xml


class LibvirtRescues(RescueFolders):
    def __init__(self, disks: QcowDisks, session: Session) -> None:
        super().__init__(disks)
        self._session, self._backing_of = session, disks.backing_of

    def plug(self, domain: str, disks: Sequence[str]) -> None:
        libvirt = self._session.libvirt
        live = libvirt.VIR_DOMAIN_AFFECT_LIVE
        devices = f"<domain><devices>{''.join(disks)}</devices></domain>"
        named = parse_xml(with_backing(devices, self._backing_of) or devices).findall("devices/disk")

        def attach(virt: Any) -> None:
            guest = virt.lookupByName(domain)
            guest.setLifecycleAction(
                libvirt.VIR_DOMAIN_LIFECYCLE_REBOOT, libvirt.VIR_DOMAIN_LIFECYCLE_ACTION_DESTROY, live
            )
            for disk in named:
                guest.attachDeviceFlags(etree.tostring(disk, encoding="unicode"), live)

        self._session.call("attach_device", attach, subject=domain)

    def _write_config_drive(self, path: Path, files: Mapping[str, bytes]) -> None:
        guest_files.create_config_drive(files, path)

    def _write_overlay(self, path: Path, image: ImageFile, size_gb: int) -> None:
        request = DiskRequest(
            "the rescue system", image.path, "qcow2" if image.disk_format == "qcow2" else "raw", size_gb
        )
        guest_files.create_root_disk(request, path, host=self._folders.host)
