"""Adds the released Cinder, on a private Ceph, to the test cloud."""

import os
import signal
import subprocess
import uuid
from contextlib import ExitStack, contextmanager

from keystoneauth1 import adapter

from tests.openstack.ceph import POOL, USER, running_ceph
from tests.openstack.services import VENV, listens, wait_for, write_ini
from tests.servers.ports import free_port

SECRET = str(uuid.UUID(int=0xCE9))
"""The UUID of the libvirt secret that holds the Ceph key on each host."""


class Cinder:
    def __init__(self, openstack, ceph, folder):
        self.openstack, self.ceph, self.port = openstack, ceph, free_port()
        self.url, self.log = f"http://127.0.0.1:{self.port}/v3", folder / "cinder.log"
        self.conf, self._process = folder / "cinder.conf", None

    def api(self, user):
        headers = {"OpenStack-API-Version": "volume 3.44"}
        return adapter.Adapter(self.openstack.session(user), endpoint_override=self.url, additional_headers=headers)

    def configure(self):
        name = f"cinder_{uuid.uuid4().hex[:8]}"
        self.openstack.sql("keystone", f"CREATE DATABASE {name} CHARACTER SET utf8")
        database = self.openstack.databases["keystone"].replace("/keystone?", f"/{name}?")
        folder, user = self.conf.parent, {"auth_type": "password", **self.openstack.credentials("nova")}
        sections = {
            "DEFAULT": {
                "transport_url": "fake:/",
                "host": "cinder",
                "state_path": folder,
                "api_paste_config": VENV / "etc/cinder/api-paste.ini",
                "resource_query_filters_file": VENV / "etc/cinder/resource_filters.json",
                "enabled_backends": "ceph",
                "glance_api_servers": self.openstack.url("glance"),
                "scheduler_driver_init_wait_time": 1,
                "quota_volumes": -1,
            },
            "ceph": {
                "volume_driver": "cinder.volume.drivers.rbd.RBDDriver",
                "rbd_ceph_conf": self.ceph.conf,
                "rbd_pool": POOL,
                "rbd_user": USER,
                "rbd_secret_uuid": SECRET,
            },
            "cinder_sys_admin": {"helper_command": f"{VENV}/bin/privsep-helper --config-file {self.conf}"},
            "database": {"connection": database},
            "oslo_concurrency": {"lock_path": folder},
            "keystone_authtoken": {"service_token_roles_required": True, **user},
            "nova": user | self.openstack.nova_section,
        }
        write_ini(self.conf, sections)
        self.openstack.run(f"cinder-manage --config-file {self.conf} db sync")

    def start(self):
        command = [VENV / "bin/python", "-m", "tests.openstack.cinder_process", "--config-file", self.conf]
        environment = {**self.openstack.variables, "PATH": f"{VENV}/bin:/usr/bin:/bin"}
        with self.log.open("a") as log:
            self._process = subprocess.Popen(
                [*command, str(self.port)], env=environment, stdout=log, stderr=log, start_new_session=True
            )
        wait_for(lambda: listens(self.port) or self._process.poll() is not None, self.log)
        assert self._process.poll() is None, self.log.read_text()[-3000:]
        wait_for(lambda: self.api("admin").get("/scheduler-stats/get_pools").json()["pools"], self.log)

    def stop(self):
        if self._process and self._process.poll() is None:
            os.killpg(self._process.pid, signal.SIGKILL)
            self._process.wait()


@contextmanager
def running_cinder(openstack, folder):
    """Run Cinder. It leaves Keystone's catalog afterwards, so the other tests see a cloud without it."""
    with ExitStack() as stack:
        cinder = Cinder(openstack, stack.enter_context(running_ceph(folder)), folder)
        cinder.configure()
        service = openstack.create("admin", "keystone", "service", name="cinder", type="block-storage")["id"]
        stack.callback(openstack.api("admin", "keystone").delete, f"/services/{service}")
        for interface in ("public", "internal"):
            fields = {"service_id": service, "interface": interface, "region_id": "RegionOne", "url": cinder.url}
            openstack.create("admin", "keystone", "endpoint", **fields)
        stack.callback(cinder.stop)
        cinder.start()
        yield cinder
