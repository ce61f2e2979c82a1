"""Invariants of a cloud: some hold at all times, others only when no operation is in progress.

- Always: a device has at most one owner. A physical function and its virtual functions are never both assigned.
- At rest: every request has ended. The database, Placement and the hypervisors agree. Other systems' guests are
  unchanged.
- A deleted server keeps at most one disk, and nothing else.
- In the hypervisors' journals: no guest gets a device that another guest holds. With a cleaner, no guest gets hardware
  that another has used, until the cleaner has succeeded on it.
- With ``markers.py``: the data of a server that nobody deleted or rebuilt is on its disk.
  After an evacuation or a restore, it may instead be on a disk that ``jetbridge disks`` lists and recovers.
- With ``volumes.py``: no volume is in two guests. At rest, the rows, the attachments and the guests agree, and each
  volume has its marker.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from jetbridge.model.server import PowerState
from jetbridge.virt.storage import IMAGE_CACHE
from tests.system.support import foreign
from tests.system.support.allocations import placement_mismatches
from tests.system.support.cloud import Cloud

Row = Mapping[str, Any]

VALID_STATUSES = ("available", "claimed", "allocated", "unclaimable", "unavailable")
OWNED = ("claimed", "allocated")
BLOCKED = ("unclaimable", "unavailable")
ACTIVE_DOMAIN_STATES = ("running", "paused")
IN_USE = "in use by driver QEMU"

_QUERIES = {
    "devices": "SELECT d.*, n.host AS node_host FROM pci_devices d JOIN compute_nodes n ON n.id = d.compute_node_id"
    " WHERE d.deleted = 0 AND n.deleted = 0",
    "servers": "SELECT * FROM instances WHERE deleted = 0",
    "builds": "SELECT * FROM builds WHERE state IN ('running', 'queued')",
    "waiting": "SELECT instance_uuid FROM builds WHERE state = 'waiting' AND step = 'wait'",
    "claims": "SELECT * FROM claims",
    "extra": "SELECT instance_uuid, pci_requests FROM instance_extra JOIN instances i ON i.uuid = instance_uuid"
    " WHERE i.deleted = 0",
    "actions": "SELECT * FROM instance_actions WHERE finish_time IS NULL",
    "handles": "SELECT h.address, r.instance_uuid FROM attach_handles h JOIN accelerator_requests r ON r.uuid = h.arq_uuid"
    " WHERE h.attach_type = 'PCI'",
    "faults": "SELECT instance_uuid FROM instance_faults",
}


@dataclass(frozen=True)
class Tables:
    """A consistent snapshot of the tables."""

    devices: list[Row]
    servers: list[Row]
    builds: list[Row]
    waiting: list[Row]
    extra: list[Row]
    actions: list[Row]
    faults: list[Row]
    handles: list[Row]
    claims: list[Row]


def tables_of(cloud: Cloud) -> Tables:
    return Tables(**cloud.snapshot(_QUERIES))


def check_always(cloud: Cloud) -> Tables:
    """Check the invariants that hold at all times, and return the tables.

    Each device has a valid status and at most one owner, with a claim on that host. A PF and its VFs are never both
    assigned. A placed server owns all the devices that it requested. A claimed device has a pending operation.
    """
    for host, before in cloud.foreign.items():
        assert foreign.snapshot(cloud.state / "sim" / host) == before, f"foreign guests on {host} changed"
    tables = tables_of(cloud)
    servers = {row["uuid"]: row for row in tables.servers}
    building = {row["instance_uuid"] for row in tables.builds}
    wanted = {row["instance_uuid"]: _requested_count(row["pci_requests"]) for row in tables.extra}
    claims = {row["uuid"]: row for row in tables.claims}
    current = {
        uuid: row for uuid, row in claims.items() if row["role"] == "current" and row["instance_uuid"] in servers
    }
    placed = [(uuid, row["compute_node_id"]) for uuid, row in servers.items() if row["compute_node_id"] is not None]
    assert sorted((row["instance_uuid"], row["compute_node_id"]) for row in current.values()) == sorted(placed)
    places = Counter((row["compute_node_id"], row["address"]) for row in tables.devices)
    assert not [place for place, count in places.items() if count > 1], "a PCI function has several rows"
    by_address = {(row["compute_node_id"], row["address"]): row for row in tables.devices}
    for row in tables.devices:
        summary = {name: row[name] for name in ("node_host", "address", "status", "condition", "instance_uuid")}
        assert row["status"] in VALID_STATUSES, summary
        owned = row["status"] in OWNED
        assert owned == (row["instance_uuid"] is not None), summary
        if owned:
            claim = claims.get(row["claim_uuid"])
            assert claim is not None, f"it has no claim: {summary}"
            pending = row["instance_uuid"] in building or claim["role"] == "released"
            assert row["instance_uuid"] in servers or pending, f"its owner is deleted: {summary}"
            for column in ("compute_node_id", "instance_uuid"):
                assert claim[column] == row[column], f"its claim belongs to another server: {summary} {claim}"
            assert row["status"] == "allocated" or pending, f"no build is using it: {summary}"
        parent = by_address.get((row["compute_node_id"], row["parent_addr"]))
        if parent is not None:
            assert not (owned and parent["status"] not in BLOCKED), f"its PF is not blocked: {summary}"
            assert not (parent["status"] in OWNED and row["status"] not in BLOCKED), f"its PF is assigned: {summary}"
    _check_groups(tables)
    requests = {row["instance_uuid"]: row["pci_requests"] for row in tables.extra}
    owners = Counter(
        row["instance_uuid"]
        for row in tables.devices
        if row["claim_uuid"] in current and not _is_companion(row, requests[row["instance_uuid"]])
    )
    for uuid, server in servers.items():
        expected = 0 if server["compute_node_id"] is None else wanted.get(uuid, 0)
        if server["task_state"] == "deleting" and not owners[uuid]:
            continue  # a delete frees the devices once the guest is gone, and then removes the claim
        assert owners[uuid] == expected, f"server {uuid} owns {owners[uuid]} devices, not {expected}: {server}"
    return tables


def _check_groups(tables: Tables) -> None:
    """Check that each IOMMU group has at most one owner."""
    owners: dict[tuple[int, str], set[str]] = {}
    for row in tables.devices:
        if row["status"] in OWNED and row["condition"] != "lost":
            for member in json.loads(json.loads(row["extra_info"]).get("iommu_members", "[]")):
                owners.setdefault((row["compute_node_id"], member), set()).add(row["instance_uuid"])
    assert not {place: each for place, each in owners.items() if len(each) > 1}, "a group has several owners"


def _is_companion(device: Row, requests: str) -> bool:
    """Return whether this is a GPU's companion function or an NVSwitch that no request names."""
    companion = json.loads(device["wiring"] or "{}").get("primary")
    pci_class = json.loads(device["extra_info"]).get("class")
    is_lost_audio = device["condition"] == "lost" and pci_class == "0x040300"  # a lost function has no wiring
    return bool(companion or is_lost_audio or pci_class == "0x068000") and f'"{device["product_id"]}"' not in requests


def _awaits_only_jobs(operation: Row) -> bool:
    if operation["kind"] != "drain" or (details := json.loads(operation["details"])).get("cancelled"):
        return False
    left = [move for move in details["moves"] if move["state"] in ("waiting", "moving", "confirming")]
    return bool(left) and all(move["state"] == "waiting" and move["reason"] for move in left)


def check_at_rest(cloud: Cloud, *, queue: bool = False) -> None:
    """Check that no request or claim is pending, and that the hypervisors and Placement match the database.

    After a restart, operations resume in the background, so this first waits for them. With ``queue``, requests may
    wait in the queue, and a drain for a job.
    """

    def unfinished() -> list[Row]:
        return [row for row in tables_of(cloud).builds if not (queue and _awaits_only_jobs(row))]

    cloud.until(lambda: not unfinished(), "all operations have ended", unfinished)
    tables = check_always(cloud)
    assert [row for row in tables.devices if row["status"] == "claimed"] == []
    waiting = {row["instance_uuid"] for row in tables.waiting if queue}
    assert {row["instance_uuid"] for row in tables.actions} <= waiting, (
        f"unfinished actions: {_describe_unfinished(tables)}"
    )
    faults = {row["instance_uuid"] for row in tables.faults}
    for server in tables.servers:
        assert server["task_state"] is None or server["uuid"] in waiting, server
        assert server["vm_state"] != "building" or server["uuid"] in waiting, server
        if server["vm_state"] == "error":
            assert server["uuid"] in faults, f"in ERROR without a reason: {server}"
    current = {row["uuid"] for row in tables.claims if row["role"] == "current"}
    outgoing = {(row["instance_uuid"], row["host"]) for row in tables.claims if row["role"] == "outgoing"}
    resized = {row["uuid"] for row in tables.servers if row["vm_state"] == "resized"}
    assert {uuid for uuid, _ in outgoing} - waiting == resized
    assert [row for row in tables.claims if row["role"] in ("incoming", "released")] == []
    _check_kept_disks(tables)
    addresses: dict[str, list[str]] = {}
    for row in tables.devices:
        if row["claim_uuid"] in current:
            addresses.setdefault(row["instance_uuid"], []).append(row["address"])
    for row in tables.handles:
        addresses.setdefault(row["instance_uuid"], []).append(row["address"])
    servers = {row["uuid"]: row for row in tables.servers}
    seen = set()
    for folder in _folders(cloud):
        for name, domain in cloud.domains(folder.name).items():
            server = servers.get(domain["uuid"])
            assert server is not None, f"domain {name} on {folder.name} has no server"
            if server["host"] != folder.name and (server["uuid"], folder.name) in outgoing:
                assert domain["state"] not in ACTIVE_DOMAIN_STATES, f"{name} runs twice"
                continue
            assert server["host"] == folder.name, f"domain {name} on {folder.name} is of a server on {server['host']}"
            seen.add(domain["uuid"])
            running = domain["state"] in ACTIVE_DOMAIN_STATES
            held = sorted(addresses.get(domain["uuid"], [])) if running else []
            assert sorted(domain["held"]) == held, f"domain {name} on {folder.name}"
            if server["vm_state"] in ("active", "stopped", "rescued"):
                assert running == (server["vm_state"] != "stopped"), f"{server} {domain['state']}"
                is_rescue_system = running and "/rescue/" in domain["live_xml"]
                assert is_rescue_system == (server["vm_state"] == "rescued"), server
        files = {path.name for path in (folder / "guests").glob("*")}
        files -= set(cloud.foreign.get(folder.name, ()))
        files -= {
            ".storage-id",
            *(row["folder"] for row in tables.servers + tables.claims if row["host"] == folder.name),
            *(_default_folder(row) for row in tables.servers if row["host"] == folder.name and _has_no_domain(row)),
        }
        assert files - {IMAGE_CACHE} <= set(cloud.domains(folder.name)), f"files without a domain on {folder.name}"
    cloud.until(
        lambda: not placement_mismatches(cloud),
        "Placement matches the database",
        lambda: "; ".join(placement_mismatches(cloud)),
    )
    missing = [row["uuid"] for row in tables.servers if row["vm_state"] == "active" and row["uuid"] not in seen]
    assert not missing, f"ACTIVE without a domain: {missing}"


def _kept_claims(tables: Tables) -> list[Row]:
    living = {row["uuid"] for row in tables.servers}
    return [row for row in tables.claims if row["kept_until"] and row["instance_uuid"] not in living]


def _check_kept_disks(tables: Tables) -> None:
    kept = _kept_claims(tables)
    assert len({row["instance_uuid"] for row in kept}) == len(kept), kept
    assert [row for row in kept if row["role"] != "retained" or not row["folder"]] == []


def _has_no_domain(server: Row) -> bool:
    """This happens if a rollback cannot reclaim the server's devices. The next start defines the domain."""
    return server["folder"] is None and server["power_state"] == PowerState.NOSTATE


def _default_folder(server: Row) -> str:
    return server["instance_name"] or f"instance-{server['id']:08x}"


def usage_snapshot(cloud: Cloud) -> dict[str, Any]:
    """Return a snapshot of the devices, the server count per host, and the hypervisors' domains and files.

    The kept disks of deleted servers do not count.
    """
    kept = {row["folder"] for row in _kept_claims(tables_of(cloud))}
    return {
        "devices": cloud.devices(),
        "usage": cloud.sql(
            "SELECT n.host, COUNT(i.id) FROM compute_nodes n LEFT JOIN instances i ON i.compute_node_id = n.id AND i.deleted = 0"
            " GROUP BY n.host ORDER BY n.host"
        ),
        "domains": {path.name: cloud.domains(path.name) for path in sorted((cloud.state / "sim").glob("*"))},
        "files": sorted(str(path) for path in (cloud.state / "sim").glob("*/guests/*") if path.name not in kept),
    }


class Journals:
    """Replays the hypervisors' journals to check that no domain ever got, or tried to get, another domain's device.

    With ``cleaner``, a used device must also have a ``cleaned`` entry before another domain gets it.
    """

    def __init__(self, cloud: Cloud, *, cleaner: bool = False) -> None:
        self._cloud = cloud
        self._cleaner = cleaner
        self._last_users: dict[Path, dict[str, str]] = {}
        self.cleaned = 0
        self._read: dict[Path, int] = {}
        self._holders: dict[Path, dict[str, str]] = {}
        self.given = 0

    def check(self) -> None:
        """Check the entries written since the last call."""
        for folder in _folders(self._cloud):
            path = folder / "journal.jsonl"
            if path.exists():
                self._check(path)

    def killed(self) -> None:
        """Reload the holders after a kill, because the last journal entry may not have taken effect."""
        self.check()
        for path in self._holders:
            domains = self._cloud.domains(path.parent.name)
            self._holders[path] = {address: name for name, domain in domains.items() for address in domain["held"]}

    def holders(self, host_name: str) -> dict[str, str]:
        """Return the current domain name by device address."""
        return self._holders.get(self._cloud.state / "sim" / host_name / "journal.jsonl", {})

    def _check(self, path: Path) -> None:
        with path.open() as stream:
            stream.seek(self._read.get(path, 0))
            text = stream.read()
            whole = text[: text.rfind("\n") + 1]
            self._read[path] = self._read.get(path, 0) + len(whole.encode())
        holders = self._holders.setdefault(path, {})
        for line in whole.splitlines():
            entry = json.loads(line)
            assert IN_USE not in entry.get("error", ""), f"{path.parent.name}: {entry}"
            if self._cleaner and entry["call"] in ("give", "cleaned"):
                self._check_cleaned(path, entry)
            if entry["call"] == "give":
                for address in entry["devices"]:
                    assert address not in holders, f"{path.parent.name}: {holders[address]} holds it: {entry}"
                    holders[address] = entry["domain"]
                    self.given += 1
            elif entry["call"] == "reboot":
                holders.clear()
            elif entry["call"] == "take-back":
                for address in entry["devices"]:
                    assert holders.pop(address, None) == entry["domain"], f"{path.parent.name}: {entry}"

    def _check_cleaned(self, path: Path, entry: Row) -> None:
        """A PF gives access to its VFs, and cleaning it cleans them. A VF gives access to what its PF's guest left."""
        users, host = self._last_users.setdefault(path, {}), path.parent.name
        query = "SELECT address, parent_addr FROM pci_devices d JOIN compute_nodes n ON n.id = d.compute_node_id WHERE n.host = :host"
        parents = dict(self._cloud.sql(query, host=host))
        if entry["call"] == "cleaned":
            assert entry["device"] not in self._holders[path], f"{host}: cleaned while a guest uses it: {entry}"
            for used in [each for each in users if entry["device"] in (each, parents.get(each))]:
                del users[used]
                self.cleaned += 1
            return
        for address in entry["devices"]:
            for used, user in users.items():
                exposed = address in (used, parents.get(used)) or parents.get(address) == used
                assert user == entry["uuid"] or not exposed, f"{host}: {used} of {user} is not cleaned: {entry}"
        users.update(dict.fromkeys(entry["devices"], entry["uuid"]))  # an adoption can rename a server's domain


def _folders(cloud: Cloud) -> list[Path]:
    return sorted(path for path in (cloud.state / "sim").glob("*") if path.is_dir())


def _describe_unfinished(tables: Tables) -> str:
    """Describe each unfinished request with its server's state, for a failure message."""
    servers = {row["uuid"]: row for row in tables.servers}
    lines = []
    for row in tables.actions:
        server = servers.get(row["instance_uuid"], {"vm_state": "deleted"})
        action = {name: row[name] for name in ("instance_uuid", "action", "request_id", "start_time")}
        lines.append(
            str(action | {name: server.get(name) for name in ("display_name", "host", "vm_state", "task_state")})
        )
    return "\n".join(lines)


def _requested_count(pci_requests: str | None) -> int:
    content = json.loads(pci_requests) if pci_requests else {}
    requests = content.get("requests", []) if isinstance(content, dict) else content
    return sum(request["count"] for request in requests)
