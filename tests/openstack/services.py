"""Runs the released Keystone, Glance, Neutron, Placement and Cyborg on loopback ports and a private MariaDB.

`python -m tests.openstack.services FOLDER` keeps them running. JETBRIDGE_TEST_OPENSTACK=FOLDER makes the tests use those.
"""

import configparser
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import time
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

import sqlalchemy as sa
from cryptography.fernet import Fernet
from keystoneauth1 import adapter, identity, session

from tests.releases import environment
from tests.servers.databases import MariaDb
from tests.servers.ports import free_port

VENV = environment("openstack")
TYPES = {
    "keystone": "identity",
    "glance": "image",
    "neutron": "network",
    "placement": "placement",
    "cyborg": "accelerator",
}
PASSWORD = "only-for-tests"
USERS = {
    "admin": ("admin", ()),
    "nova": ("service", ("admin", "service")),
    "only-admin": ("service", ("admin",)),
    "only-service": ("service", ("service",)),
    "alice": ("research", ("member",)),
    "bob": ("sales", ("member",)),
}


def write_ini(path, sections):
    parser = configparser.ConfigParser(interpolation=None)
    parser.read_dict(sections)
    with path.open("w") as file:
        parser.write(file)


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def wait_for(condition, log, seconds=600):
    end = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < end, log.read_text()[-3000:]
        time.sleep(0.2)


class OpenStack:
    def __init__(self, folder, region="RegionOne", nova_section=None):
        """``nova_section`` replaces the region in ``[nova]`` of Neutron and Cinder."""
        self.folder, self.region = folder, region
        self.nova_section = nova_section or {"region_name": region}
        self.ports, self.databases = json.loads((folder / "layout.json").read_text())
        self._sessions = {}

    def url(self, name):
        return f"http://127.0.0.1:{self.ports[name]}" + {"keystone": "/v3", "nova": "/compute/v2.1"}.get(name, "")

    def credentials(self, user):
        domains = dict.fromkeys(("user_domain_name", "project_domain_name"), "Default")
        return {
            "auth_url": self.url("keystone"),
            "username": user,
            "password": PASSWORD,
            "project_name": USERS[user][0],
            **domains,
        }

    def session(self, user):
        return self._sessions.setdefault(
            user, session.Session(identity.V3Password(**self.credentials(user)), timeout=120)
        )

    def api(self, user, name):
        root = self.url(name) + {"glance": "/v2", "cyborg": "/v2", "neutron": "/v2.0"}.get(name, "")
        return adapter.Adapter(self.session(user), endpoint_override=root)

    def create(self, user, service, noun, /, **fields):
        return self.api(user, service).post(f"/{noun.replace('_', '-')}s", json={noun: fields}).json()[noun]

    @property
    def variables(self):
        return {
            **{f"OS_{name.upper()}_CONFIG_DIR": str(self.folder) for name in TYPES},
            "OS_NEUTRON_CONFIG_FILES": "neutron.conf",
            "HOME": str(self.folder),
            "PYTHONPATH": str(VENV.parent),
        }

    def run(self, command):
        """Run a program of the release's environment."""
        program, *arguments = command.split()
        done = subprocess.run(
            [VENV / "bin" / program, *arguments], cwd=self.folder, env=self.variables, capture_output=True, text=True
        )
        assert done.returncode == 0, (done.stdout + done.stderr)[-3000:]

    def start(self, *names):
        for name in names:
            with (self.folder / f"{name}.log").open("a") as log:
                process = subprocess.Popen(
                    [VENV / "bin/python", "-m", "tests.openstack.serve", name, str(self.ports[name])],
                    env=self.variables,
                    cwd=self.folder,
                    stdout=log,
                    stderr=log,
                )
            (self.folder / f"{name}.pid").write_text(str(process.pid))
        for name in names:
            wait_for(lambda port=self.ports[name]: listens(port), self.folder / f"{name}.log")

    def stop(self, name):
        with suppress(FileNotFoundError, ProcessLookupError):
            os.kill(int((self.folder / f"{name}.pid").read_text()), signal.SIGKILL)
            (self.folder / f"{name}.pid").unlink()
        wait_for(lambda: not listens(self.ports[name]), self.folder / f"{name}.log")

    @contextmanager
    def stopped(self, name):
        self.stop(name)
        try:
            yield
        finally:
            self.start(name)

    def sql(self, name, statement, **values):
        with sa.create_engine(self.databases[name], poolclass=sa.NullPool).begin() as conn:
            conn.execute(sa.text(statement), values)

    def declare_agent(self, host, kind, **configuration):
        """Let Neutron bind ports on a host. No agent runs, so the ports stay DOWN."""
        self.sql(
            "neutron",
            "REPLACE INTO agents SET id = UUID(), host = :host, agent_type = :kind, `binary` = 'none', topic = 'none',"
            " admin_state_up = 1, configurations = :configuration, created_at = UTC_TIMESTAMP(),"
            " started_at = UTC_TIMESTAMP(), heartbeat_timestamp = UTC_TIMESTAMP()",
            host=host,
            kind=kind,
            configuration=json.dumps(configuration),
        )

    def configure(self):
        folder, user = self.folder, {"auth_type": "password", **self.credentials("nova")}
        shutil.copy(VENV / "etc/glance/glance-api-paste.ini", folder)
        (folder / "keys").mkdir(0o700)
        for number in "01":
            (folder / "keys" / number).write_bytes(Fernet.generate_key())
        own = {
            "keystone": {
                "identity": {"password_hash_rounds": 4},
                "cache": {"enabled": True, "backend": "oslo_cache.dict"},
                **{
                    name: {"key_repository": folder / "keys"}
                    for name in ("fernet_tokens", "fernet_receipts", "credential")
                },
            },
            "glance": {
                "DEFAULT": {"enabled_backends": "local:file", "show_image_direct_url": True},
                "glance_store": {"default_backend": "local"},
                "paste_deploy": {"flavor": "keystone", "config_file": folder / "glance-api-paste.ini"},
                **{
                    name: {"filesystem_store_datadir": folder / name}
                    for name in ("local", "os_glance_staging_store", "os_glance_tasks_store")
                },
            },
            "neutron": {
                "DEFAULT": {
                    "core_plugin": "ml2",
                    "service_plugins": "router,qos",
                    "dns_domain": "example.org.",
                    "state_path": folder,
                    "api_paste_config": VENV / "etc/neutron/api-paste.ini",
                    "agent_down_time": 86400,
                    "dhcp_agent_notification": False,
                },
                "ml2": {
                    "type_drivers": "flat,vlan,vxlan",
                    "project_network_types": "vxlan",
                    "tenant_network_types": "vxlan",  # its name in older releases
                    "mechanism_drivers": "openvswitch,sriovnicswitch",
                    "extension_drivers": "port_security,dns,qos",
                },
                "ml2_type_vlan": {"network_vlan_ranges": "n1:100:199"},
                "ml2_type_vxlan": {"vni_ranges": "1:100"},
                "nova": user | self.nova_section,
                "placement": {**user, "region_name": self.region},
            },
            "cyborg": {
                "DEFAULT": {"state_path": folder},
                "api": {"api_paste_config": VENV / "etc/cyborg/api-paste.ini"},
                "nova": {**user, "endpoint_override": self.url("nova")},
                "placement": user,
            },
            "placement": {"placement_database": {"connection": self.databases["placement"], "sync_on_startup": True}},
        }
        for name, sections in own.items():
            common = {
                "DEFAULT": {"transport_url": "fake:/", **sections.get("DEFAULT", {})},
                "database": {"connection": self.databases[name]},
                "oslo_concurrency": {"lock_path": folder},
                "keystone_authtoken": {"www_authenticate_uri": self.url("keystone"), **user},
            }
            write_ini(folder / ("glance-api.conf" if name == "glance" else f"{name}.conf"), sections | common)

    def create_schemas(self):
        urls = " ".join(f"--bootstrap-{kind}-url {self.url('keystone')}" for kind in ("public", "internal"))
        for command in (
            "keystone-manage --config-file keystone.conf db_sync",
            f"keystone-manage --config-file keystone.conf bootstrap --bootstrap-password {PASSWORD} --bootstrap-region-id RegionOne {urls}",
            "glance-manage --config-file glance-api.conf db_sync",
            "neutron-db-manage --config-file neutron.conf upgrade heads",
            "cyborg-dbsync --config-file cyborg.conf upgrade",
        ):
            self.run(command)

    def register(self):
        keystone = self.api("admin", "keystone")

        def create(noun, **fields):
            return self.create("admin", "keystone", noun, **fields)["id"]

        roles = {role["name"]: role["id"] for role in keystone.get("/roles").json()["roles"]}
        projects = {
            name: create("project", name=name, domain_id="default") for name in ("service", "research", "sales")
        }
        for name in USERS.keys() - {"admin"}:
            project, granted = USERS[name]
            user = create("user", name=name, password=PASSWORD, domain_id="default")
            for role in granted:
                keystone.put(f"/projects/{projects[project]}/users/{user}/roles/{roles[role]}")
        for name in ("glance", "neutron", "placement", "cyborg", "nova"):
            service = create("service", name=name, type=TYPES.get(name, "compute"))
            for interface in ("public", "internal"):
                create("endpoint", service_id=service, interface=interface, region_id="RegionOne", url=self.url(name))


@contextmanager
def running_openstack(folder):
    assert VENV.exists(), "Run `make suite NAME=openstack`, which installs the services."
    with ExitStack() as stack:
        mariadb = MariaDb()
        stack.callback(mariadb.close)
        mariadb.admin(*(f"CREATE DATABASE {name} CHARACTER SET utf8" for name in TYPES))
        databases = {name: f"mysql+pymysql://root@localhost/{name}?unix_socket={mariadb.socket}" for name in TYPES}
        (folder / "layout.json").write_text(json.dumps([{name: free_port() for name in (*TYPES, "nova")}, databases]))
        cloud = OpenStack(folder)
        cloud.configure()
        cloud.create_schemas()
        for name in TYPES:
            stack.callback(cloud.stop, name)
        cloud.start(*TYPES.keys() - {"cyborg"})
        cloud.register()
        cloud.start("cyborg")  # its conductor needs Placement's endpoint
        yield cloud


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    Path(sys.argv[1]).mkdir()
    with suppress(KeyboardInterrupt), running_openstack(Path(sys.argv[1]).absolute()):
        print("ready", flush=True)
        signal.pause()
