"""A running Jetbridge for tests, driven over HTTP and inspected through its database and simulated hypervisors."""

from __future__ import annotations

import os
import time
import weakref
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import asdict
from datetime import datetime, timedelta
from functools import lru_cache
from pathlib import Path
from typing import Any

import httpx
import sqlalchemy as sa
import yaml
from sqlalchemy.engine import URL, Engine

from jetbridge.compute.agent import ComputeAgent
from jetbridge.config.fleet import Fleet, load_fleet
from jetbridge.config.settings import Settings
from jetbridge.db.clock import utcnow
from jetbridge.db.url import parse
from jetbridge.model.events import HopEvent
from jetbridge.service.allinone import AllInOne
from jetbridge.service.statedir import make_state_dir
from jetbridge.steps.observer import Observer, no_observer
from jetbridge.virt.simulated import SimulatedConnection
from jetbridge.virt.simulated.state import Store
from tests.connections import connected
from tests.schema import migrated
from tests.servers.external_placement import chosen_placement
from tests.servers.placement import forks
from tests.system.support import clock, foreign
from tests.system.support.bars import with_bars

ALL_IN_ONE, SEPARATE, JOINED = "all-in-one", "separate", "joined"
DEPLOYMENT = os.environ.get("JETBRIDGE_TEST_DEPLOYMENT", ALL_IN_ONE)
SHARED_POOL = httpx.Limits(max_connections=None, max_keepalive_connections=None)
"""With a limit, the pool closes an idle connection that it has just given to another thread."""
DEADLINE = 120.0  # longer than the 60 s between periodic passes, which some waits depend on
TLS = httpx.create_ssl_context()  # shared, because loading the certificates is slow
T4 = {"vendor_id": "10de", "product_id": "1eb8"}
T4_ALIAS = {"name": "GPU", **T4, "device_type": "type-PCI"}


def gpu(bus: int, numa_node: int | None = None, **more: Any) -> dict[str, Any]:
    """Return a T4 at 0000:BUS:00.0."""
    entry: dict[str, Any] = {"address": f"0000:{bus:02x}:00.0", **T4, "driver": "vfio-pci", **more}
    return entry if numa_node is None else {**entry, "numa_node": numa_node}


VF_CARD = {
    "address": "0000:a1:00.0",
    "vendor_id": "15b3",
    "product_id": "101d",
    "driver": "mlx5_core",
    "interface": "p0",
    "pf": {"vfs": 2, "max_vfs": 8, "vf_product_id": "101e", "vf_interface": "p0v"},
}
"""A network card with two VFs."""

RESOURCE_TABLES = (
    *("pci_devices", "vgpus", "vgpu_cards", "accelerators", "attach_handles", "accelerator_requests", "server_arqs"),
    *("instances", "instance_extra", "request_specs", "builds", "verdicts", "virtual_interfaces", "ports", "networks"),
    *("compute_nodes", "placement_providers", "placement_consumers", "device_cleanings", "services"),
)
"""The tables that record resources and their owners."""

VF_SPEC = [{"vendor_id": "15b3", "product_id": "101e", "physical_network": "n1"}]
"""The device_spec that gives its VFs to ports on the physical network n1."""


def host(name: str, devices: Sequence[Mapping[str, Any]], **more: Any) -> dict[str, Any]:
    return {"name": name, "vcpus": 64, "memory_mb": 262144, "devices": list(devices), **more}


def fleet(*hosts: Mapping[str, Any], **config: Any) -> dict[str, Any]:
    """Return a fleet whose hosts expose all their T4s under the alias GPU. ``config`` overrides options by section."""
    pci = {"device_spec": [T4], "alias": [T4_ALIAS], **config.pop("pci", {})}
    return {"hosts": list(hosts), "config": {"pci": pci, **config}}


def simulated(state_dir: Path, host_name: str) -> dict[str, Any]:
    """Return the stored state of a host's simulated hypervisor."""
    return asdict(Store(host_name, state_dir / "sim" / host_name).load())


@lru_cache(maxsize=16)
def _engine(url: URL) -> Engine:
    """Return an engine that keeps no connection open, because tests replace and inspect the database's files."""
    return sa.create_engine(url, poolclass=sa.NullPool)


class Cloud:
    """An all-in-one service whose state folder survives ``stop`` and ``start``.

    A new state folder gets a copy of a migrated database. If the test creates the folder itself, the service runs the
    migrations.
    """

    def __init__(self, folder: Path, settings: Settings | None = None) -> None:
        self.folder = folder
        self.fleet_file = folder / "fleet.yaml"
        self.state = folder / "state"
        self.settings = settings or Settings()
        if self.settings.placement.endpoint_override is None:
            external = chosen_placement(folder / "external-placement.log")
            if external is not None:
                weakref.finalize(self, external.stop)
                self.settings = connected(self.settings, placement={"endpoint_override": external.url})
        self.events: list[HopEvent] = []
        self.service: AllInOne | None = None
        self.url = ""
        self.deadline = DEADLINE
        self.poll_seconds = 0.5 if self.settings.auth_strategy == "keystone" else 0.02  # each poll also loads Neutron
        self.foreign: dict[str, dict[str, Any]] = {}
        self.client = httpx.Client(verify=TLS)

    @property
    def placement_url(self) -> str:
        """Placement's URL, available once the service has started."""
        if self.settings.placement.endpoint_override is not None:
            return self.settings.placement.endpoint_override
        known = yaml.safe_load((self.state / "clouds.yaml").read_text())
        return str(known["clouds"]["jetbridge-direct"]["auth"]["endpoint"])

    @property
    def database_url(self) -> URL:
        return parse(self.settings.database_connection or f"sqlite:///{self.state / 'jetbridge.sqlite3'}")

    def write_fleet(self, content: Mapping[str, Any]) -> None:
        self.fleet_file.write_text(yaml.safe_dump(with_bars(content), sort_keys=False))

    def add_foreign_guests(self) -> None:
        """Call before the first start. The shared invariants then check that these guests never change."""
        make_state_dir(self.state)
        for each in load_fleet(self.fleet_file).hosts:
            self.foreign[each.name] = foreign.add_guests(self.state / "sim" / each.name)

    def own_fleet(self) -> Fleet:
        """Return the hosts that the service's own process simulates."""
        return load_fleet(self.fleet_file)

    def start(self, observe: Observer = no_observer, port: int = 0) -> None:
        if not self.state.exists() and self.settings.database_connection is None:
            make_state_dir(self.state)
            (self.state / "jetbridge.sqlite3").write_bytes(migrated())
        service = AllInOne(
            self.settings,
            self.own_fleet(),
            self.state,
            port=port,
            spawn=forks(),
            events=self.events.append,
            observe=observe,
        )
        self.url = service.start()
        self.service = service
        clock.SERVICES.add(service)
        self.client = httpx.Client(
            base_url=f"{self.url}/compute/v2.1",
            headers={"OpenStack-API-Version": "compute 2.96"},
            timeout=DEADLINE,
            verify=TLS,
            limits=SHARED_POOL,
        )

    def stop(self) -> None:
        if self.service is not None:
            self.client.close()
            clock.SERVICES.discard(self.service)
            self.service.stop()
            self.service = None
            clock.forget_doubt()

    def advance(self, **period: float) -> None:
        """Advance the clock by ``timedelta(**period)``. The periodic tasks that become due start, but may not have ended."""
        clock.advance(timedelta(**period))

    def advance_to(self, moment: datetime | str) -> None:
        """Advance the clock to ``moment``, which is naive UTC or a time from the API, unless it has passed."""
        if isinstance(moment, str):
            moment = datetime.fromisoformat(moment).replace(tzinfo=None)
        self.advance(seconds=max((moment - utcnow()).total_seconds(), 0))

    # --- user actions ---

    def flavor(self, name: str, extra_specs: Mapping[str, str], **size: int) -> str:
        body = {"name": name, "ram": 512, "vcpus": 1, "disk": 1, **size}
        flavor_id: str = self._ok(self.client.post("/flavors", json={"flavor": body}))["flavor"]["id"]
        if extra_specs:
            path = f"/flavors/{flavor_id}/os-extra_specs"
            self._ok(self.client.post(path, json={"extra_specs": dict(extra_specs)}))
        return flavor_id

    def boot(self, flavor_id: str, name: str = "s", **more: Any) -> str:
        """Request a server and return its id without waiting."""
        body = {"name": name, "flavorRef": flavor_id, "imageRef": self.image(), "networks": "none", **more}
        server_id: str = self._ok(self.client.post("/servers", json={"server": body}))["server"]["id"]
        return server_id

    def image(self) -> str:
        """Return the newest image that is no ISO and not part of an import. The conductor deletes those in the background."""
        response = self._ok(self.client.get(f"{self.url}/image/v2/images"))
        disks = (each for each in response["images"] if each.get("disk_format") != "iso")
        image_id: str = next(each["id"] for each in disks if "-imported-" not in (each["name"] or ""))
        return image_id

    def show(self, server_id: str) -> dict[str, Any]:
        server: dict[str, Any] = self._ok(self.client.get(f"/servers/{server_id}"))["server"]
        return server

    def wait(self, server_id: str, *statuses: str) -> dict[str, Any]:
        """Wait until the server has one of ``statuses`` and no task state, and return it."""

        def settled() -> dict[str, Any] | None:
            server = self.show(server_id)
            idle = server["OS-EXT-STS:task_state"] is None
            return server if server["status"] in statuses and idle else None

        what = f"server {server_id} is {' or '.join(statuses)}"
        return self.until(settled, what, lambda: self.show(server_id), back_off=True)

    def act(self, server_id: str, action: str, argument: Any = None) -> None:
        response = self.client.post(f"/servers/{server_id}/action", json={action: argument})
        assert response.status_code < 300, response.text

    def delete(self, server_id: str) -> None:
        response = self.client.delete(f"/servers/{server_id}")
        assert response.status_code == 204, response.text

    def undelete(self, server_id: str, **body: str) -> httpx.Response:
        return self.client.post(f"{self.url}/jetbridge/v1/deleted-servers/{server_id}/undelete", json=body)

    def deleted_servers(self) -> list[str]:
        """Return the IDs of the servers that can be undeleted, the latest first."""
        return [each["id"] for each in self._ok(self.client.get(f"{self.url}/jetbridge/v1/deleted-servers"))["servers"]]

    def erase_deleted(self) -> None:
        """Erase the disks that are kept of deleted servers."""
        kept = "SELECT uuid FROM instances WHERE deleted != 0 AND uuid IN (SELECT instance_uuid FROM claims WHERE kept_until IS NOT NULL)"
        for (server_id,) in self.sql(kept):
            self.client.post(f"/servers/{server_id}/action", json={"forceDelete": None})

    def wait_gone(self, server_id: str) -> None:
        self.until(
            lambda: self.client.get(f"/servers/{server_id}").status_code == 404,
            f"server {server_id} is gone",
            back_off=True,
        )

    def reload(self, content: Mapping[str, Any]) -> dict[str, Any]:
        self.write_fleet(content)
        return self._ok(self.client.post(f"{self.url}/jetbridge/v1/fleet/reload"))

    def refused_reload(self, content: Mapping[str, Any]) -> str:
        """Apply a fleet whose options must be refused, and return the error."""
        self.write_fleet(content)
        response = self.client.post(f"{self.url}/jetbridge/v1/fleet/reload")
        assert response.status_code == 400, response.text
        return response.text

    def update_resources(self, host_name: str) -> None:
        """Run one pass of inventory and reconciliation now."""
        from jetbridge.model.context import ADMIN_ID, RequestContext

        assert self.service is not None
        context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), "req-test")
        self.wait_for_reports(10)  # the pass skips a server that a running report has locked
        self.service.bus.call(context, "compute", "update_resources", {}, source="test", server=host_name)

    def wait_for_reports(self, seconds: float) -> bool:
        return self.service.agents.wait_for_reports(seconds)

    # --- inspection ---

    def agent(self, host_name: str) -> ComputeAgent:
        return self.service.agents[host_name]

    def hypervisor(self, host_name: str) -> SimulatedConnection:
        return self.agent(host_name).host.connection

    def sql(self, query: str, **values: Any) -> list[tuple[Any, ...]]:
        with _engine(self.database_url).connect() as conn:
            return [tuple(row) for row in conn.execute(sa.text(query), values)]

    def snapshot(self, queries: Mapping[str, str]) -> dict[str, list[dict[str, Any]]]:
        """Return the rows of each query, all read in one transaction."""
        sqlite = self.database_url.get_backend_name() == "sqlite"
        with _engine(self.database_url).connect() as conn:
            conn.execution_options(isolation_level="AUTOCOMMIT" if sqlite else "REPEATABLE READ")
            if sqlite:  # the driver opens no transaction for a SELECT, so the reads would be inconsistent
                conn.exec_driver_sql("BEGIN")
            rows = {name: [dict(row) for row in conn.execute(sa.text(q)).mappings()] for name, q in queries.items()}
            if sqlite:
                conn.exec_driver_sql("ROLLBACK")
            return rows

    def execute_sql(self, statement: str, **values: Any) -> None:
        """Run a write statement, to simulate a crash or a manual edit."""
        with _engine(self.database_url).begin() as conn:
            conn.execute(sa.text(statement), values)

    def devices(self, host_name: str | None = None) -> dict[tuple[str, str], tuple[str, str | None]]:
        """Return (status, owner) by (host, address)."""
        rows = self.sql(
            "SELECT n.host, d.address, d.status, d.instance_uuid FROM pci_devices d"
            " JOIN compute_nodes n ON n.id = d.compute_node_id WHERE d.deleted = 0 AND n.deleted = 0"
        )
        return {(row[0], row[1]): (row[2], row[3]) for row in rows if host_name in (None, row[0])}

    def statuses(self, host_name: str | None = None) -> list[str]:
        return sorted(status for status, _ in self.devices(host_name).values())

    def owned_addresses(self, server_id: str) -> list[str]:
        return sorted(address for (_, address), (_, owner) in self.devices().items() if owner == server_id)

    def wait_hosts_reported(self) -> None:
        """Wait until the background reports have put every host into Placement. A host gets no servers before that."""
        self.until(
            lambda: not self.sql("SELECT id FROM compute_nodes WHERE deleted = 0 AND NOT reported"),
            "hosts are reported",
        )

    def domains(self, host_name: str) -> dict[str, dict[str, Any]]:
        """Return the simulated hypervisor's domains by name, without those of ``add_foreign_guests``."""
        held = Store(host_name, self.state / "sim" / host_name).load().domains
        return {name: vars(each) for name, each in held.items() if name not in self.foreign.get(host_name, ())}

    def resource_snapshot(self) -> dict[str, Any]:
        """Return a snapshot of the resource tables and hypervisors, to check that a request changed nothing."""
        self.wait_hosts_reported()
        rows: dict[str, Any] = {name: sorted(map(repr, self.sql(f"SELECT * FROM {name}"))) for name in RESOURCE_TABLES}
        rows["services"] = self.sql("SELECT host, disabled, forced_down FROM services ORDER BY id")
        for path in sorted((self.state / "sim").glob("*/state.json")):
            rows[str(path)] = simulated(self.state, path.parent.name)
        return rows

    def log(self) -> str:
        return (self.state / "jetbridge.log").read_text()

    def until(
        self, check: Callable[[], Any], what: str, show: Callable[[], Any] | None = None, *, back_off: bool = False
    ) -> Any:
        """Poll until ``check`` returns a true value. ``back_off`` leaves the CPU to the service, but can miss a brief state."""
        end = time.monotonic() + self.deadline
        pause = self.poll_seconds
        while True:
            response = check()
            if response:
                return response
            if time.monotonic() > end:
                raise AssertionError(
                    f"Timed out after {self.deadline:g} s waiting until {what}; {show() if show else ''}\n{self.log()[-4000:]}"
                )
            if back_off:
                pause = min(pause + 0.05, 1.0)
            time.sleep(pause)

    def _ok(self, response: httpx.Response) -> dict[str, Any]:
        assert response.status_code < 300, f"{response.request.method} {response.request.url}: {response.text}"
        content: dict[str, Any] = response.json()
        return content


def new_cloud(folder: Path, settings: Settings | None = None) -> Cloud:
    """Return a cloud in one process. With JETBRIDGE_TEST_DEPLOYMENT=joined, its hosts join over the link."""
    from tests.system.support.joined import JoinedCloud  # it imports this module

    return (JoinedCloud if DEPLOYMENT == JOINED else Cloud)(folder, settings)


@contextmanager
def running(folder: Path, content: Mapping[str, Any], settings: Settings | None = None) -> Iterator[Cloud]:
    cloud = new_cloud(folder, settings)
    cloud.write_fleet(content)
    cloud.start()
    try:
        clock.postpone_passes(cloud.service)  # with several hosts, the first pass comes within seconds
        yield cloud
    finally:
        cloud.stop()


def hypervisor(cloud: Cloud, name: str) -> SimulatedConnection:
    assert cloud.service is not None
    connection = cloud.hypervisor(name)
    assert isinstance(connection, SimulatedConnection)
    return connection


IN_PLACEMENT = {"pci": {"report_in_placement": True}, "filter_scheduler": {"pci_in_placement": True}}


def in_placement(*hosts: dict[str, Any], **pci: Any) -> dict[str, Any]:
    config = {**IN_PLACEMENT, "pci": {**IN_PLACEMENT["pci"], **pci}}
    return fleet(*hosts, **config)
