"""Reads the counters of all guests with one call of libvirt."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from jetbridge.model.guests.load import Counters
from jetbridge.virt.folders import GuestFolders
from jetbridge.virt.helper import Helper, regain_access
from jetbridge.virt.libvirt.session import Session
from jetbridge.virt.load import GuestLoad


class LibvirtLoad(GuestLoad):
    def __init__(self, folders: GuestFolders, session: Session, helper: Helper | None) -> None:
        super().__init__(folders)
        self._session, self._helper = session, helper

    def _running(self) -> dict[str, Counters]:
        lib = self._session.libvirt
        groups = lib.VIR_DOMAIN_STATS_CPU_TOTAL | lib.VIR_DOMAIN_STATS_BLOCK | lib.VIR_DOMAIN_STATS_INTERFACE
        # Without NOWAIT, one guest whose QEMU is busy or hangs would hold up the figures of all.
        flags = lib.VIR_CONNECT_GET_ALL_DOMAINS_STATS_RUNNING | lib.VIR_CONNECT_GET_ALL_DOMAINS_STATS_NOWAIT

        def query(virt: Any) -> dict[str, Counters]:
            with self._session.optional():
                return {
                    each.UUIDString(): _counters(each, stats) for each, stats in virt.getAllDomainStats(groups, flags)
                }
            return {}

        return self._session.call("domain_stats", query, repeatable=True)

    def _make_readable(self, path: Path) -> None:
        regain_access(self._helper, path)  # virtlogd has rotated the file


def _counters(domain: Any, stats: Mapping[str, Any]) -> Counters:
    def total(group: str, *names: str) -> int | None:
        keys = (f"{group}.{index}.{name}.bytes" for index in range(stats.get(f"{group}.count", 0)) for name in names)
        values = [stats[key] for key in keys if key in stats]
        return sum(values) if values else None

    return Counters(domain.ID(), stats.get("cpu.time"), total("block", "rd", "wr"), total("net", "rx", "tx"))
