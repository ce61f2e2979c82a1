"""Drives claims by server UUID, as the operations do."""

from __future__ import annotations

from dataclasses import dataclass

from jetbridge.compute import claims, store
from jetbridge.db import pci_devices, servers, vgpus


@dataclass
class Claim:
    devices: tuple
    topology: object
    vgpus: tuple


def claim(host, context, uuid, selection):
    wanted = claims.draft(host, store.server(host, uuid, deleted_too=True), selection.compute_node_id)
    created = claims.reserve(host, context, wanted, selection)
    with host.database.read() as conn:
        return Claim(tuple(pci_devices.of_claim(conn, created)), created.topology, vgpus.of_claim(conn, created))


def allocate(host, context, uuid, node_id, in_transaction=lambda conn: None):
    claims.activate(host, context, store.current_claim(host, uuid), host.drivers, in_transaction)


def release(host, context, uuid, node_id, in_transaction=None):
    for held in store.local_claims(host, uuid):
        claims.release(host, context, held, in_transaction)


def release_and_delete(host, context, uuid, node_id):
    release(host, context, uuid, node_id, lambda conn: servers.soft_delete(conn, uuid))
