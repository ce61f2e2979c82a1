"""Changes a host's devices and device_spec, and reads the result from Placement through osc-placement."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import httpx

from jetbridge.config.settings import Settings
from tests.system.support.clients import openstack_client
from tests.system.support.cloud import T4, Cloud, fleet, gpu, host, running
from tests.system.support.placement import Providers

MANAGED = {"COMPUTE_MANAGED_PCI_DEVICE", "OWNER_NOVA"}
T4_CLASS = "CUSTOM_PCI_10DE_1EB8"
VF = {"vendor_id": "8086", "product_id": "1520"}
VF_CLASS = "CUSTOM_PCI_8086_1520"
PF = {"vendor_id": "8086", "product_id": "1521"}
NIC = {**PF, "address": "0000:3b:00.0", "driver": "igb"}


def nic(vfs: int) -> dict[str, Any]:
    """Return a card with ``vfs`` VFs, starting at 0000:3b:00.1."""
    return {**NIC, "pf": {"vfs": vfs, "max_vfs": 8, "vf_product_id": "1520"}}


@dataclass
class Bench:
    """A running cloud whose hosts can be reconfigured."""

    cloud: Cloud
    providers: Providers
    hosts: dict[str, dict[str, Any]]
    config: Mapping[str, Any] = field(default_factory=dict)

    def content(self, hosts: Mapping[str, Mapping[str, Any]] | None = None) -> dict[str, Any]:
        return fleet_of(self.hosts if hosts is None else hosts, **self.config)

    def host(
        self,
        name: str,
        devices: Sequence[Mapping[str, Any]],
        specs: Sequence[Mapping[str, Any]],
        *,
        report: bool = True,
        **options: Any,
    ) -> None:
        """Add or replace a host, which restarts its agent if the options changed.

        ``options`` are added to ``[pci]``.
        """
        pci = {"device_spec": [dict(spec) for spec in specs], "report_in_placement": report, **options}
        self.hosts[name] = host(name, devices, config={"pci": pci})
        self.cloud.reload(self.content())
        self.update_resources(name)

    def refused(self, name: str, specs: Sequence[Mapping[str, Any]], *, report: bool = True) -> str:
        """Reload with options that must be refused, restore the old ones, and return the error."""
        before = self.hosts[name]
        pci = {"device_spec": [dict(spec) for spec in specs], "report_in_placement": report}
        message = self.cloud.refused_reload(self.content({**self.hosts, name: {**before, "config": {"pci": pci}}}))
        self.cloud.reload(self.content())
        self.update_resources(name)
        return message

    def update_resources(self, name: str) -> None:
        """Run one resource update of the host's agent."""
        self.cloud.update_resources(name)

    def boot(self, name: str, alias: str, count: int = 1, status: str = "ACTIVE") -> str:
        flavors = self.cloud.client.get("/flavors").json()["flavors"]
        wanted = f"{alias}{count}"
        known = [flavor["id"] for flavor in flavors if flavor["name"] == wanted]
        flavor = known[0] if known else self.cloud.flavor(wanted, {"pci_passthrough:alias": f"{alias}:{count}"})
        server = self.cloud.boot(flavor, availability_zone=f"nova:{name}")
        self.cloud.wait(server, status)
        return server

    def delete(self, server: str) -> None:
        self.cloud.delete(server)
        self.cloud.wait_gone(server)

    def totals(self, name: str) -> dict[str, dict[str, int]]:
        """Return the totals of the host's child providers, by name and resource class."""
        tree = self.providers.tree(name)
        return {
            child: {resource: total for resource, (total, _) in self.providers.inventory(uuid).items()}
            for child, uuid in tree.items()
            if child != name
        }

    def devices(self, server: str, name: str) -> dict[str, dict[str, int]]:
        """Return the server's allocations on the host's child providers, by name."""
        names = {uuid: child for child, uuid in self.providers.tree(name).items()}
        allocation = self.providers.allocation(server)
        assert set(allocation) <= set(names)
        return {names[uuid]: resources for uuid, resources in allocation.items() if names[uuid] != name}


def fleet_of(hosts: Mapping[str, Mapping[str, Any]], **config: Any) -> dict[str, Any]:
    aliases = [
        {"name": "GPU", **T4, "device_type": "type-PCI"},
        {"name": "VF", **VF, "device_type": "type-VF"},
        {"name": "PF", **PF, "device_type": "type-PF"},
    ]
    return fleet(*hosts.values(), pci={"alias": aliases}, **config)


@contextmanager
def open_bench(folder: Path, settings: Settings | None = None, **config: Any) -> Iterator[Bench]:
    """Run a cloud with one host, ``plain``, that does not report its devices. ``config`` adds fleet options."""
    hosts = {"plain": host("plain", [gpu(0x17)], numa={"cells": 1, "cpus_per_cell": 4, "memory_mb_per_cell": 4096})}
    for gone in ("vcpus", "memory_mb"):
        hosts["plain"].pop(gone)
    with running(folder, fleet_of(hosts, **config), settings) as cloud, openstack_client(cloud) as openstack:
        cloud.update_resources("plain")
        yield Bench(cloud, Providers(openstack), hosts, config)


def audit(bench: Bench, name: str) -> list[dict[str, Any]]:
    response: dict[str, Any] = bench.cloud.client.get(
        f"{bench.cloud.url}/jetbridge/v1/audit", params={"host": name}
    ).json()
    assert response["unseen"] == {}
    findings: list[dict[str, Any]] = response["findings"]
    return findings


ADMIN = {"X-Auth-Token": "admin", "OpenStack-API-Version": "placement 1.36"}


def placement_url(bench: Bench) -> str:
    return bench.cloud.placement_url


def stored_allocation(bench: Bench, consumer: str) -> dict[str, Any]:
    """Return a consumer's allocations in a form that ``write_allocation`` accepts."""
    found: dict[str, Any] = httpx.get(f"{placement_url(bench)}/allocations/{consumer}", headers=ADMIN).json()
    for each in found["allocations"].values():
        each.pop("generation", None)
    return found


def write_allocation(bench: Bench, consumer: str, body: Mapping[str, Any]) -> None:
    """Write allocations directly to Placement, as an administrator."""
    response = httpx.put(f"{placement_url(bench)}/allocations/{consumer}", headers=ADMIN, json=dict(body))
    assert response.status_code == 204, response.text
