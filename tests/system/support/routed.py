"""Simulated clouds with the routed network, and requests to the Network API."""

from contextlib import closing, nullcontext
from functools import partial

from jetbridge.db import routed, routed_state
from jetbridge.db.engine import Database
from jetbridge.model.networks.routed import NETWORK_ID
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.teams import Teams

API, OWN_API = "/network/v2.0", "/jetbridge/v1/network"
ROUTED = [{"uuid": NETWORK_ID}]
SUBNET = "10.0.0.0/16"


def two_hosts():
    return fleet(*(host(name, [gpu(1)], disk_gb=100) for name in ("h1", "h2")))


def _database(cloud):
    """Separate services have no database object in this process."""
    if cloud.service:
        return nullcontext(cloud.service.database)
    return closing(Database(cloud.database_url.render_as_string(hide_password=False)))


def adopt(cloud):
    with _database(cloud) as database:
        database.write(partial(routed.create, cidr=SUBNET))
    sync(cloud)
    sync(cloud)  # hosts report the network that they have set up


def sync(cloud):
    for (name,) in cloud.sql("SELECT host FROM compute_nodes WHERE deleted = 0"):
        cloud.update_resources(name)


def state(cloud):
    """Return what the hosts are given to enforce."""
    with _database(cloud) as database, database.read() as conn:
        return routed_state.read(conn)


def enforced(cloud, server_id):
    (port,) = (port for port in state(cloud).ports.values() if port.server == server_id)
    return port


class Members(Teams):
    def add(self, noun, user="ana", **fields):
        return self.ok("POST", f"{API}/{noun.replace('_', '-')}s", {noun: fields}, user)[noun]

    def refusal(self, status, *arguments, **more):
        response = self.send(*arguments, **more)
        assert response.status_code == status, response.text
        return response.text

    def listed(self, collection, query="", user="ana"):
        return self.ok("GET", f"{API}/{collection}?{query}", user=user)[collection.replace("-", "_")]

    def group(self, name, *ports, user="ana"):
        """Return the id of a new group that opens these TCP ports."""
        group = self.add("security_group", user, name=name)["id"]
        for port in ports:
            self.open(group, port, user)
        return group

    def open(self, group, port, user="ana"):
        ports = {"port_range_min": port, "port_range_max": port}
        return self.add(
            "security_group_rule", user, security_group_id=group, direction="ingress", protocol="tcp", **ports
        )

    def groups_of(self, server_id):
        return [each["name"] for each in self.cloud.show(server_id).get("security_groups", ())]

    def change_group(self, action, server_id, name, user="ana"):
        return self.send("POST", f"/servers/{server_id}/action", {f"{action}SecurityGroup": {"name": name}}, user)

    def offer(self, first, last, subnet=None):
        return self.ok("POST", f"{OWN_API}/offers", {"first": first, "last": last, "subnet": subnet})["offer"]

    def port_of(self, server_id):
        return self.listed("ports", f"device_id={server_id}", "admin")[0]

    def addresses(self, server_id):
        return {each["OS-EXT-IPS:type"]: each["addr"] for each in self.cloud.show(server_id)["addresses"]["default"]}
