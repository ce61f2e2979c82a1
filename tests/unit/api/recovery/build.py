"""Values for the rules of recovery."""

from dataclasses import replace
from datetime import datetime

from jetbridge.formats.archive import ExportedFlavor, ExportedVolume, Manifest, Member
from jetbridge.model.disk import DiskKind, UnusedDisk
from jetbridge.model.flavor import Flavor
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.server import PowerState, Server, VmState
from jetbridge.model.space import GIB

NOW = datetime(2026, 1, 10)
VM, DATA, BOOT = (f"00000000-0000-0000-0000-00000000000{number}" for number in (1, 2, 3))
SMALL = Flavor(1, "1", "small", 1, 512, 10)
FROM_VOLUME = replace(SMALL, volume_backed=True)


def server(**changes):
    built = Server(1, VM, "vm", "p", "u", VmState.ACTIVE, None, PowerState.RUNNING, SMALL, None, NOW)
    return replace(built, **{"host": "h1", "launched_at": NOW, **changes})


def volume(key=DATA, **changes):
    return replace(LocalVolume(key, "p", "u", 1, "available", host="h1", folder_id="folder"), **changes)


def disk(**changes):
    return replace(UnusedDisk("folder", DiskKind.LOST, "h1", VM), **changes)


def saved_disk(role="root", size_gb=10):
    return Member(name=f"{role}.raw", role=role, virtual_size=size_gb * GIB)


def saved_volume(key, *, boot=False):
    return Member(name=f"volume-{key}.raw", role="volume", volume=ExportedVolume(name=None, size_gb=1, boot=boot))


def saved_flavor(**changes):
    return ExportedFlavor(**{"name": "small", "vcpus": 1, "memory_mb": 512, "root_gb": 10, **changes})


def manifest(*files, **changes):
    return Manifest(
        **{"created_at": "2026-01-01T00:00:00Z", "name": "vm", "flavor": saved_flavor(), **changes}, files=files
    )
