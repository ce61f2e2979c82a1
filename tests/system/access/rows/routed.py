"""Expected access to security groups, subnets, floating IPs and tags. ``table.py`` explains the rows."""

from jetbridge.model.networks.routed import NETWORK_ID, SUBNET_ID
from tests.system.access.table import (
    ADMIN,
    ANY_MEMBER,
    ANY_USER,
    HOST,
    NETWORK,
    OK,
    READ,
    SELF,
    WRITE,
    C,
    J,
    Row,
    gets,
    provides,
)

GROUP, RULE = f"{NETWORK}/security-groups/<security_group>", f"{NETWORK}/security-group-rules/<group_rule>"
FLOATING, TAGS = f"{NETWORK}/floatingips/<floating_ip>", f"{NETWORK}/ports/<tagged_port>/tags"
NEW_RULE = {"security_group_rule": {"security_group_id": "<security_group>", "direction": "ingress"}}
NEW_FLOATING = {"floating_network_id": "<lan>", "description": "<unique>"}
NEW_OFFER = {"first": "172.27.255.<spare>", "last": "172.27.255.<spare>"}
NEW_ALLOWANCE = {"protocol": "tcp", "port_min": "1<spare>", "port_max": "1<spare>"}
NEW_DESTINATION = {"target": "10.8.<spare>.0/24"}
POOLS = [{"start": "172.27.255.<spare>", "end": "172.27.255.<spare>"}]
SPARE = iter(range(100, 200))


@provides
def security_group(world):
    body = {"security_group": {"name": "<unique>"}}
    return world.ok("owner", f"POST {NETWORK}/security-groups", body)["security_group"]["id"]


@provides
def group_rule(world):
    body = {"security_group_rule": {**NEW_RULE["security_group_rule"], "description": "<unique>"}}
    return world.ok("owner", f"POST {NETWORK}/security-group-rules", body)["security_group_rule"]["id"]


@provides
def spare(world):
    return next(SPARE)


@provides
def offer(world):
    return world.ok("admin", f"POST {J}/network/offers", NEW_OFFER)["offer"]["id"]


@provides
def lan(world):
    world.send("admin", f"POST {J}/network/offers", {**NEW_OFFER, "first": "172.27.255.200", "last": "172.27.255.249"})
    return world.ok("admin", f"GET {NETWORK}/networks/lan")["network"]["id"]


@provides
def floating_ip(world):
    return world.ok("owner", f"POST {NETWORK}/floatingips", {"floatingip": NEW_FLOATING})["floatingip"]["id"]


@provides
def tagged_port(world):
    body = {"port": {"network_id": NETWORK_ID, "tags": ["t"]}}
    return world.ok("owner", f"POST {NETWORK}/ports", body)["port"]["id"]


@provides
def allowance(world):
    return world.ok("admin", f"POST {J}/network/allowances", {**NEW_ALLOWANCE, "host": HOST})["allowance"]["id"]


@provides
def destination(world):
    return world.ok("admin", f"POST {J}/network/destinations", NEW_DESTINATION)["destination"]["id"]


ROWS = [
    *gets(READ, "", GROUP, RULE, FLOATING, TAGS, f"{TAGS}/t"),
    *gets(ANY_USER, NETWORK, "/security-groups?id=<security_group>", "/security-group-rules?id=<group_rule>"),
    *gets(ANY_USER, NETWORK, "/floatingips?id=<floating_ip>", "/subnets", f"/subnets/{SUBNET_ID}"),
    Row(f"GET {NETWORK}/security-groups?project_id=<project>&id=<security_group>", ANY_USER),
    *(Row(f"DELETE {path}", WRITE) for path in (GROUP, RULE, FLOATING, TAGS, f"{TAGS}/t")),
    Row(f"POST {NETWORK}/security-groups", ANY_MEMBER, {"security_group": {}}),
    Row(f"POST {NETWORK}/security-groups", SELF, {"security_group": {"project_id": "<project>"}}),
    Row(f"PUT {GROUP}", WRITE, {"security_group": {"description": "new"}}),
    Row(f"POST {NETWORK}/security-group-rules", WRITE, NEW_RULE),
    Row(f"POST {NETWORK}/floatingips", ANY_MEMBER, {"floatingip": {"floating_network_id": "<lan>"}}),
    Row(f"POST {NETWORK}/floatingips", SELF, {"floatingip": {**NEW_FLOATING, "project_id": "<project>"}}),
    Row(
        f"POST {NETWORK}/floatingips", ADMIN, {"floatingip": {**NEW_FLOATING, "floating_ip_address": "172.27.255.249"}}
    ),
    Row(
        f"POST {NETWORK}/floatingips",
        (401, 403, 404, OK, 404),
        {"floatingip": {**NEW_FLOATING, "port_id": "<tagged_port>"}},
    ),
    Row(f"PUT {FLOATING}", WRITE, {"floatingip": {"port_id": "<tagged_port>"}}),
    *(Row(f"{method} {TAGS}", WRITE, {"tags": ["u"]}) for method in ("PUT", "POST")),
    Row(f"PUT {TAGS}/u", WRITE),
    Row(f"PUT {NETWORK}/networks/default/tags/u", ADMIN),
    Row(
        f"POST {NETWORK}/subnets",
        ADMIN,
        {"subnet": {"network_id": "<lan>", "cidr": "172.27.255.0/24", "allocation_pools": POOLS}},
    ),
    Row(f"PUT {NETWORK}/subnets/<offer>", ADMIN, {"subnet": {"name": "new"}}),
    Row(f"DELETE {NETWORK}/subnets/<offer>", ADMIN),
    *gets(ANY_USER, C, "/os-floating-ips?of=<floating_ip>", "/os-floating-ip-pools", version="2.35"),
    Row(f"GET {C}/os-security-groups?all_tenants=1&of=<security_group>", ANY_USER, version="2.35"),
    *gets(READ, C, "/os-floating-ips/<floating_ip>", "/os-security-groups/<security_group>", version="2.35"),
    Row(f"GET {J}/network?of=<allowance>", ANY_USER),
    Row(f"GET {J}/network/refused", ADMIN),
    Row(f"DELETE {J}/network/allowances/<allowance>", ADMIN),
    Row(f"POST {J}/network/allowances", ADMIN, NEW_ALLOWANCE),
    Row(f"DELETE {J}/network/destinations/<destination>", ADMIN),
    Row(f"POST {J}/network/destinations", ADMIN, NEW_DESTINATION),
    Row(f"POST {J}/network/adopt", ADMIN, {}),
    Row(f"POST {J}/network/offers", ADMIN, NEW_OFFER),
    Row(f"DELETE {J}/network/offers/<offer>", ADMIN),
]
