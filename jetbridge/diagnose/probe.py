"""Read a host through libvirt, or from sysfs alone if libvirt is not available."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import closing
from dataclasses import dataclass, field
from pathlib import Path

from jetbridge.config.settings import Settings
from jetbridge.diagnose.machine import Hardware
from jetbridge.diagnose.networks import network_problems
from jetbridge.errors import JetbridgeError
from jetbridge.model.host_network import NetworkProblem
from jetbridge.virt.connection import HostFiles, HypervisorConnection, HypervisorVersion
from jetbridge.virt.helper import Helper
from jetbridge.virt.nodedev import check_complete
from jetbridge.virt.sysfs_documents import host_documents


@dataclass(frozen=True)
class Probe:
    """``error`` says why the devices were read from sysfs instead of libvirt.

    ``version`` is None if libvirt did not respond. ``paused`` has the UUIDs of the guests that QEMU paused on a full
    disk.
    """

    hardware: Hardware
    version: HypervisorVersion | None = None
    domain_capabilities: str | None = None
    error: str | None = None
    paused: tuple[str, ...] = ()
    share_problems: Mapping[str, str] = field(default_factory=dict)
    network_problems: tuple[NetworkProblem, ...] = ()


def probe_through(connection: HypervisorConnection, files: HostFiles, settings: Settings) -> Probe:
    version = capabilities = domain_capabilities = None
    paused: tuple[str, ...] = ()
    share_problems = connection.shares.problems({name: str(share.path) for name, share in settings.shares.items()})
    try:
        version, capabilities = connection.version(), connection.capabilities()
        domain_capabilities = connection.domain_capabilities(settings.virt_type)
        paused = tuple(info.uuid for info in connection.domains() if info.io_error)
        documents = connection.node_devices()
        check_complete(documents, files, host=connection.host)
    except JetbridgeError as error:
        return Probe(
            Hardware(host_documents(files), files, capabilities),
            version,
            domain_capabilities,
            error.message,
            paused,
            share_problems,
        )
    return Probe(
        Hardware(documents, files, capabilities),
        version,
        domain_capabilities,
        paused=paused,
        share_problems=share_problems,
        network_problems=network_problems(connection),
    )


def probe_this_machine(name: str, settings: Settings, state_dir: Path) -> Probe:
    from jetbridge.virt.libvirt.connection import LibvirtConnection
    from jetbridge.virt.libvirt.files import LocalHostFiles

    files = LocalHostFiles(helper=Helper.from_environment())
    try:
        uri = settings.connection_uri or Settings.connection_uri
        connection = LibvirtConnection(
            uri, name, state_dir, volume_dir=settings.volume_dir, image_dir=settings.image_dir
        )
    except JetbridgeError as error:
        return Probe(Hardware(host_documents(files), files), error=error.message)
    with closing(connection):
        return probe_through(connection, files, settings)
