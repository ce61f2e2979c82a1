"""Adds the released Nova to the test cloud, with its databases in MariaDB."""

import json
import shutil
import subprocess
import uuid
from contextlib import contextmanager

import sqlalchemy as sa
from keystoneauth1 import adapter

from tests.openstack.services import listens, wait_for, write_ini
from tests.peer.process import PYTHON

ALIAS = {"name": "t4", "vendor_id": "10de", "product_id": "1eb8", "device_type": "type-PCI"}
DATABASES = ("nova_api", "nova_cell0", "nova_cell1")
HEARTBEAT_TABLES = ("services", "compute_nodes")


class Nova:
    def __init__(self, openstack, folder):
        self.openstack, self.folder, self.process = openstack, folder, None
        self.conf, self.log = folder / "nova.conf", folder / "nova.log"

    def database(self, name, user="root"):
        return self.openstack.databases["keystone"].replace("/keystone?", f"/{name}?").replace("root@", f"{user}@")

    def api(self, user):
        return adapter.Adapter(
            self.openstack.session(user),
            endpoint_override=self.openstack.url("nova"),
            additional_headers={"OpenStack-API-Version": "compute 2.95"},
        )

    def rows(self):
        """Return the rows of each table that a Nova at rest leaves alone."""
        found = {}
        for name in DATABASES:
            with sa.create_engine(self.database(name), poolclass=sa.NullPool).connect() as conn:
                for table in set(sa.inspect(conn).get_table_names()).difference(HEARTBEAT_TABLES):
                    found[name, table] = set(conn.execute(sa.text(f"SELECT * FROM `{table}`")))
        return found

    def manage(self, *words):
        command = [PYTHON.with_name("nova-manage"), "--config-file", self.conf, *words]
        done = subprocess.run(command, env=self.openstack.variables, capture_output=True, text=True)
        assert done.returncode == 0, (done.stdout + done.stderr)[-3000:]

    def configure(self):
        user = {"auth_type": "password", **self.openstack.credentials("nova"), "region_name": "RegionOne"}
        sections = {
            "DEFAULT": {
                "transport_url": "fake:/",
                "my_ip": "127.0.0.1",
                "state_path": self.folder,
                "compute_driver": "with_snapshots.Driver",
                "sync_power_state_interval": -1,
                "manager_shutdown_timeout": 0,
            },
            "api_database": {"connection": self.database("nova_api")},
            "database": {"connection": self.database("nova_cell1")},
            "oslo_concurrency": {"lock_path": self.folder},
            "pci": {"alias": json.dumps(ALIAS)},
            "quota": {"cores": 64},
            "glance": {"region_name": "RegionOne"},
            **dict.fromkeys(("keystone_authtoken", "neutron", "placement"), user),
        }
        write_ini(self.conf, sections)
        (self.folder / "compute_id").write_text(str(uuid.uuid4()))  # a compute service needs it to start again
        shutil.copy(PYTHON.parents[1] / "etc/nova/api-paste.ini", self.folder)

    def create_databases(self):
        for name in DATABASES:
            self.openstack.sql("keystone", f"CREATE DATABASE {name} CHARACTER SET utf8")
        self.openstack.sql("keystone", "GRANT SELECT ON nova_api.* TO reader@localhost IDENTIFIED BY 'PASSWORD'")
        self.manage("api_db", "sync")
        self.manage("cell_v2", "map_cell0", "--database_connection", self.database("nova_cell0"))
        self.manage("cell_v2", "create_cell", "--name", "cell1")
        self.manage("db", "sync")

    def start(self):
        port = self.openstack.ports["nova"]
        environment = {**self.openstack.variables, "OS_NOVA_CONFIG_DIR": str(self.folder)}
        with self.log.open("a") as log:
            command = [PYTHON, "-m", "tests.beside_nova.nova_process", str(port)]
            self.process = subprocess.Popen(command, cwd=self.folder, env=environment, stdout=log, stderr=log)
        wait_for(lambda: listens(port) or self.process.poll() is not None, self.log)
        assert self.process.poll() is None, self.log.read_text()[-3000:]
        self.manage("cell_v2", "discover_hosts")

    def stop(self):
        if self.process:
            self.process.kill()
            self.process.wait()


@contextmanager
def running_nova(openstack, folder):
    folder.mkdir()
    nova = Nova(openstack, folder)
    nova.configure()
    nova.create_databases()
    try:
        nova.start()
        yield nova
    finally:
        nova.stop()
