"""The driver for dongles: PCI functions with one product ID, which a flavor requests with resources:CUSTOM_DONGLE=1."""

from collections import Counter

from jetbridge.compute import store
from jetbridge.compute.devices.base import AuditFinding, Contribution, DeviceDriver, DiscoversDevices, HasProviders
from jetbridge.db.tables import dongles
from jetbridge.errors import ComputeResourcesUnavailable
from jetbridge.model.provider import Inventory, Provider
from jetbridge.model.request_group import OWNER_TRAIT
from jetbridge.virt.guest import GuestDevices, PciHostdev, read_address

_t = dongles.c


class DongleDriver(DeviceDriver, DiscoversDevices, HasProviders):
    kind = "dongle"

    def discover(self, node, scan, *, starting):
        present = {report["address"] for report in scan.reports or () if report["product_id"] == "0001"}
        for address in present - {row.address for row in self._rows(_t.compute_node_id == node.id)}:
            insert = dongles.insert().values(compute_node_id=node.id, address=address)
            store.locked(self.host, None, node.id, lambda tx, insert=insert: tx.conn.execute(insert))

    def providers(self, node, observed):
        total = len(self._rows(_t.compute_node_id == node.id))
        provider = Provider(f"{node.host}_dongles", {"CUSTOM_DONGLE": Inventory(total, 1)}, frozenset({OWNER_TRAIT}))
        return Contribution((provider,) if total else ())

    def allocated(self, view, provider):
        return Counter(view.consumer(row.claim_uuid, row.instance_uuid) for row in self._owned(view))

    def serves(self, claim):
        return "resources:CUSTOM_DONGLE" in claim.spec.flavor.extra_specs

    def reserve(self, tx, claim, fit):
        if not self.serves(claim):
            return
        free = _t.compute_node_id == claim.compute_node_id, _t.instance_uuid.is_(None)
        if (row := tx.conn.execute(dongles.select().where(*free)).first()) is None:
            raise ComputeResourcesUnavailable(reason=f"host {claim.host} has no free dongle")
        take = dongles.update().where(*free, _t.address == row.address)
        tx.conn.execute(take.values(instance_uuid=claim.server.uuid, claim_uuid=claim.uuid))

    def guest_devices(self, context, claim):
        rows = self._rows(_t.claim_uuid == claim.uuid)
        return GuestDevices(tuple(PciHostdev(managed=True, source=read_address(row.address)) for row in rows))

    def release(self, tx, claim):
        tx.conn.execute(dongles.update().where(_t.claim_uuid == claim.uuid).values(instance_uuid=None, claim_uuid=None))

    def audit(self, view):
        orphans = [row for row in self._owned(view) if view.owner(row.claim_uuid, row.instance_uuid) is None]
        return [AuditFinding("devices", row.address, "is an orphaned dongle") for row in orphans]

    def _owned(self, view):
        return self._rows(_t.compute_node_id == view.node.id, _t.instance_uuid.is_not(None))

    def _rows(self, *conditions):
        with self.host.database.read() as conn:
            return conn.execute(dongles.select().where(*conditions)).all()
