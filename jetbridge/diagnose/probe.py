"""Read a host through libvirt, or from sysfs alone if libvirt is not available."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import closing, suppress
from dataclasses import dataclass, field
from pathlib import Path

from jetbridge.config.settings import Settings
from jetbridge.diagnose.machine import Hardware
from jetbridge.diagnose.networks import network_problems
from jetbridge.errors import JetbridgeError
from jetbridge.model.networks.host_network import NetworkProblem
from jetbridge.virt.connection import HostFiles, HypervisorConnection, HypervisorVersion
from jetbridge.virt.guest import GuestSpec, parse_domain
from jetbridge.virt.guest.definition import folder_of
from jetbridge.virt.helper import Helper
from jetbridge.virt.nodedev import check_complete
from jetbridge.virt.sysfs_documents import host_documents


@dataclass(frozen=True)
class Probe:
    """``error`` says why the devices were read from sysfs instead of libvirt, and ``fix`` what to do, if that is known.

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
    guests: tuple[GuestSpec, ...] = ()  # Jetbridge's guests with devices
    fix: str = ""


def probe_through(connection: HypervisorConnection, files: HostFiles, settings: Settings) -> Probe:
    version = capabilities = domain_capabilities = None
    paused: tuple[str, ...] = ()
    share_problems = connection.shares.problems({name: str(share.path) for name, share in settings.shares.items()})
    try:
        version, capabilities = connection.version(), connection.capabilities()
        domain_capabilities = connection.domain_capabilities(settings.virt_type)
        domains = connection.domains()
        paused = tuple(info.uuid for info in domains if info.io_error)
        documents = connection.node_devices()
        check_complete(documents, files, host=connection.host)
    except JetbridgeError as error:
        return Probe(
            Hardware(host_documents(files), files, capabilities),
            version,
            domain_capabilities,
            error.cause,
            paused,
            share_problems,
            fix=error.fix,
        )
    return Probe(
        Hardware(documents, files, capabilities),
        version,
        domain_capabilities,
        paused=paused,
        share_problems=share_problems,
        network_problems=network_problems(connection),
        guests=tuple(filter(None, (_guest_with_devices(connection, info.name) for info in domains))),
    )


def _guest_with_devices(connection: HypervisorConnection, name: str) -> GuestSpec | None:
    """Return the definition of a guest of Jetbridge. For a released one, that is the one from before the release."""
    with suppress(JetbridgeError):  # another system's domain, or one that has just been removed
        xml = connection.domain_xml(name, defined=True)
        guest, folder = parse_domain(xml), folder_of(xml)
        if guest.identity is None or folder is None:
            return None
        if not guest.hostdevs and (generated := connection.folders.definition(folder.name)):
            guest = parse_domain(generated)
        return guest if guest.vfio_devices else None
    return None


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
        return Probe(Hardware(host_documents(files), files), error=error.cause, fix=error.fix)
    with closing(connection):
        return probe_through(connection, files, settings)
