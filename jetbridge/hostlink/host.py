"""Assembles a joined host's agent from the host's own parts."""

from __future__ import annotations

import secrets
from collections.abc import Callable
from concurrent.futures import Executor
from pathlib import Path
from typing import Any

from jetbridge import __version__
from jetbridge.config import sides
from jetbridge.config.settings import Settings
from jetbridge.hostlink import wire
from jetbridge.hostlink.agent import HostAgent
from jetbridge.hostlink.calls import CALLS, CONNECTION_INTERFACES
from jetbridge.hostlink.credentials import Credential
from jetbridge.hostlink.leftovers import Leftovers
from jetbridge.hostlink.transfers import HostTransfers
from jetbridge.image.cache import CacheFolder
from jetbridge.virt.cleaner import Cleaner
from jetbridge.virt.connection import HostFiles, HypervisorConnection
from jetbridge.virt.fabric_manager import FabricManager
from jetbridge.virt.helper import Helper
from jetbridge.virt.read_ahead import BatchReader
from jetbridge.virt.storage import IMAGE_CACHE
from jetbridge.virt.switch import Switch


def host_agent(
    credential: Credential,
    settings: Settings,
    connection: HypervisorConnection,
    files: HostFiles,
    disk_gb: int,
    threads: Executor,
    *,
    helper: Helper | None = None,
    switch: Switch | None = None,
    on_change: Callable[[str], None] = lambda state: None,
    duplicate_mark: Path | None = None,
) -> HostAgent:
    fmpm, root = settings.pci_fabric_manager_command, connection.folders.root
    cache = CacheFolder(Path(root, IMAGE_CACHE), settings.image_cache_keep_seconds, settings.min_free_disk_mb)
    parts: dict[str, Any] = {
        "connection": connection,
        **{name: getattr(connection, name) for name in CONNECTION_INTERFACES},
        "files": files,
        "batch": BatchReader(files),
        "cleaner": Cleaner(settings.pci_cleaner, settings.pci_cleaner_timeout, helper),
        "fabric_manager": None if fmpm is None else FabricManager(fmpm, credential.host),
        "switch": switch,
        "transfers": HostTransfers(lambda ticket, end: agent.open_stream(ticket, end), cache),
        "leftovers": Leftovers(),
    }
    hello = wire.Hello(
        protocol=wire.PROTOCOL,
        version=__version__,
        calls=frozenset(name for name in CALLS if parts[name.partition(".")[0]] is not None),
        options=sides.report_of(settings),
        has_cleaner=settings.pci_cleaner is not None,
        guest_folders=str(root),
        disk_gb=disk_gb,
        run_id=secrets.token_hex(16),
    )
    agent: HostAgent = HostAgent(credential, parts, hello, threads, on_change, duplicate_mark)
    connection.subscribe(agent.notify)
    return agent
