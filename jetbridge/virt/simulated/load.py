"""The load of simulated guests. They use nothing and have no reporter, until a test or the demo acts for them."""

from __future__ import annotations

import os
from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import replace
from pathlib import Path

from jetbridge.model.guests.load import PORT, Counters
from jetbridge.virt.folders import GuestFolders
from jetbridge.virt.load import GuestLoad
from jetbridge.virt.simulated.machine import SimulatedMachine
from jetbridge.virt.simulated.state import Domain, write
from jetbridge.virt.xml import parse_xml


class SimulatedLoad(GuestLoad):
    def __init__(
        self, folders: GuestFolders, machine: SimulatedMachine, call: Callable[[str], AbstractContextManager[None]]
    ) -> None:
        super().__init__(folders)
        self._machine, self._call = machine, call
        self._used: dict[str, Counters] = {}

    def work(self, name: str, *, cpu_seconds: float = 0, disk_bytes: int = 0, network_bytes: int = 0) -> None:
        """Simulate a guest that uses its vCPUs, disks and NICs."""
        with self._machine.lock:
            used = self._counters(self._machine.state.domains[name])
            self._used[name] = replace(
                used,
                cpu_ns=(used.cpu_ns or 0) + round(cpu_seconds * 1e9),
                disk_bytes=(used.disk_bytes or 0) + disk_bytes,
                network_bytes=(used.network_bytes or 0) + network_bytes,
            )

    def send(self, name: str, text: str) -> None:
        """Simulate a guest that writes to the reporter's port. Without that port, the text is lost."""
        with self._machine.lock:
            xml = self._machine.state.domains[name].live_xml
        if xml:
            for channel in parse_xml(xml).findall("devices/channel[@type='file']"):
                if channel.find(f"target[@name='{PORT}']") is not None:
                    write(Path(channel.findall("source")[0].get("path", "")), os.O_APPEND, text)

    def _running(self) -> dict[str, Counters]:
        with self._call("domain_stats"), self._machine.lock:
            domains = self._machine.state.domains.values()
            return {each.uuid: self._counters(each) for each in domains if each.state == "running"}

    def _make_readable(self, path: Path) -> None:
        """The simulator's files belong to this user."""

    def _counters(self, domain: Domain) -> Counters:
        used = self._used.get(domain.name)
        return used if used and used.run == domain.id else Counters(domain.id or 0, 0, 0, 0)
