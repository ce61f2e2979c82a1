"""The resources that a quota can limit, and the comparison of a request with the limits. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from jetbridge.errors import OverQuota

UNLIMITED = -1

INSTANCES, CORES, RAM = SERVER_RESOURCES = ("instances", "cores", "ram")
METADATA_ITEMS = "metadata_items"
KEY_PAIRS = "key_pairs"
SERVER_GROUPS = "server_groups"
SERVER_GROUP_MEMBERS = "server_group_members"
COMPUTE_RESOURCES = (*SERVER_RESOURCES, METADATA_ITEMS, KEY_PAIRS, SERVER_GROUPS, SERVER_GROUP_MEMBERS)
IMAGE_SIZE = "image_size_total"
DISK_GROWTH = "root_disk_growth"
VOLUMES, SNAPSHOTS, GIGABYTES = VOLUME_RESOURCES = ("volumes", "snapshots", "gigabytes")
PER_VOLUME_GIGABYTES = "per_volume_gigabytes"
NETWORK, SUBNET, PORT = "network", "subnet", "port"
FLOATING_IP, SECURITY_GROUP, SECURITY_GROUP_RULE = "floatingip", "security_group", "security_group_rule"
NETWORK_RESOURCES = (FLOATING_IP, SECURITY_GROUP, SECURITY_GROUP_RULE, PORT, NETWORK, SUBNET)
"""Neutron's names. The Compute API's older ``floating_ips`` and ``security_groups`` have no effect, as in Nova."""
IN_MIB = frozenset({RAM, IMAGE_SIZE})

Amounts = Mapping[str, int]


def is_device_class(resource: str) -> bool:
    """Resource classes are in upper case, and all other resources in lower case."""
    return resource.isupper()


def devices_of(amounts: Amounts) -> Counter[str]:
    return Counter({name: count for name, count in amounts.items() if is_device_class(name)})


@dataclass(frozen=True)
class Allowance:
    """One limit and its use. ``owner`` is "project" or "user"."""

    resource: str
    limit: int
    used: int
    owner: str = "project"

    @property
    def left(self) -> int:
        return max(self.limit - self.used, 0)

    def describe(self, requested: int) -> str:
        unit = " MiB" if self.resource in IN_MIB else " GiB" if self.resource == DISK_GROWTH else ""
        return (
            f"{self.resource}: requested {requested}{unit}, but the {self.owner} already uses {self.used}{unit} "
            f"of its limit of {self.limit}{unit}"
        )


def max_fitting_count(allowances: Iterable[Allowance], each: Amounts) -> int | None:
    """Return how many requests fit, or None if no limit applies. ``each`` is the amounts of one request."""
    return min((one.left // each[one.resource] for one in allowances if each.get(one.resource)), default=None)


def refusal(allowances: Iterable[Allowance], each: Amounts, count: int = 1) -> OverQuota | None:
    """Return the error for ``count`` such requests, naming every limit that they exceed."""
    exceeded = [one.describe(total) for one in allowances if (total := count * each.get(one.resource, 0)) > one.left]
    return OverQuota(limits="; ".join(exceeded)) if exceeded else None


def require(allowances: Iterable[Allowance], each: Amounts, count: int = 1) -> None:
    """Raises ``OverQuota``."""
    if (error := refusal(allowances, each, count)) is not None:
        raise error
