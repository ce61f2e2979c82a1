"""The alias tables that keep released modules and names working after a move or a rename."""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from functools import wraps
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder
from importlib.util import find_spec
from types import FunctionType, ModuleType
from typing import Any

MOVED = {
    "jetbridge.api.accelerator": "jetbridge.api.accelerator.routes",
    "jetbridge.api.accelerator_views": "jetbridge.api.accelerator.views",
    "jetbridge.api.auth": "jetbridge.api.middleware.auth",
    "jetbridge.api.compute.lists": "jetbridge.api.compute.extensions",
    "jetbridge.api.compute_lists": "jetbridge.api.compute.extensions",
    "jetbridge.api.compute_routes": "jetbridge.api.compute.routes",
    "jetbridge.api.compute_services": "jetbridge.api.compute.services",
    "jetbridge.api.compute_versions": "jetbridge.api.compute.versions",
    "jetbridge.api.console.journey_texts": "jetbridge.api.console.journey_hops",
    "jetbridge.api.external_events": "jetbridge.api.compute.external_events",
    "jetbridge.api.extra_specs": "jetbridge.api.compute.extra_specs",
    "jetbridge.api.flavor_extra_specs": "jetbridge.api.compute.flavor_extra_specs",
    "jetbridge.api.flavor_views": "jetbridge.api.compute.flavor_views",
    "jetbridge.api.flavors": "jetbridge.api.compute.flavors",
    "jetbridge.api.guards": "jetbridge.api.middleware.guards",
    "jetbridge.api.http": "jetbridge.api.middleware.http",
    "jetbridge.api.hypervisors": "jetbridge.api.compute.hypervisors",
    "jetbridge.api.identity": "jetbridge.api.identity.routes",
    "jetbridge.api.image": "jetbridge.api.image.routes",
    "jetbridge.api.image_views": "jetbridge.api.image.views",
    "jetbridge.api.instance_actions": "jetbridge.api.compute.instance_actions",
    "jetbridge.api.keypairs": "jetbridge.api.compute.keypairs",
    "jetbridge.api.limits": "jetbridge.api.compute.limits",
    "jetbridge.api.network": "jetbridge.api.network.routes",
    "jetbridge.api.network_views": "jetbridge.api.network.views",
    "jetbridge.api.patterns": "jetbridge.api.compute.server_queries",
    "jetbridge.api.ports": "jetbridge.api.network.ports",
    "jetbridge.api.server_actions": "jetbridge.api.compute.server_actions",
    "jetbridge.api.server_create": "jetbridge.api.compute.server_create",
    "jetbridge.api.server_details": "jetbridge.api.compute.server_details",
    "jetbridge.api.server_interfaces": "jetbridge.api.compute.server_interfaces",
    "jetbridge.api.server_profiles": "jetbridge.api.compute.server_profiles",
    "jetbridge.api.server_queries": "jetbridge.api.compute.server_queries",
    "jetbridge.api.server_requests": "jetbridge.api.compute.server_requests",
    "jetbridge.api.server_views": "jetbridge.api.compute.server_views",
    "jetbridge.api.servers": "jetbridge.api.compute.servers",
    "jetbridge.api.usage": "jetbridge.api.compute.usage",
    "jetbridge.cli.demo": "jetbridge.cli.demo.command",
    "jetbridge.cli.demo.story": "jetbridge.cli.demo.passthrough",
    "jetbridge.cli.demo.teller": "jetbridge.cli.demo.printer",
    "jetbridge.cli.demo_accelerator": "jetbridge.cli.demo.accelerator",
    "jetbridge.cli.demo_placement": "jetbridge.cli.demo.placement",
    "jetbridge.cli.demo_story": "jetbridge.cli.demo.passthrough",
    "jetbridge.cli.demo_vgpu": "jetbridge.cli.demo.vgpu",
    "jetbridge.cli.dry_run": "jetbridge.cli.servers",
    "jetbridge.cli.help": "jetbridge.cli.main",
    "jetbridge.compute.accelerator_source": "jetbridge.compute.devices.accelerator.providers",
    "jetbridge.compute.accelerators": "jetbridge.compute.devices.accelerator.inventory",
    "jetbridge.compute.allocations": "jetbridge.compute.reporting.allocations",
    "jetbridge.compute.arqs": "jetbridge.compute.devices.accelerator.requests",
    "jetbridge.compute.build": "jetbridge.compute.operations.build",
    "jetbridge.compute.cleaning": "jetbridge.compute.devices.pci.cleaning",
    "jetbridge.compute.delete": "jetbridge.compute.operations.delete",
    "jetbridge.compute.interfaces": "jetbridge.compute.operations.interface",
    "jetbridge.compute.locks": "jetbridge.steps.locks",
    "jetbridge.compute.nics": "jetbridge.compute.devices.port.binding",
    "jetbridge.compute.one_time_use": "jetbridge.compute.devices.pci.one_time_use",
    "jetbridge.compute.operations.regenerate": "jetbridge.compute.operations.power",
    "jetbridge.compute.outdated": "jetbridge.compute.reporting.outdated",
    "jetbridge.compute.pci_source": "jetbridge.compute.devices.pci.providers",
    "jetbridge.compute.power": "jetbridge.compute.operations.power",
    "jetbridge.compute.provider_source": "jetbridge.compute.devices.base",
    "jetbridge.compute.provider_sources": "jetbridge.compute.devices.registry",
    "jetbridge.compute.provider_writer": "jetbridge.compute.reporting.provider_writer",
    "jetbridge.compute.providers": "jetbridge.compute.reporting.providers",
    "jetbridge.compute.registry": "jetbridge.compute.operations.registry",
    "jetbridge.compute.report_queue": "jetbridge.compute.reporting.report_queue",
    "jetbridge.compute.server_allocations": "jetbridge.compute.reporting.server_allocations",
    "jetbridge.compute.survey": "jetbridge.compute.devices.pci.discovery",
    "jetbridge.compute.tracker": "jetbridge.compute.claims",
    "jetbridge.compute.vgpu_cards": "jetbridge.compute.devices.vgpu.cards",
    "jetbridge.compute.vgpu_reconcile": "jetbridge.compute.devices.vgpu.reconcile",
    "jetbridge.compute.vgpus": "jetbridge.compute.devices.vgpu.lifecycle",
    "jetbridge.conductor.operations.workflow": "jetbridge.conductor.operations.move",
    "jetbridge.config.accelerator_options": "jetbridge.config.device_options",
    "jetbridge.config.cleaning_options": "jetbridge.config.device_options",
    "jetbridge.config.guest_options": "jetbridge.config.compute_options",
    "jetbridge.config.nvlink_options": "jetbridge.config.device_options",
    "jetbridge.config.origin": "jetbridge.config.settings",
    "jetbridge.config.placement_options": "jetbridge.config.scheduler_options",
    "jetbridge.config.rabbit_options": "jetbridge.config.process_options",
    "jetbridge.config.sharing_options": "jetbridge.config.scheduler_options",
    "jetbridge.db.builds": "jetbridge.db.operations",
    "jetbridge.db.migrations.target": "jetbridge.db.migrations.head",
    "jetbridge.db.schema": "jetbridge.db.tables",
    "jetbridge.db.tables_accelerator": "jetbridge.db.tables",
    "jetbridge.db.tables_access": "jetbridge.db.tables",
    "jetbridge.db.tables_hardware": "jetbridge.db.tables",
    "jetbridge.db.tables_holdings": "jetbridge.db.tables",
    "jetbridge.db.tables_providers": "jetbridge.db.tables",
    "jetbridge.db.tables_sharing": "jetbridge.db.tables",
    "jetbridge.db.tables_vgpu": "jetbridge.db.tables",
    "jetbridge.identity.tokens": "jetbridge.identity.authenticator",
    "jetbridge.journey.seams": "jetbridge.journey.spans",
    "jetbridge.pci.wanted": "jetbridge.pci.matcher",
    "jetbridge.pci.words": "jetbridge.pci.parsing",
    "jetbridge.placement.door": "jetbridge.placement.auth",
    "jetbridge.placement.sizes": "jetbridge.placement.host_tree",
    "jetbridge.rpc.oslo": "jetbridge.rpc.rabbit_bus",
    "jetbridge.scheduler.filters.compute": "jetbridge.scheduler.filters.host",
    "jetbridge.scheduler.filters.pci": "jetbridge.scheduler.filters.devices",
    "jetbridge.scheduler.filters.reported": "jetbridge.scheduler.filters.host",
    "jetbridge.scheduler.filters.resource": "jetbridge.scheduler.filters.host",
    "jetbridge.scheduler.findings": "jetbridge.scheduler.explain",
    "jetbridge.scheduler.inflight": "jetbridge.scheduler.pending",
    "jetbridge.scheduler.memo": "jetbridge.scheduler.cache",
    "jetbridge.scheduler.placement": "jetbridge.scheduler.allocation",
    "jetbridge.service.clouds": "jetbridge.service.statedir",
    "jetbridge.service.conducting": "jetbridge.service.conductor_tasks",
    "jetbridge.service.front": "jetbridge.service.http_api",
    "jetbridge.service.owners": "jetbridge.service.liveness",
    "jetbridge.service.pools": "jetbridge.service.ticker",
    "jetbridge.service.tls": "jetbridge.service.http",
    "jetbridge.steps.runtime": "jetbridge.steps.observer",
    "jetbridge.virt.pci_names": "jetbridge.pci.names",
}

RENAMED: dict[str, dict[str, str]] = {
    "jetbridge.api.compute.server_create": {"wish_of": "nic_request_of", "Placement": "Destination"},
    "jetbridge.api.compute.server_requests": {"MOST_SERVERS": "MAX_SERVERS", "MOST_TAGS": "MAX_TAGS"},
    "jetbridge.api.compute.server_views": {"Surroundings": "RelatedData", "surroundings": "related_data"},
    "jetbridge.api.compute.usage": {"Asked": "UsageQuery"},
    "jetbridge.api.middleware.guards": {"complaint_about": "refusal_reason"},
    "jetbridge.api.middleware.http": {"RequestFrame": "RequestMiddleware"},
    "jetbridge.api.network.ports": {"MOST_PROFILE": "MAX_PROFILE_LENGTH"},
    "jetbridge.api.network.routes": {
        "MOST_VLANS": "MAX_VLAN_ID",
        "MOST_TUNNELS": "MAX_TUNNEL_ID",
        "NOTHING_INSTEAD": "UNSUPPORTED_REASON",
    },
    "jetbridge.cli.demo.accelerator": {
        "AcceleratorStory": "AcceleratorResults",
        "tell_of_accelerators": "run_accelerator_demo",
    },
    "jetbridge.cli.demo.passthrough": {"Story": "DemoResults", "Journey": "DemoRun"},
    "jetbridge.cli.demo.printer": {"Teller": "Printer"},
    "jetbridge.compute.devices.accelerator.requests": {
        "LOOK_SECONDS": "POLL_SECONDS",
        "drop_stray_accelerators": "drop_orphaned_accelerators",
    },
    "jetbridge.compute.devices.base": {"Finding": "AuditFinding"},
    "jetbridge.compute.devices.port.binding": {"tell_changed_ports": "log_changed_ports"},
    "jetbridge.compute.devices.vgpu.cards": {"look": "read_vgpus"},
    "jetbridge.compute.devices.vgpu.lifecycle": {"unmake": "clear_vendor_types", "take_down": "remove_unassigned"},
    "jetbridge.compute.reporting.allocations": {
        "judge": "classify_consumers",
        "TakenBack": "RemovedOrphans",
        "take_back_strays": "remove_orphaned_allocations",
    },
    "jetbridge.compute.reporting.outdated": {"is_put_right": "refresh_excludes_selection"},
    "jetbridge.compute.reporting.provider_writer": {"Placed": "ExistingProvider"},
    "jetbridge.config.options": {"nearest(likeness)": "cutoff", "nearest_option(likeness)": "cutoff"},
    "jetbridge.errors": {"in_words": "error_text"},
    "jetbridge.journey.spans": {"Seams": "HopTracer", "Crossing": "HopSpan"},
    "jetbridge.mdev.choice": {"Wanted": "VgpuRequest"},
    "jetbridge.model.events": {"Seam": "HopKind", "SeamEvent": "HopEvent"},
    "jetbridge.model.host_state": {
        "Look": "Fingerprint",
        "HostState.look": "fingerprint",
        "HostState.share_look": "intern_fingerprint",
        "HostState.share_look(look)": "fingerprint",
    },
    "jetbridge.model.network": {"Port.wish": "attributes"},
    "jetbridge.model.provider": {"Seen": "ObservedProvider"},
    "jetbridge.model.verdict": {"MOST_HOSTS_NAMED": "MAX_HOSTS_NAMED"},
    "jetbridge.numa.devices": {
        "MOST_TOGETHER": "MAX_TOGETHER",
        "MOST_DEMANDS": "MAX_DEMANDS",
        "Devices.looks": "fingerprints",
    },
    "jetbridge.numa.order": {"Judged": "ScoredChoice", "ordered_cells(judged)": "fit_on_nodes"},
    "jetbridge.numa.request": {"Asked": "FlavorImageSetting"},
    "jetbridge.numa.search": {"Answer": "Result"},
    "jetbridge.pci.choice": {"Take": "PoolPick"},
    "jetbridge.pci.device": {"LIFE": "TRANSITIONS"},
    "jetbridge.pci.eligible": {"Situation": "FitContext", "GIVEN_BY_NAME": "EXPLICIT_TYPES"},
    "jetbridge.pci.explain": {"GIVE_TO_ALIASES": "PHYSNET_ADVICE"},
    "jetbridge.pci.fit": {"Take": "PoolPick", "MOST_ORDERS": "MAX_ORDERS"},
    "jetbridge.pci.matcher": {"Wanted": "PoolMatcher"},
    "jetbridge.pci.pool": {"Pool.look": "fingerprint"},
    "jetbridge.pci.port": {"PortWish": "PortAttributes", "request_of_port(wish)": "port"},
    "jetbridge.placement.auth": {"Door": "AuthMiddleware"},
    "jetbridge.reasons": {"UNASKED": "NOT_CHECKED_IN_PLACEMENT"},
    "jetbridge.rpc.rabbit_bus": {"OsloBus": "RabbitBus", "anyone": "serves_all"},
    "jetbridge.scheduler.allocation": {"Placing": "Allocator"},
    "jetbridge.scheduler.cache": {"Memo": "FilterCache"},
    "jetbridge.scheduler.pending": {"InFlight": "PendingServers"},
    "jetbridge.scheduler.select": {"Choosing": "SelectionOptions"},
    "jetbridge.service.allinone": {
        "AllInOne.seams": "hops",
        "NAMED": "MAX_NAMED",
        "AllInOne.builds_under_way": "running_operations",
    },
    "jetbridge.service.conductor_tasks": {"Conducting": "ConductorTasks"},
    "jetbridge.steps.observer": {"nobody": "no_observer"},
    "jetbridge.service.http_api": {"open_front": "start_http_api"},
    "jetbridge.service.liveness": {"gone_owners": "dead_owners", "LOOK_SECONDS": "POLL_SECONDS", "NAMED": "MAX_NAMED"},
}
"""The old and new names in each module, by its current path.

An old name is ``name``, ``Class.attribute`` or ``function(keyword)``. Entries apply in order. Type checkers do not see
the aliases, so they report any use of an old name in Jetbridge itself.
"""


class MovedModules:
    """Import hook that resolves an old path to the same module object as the new path."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        # Subclassing importlib.abc.Loader would slow down the start of every command.
        return ModuleSpec(name, self) if name in MOVED else None  # type: ignore[arg-type]

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        sys.modules[module.__name__] = import_module(MOVED[module.__name__])


class RenamedNames:
    """Import hook that adds the old names to a module of ``RENAMED`` once its code has run."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path, target) if name in RENAMED else None
        if spec is not None:
            spec.loader = _AliasingLoader(spec.loader)  # type: ignore[assignment]
        return spec


class _AliasingLoader:
    def __init__(self, loader: Any) -> None:
        self._loader = loader

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def exec_module(self, module: ModuleType) -> None:
        self._loader.exec_module(module)
        for old, new in RENAMED[module.__name__].items():
            _add_alias(module, old, new)


def _add_alias(module: ModuleType, old: str, new: str) -> None:
    path, _, keyword = old.removesuffix(")").partition("(")
    class_name, _, name = path.rpartition(".")
    owner = getattr(module, class_name) if class_name else module
    if keyword:
        alias = _with_old_keyword(getattr(owner, name), keyword, new)
    elif not class_name or isinstance(getattr(owner, new, None), FunctionType):
        alias = getattr(owner, new)
    else:
        alias = property(lambda self: getattr(self, new), lambda self, value: setattr(self, new, value))
    setattr(owner, name, alias)


def _with_old_keyword(function: Callable[..., Any], old: str, new: str) -> Any:
    @wraps(function)
    def call(*args: Any, **kwargs: Any) -> Any:
        if old in kwargs:
            value = kwargs.pop(old)
            return function(*args, **kwargs, **{new: value})
        return function(*args, **kwargs)

    return call


def former_names(package: str) -> Callable[[str], Any]:
    """Return a ``__getattr__`` for a package that replaced a module of the same name."""

    def lookup(name: str) -> Any:
        if name.startswith("__") or find_spec(f"{package}.{name}"):
            raise AttributeError(f"module {package!r} has no attribute {name!r}")
        return getattr(import_module(MOVED[package]), name)

    return lookup
