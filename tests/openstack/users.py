"""Jetbridge's settings for the test cloud, and the steps that its users take."""

import uuid

from jetbridge.config.settings import Settings
from tests.connections import connected
from tests.system.support.cloud import T4, VF_CARD, VF_SPEC, fleet, gpu, host

GPU = {"pci_passthrough:alias": "GPU:1"}


def unique(prefix):
    return f"{prefix}-{uuid.uuid4().hex[:8]}"


def settings_for(openstack, *services, **more):
    """``services`` are the further sections that get the service user."""
    user = {"auth_type": "password", **openstack.credentials("nova")}
    sections = dict.fromkeys(("keystone_authtoken", "glance", "neutron", *services), user)
    placement = {**user, "endpoint_override": openstack.url("placement")}
    return connected(Settings(auth_strategy="keystone", **more), placement=placement, **sections)


def declare_switch(openstack, name, **more):
    openstack.declare_agent(
        name,
        "Open vSwitch agent",
        bridge_mappings={"n1": "br-n1"},
        tunnel_types=["vxlan"],
        **{"ovs_hybrid_plug": False} | more,
    )


def gpu_fleet(openstack, name):
    openstack.declare_agent(name, "NIC Switch agent", device_mappings={"n1": ["p0"]})
    declare_switch(openstack, name)
    return fleet(host(name, [gpu(0x10), gpu(0x11), VF_CARD], networks=["br-int"]), pci={"device_spec": [T4, *VF_SPEC]})


def token(openstack, user):
    return {"X-Auth-Token": openstack.session(user).get_token()}


def upload(openstack, user, data=bytes(4096), **fields):
    glance = openstack.api(user, "glance")
    body = {"name": unique("image"), "disk_format": "raw", "container_format": "bare", **fields}
    image = glance.post("/images", json=body).json()["id"]
    glance.put(f"/images/{image}/file", data=data, headers={"Content-Type": "application/octet-stream"})
    return image


def network(openstack, user, **fields):
    """Create a network whose subnet has no DHCP."""
    created = openstack.create(user, "neutron", "network", **{"name": unique("net")} | fields)["id"]
    openstack.create(
        user, "neutron", "subnet", network_id=created, ip_version=4, cidr="192.0.2.0/24", enable_dhcp=False
    )
    return created


def ports_of(openstack, server):
    return openstack.api("admin", "neutron").get("/ports", params={"device_id": server}).json()["ports"]
