"""A small copy of Nova's API database in SQLite, with its nova.conf. tests/beside_nova imports from the real one."""

import json
import sqlite3
import threading
import uuid
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer

from tests.system.support.cloud import T4_ALIAS

TABLES = {
    "flavors": "flavorid name vcpus memory_mb root_gb ephemeral_gb swap rxtx_factor is_public disabled description",
    "flavor_extra_specs": "flavor_id key value",
    "flavor_projects": "flavor_id project_id",
    "key_pairs": "user_id name type public_key",
    "quota_classes": "class_name resource hard_limit",
    "quotas": "project_id resource hard_limit",
    "project_user_quotas": "project_id user_id resource hard_limit",
    "aggregates": "uuid name",
    "aggregate_hosts": "aggregate_id host",
    "aggregate_metadata": "aggregate_id key value",
    "instance_groups": "name",
}


def alias_line(**changes):
    return f"[pci]\nalias = {json.dumps(T4_ALIAS | changes)}\n"


@contextmanager
def unified_limits(defaults, own):
    """Serve Keystone's limits by resource class, with ``own`` for project p. Yield the options for nova.conf."""
    documents = {
        "services": [{"id": "nova"}],
        "registered_limits": [{"resource_name": f"class:{name}", "default_limit": n} for name, n in defaults.items()],
        "limits": [
            {"project_id": "p", "resource_name": f"class:{name}", "resource_limit": n} for name, n in own.items()
        ],
    }

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.end_headers()
            self.wfile.write(json.dumps(documents).encode())

    with HTTPServer(("127.0.0.1", 0), Handler) as keystone:
        threading.Thread(target=keystone.serve_forever, args=(0.01,), daemon=True).start()
        url = f"http://127.0.0.1:{keystone.server_port}/v3"
        yield f"[quota]\ndriver = nova.quota.UnifiedLimitsDriver\n[oslo_limit]\nendpoint_override = {url}\n"
        keystone.shutdown()


class NovaSource:
    def __init__(self, folder):
        self.database, self.conf = folder / "nova_api.db", folder / "nova.conf"
        self.conf.write_text(alias_line())
        for table, columns in TABLES.items():
            self.sql(f"CREATE TABLE {table} (id INTEGER PRIMARY KEY, {', '.join(columns.split())})")

    def sql(self, statement, *values):
        with closing(sqlite3.connect(self.database, isolation_level=None)) as conn:
            conn.execute("PRAGMA synchronous = OFF")
            return conn.execute(statement, values).lastrowid

    def add(self, table, *values):
        return self.sql(f"INSERT INTO {table} VALUES (NULL{', ?' * len(values)})", *values)

    def flavor(self, name, specs, projects=(), *, disabled=False):
        flavor = self.add("flavors", name, name, 2, 512, 1, None, 0, 1.0, not projects, disabled, None)
        for pair in specs.items():
            self.add("flavor_extra_specs", flavor, *pair)
        for project in projects:
            self.add("flavor_projects", flavor, project)

    def aggregate(self, name, hosts, **metadata):
        aggregate = self.add("aggregates", str(uuid.uuid4()), name)
        for pair in metadata.items():
            self.add("aggregate_metadata", aggregate, *pair)
        for host in hosts:
            self.add("aggregate_hosts", aggregate, host)
        return aggregate
