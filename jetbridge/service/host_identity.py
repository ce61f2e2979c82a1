"""Keeps a host's name when its machine is renamed.

Claims, providers, port bindings and the state of devices are all keyed by the name, so a new name would be a new, empty host.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from contextlib import suppress
from pathlib import Path

from jetbridge.db import compute_nodes, servers
from jetbridge.db.engine import Database
from jetbridge.errors import DomainNotFound, HostNotFound, HypervisorError, InvalidConfiguration
from jetbridge.service.host_name_file import stored_host_name
from jetbridge.virt.connection import HypervisorConnection


def host_name(database: Database, folder: Path, name: str, *, configured: bool, inferred: Iterable[str] = ()) -> str:
    """Return the host name under which the database knows this machine, or ``name`` for a new machine.

    ``inferred`` is read only if the folder names no known host, as after an upgrade or a restore.
    Raises ``InvalidConfiguration`` if the operator has ``configured`` another name.
    """
    stored = stored_host_name(folder)
    known = stored if stored is not None and _exists(database, stored) else _only_candidate_or(name, set(inferred))
    if known != name and configured:
        raise InvalidConfiguration(
            reason=f"this machine is host {known} in the database, and cannot start as {name}. Name it {known} again"
            " ([DEFAULT]host, or the fleet file). To rename it, first move or shelve its servers and remove it with"
            " `openstack compute service delete`"
        )
    return known


def hosts_of_guests(database: Database, connection: HypervisorConnection) -> Iterable[str]:
    """Yield the recorded host of each server that has its domain and its current folder on this hypervisor."""
    with suppress(HypervisorError):  # discovery reports it
        domains = {info.uuid: info.name for info in connection.domains()}
        if not domains:
            return
        with database.read() as conn:
            found = servers.get_many(conn, list(domains))
        for uuid, server in found.items():
            with suppress(DomainNotFound):
                if server.host and f"/{server.folder}/" in connection.domain_xml(domains[uuid]):
                    yield server.host


def _only_candidate_or(name: str, candidates: Collection[str]) -> str:
    return next(iter(candidates)) if len(candidates) == 1 else name


def _exists(database: Database, name: str) -> bool:
    with suppress(HostNotFound), database.read() as conn:
        compute_nodes.of_host(conn, name)
        return True
    return False
