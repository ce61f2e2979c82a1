"""Runs the Neutron, Placement and Cinder of a second region. They are not in the catalog."""

import json
from contextlib import ExitStack, contextmanager

from tests.beside_nova.reader import nova_section
from tests.openstack.cinder import Cinder
from tests.openstack.services import OpenStack
from tests.servers.ports import free_port

OWN = ("neutron", "placement")


@contextmanager
def running_region(first, ceph, folder):
    """Yield the region and its Cinder. It shares Keystone, Glance and Ceph with the ``first``."""
    folder.mkdir()
    ports = first.ports | {name: free_port() for name in (*OWN, "nova")}
    databases = first.databases | {name: first.databases[name].replace(f"/{name}?", f"/{name}2?") for name in OWN}
    (folder / "layout.json").write_text(json.dumps([ports, databases]))
    region = OpenStack(folder, "Jetbridge", nova_section(f"http://127.0.0.1:{ports['nova']}"))
    region.configure()
    with ExitStack() as stack:
        for name in OWN:
            first.sql("keystone", f"CREATE DATABASE {name}2 CHARACTER SET utf8")
            stack.callback(region.stop, name)
        region.run("neutron-db-manage --config-file neutron.conf upgrade heads")
        region.start(*OWN)
        cinder = Cinder(region, ceph, folder)
        cinder.configure()
        stack.callback(cinder.stop)
        cinder.start()
        yield region, cinder
