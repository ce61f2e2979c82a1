"""A rescue system's files and disks on a simulated host."""

from __future__ import annotations

import base64
import json
from collections.abc import Mapping, Sequence
from pathlib import Path

from jetbridge.virt.rescue import RescueFolders
from jetbridge.virt.simulated.disks import SimulatedDisks
from jetbridge.virt.simulated.drives import check_drives
from jetbridge.virt.simulated.guest import add_device
from jetbridge.virt.simulated.machine import SimulatedMachine
from jetbridge.virt.simulated.rules import Refused
from jetbridge.virt.storage import ImageFile


class SimulatedRescues(RescueFolders):
    def __init__(self, disks: SimulatedDisks, machine: SimulatedMachine) -> None:
        super().__init__(disks)
        self._call, self._machine = disks.call, machine

    def plug(self, domain: str, disks: Sequence[str]) -> None:
        with self._call("attach_device", domain=domain), self._machine.changing() as state:
            found = state.domains.get(domain)
            if found is None or found.live_xml is None:
                raise Refused("Requested operation is not valid: domain is not running")
            xml = found.live_xml
            for disk in disks:
                xml = add_device(xml, disk)
            check_drives(xml, domain, state.domains)
            found.live_xml = xml

    def _write_config_drive(self, path: Path, files: Mapping[str, bytes]) -> None:
        with self._call("create_config_drive", domain=path.parent.parent.name):
            content = {name: base64.b64encode(data).decode() for name, data in files.items()}
            path.write_text(json.dumps({"simulated": path.name, "label": "config-2", "files": content}))

    def _write_overlay(self, path: Path, image: ImageFile, size_gb: int) -> None:
        with self._call("create_root_disk", domain=path.parent.parent.name):
            path.write_text(json.dumps({"simulated": path.name, "base": str(image.path), "size_gb": size_gb}))
