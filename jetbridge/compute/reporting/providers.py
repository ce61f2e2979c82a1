"""Reports a host's resource providers to Placement.

Each provider is recorded in ``placement_providers`` before it is created. Other providers are never touched, nor are
the traits, aggregates and reservations that operators set. To *heal* is to add the allocations that servers lack for
devices they already own.
"""

from __future__ import annotations

import hashlib
import logging
from collections.abc import Container, Iterable, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass, field, replace
from functools import partial

from jetbridge.compute.devices.base import Contribution, HasProviders, drivers_with
from jetbridge.compute.host import AgentHost
from jetbridge.compute.reporting.allocations import remove_orphaned_allocations
from jetbridge.compute.reporting.provider_writer import ExistingProvider, ProviderWriter
from jetbridge.compute.reporting.server_allocations import (
    healed_allocations,
    remove_stale_allocations,
    stale_allocations,
)
from jetbridge.db import aggregates, compute_nodes, providers
from jetbridge.db.codec import canonical
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.providers import ROOT, ProviderRecord, Report
from jetbridge.errors import (
    HostNotFound,
    JetbridgeError,
    PlacementConflict,
    PlacementGenerationConflict,
    PlacementInventoryInUse,
    PlacementRefused,
)
from jetbridge.model.provider import ObservedProvider, Provider, ProviderTree
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.groups import OWNERS
from jetbridge.placement.host_tree import root_provider
from jetbridge.placement.names import CUSTOM

logger = logging.getLogger(__name__)

ATTEMPTS = 4
"""The maximum number of attempts at a pass when another writer causes generation conflicts."""


@dataclass(frozen=True)
class _DesiredTree:
    tree: ProviderTree
    kinds: Mapping[str, str] = field(default_factory=dict)  # the driver kind of each child, by name
    warnings: tuple[str, ...] = ()
    owned: Mapping[str, frozenset[tuple[str, str]]] = field(default_factory=dict)  # ``Contribution.owned`` by kind


@dataclass(frozen=True)
class _StoredState:
    """A host's state before Placement is read.

    ``desired`` is the provider tree according to the database alone, and ``digest`` is its hash.
    """

    node: ComputeNode
    records: Mapping[str, ProviderRecord]  # by UUID
    last_report: Report
    desired: _DesiredTree
    digest: str


class ProviderReport:
    """Reports one host to Placement. Thread-safe: one pass runs at a time."""

    def __init__(self, host: AgentHost) -> None:
        self._host = host
        self._lock = host.report_lock
        self._logged_warnings: frozenset[str] = frozenset()
        self._unsupported: frozenset[str] = frozenset()  # standard traits that are newer than Placement

    def check(self) -> None:
        """Check at startup that the host's rows can be reported. Raises the drivers' errors.

        If a device kind was newly enabled, mark the host as unreported. It then gets no servers until its devices are
        in Placement.
        """
        stored = self._read_stored_state()
        new_kinds = set(stored.desired.kinds.values()) - {record.kind for record in stored.records.values()}
        if stored.node.reported and new_kinds:
            self._host.database.write(
                partial(compute_nodes.set_reported, compute_node_id=stored.node.id, reported=False)
            )

    def run(self) -> None:
        """Run one pass. On failure, store the reason and raise ``JetbridgeError``."""
        client = self._host.placement
        if client is None:
            return
        with self._lock:
            try:
                for attempt in range(1, ATTEMPTS + 1):
                    try:
                        self._report_with_known_traits(client.by(self._host.source))
                        return
                    except PlacementGenerationConflict as error:
                        if attempt == ATTEMPTS:
                            raise
                        logger.info("Host %s: %s; its providers are read again", self._host.name, error)
            except JetbridgeError as error:
                self.record_failure(error.message)
                raise

    def paused(self) -> AbstractContextManager[object]:
        """Block report passes, so that none sees a server's devices half replaced."""
        return self._lock

    # --- one pass ---

    def _report_with_known_traits(self, client: PlacementClient) -> None:
        """Leave out the traits that Placement lacks, and add them once it has been upgraded."""
        self._unsupported = client.unknown_traits(self._unsupported)
        try:
            self._report(client)
        except PlacementRefused:
            tree = self._read_stored_state().desired.tree
            wanted = tree.root.traits.union(*(child.traits for child in tree.children))
            # Without its owner's trait, a provider could be used by the wrong service.
            unsupported = client.unknown_traits(
                frozenset(each for each in wanted - OWNERS if not each.startswith(CUSTOM))
            )
            if unsupported <= self._unsupported:
                raise
            self._unsupported = unsupported
            logger.warning(
                "Host %s is reported without the traits %s, which this Placement lacks. Upgrade it to schedule by them",
                self._host.name,
                ", ".join(sorted(unsupported)),
            )
            self._report(client)

    def _report(self, client: PlacementClient, *, after_healing: bool = False) -> None:
        stored = self._read_stored_state()
        if stored.node.vcpus == 0:
            raise HostNotFound(
                f"Host {self._host.name} cannot be reported to Placement before its first device discovery"
            )
        live = {provider.uuid: provider for provider in client.in_tree(stored.node.uuid)}
        unchanged = all(
            uuid in live and live[uuid].generation == record.generation for uuid, record in stored.records.items()
        )
        if (
            stored.node.reported
            and stored.digest == stored.last_report.digest
            and not stored.last_report.waiting
            and unchanged
        ):
            self._log_new_warnings(stored.desired.warnings)
            if stored.last_report.error is not None:
                self._save(stored, stored.records.values(), Report(stored.digest))
            return
        writer = ProviderWriter(
            client,
            self._host.name,
            live,
            changed=stored.digest != stored.last_report.digest,
            delete_orphan=self._delete_orphan_named,
            unsupported=self._unsupported,
        )
        existing = {uuid: writer.read(record) for uuid, record in stored.records.items() if uuid in live}
        consumers = {consumer for each in existing.values() for consumer in each.allocations}
        removed = remove_orphaned_allocations(self._host, client, stored.node, consumers)
        existing = {uuid: each.without(removed.consumers) for uuid, each in existing.items()}
        stale = stale_allocations(stored.desired.owned, existing.values())
        if remove_stale_allocations(self._host, client, stored.node, stale):
            self._report(client, after_healing=after_healing)  # the generations have changed
            return
        wanted = self._desired_tree(stored.node, _index_by_kind(existing.values()))
        if _heals_new_devices(wanted, stored.desired):
            self._report(client, after_healing=after_healing)  # the old allocations must be removed first
            return
        self._log_new_warnings(wanted.warnings)
        # After a change, the digest may not be that of ``wanted``. If the host changed back, no pass would notice.
        with self._host.database.read() as conn:
            is_current = compute_nodes.get(conn, stored.node.id).generation == stored.node.generation
        healed = self._write(
            client, writer, stored, wanted, existing, is_final=removed.complete and is_current, stale=stale
        )
        if healed and not after_healing:
            self._report(client, after_healing=True)  # write the changes that waited for healing

    def _write(
        self,
        client: PlacementClient,
        writer: ProviderWriter,
        stored: _StoredState,
        wanted: _DesiredTree,
        existing: Mapping[str, ExistingProvider],
        *,
        is_final: bool,
        stale: Container[str],
    ) -> bool:
        """Write the providers and return whether allocations were healed.

        ``is_final`` is False if the next pass must check the host or some consumers again. The consumers in
        ``stale`` still have an old allocation, and are healed in a later pass.
        """
        records = self._record_providers(stored, wanted, existing)
        by_name = {record.name: record for record in records}
        written: dict[str, ExistingProvider] = {}
        to_heal = {name for _, name, _, _ in wanted.tree.heal}
        for provider in (wanted.tree.root, *wanted.tree.children):
            record = by_name[provider.name]
            written[provider.name] = writer.write(
                record,
                provider,
                existing.get(record.uuid),
                parent=None if record.kind == ROOT else stored.node.uuid,
                hold_inventories=provider.name in to_heal,
            )
        healed = self._heal(client, writer, stored.node, wanted.tree, written, stale)
        still_in_use, retired = self._delete_obsolete(writer, stored.node, records, written, existing)
        if not stored.node.reported:
            self._join_aggregates(client, stored.node)
        # Force another pass, even if nothing changes, while an obsolete provider is still in use or changes wait for
        # healing.
        needs_another_pass = (
            not is_final
            or bool(still_in_use)
            or not healed
            or bool(to_heal)
            or any(name not in stored.desired.kinds for name in wanted.kinds)
        )
        self._save(
            stored,
            [*(each.record for each in written.values()), *still_in_use],
            Report(stored.digest, waiting=needs_another_pass),
            retired=retired,
        )
        self._notify_drivers(stored.node, wanted, written)
        return bool(to_heal) and healed

    def _join_aggregates(self, client: PlacementClient, node: ComputeNode) -> None:
        """Mirror the memberships that are older than the host's provider, before the host gets its first server."""
        with self._host.database.read() as conn:
            uuids = aggregates.uuids_of_host(conn, self._host.name)
        for uuid in uuids:
            client.set_membership(node.uuid, uuid, member=True)

    def _notify_drivers(self, node: ComputeNode, wanted: _DesiredTree, written: Mapping[str, ExistingProvider]) -> None:
        for driver in drivers_with(HasProviders, self._host.drivers):
            of_driver = [each for name, each in written.items() if wanted.kinds.get(name) == driver.kind]
            driver.reported(
                node,
                {each.record.name: each.record.uuid for each in of_driver},
                _index_by_kind(of_driver).get(driver.kind, {}),
            )

    # --- desired state ---

    def _read_stored_state(self) -> _StoredState:
        with self._host.database.read() as conn:
            node = compute_nodes.of_host(conn, self._host.name)
            records = {record.uuid: record for record in providers.of_node(conn, node.id)}
            last_report = providers.report(conn, node.id)
        desired = self._desired_tree(node, None)
        return _StoredState(node, records, last_report, desired, _digest(desired.tree, self._unsupported))

    def _desired_tree(
        self, node: ComputeNode, observed: Mapping[str, Mapping[str, ObservedProvider]] | None
    ) -> _DesiredTree:
        parts: dict[str, Contribution] = {
            driver.kind: driver.providers(node, None if observed is None else observed.get(driver.kind, {}))
            for driver in drivers_with(HasProviders, self._host.drivers)
        }
        root = root_provider(
            node.hypervisor_hostname,
            vcpus=node.vcpus,
            numa=node.numa,
            memory_mb=node.memory_mb,
            disk_gb=node.local_gb,
            reserved_memory_mb=node.reserved_memory_mb,
            reserved_disk_gb=node.reserved_disk_gb,
            cpu_ratio=node.cpu_allocation_ratio,
            memory_ratio=node.ram_allocation_ratio,
            disk_ratio=node.disk_allocation_ratio,
            traits=compute_nodes.traits_of(node).union(*(part.root_traits for part in parts.values())),
        )
        children = tuple(child for part in parts.values() for child in part.children)
        return _DesiredTree(
            tree=ProviderTree(
                root,
                children,
                tuple(
                    heal
                    for kind, part in parts.items()
                    for heal in part.heal
                    if observed is None or not _has_allocation(observed.get(kind, {}), *heal)
                ),
            ),
            kinds={child.name: kind for kind, part in parts.items() for child in part.children},
            warnings=tuple(warning for part in parts.values() for warning in part.warnings),
            owned={kind: part.owned for kind, part in parts.items()},
        )

    def _log_new_warnings(self, warnings: Iterable[str]) -> None:
        current = frozenset(warnings)
        for warning in sorted(current - self._logged_warnings):
            logger.warning("update_provider_tree: host %s: %s", self._host.name, warning)
        self._logged_warnings = current

    # --- records ---

    def _record_providers(
        self, stored: _StoredState, wanted: _DesiredTree, existing: Mapping[str, ExistingProvider]
    ) -> list[ProviderRecord]:
        """Record new providers and traits before they are written to Placement, and return all of the host's records.

        Jetbridge then recognises them as its own even if the pass is interrupted.
        """
        records = {record.name: record for record in stored.records.values()}
        changed = []
        for provider in (wanted.tree.root, *wanted.tree.children):
            kind = wanted.kinds.get(provider.name, ROOT)
            known = records.get(provider.name)
            record = known or ProviderRecord(
                stored.node.uuid if kind == ROOT else self._host.new_id(), stored.node.id, kind, provider.name
            )
            present = existing[record.uuid].traits if record.uuid in existing else frozenset()
            if present is not None:
                record = replace(record, traits=record.traits | (provider.traits - present))
            if record != known:
                records[provider.name] = record
                changed.append(record)
        if changed:
            self._host.database.write(lambda conn: providers.save(conn, changed, now=self._host.now()))
        return list(records.values())

    def _save(
        self, stored: _StoredState, records: Iterable[ProviderRecord], report: Report, retired: Sequence[str] = ()
    ) -> None:
        changed = [record for record in records if stored.records.get(record.uuid) != record]
        if not changed and not retired and report == stored.last_report and stored.node.reported:
            return

        def write(conn: Connection) -> None:
            providers.save(conn, changed, now=self._host.now())
            providers.forget(conn, retired)
            providers.save_report(conn, stored.node.id, report, now=self._host.now())
            if not stored.node.reported:
                compute_nodes.set_reported(conn, stored.node.id)

        self._host.database.write(write)

    def record_failure(self, error: str) -> None:
        """Store why the report failed."""

        def write(conn: Connection) -> None:
            try:
                node = compute_nodes.of_host(conn, self._host.name)
            except HostNotFound:
                return
            before = providers.report(conn, node.id)
            if before.error != error:
                providers.save_report(conn, node.id, replace(before, error=error), now=self._host.now())

        self._host.database.write(write)

    # --- obsolete providers and missing allocations ---

    def _delete_obsolete(
        self,
        writer: ProviderWriter,
        node: ComputeNode,
        records: Iterable[ProviderRecord],
        written: Mapping[str, ExistingProvider],
        existing: Mapping[str, ExistingProvider],
    ) -> tuple[list[ProviderRecord], list[str]]:
        """Delete obsolete providers. Return the records of those still in use, and the UUIDs of those deleted."""
        still_in_use, retired = [], []
        for record in records:
            if record.name in written:
                continue
            if writer.retire(record, existing.get(record.uuid)):
                logger.info("update_provider_tree: host %s: provider %s is gone", self._host.name, record.name)
                retired.append(record.uuid)
            else:
                still_in_use.append(record)
        return still_in_use, retired

    def _heal(
        self,
        client: PlacementClient,
        writer: ProviderWriter,
        node: ComputeNode,
        tree: ProviderTree,
        written: dict[str, ExistingProvider],
        stale: Container[str],
    ) -> bool:
        """Write missing allocations atomically with their deferred inventories. Return False after a conflict."""
        if not tree.heal:
            return True
        uuids = {name: existing.record.uuid for name, existing in written.items()}
        missing = (each for each in tree.heal if each[0] not in stale)
        allocations = healed_allocations(self._host, client, node, missing, uuids)
        try:
            written.update(
                writer.reshape(
                    [written[name] for name in dict.fromkeys(name for _, name, _, _ in tree.heal)], allocations
                )
            )
        except (PlacementConflict, PlacementInventoryInUse) as error:
            logger.error(
                "update_provider_tree: host %s: the allocations of servers %s cannot be repaired yet: %s",
                self._host.name,
                ", ".join(sorted(allocations)),
                error,
            )
            written.update(writer.reshape([written[name] for name in {name for _, name, _, _ in tree.heal}], {}))
            return False
        for consumer, name, resource_class, amount in tree.heal:
            if consumer in allocations:
                logger.warning(
                    "update_provider_tree: host %s: server %s had no allocation of its device: it has %s:%d of %s now",
                    self._host.name,
                    consumer,
                    resource_class,
                    amount,
                    name,
                )
        return True

    def _delete_orphan_named(self, name: str, client: PlacementClient) -> bool:
        """Delete the providers of a removed host that had a provider of this name.

        Return whether the name is now free.
        """
        with self._host.database.read() as conn:
            orphans = {record.compute_node_id for record in providers.orphans(conn) if record.name == name}
        return bool(orphans) and retire_hosts(self._host.database, client, orphans)


def retire_hosts(database: Database, client: PlacementClient, only: Iterable[int] | None = None) -> bool:
    """Delete the providers of removed hosts from Placement, and return whether all were deleted.

    ``only`` limits this to the given node IDs. A provider in use stays until a later call. Raises
    ``PlacementUnavailable``.
    """
    with database.read() as conn:
        orphans = providers.orphans(conn)
    wanted = None if only is None else set(only)
    selected = [record for record in orphans if wanted is None or record.compute_node_id in wanted]
    complete = True
    # Children first: Placement refuses to delete a provider that has children.
    for record in sorted(selected, key=lambda record: record.kind == ROOT):
        try:
            client.delete_provider(record.uuid)
        except PlacementInventoryInUse as error:
            complete = False
            logger.warning("Could not delete provider %s of a removed host from Placement: %s", record.name, error)
            continue
        database.write(partial(providers.forget, uuids=[record.uuid]))
    if complete:
        for node_id in {record.compute_node_id for record in selected}:
            database.write(partial(providers.forget_report, compute_node_id=node_id))
    return complete


def _heals_new_devices(wanted: _DesiredTree, before: _DesiredTree) -> bool:
    """Return whether a consumer that had devices when the pass began now lacks the allocation of another."""
    old, new = (frozenset[tuple[str, str]]().union(*each.owned.values()) for each in (before, wanted))
    changed = {consumer for consumer, _ in old - new}
    return any(consumer in changed for consumer, *_ in wanted.tree.heal)


def _index_by_kind(existing: Iterable[ExistingProvider]) -> dict[str, dict[str, ObservedProvider]]:
    """Index the providers' state by kind and name."""
    found: dict[str, dict[str, ObservedProvider]] = {}
    for each in existing:
        found.setdefault(each.record.kind, {})[each.record.name] = ObservedProvider(
            traits=each.record.traits,
            allocations=each.allocations,
            reserved={name: inventory.get("reserved", 0) for name, inventory in each.record.inventories.items()},
        )
    return found


def _has_allocation(
    observed: Mapping[str, ObservedProvider], consumer: str, name: str, resource_class: str, amount: int
) -> bool:
    return name in observed and observed[name].allocations.get(consumer, {}).get(resource_class) == amount


def _digest(tree: ProviderTree, unsupported: frozenset[str]) -> str:
    def plain(provider: Provider) -> object:
        return [
            provider.name,
            {name: vars(inventory) for name, inventory in provider.inventories.items()},
            sorted(provider.traits - unsupported),
        ]

    text = canonical([plain(tree.root), sorted(map(plain, tree.children), key=str), sorted(tree.heal)])
    return hashlib.sha256(text.encode()).hexdigest()
