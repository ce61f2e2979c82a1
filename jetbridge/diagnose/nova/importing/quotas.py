"""Reads the limits that Nova enforces, from wherever its quota driver keeps them."""

from __future__ import annotations

from collections import defaultdict

from jetbridge.db.nova import NovaDatabase
from jetbridge.diagnose.nova.conf import NovaConf
from jetbridge.diagnose.nova.importing.items import Item
from jetbridge.errors import InvalidConfiguration
from jetbridge.quota.resources import UNLIMITED

NOVA_DEFAULTS = {
    "instances": 10,
    "cores": 20,
    "ram": 51200,
    "metadata_items": 128,
    "key_pairs": 100,
    "server_groups": 10,
    "server_group_members": 10,
}
_UNIFIED_NAMES = {
    "servers": "instances",
    "class:VCPU": "cores",
    "class:MEMORY_MB": "ram",
    "server_metadata_items": "metadata_items",
    "server_key_pairs": "key_pairs",
}

Limits = dict[tuple[str | None, str | None], dict[str, int]]
"""By project and user. The defaults have neither."""
Warnings = dict[tuple[str | None, str | None], list[str]]
_DEFAULT = (None, None)
_CPU_CLASSES = {"cores": "class:VCPU", "PCPU": "class:PCPU"}
_LARGEST_LIMIT = 2**31 - 1


def read_quotas(conf: NovaConf, database: NovaDatabase) -> list[Item]:
    driver = conf.get("quota", "driver") or "nova.quota.DbQuotaDriver"
    own_warnings: Warnings = {}
    if driver == "nova.quota.DbQuotaDriver":
        limits, warnings = _from_database(conf, database)
    elif driver == "nova.quota.UnifiedLimitsDriver":
        limits, warnings = _from_keystone(conf)
        limits, own_warnings = _with_dedicated_cpus(limits, conf, database)
    elif driver == "nova.quota.NoopQuotaDriver":
        limits, warnings = {_DEFAULT: {}}, [f"no limit is copied, because {driver} enforces none"]
    else:
        raise InvalidConfiguration(reason=f"[quota]driver = {driver} is not known. Copy the other kinds with --only")
    items = []
    for (project, user), values in limits.items():
        name = f"user {user} in project {project}" if user else f"project {project}" if project else "default"
        fields = {"project_id": project, "user_id": user, "limits": values}
        general = [] if project else warnings
        items.append(Item("quota", name, fields, warnings=general + own_warnings.get((project, user), [])))
    return items


def _from_database(conf: NovaConf, database: NovaDatabase) -> tuple[Limits, list[str]]:
    limits: Limits = defaultdict(dict, {_DEFAULT: {name: _configured(conf, name) for name in NOVA_DEFAULTS}})
    other_classes = set()
    for row in database.quotas():
        if row.get("class_name", "default") == "default":
            limit = UNLIMITED if row["hard_limit"] is None else row["hard_limit"]
            limits[row.get("project_id"), row.get("user_id")][row["resource"]] = limit
        else:
            other_classes.add(str(row["class_name"]))
    return limits, [f"the quota class {name} is left out: only default applies" for name in sorted(other_classes)]


def _configured(conf: NovaConf, name: str) -> int:
    text = conf.get("quota", name) or conf.get("DEFAULT", f"quota_{name}")
    try:
        return int(text or NOVA_DEFAULTS[name])
    except ValueError:
        raise InvalidConfiguration(reason=f"[quota]{name} of nova.conf is not a whole number: correct it") from None


def _from_keystone(conf: NovaConf) -> tuple[Limits, list[str]]:
    get = conf.reader("oslo_limit", "identity")
    if endpoint_id := conf.get("oslo_limit", "endpoint_id"):
        endpoint = get(f"/endpoints/{endpoint_id}")["endpoint"]
        service_id, region = endpoint["service_id"], endpoint["region_id"]
    else:
        name = conf.get("oslo_limit", "endpoint_service_name") or None
        services = get("/services", type="compute", name=name)["services"]
        if len(services) != 1:
            raise InvalidConfiguration(reason="[oslo_limit] of nova.conf names no single service: set its endpoint_id")
        service_id, region = services[0]["id"], conf.get("oslo_limit", "endpoint_region_name") or None
    limits: Limits = defaultdict(dict, {_DEFAULT: {}})
    for noun, value in (("registered_limits", "default_limit"), ("limits", "resource_limit")):
        for row in get(f"/{noun}", service_id=service_id, region_id=region)[noun]:
            if not row.get("domain_id"):
                resource = _UNIFIED_NAMES.get(row["resource_name"]) or row["resource_name"].removeprefix("class:")
                limits[row.get("project_id"), None][resource] = row[value]
    return limits, [
        "a resource without a registered limit is unlimited here, though Nova may refuse it",
        "cores is the sum of class:VCPU and class:PCPU, and a project can use all of it for either kind of CPU",
    ]


def _counts_pcpu(conf: NovaConf, database: NovaDatabase) -> bool:
    """Return whether Nova counts the CPUs of any flavor as class:PCPU."""
    policies = () if conf.enabled("workarounds", "unified_limits_count_pcpu_as_vcpu") else ("dedicated", "mixed")
    all_specs = (flavor["extra_specs"] for flavor in database.flavors())
    return any(specs.get("hw:cpu_policy") in policies or specs.get("resources:PCPU", "0") != "0" for specs in all_specs)


def _unregistered_limit(conf: NovaConf, resource: str) -> int:
    """Return the limit that Nova applies to a resource without a registered one."""
    listed = resource in conf.get("quota", "unified_limits_resource_list").replace(",", " ").split()
    lists_ignored = conf.get("quota", "unified_limits_resource_strategy") == "ignore"
    is_required = not listed if lists_ignored else listed
    return 0 if is_required else UNLIMITED


def _with_dedicated_cpus(limits: Limits, conf: NovaConf, database: NovaDatabase) -> tuple[Limits, Warnings]:
    """Add class:PCPU to cores, so that each server that Nova admits is admitted here. Name each limit that this lifts."""
    unregistered = {name: _unregistered_limit(conf, label) for name, label in _CPU_CLASSES.items()}
    if not _counts_pcpu(conf, database):
        unregistered["PCPU"] = 0
    merged: Limits = {}
    warnings: Warnings = {}
    for owner, own in limits.items():
        merged[owner] = {name: limit for name, limit in own.items() if name != "PCPU"}
        if own.keys().isdisjoint(_CPU_CLASSES):
            continue
        registered = limits[_DEFAULT] | own
        parts = [registered.get(name, unregistered[name]) for name in _CPU_CLASSES]
        if UNLIMITED in parts:
            merged[owner]["cores"] = UNLIMITED
            warnings[owner] = _lifted_cpu_limits(registered)
        else:
            merged[owner]["cores"] = min(sum(parts), _LARGEST_LIMIT)
    return merged, warnings


def _lifted_cpu_limits(registered: dict[str, int]) -> list[str]:
    return [
        f"{label}={registered[name]} is lost: cores also counts {other}, which has no limit. Set cores yourself"
        for (name, label), other in zip(_CPU_CLASSES.items(), reversed(_CPU_CLASSES.values()), strict=True)
        if registered.get(name, UNLIMITED) != UNLIMITED
    ]
