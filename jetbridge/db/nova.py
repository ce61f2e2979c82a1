"""Read the databases of a Nova cloud, with SELECT only. The columns exist from Nova 2024.1 on."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import quote

import sqlalchemy as sa

from jetbridge.db.connect import NO_PREPARED_STATEMENTS, url_unusable
from jetbridge.db.url import parse, shown
from jetbridge.errors import DatabaseUnusable

Row = Mapping[str, Any]
CONNECT_SECONDS = 10


def _table(name: str, columns: str) -> sa.TableClause:
    times = ("last_seen_up", "created_at", "updated_at")
    return sa.table(name, *(sa.column(each, sa.DateTime() if each in times else None) for each in columns.split()))


_CELLS = _table("cell_mappings", "database_connection")
_REQUESTS = _table("request_specs", "instance_uuid spec")
_AGGREGATES = _table("aggregates", "id uuid name")
_AGGREGATE_HOSTS = _table("aggregate_hosts", "aggregate_id host")
_METADATA = _table("aggregate_metadata", "aggregate_id key value")
_FLAVORS = _table(
    "flavors", "id flavorid name vcpus memory_mb root_gb ephemeral_gb swap rxtx_factor is_public disabled description"
)
_EXTRA_SPECS = _table("flavor_extra_specs", "flavor_id key value")
_FLAVOR_PROJECTS = _table("flavor_projects", "flavor_id project_id")
_KEY_PAIRS = _table("key_pairs", "user_id name type public_key")
_QUOTAS = (
    _table("quota_classes", "class_name resource hard_limit"),
    _table("quotas", "project_id resource hard_limit"),
    _table("project_user_quotas", "project_id user_id resource hard_limit"),
)
_GROUPS = _table("instance_groups", "id")
_MEMBERS = _table("instance_group_member", "group_id instance_uuid")
_INSTANCES = _table("instances", "uuid display_name host node vm_state task_state deleted")
_FAULTS = _table("instance_faults", "id instance_uuid message")
_MIGRATIONS = _table("migrations", "uuid instance_uuid source_compute dest_compute status deleted")
_SERVICES = _table("services", "host binary disabled disabled_reason forced_down last_seen_up created_at deleted")
_NODES = _table(
    "compute_nodes",
    """id uuid host hypervisor_hostname hypervisor_type hypervisor_version cpu_info vcpus memory_mb local_gb vcpus_used
    memory_mb_used local_gb_used cpu_allocation_ratio ram_allocation_ratio disk_allocation_ratio stats pci_stats
    numa_topology supported_instances deleted""",
)
_DEVICES = _table(
    "pci_devices",
    "compute_node_id address vendor_id product_id dev_type status numa_node parent_addr instance_uuid updated_at deleted",
)
_FINISHED_MIGRATION_STATES = ("confirmed", "reverted", "error", "failed", "completed", "cancelled", "done")


class NovaDatabase:
    """The API database or a cell database. All methods raise ``DatabaseUnusable``, which shows no password."""

    def __init__(self, url: str, *, cells_needed: bool = True) -> None:
        self._expected = "Nova's API database as --api-db" + (" and each cell's as --cell-db" if cells_needed else "")
        self._url = target = parse(url)
        if target.get_backend_name() == "sqlite":
            target = target.set(database=f"file:{quote(target.database or '')}", query={"mode": "ro", "uri": "true"})
        else:
            target = target.update_query_dict({"connect_timeout": str(CONNECT_SECONDS)})
        if target.get_backend_name() == "mariadb":
            target = target.set(drivername="mysql+pymysql")  # this dialect accepts both MySQL and MariaDB
        arguments = NO_PREPARED_STATEMENTS if target.get_backend_name() == "postgresql" else {}
        try:
            self._engine = sa.create_engine(target, poolclass=sa.StaticPool, connect_args=arguments)
        except (TypeError, ValueError) as error:
            raise url_unusable(shown(self._url), error) from None

    def cells(self, default_connection: str) -> list[NovaDatabase]:
        """Open the mapped cells on this database's server and account. The credentials in the mappings are not used.

        ``default_connection`` is ``[database]connection``, which completes a mapping that is a template.
        """
        urls = [row["database_connection"] for row in self._rows(_CELLS.select())]
        names = [_database_name(url).replace("{path}", _database_name(default_connection)) for url in urls]
        return [NovaDatabase(self._url.set(database=name).render_as_string(False)) for name in dict.fromkeys(names)]

    def request_spec(self, server: str) -> str | None:
        rows = self._rows(_REQUESTS.select().where(_REQUESTS.c.instance_uuid == server))
        return rows[0]["spec"] if rows else None

    def aggregate_metadata(self) -> Sequence[Row]:
        """Return ``uuid``, ``key``, ``value`` and ``host``. The host is None for an empty aggregate."""
        return self._rows(
            sa.select(_AGGREGATES.c.uuid, _METADATA.c["key"], _METADATA.c.value, _AGGREGATE_HOSTS.c.host)
            .join_from(_AGGREGATES, _METADATA, _METADATA.c.aggregate_id == _AGGREGATES.c.id)
            .outerjoin(_AGGREGATE_HOSTS, _AGGREGATE_HOSTS.c.aggregate_id == _AGGREGATES.c.id)
        )

    def aggregates(self) -> Sequence[Row]:
        rows = self._rows(_AGGREGATES.select().order_by(_AGGREGATES.c.name))
        hosts, metadata = self._grouped(_AGGREGATE_HOSTS, "aggregate_id"), self._grouped(_METADATA, "aggregate_id")
        return [
            {
                "uuid": row["uuid"],
                "name": row["name"],
                "hosts": [each["host"] for each in hosts[row["id"]]],
                "metadata": {each["key"]: each["value"] for each in metadata[row["id"]]},
            }
            for row in rows
        ]

    def flavors(self) -> Sequence[Row]:
        """Return the fields of ``Flavor``, and the ``projects`` with access."""
        rows = self._rows(_FLAVORS.select().order_by(_FLAVORS.c.name))
        specs, access = self._grouped(_EXTRA_SPECS, "flavor_id"), self._grouped(_FLAVOR_PROJECTS, "flavor_id")
        return [
            {
                **{name: row[name] for name in ("flavorid", "name", "vcpus", "memory_mb", "description")},
                **{name: row[name] or 0 for name in ("root_gb", "ephemeral_gb")},
                **{name: bool(row[name]) for name in ("is_public", "disabled")},
                "swap_mb": row["swap"],
                "rxtx_factor": row["rxtx_factor"] or 1.0,
                "extra_specs": {each["key"]: each["value"] or "" for each in specs[row["id"]]},
                "projects": [each["project_id"] for each in access[row["id"]]],
            }
            for row in rows
        ]

    def key_pairs(self) -> Sequence[Row]:
        return self._rows(_KEY_PAIRS.select().order_by(_KEY_PAIRS.c.user_id, _KEY_PAIRS.c.name))

    def quotas(self) -> Sequence[Row]:
        """Return each limit with its ``class_name``, or with its ``project_id`` and perhaps a ``user_id``."""
        return [row for table in _QUOTAS for row in self._rows(table.select().order_by(*table.c))]

    def server_group_count(self) -> int:
        return len(self._rows(_GROUPS.select()))

    def group_members(self, group_id: int) -> set[str]:
        return {row["instance_uuid"] for row in self._rows(_MEMBERS.select().where(_MEMBERS.c.group_id == group_id))}

    def find_servers(self, key: str) -> Sequence[Row]:
        """Find servers by UUID or name, including deleted ones."""
        return self._rows(_INSTANCES.select().where(sa.or_(_INSTANCES.c.uuid == key, _INSTANCES.c.display_name == key)))

    def fault(self, server: str) -> str | None:
        query = _FAULTS.select().where(_FAULTS.c.instance_uuid == server).order_by(_FAULTS.c.id.desc()).limit(1)
        return next((row["message"] for row in self._rows(query)), None)

    def servers(self) -> Sequence[Row]:
        return self._undeleted_rows(_INSTANCES)

    def running_migrations(self) -> Sequence[Row]:
        return self._undeleted_rows(_MIGRATIONS, _MIGRATIONS.c.status.not_in(_FINISHED_MIGRATION_STATES))

    def compute_services(self) -> Sequence[Row]:
        return self._undeleted_rows(_SERVICES, _SERVICES.c.binary == "nova-compute")

    def compute_nodes(self) -> Sequence[Row]:
        return self._undeleted_rows(_NODES)

    def pci_devices(self) -> Sequence[Row]:
        return self._undeleted_rows(_DEVICES)

    def _grouped(self, table: sa.TableClause, owner: str) -> defaultdict[int, list[Row]]:
        found = defaultdict(list)
        for row in self._rows(table.select().order_by(*table.c)):
            found[row[owner]].append(row)
        return found

    def _undeleted_rows(self, table: sa.TableClause, *conditions: sa.ColumnElement[bool]) -> Sequence[Row]:
        return self._rows(table.select().where(table.c.deleted == 0, *conditions))

    def _connect(self) -> sa.Connection:
        try:
            return self._engine.connect()
        except (TypeError, ValueError, OSError) as error:  # PyMySQL checks its parameters only now
            raise url_unusable(shown(self._url), error) from None

    def _rows(self, query: sa.Select[Any]) -> Sequence[Row]:
        try:
            with self._connect() as conn:
                return [dict(row) for row in conn.execute(query).mappings()]
        except sa.exc.DBAPIError as error:
            cause = " ".join(str(error.orig).split())
            raise DatabaseUnusable(
                url=shown(self._url),
                reason=f"{cause}. Pass {self._expected}, with SELECT rights",
            ) from None


def _database_name(url: str) -> str:
    return url.rpartition("@")[2].partition("?")[0].rpartition("/")[2]
