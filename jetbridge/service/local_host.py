"""Opens this machine's hypervisor, for either kind of agent. It imports no database, broker or service client."""

from __future__ import annotations

import logging
import shutil
from dataclasses import dataclass
from pathlib import Path

from jetbridge.config.settings import Settings
from jetbridge.service.host_name_file import store_host_name
from jetbridge.virt.connection import HostFiles, HypervisorConnection
from jetbridge.virt.helper import Helper
from jetbridge.virt.switch import Switch

logger = logging.getLogger(__name__)


@dataclass(frozen=True)
class LocalHost:
    connection: HypervisorConnection
    files: HostFiles
    disk_gb: int
    helper: Helper | None
    switch: Switch | None


def open_local_host(name: str, settings: Settings, state: Path) -> LocalHost:
    """Record the host's name, and connect. Raises ``HypervisorUnavailable``, with install advice."""
    from jetbridge.virt.libvirt.connection import LibvirtConnection  # needs libvirt-python, unlike a simulated fleet
    from jetbridge.virt.libvirt.files import LocalHostFiles

    store_host_name(state, name)
    helper = Helper.from_environment()
    connection = LibvirtConnection(
        settings.connection_uri,
        name,
        state,
        volume_dir=settings.volume_dir,
        image_dir=settings.image_dir,
        helper=helper,
    )
    if "/system" in settings.connection_uri and (closed := connection.folders.closed_parent()):
        logger.warning(
            "Guests will not start unless QEMU runs as root: its user cannot enter %s. Use --state-dir /var/lib/jetbridge,"
            " or run `chmod o+x %s`",
            closed,
            closed,
        )
    return LocalHost(
        connection,
        LocalHostFiles("/", name, helper),
        shutil.disk_usage(state).total // 1024**3,
        helper,
        Switch.if_privileged(settings.ovsdb_connection, helper),
    )
