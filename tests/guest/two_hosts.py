"""A cloud of two real libvirt hosts, between which guests can move."""

from dataclasses import replace

import httpx
import pytest

from jetbridge.config.settings import Settings
from jetbridge.service.agents import local_agent
from jetbridge.service.allinone import AllInOne
from lab.private_host import private_host
from tests.connections import connected
from tests.servers.ports import free_port
from tests.system.support.cloud import Cloud
from tests.system.support.moves import post


@pytest.fixture
def hosts(host):
    with private_host() as second:
        yield {"h1": host, "h2": second}


@pytest.fixture
def cloud(hosts):
    port = free_port()
    common = connected(
        Settings(virt_type="qemu", service_down_time=600),
        glance={"endpoint_override": f"http://127.0.0.1:{port}/image"},
    )

    def settings(name):
        return replace(common, host=name, connection_uri=hosts[name].uri)

    cloud = Cloud(hosts["h1"].folder)
    cloud.deadline = 300
    cloud.service = AllInOne(settings("h1"), None, cloud.state, port=port)
    cloud.url = cloud.service.start()
    try:
        (state := hosts["h2"].folder / "state").mkdir()
        agents = cloud.service.agents
        agents.start([local_agent(agents._resources, settings("h2"), state)])
        headers = {"OpenStack-API-Version": "compute 2.96"}
        cloud.client = httpx.Client(base_url=f"{cloud.url}/compute/v2.1", headers=headers, timeout=cloud.deadline)
        cloud.wait_hosts_reported()
        yield cloud
    finally:
        cloud.stop()


def upload(cloud, disk_format, data, **properties):
    image = post(cloud, "/image/v2/images", {"disk_format": disk_format, "container_format": "bare", **properties})[
        "id"
    ]
    headers = {"Content-Type": "application/octet-stream"}
    cloud.client.put(f"{cloud.url}/image/v2/images/{image}/file", content=data, headers=headers).raise_for_status()
    return image
