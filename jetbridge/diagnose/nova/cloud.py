"""The rows of all cells of a Nova cloud, read once."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from jetbridge.db.nova import NovaDatabase, Row
from jetbridge.diagnose.nova.conf import NovaConf
from jetbridge.errors import Conflict, NotFound, PlacementUnavailable
from jetbridge.findings import WARNING, Finding
from jetbridge.placement.client import PlacementClient
from jetbridge.reasons import some


@dataclass(frozen=True)
class Node:
    """A row of ``compute_nodes`` with its service and its ``pci_devices``."""

    row: Row
    service: Row | None
    devices: Sequence[Row]

    @property
    def host(self) -> str:
        return str(self.row["host"])


class NovaCloud:
    """Without ``cell_urls``, the cell databases are expected on the server of the API database."""

    def __init__(self, conf: NovaConf, api_url: str, cell_urls: Sequence[str], placement_url: str | None) -> None:
        self.conf = conf
        self.api = NovaDatabase(api_url)
        self.cells = [NovaDatabase(url) for url in cell_urls] or self.api.cells(conf.get("database", "connection"))
        self._placement_url = placement_url

    @cached_property
    def placement(self) -> PlacementClient:
        return self.conf.placement(self._placement_url)

    @cached_property
    def nodes(self) -> list[Node]:
        nodes = []
        for cell in self.cells:
            services = {row["host"]: row for row in cell.compute_services()}
            devices = defaultdict(list)
            for row in cell.pci_devices():
                devices[row["compute_node_id"]].append(row)
            nodes += [Node(row, services.get(row["host"]), devices[row["id"]]) for row in cell.compute_nodes()]
        if not nodes:
            raise NotFound("The cell databases have no compute nodes. Pass the database of every cell with --cell-db.")
        return sorted(nodes, key=lambda node: node.host)

    @cached_property
    def servers(self) -> dict[str, Row]:
        """The servers that are not deleted, by UUID."""
        return {row["uuid"]: row for cell in self.cells for row in cell.servers()}

    @cached_property
    def migrations(self) -> dict[str, Row]:
        """The unfinished and unconfirmed migrations, by UUID."""
        return {row["uuid"]: row for cell in self.cells for row in cell.running_migrations()}

    @cached_property
    def aggregates(self) -> Sequence[Row]:
        return self.api.aggregate_metadata()

    def find_server(self, key: str) -> Row:
        """Return a server with its ``fault`` and its request ``spec``. Raises ``NotFound`` and ``Conflict``."""
        found = [(row, cell) for cell in self.cells for row in cell.find_servers(key)]
        found = [(row, cell) for row, cell in found if not row["deleted"]] or found
        if len(uuids := {row["uuid"] for row, _ in found}) > 1:
            raise Conflict(f"Several servers are named {key!r}. Use an id: {some(uuids)}.")
        server = {"uuid": key, "display_name": key, "host": None, "fault": None}
        for row, cell in found:
            server = {**row, "fault": cell.fault(row["uuid"])}
        spec = self.api.request_spec(str(server["uuid"]))
        if spec is None:
            raise NotFound(f"Nova has no request for server {key!r}. Use its id, or include cell0 in --cell-db.")
        return {**server, "spec": spec}


def placement_unchecked(error: PlacementUnavailable) -> Finding:
    fix = "correct [placement] in nova.conf, or pass --placement-url"
    return Finding("nova.unchecked", WARNING, "Placement", f"not checked: {error.message}", fix)
