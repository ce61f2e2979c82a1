"""Runs the agents of a simulated fleet and reloads the fleet file."""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field
from pathlib import Path

from jetbridge.accelerator.device_spec import parse_accelerator_specs
from jetbridge.compute.agent import ComputeAgent
from jetbridge.compute.inventory import offered
from jetbridge.config.device_options import read_nvlink_options
from jetbridge.config.fleet import Fleet, load_fleet
from jetbridge.config.options import AGENT_FIELDS, SETTINGS
from jetbridge.config.overrides import apply_overrides
from jetbridge.config.restrictions import refuse_in_host_config
from jetbridge.config.settings import Settings, naming_origin
from jetbridge.db import hosts, services
from jetbridge.db.connection import Connection
from jetbridge.errors import HostInUse, HypervisorError
from jetbridge.mdev.config import read_config
from jetbridge.model.context import RequestContext
from jetbridge.model.fleet import FleetHost
from jetbridge.numa.networks import check_physnets
from jetbridge.pci.alias import parse_aliases
from jetbridge.pci.device_spec import parse_device_specs
from jetbridge.rpc import payloads, replies
from jetbridge.service.agents import AgentResources, Agents, naming_host
from jetbridge.service.host_identity import host_name, hosts_of_guests
from jetbridge.service.host_name_file import store_host_name
from jetbridge.steps.locks import ServerLocks
from jetbridge.virt.connection import HostFiles
from jetbridge.virt.hostfacts import SysfsFacts
from jetbridge.virt.simulated import SimulatedConnection, check_fleet_host, open_fleet_host
from jetbridge.virt.simulated.volumes import SimulatedVolumes
from jetbridge.virt.vgpus import VgpuFacts

logger = logging.getLogger(__name__)


def fleet_settings(settings: Settings, fleet: Fleet | None) -> Settings:
    """Return the global settings: the configuration files, overridden by the fleet file."""
    return settings if fleet is None else apply_overrides(settings, fleet.config, str(fleet.path))


def check_host_options(name: str, settings: Settings, files: HostFiles) -> None:
    """Validate the host's device options and aliases. Errors name the host."""
    with naming_host(name):
        with naming_origin(settings, "pci", "device_spec"):
            parse_device_specs(
                settings.pci_device_spec, SysfsFacts(files), report_in_placement=settings.pci_report_in_placement
            )
        read_config(settings.enabled_mdev_types, settings.mdev_types, VgpuFacts(files))
        read_nvlink_options(settings)
        check_physnets(settings.neutron_physnets, settings.neutron_physnet_sections)
        with naming_origin(settings, "accelerator", "device_spec"):
            parse_accelerator_specs(settings.accelerator_device_spec, SysfsFacts(files))
        with naming_origin(settings, "pci", "alias"):
            parse_aliases(settings.pci_alias, pci_in_placement=settings.pci_in_placement)


@dataclass(frozen=True)
class _Machine:
    """A simulated host, kept for the life of the process.

    Successive agents share its state and locks, even if the host leaves the fleet and returns.
    """

    connection: SimulatedConnection
    files: HostFiles
    locks: ServerLocks = field(default_factory=ServerLocks)


class FleetAgents:
    """The agents of a fleet file.

    ``base`` holds the settings that the file overrides. ``select_hosts`` selects the hosts that this process serves.
    """

    def __init__(
        self,
        agents: Agents,
        resources: AgentResources,
        fleet: Fleet,
        base: Settings,
        state_dir: Path,
        *,
        select_hosts: Callable[[Fleet], Fleet] = lambda fleet: fleet,
        with_control_plane: bool = False,
    ) -> None:
        self._agents = agents
        self._resources = resources
        self._base = base
        self._folder = state_dir / "sim"
        self._select_hosts = select_hosts
        self._fleet = select_hosts(fleet)
        self._startup_settings = fleet_settings(base, fleet)
        self._control_plane_config = fleet.config if with_control_plane else None
        self._hosts: dict[str, FleetHost] = {}
        self._machines: dict[str, _Machine] = {}  # includes hosts that left the fleet
        self._reloading = threading.Lock()

    def start(self) -> None:
        self._agents.start([self._open(host) for host in self._fleet.hosts])

    def reload(self, context: RequestContext, payload: payloads.ReloadFleet) -> replies.FleetChanges:
        """Handle ``compute.reload_fleet``: validate the whole file, then apply it unless ``check_only`` is set.

        In the reply, ``left_out`` lists the file's hosts that this process does not serve, ``kept`` the removed hosts
        that still have servers, and ``waiting`` the changed global options (aliases, filters), which need a restart.
        """
        with self._reloading:
            return self._reload(context, bool(payload.get("check_only", False)))

    def _reload(self, context: RequestContext, check_only: bool) -> replies.FleetChanges:
        full_fleet = load_fleet(self._fleet.path)
        fleet = self._select_hosts(full_fleet)
        new_hosts = {host.name: host for host in fleet.hosts}
        settings = {name: self._settings(host) for name, host in new_hosts.items()}
        added = [name for name in new_hosts if name not in self._hosts]
        removed = [name for name in self._hosts if name not in new_hosts]
        changed = [
            name
            for name, host in self._hosts.items()
            if name in new_hosts and (new_hosts[name] != host or name not in self._agents)
        ]
        for name in (*added, *changed):
            check_fleet_host(new_hosts[name])
            self._check(new_hosts[name], settings[name])
        left_out = [host.name for host in full_fleet.hosts if host.name not in new_hosts]
        needing_restart = self._options_needing_restart(fleet)
        reply: replies.FleetChanges = {
            "added": added,
            "removed": removed,
            "changed": changed,
            "left_out": left_out,
            "kept": [],
            "waiting": needing_restart,
        }
        if check_only:
            return reply
        if needing_restart:
            logger.warning("%s: changes to %s take effect after a restart", fleet.path, ", ".join(needing_restart))
        with ExitStack() as undo:
            for name in changed:
                old_host = self._hosts[name]
                undo.callback(self._apply_host_change, old_host, self._settings(old_host))
                self._apply_host_change(new_hosts[name], settings[name])
            undo.pop_all()
        reply["kept"] = [name for name in removed if not self._remove(name)]
        self._agents.start([self._open(new_hosts[name]) for name in added])
        self._fleet = fleet
        logger.info(
            "[%s] Fleet reloaded: %d hosts added, %d removed, %d changed",
            context.request_id,
            len(added),
            len(removed),
            len(changed),
        )
        return reply

    def _options_needing_restart(self, fleet: Fleet) -> list[str]:
        at_startup, reloaded = self._startup_settings, fleet_settings(self._base, fleet)
        return [
            setting.label
            for setting in SETTINGS
            if setting.field not in AGENT_FIELDS and setting.value_in(at_startup) != setting.value_in(reloaded)
        ]

    def _open(self, host: FleetHost) -> ComputeAgent:
        machine = self._machines.get(host.name)
        if machine is None:
            machine = _Machine(*open_fleet_host(host, self._folder))
            self._check_name(host, machine.connection)
            store_host_name(self._folder / host.name, host.name)
            self._machines[host.name] = machine
        else:
            machine.connection.apply_hardware(host)
        self._hosts[host.name] = host
        settings = self._settings(host)
        check_host_options(host.name, settings, machine.files)
        return self._agent(host, settings)

    def _agent(self, host: FleetHost, settings: Settings) -> ComputeAgent:
        machine, handlers = self._machines[host.name], {"reload_fleet": self.reload}
        machine.connection.volumes = SimulatedVolumes(machine.connection.disks, settings.volume_dir)
        return self._resources.agent(
            host.name, machine.connection, machine.files, settings, host.disk_gb, machine.locks, handlers
        )

    def _check(self, host: FleetHost, settings: Settings) -> None:
        """Raise the foreseeable errors of starting the host's agent, naming the host. Changes nothing."""
        # Check against the new hardware: device_spec lines name its interfaces and PFs, and other options its CPUs.
        connection, files = open_fleet_host(host, self._folder)
        self._check_name(host, connection)
        check_host_options(host.name, settings, files)
        # An unreachable hypervisor is not an error in the file.
        with naming_host(host.name), suppress(HypervisorError):
            offered(connection.capabilities(), settings)

    def _check_name(self, host: FleetHost, connection: SimulatedConnection) -> None:
        """Refuse the folder of a machine that the database knows under another name."""
        database, folder = self._resources.database, self._folder / host.name
        if folder.exists():
            host_name(database, folder, host.name, configured=True, inferred=hosts_of_guests(database, connection))

    def _settings(self, host: FleetHost) -> Settings:
        origin = f"{self._fleet.path}, host {host.name}"
        settings = apply_overrides(self._base, host.config, origin)
        refuse_in_host_config(host.config, origin, self._control_plane_config)
        return settings

    def _apply_host_change(self, host: FleetHost, settings: Settings) -> None:
        before = self._hosts[host.name]
        self._machines[host.name].connection.apply_hardware(host)
        self._hosts[host.name] = host
        same_options = before.config == host.config and before.disk_gb == host.disk_gb
        if same_options and host.name in self._agents:
            self._agents[host.name].rescan()
            return
        self._agents.replace(self._agent(host, settings))

    def _remove(self, name: str) -> bool:
        """Remove a host, and return whether it was deleted from the database.

        A host with servers stays there as down, so that they can still be listed and deleted.
        """
        self._agents.remove(name)
        del self._hosts[name]
        owner, now = self._resources.owner, self._resources.now()

        def forget(conn: Connection) -> bool:
            services.mark_down(conn, owner, [name])
            try:
                hosts.forget(conn, name, now=now)
            except HostInUse:
                logger.warning("Host %s left the fleet while it has servers: it counts as down", name)
                return False
            return True

        gone = self._resources.database.write(forget)
        self._resources.retire_removed_hosts()
        return gone
