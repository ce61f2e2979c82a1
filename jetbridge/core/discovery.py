"""Finds a host for the library: this machine, a record or a description. The last two run in the simulator."""

from __future__ import annotations

import os
import socket
import tempfile
from collections.abc import Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from jetbridge.config.fleet import FleetHost, load_fleet, parse_fleet
from jetbridge.config.fleet import Options as Config
from jetbridge.config.loader import load_settings
from jetbridge.config.named_sections import section_name
from jetbridge.config.overrides import apply_overrides
from jetbridge.config.settings import Settings
from jetbridge.core.inventory import Inventory
from jetbridge.core.survey import Reading, inventory_of, read_through
from jetbridge.errors import HypervisorUnavailable, Invalid, InvalidFleet, NotFound
from jetbridge.findings import INFO
from jetbridge.reasons import some
from jetbridge.virt.capabilities import HostResources
from jetbridge.virt.libvirt import LibvirtConnection, LocalHostFiles
from jetbridge.virt.simulated import open_fleet_host
from jetbridge.virt.sysfs_documents import host_documents

_HEXADECIMAL_KEYS = ("vendor_id", "product_id", "vf_product_id", "class")
_MAX_DEPTH = 10


@dataclass(frozen=True)
class Options:
    """The arguments ``config`` and ``config_files``, not yet checked."""

    config: object
    files: object

    def settings(self, host: FleetHost | None = None, origin: str = "") -> tuple[Settings, list[str]]:
        """Return the settings, with those of a recorded ``host``, and the warnings about the files."""
        if isinstance(self.files, str) or not isinstance(self.files, Sequence):
            raise Invalid(f"Invalid config_files={self.files!r}: pass a list of paths.")
        loaded = load_settings([_path("config_files", each) for each in self.files])
        settings = loaded.settings
        if host is not None:
            settings = apply_overrides(settings, _not_in(settings, host.config), origin)
        settings = apply_overrides(settings, self._overrides(), "jetbridge.core")
        return settings, [str(finding) for finding in loaded.findings if finding.severity is not INFO]

    def _overrides(self) -> Config:
        if not isinstance(self.config, Mapping | None):
            raise Invalid(f'Invalid config={self.config!r}: pass options by section, such as {{"pci": {{...}}}}.')
        config = {str(group): _as_in_a_file(values, group) for group, values in (self.config or {}).items()}
        if misplaced := next((name for name in ("device_spec", "alias") if name in config), None):
            raise Invalid(f'Invalid config: {misplaced} needs its section: write {{"pci": {{"{misplaced}": [...]}}}}.')
        return config


def _not_in(settings: Settings, recorded: Config) -> Config:
    """Return the recorded options that the files do not set. A caller who names a file wants to see its effect."""
    return {
        group: {name: value for name, value in values.items() if (section_name(group), name) not in settings.origins}
        for group, values in recorded.items()
    }


def of_this_machine(options: Options) -> Inventory:
    settings, warnings = options.settings()
    name, files = settings.host or socket.gethostname(), LocalHostFiles()
    with tempfile.TemporaryDirectory() as unused_state:
        try:
            connection = LibvirtConnection(settings.connection_uri or Settings.connection_uri, name, Path(unused_state))
        except HypervisorUnavailable as error:
            if ("libvirt", "connection_uri") in settings.origins:
                raise
            cause = error.facts["reason"]  # its fix is for the commands
            warnings.append(f"Without libvirt, NUMA nodes, guests and existing vGPUs are unknown: {cause}")
            memory_mb = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") >> 20
            resources = HostResources(os.cpu_count() or 1, memory_mb, topology=None)
            return inventory_of(Reading(name, host_documents(files), files, resources), settings, warnings)
        with closing(connection):
            return inventory_of(read_through(connection, files, settings), settings, warnings)


def of_record(path: object, name: str | None, options: Options) -> Inventory:
    file = _path("path", path)
    if file.is_dir():
        file /= "fleet.yaml"
    hosts = {host.name: host for host in load_fleet(file).hosts}
    if name is None and len(hosts) > 1:
        raise Invalid(f"{file} has several hosts. Pass a name: {some(hosts)}.")
    if name is not None and name not in list(hosts):
        raise NotFound(f"{file} has no host with name={name!r}. It has {some(hosts)}.")
    host = hosts[name or next(iter(hosts))]
    return _simulated(host, *options.settings(host, f"{file}, host {host.name}"))


def of_description(keys: Mapping[str, object], options: Options) -> Inventory:
    try:
        hosts = parse_fleet({"hosts": [_as_in_a_file({"name": "unnamed", **keys}, "")]}, Path("description")).hosts
        if len(hosts) > 1:
            raise Invalid(f"Invalid name={keys['name']!r}: it names {len(hosts)} hosts. Leave out the range.")
        return _simulated(hosts[0], *options.settings(hosts[0], "the description"))
    except InvalidFleet as error:  # there is no file to name
        raise Invalid(f"Invalid description of {error.facts['reason']}") from None


def _simulated(host: FleetHost, settings: Settings, warnings: Sequence[str]) -> Inventory:
    with tempfile.TemporaryDirectory() as state:
        connection, files = open_fleet_host(host, Path(state))
        return inventory_of(read_through(connection, files, settings), settings, warnings)


def _path(argument: str, value: object) -> Path:
    if not isinstance(value, str | os.PathLike) or "\0" in str(value):
        raise Invalid(f"Invalid {argument}={value!r}: pass a path.")
    return Path(value)


def _as_in_a_file(value: object, key: str, depth: int = 0) -> Any:
    """Turn the scalars into text, as the fleet file's reader does."""
    if depth > _MAX_DEPTH:
        raise Invalid(f"Invalid {key}: it is nested more than {_MAX_DEPTH} levels deep.")
    if isinstance(value, Mapping):
        return {str(name): _as_in_a_file(each, str(name), depth + 1) for name, each in value.items()}
    if isinstance(value, list | tuple):
        return [_as_in_a_file(each, key, depth + 1) for each in value]
    if key in _HEXADECIMAL_KEYS and isinstance(value, int):  # 0x10de would become the ID 4318
        raise Invalid(f'Invalid {key}={value}: write its hexadecimal digits as text, such as "10de".')
    if isinstance(value, bool):
        return str(value).lower()
    return None if value is None else str(value)
