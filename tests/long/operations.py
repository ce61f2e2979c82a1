"""Generates random user requests, hardware changes and faults.

The sequence depends only on the seed, never on the cloud's responses.
"""

from __future__ import annotations

import random
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from jetbridge.model.workflow import WORKFLOWS
from jetbridge.steps.observer import Moment
from tests.kill.steps import PARTS
from tests.system.child import SENT, KillPoint
from tests.system.cloud import gpu, host

HOSTS = ("h1", "h2", "h3")
FLAVORS = {"one": "GPU:1", "two": "GPU:2", "vf": "VF:1", "pf": "PF:1", "mixed": "GPU:1,VF:1", "none": ""}
RELEASING = ("one", "mixed")
"""The flavors with ``jetbridge:release_on_stop``."""
QUEUED = "queued"
"""A flavor that waits for a whole network card, of which each host has one, and releases it on stop."""
POWER = ("os-stop", "os-stop", "os-start", "os-start", "reboot", "jetbridge:release", "jetbridge:startWithoutGpus")
ALIASES = [
    {"name": "GPU", "vendor_id": "10de", "product_id": "1eb8", "device_type": "type-PCI"},
    {"name": "PF", "vendor_id": "15b3", "product_id": "1017", "device_type": "type-PF"},
    {"name": "VF", "vendor_id": "15b3", "product_id": "1018", "device_type": "type-VF"},
]
DEVICE_SPECS = [{"vendor_id": "10de", "product_id": "1eb8"}, {"vendor_id": "15b3"}]
MESSAGES = ("select-host", "select_destinations", "claim", "stop", "define_domain", "destroy_domain")
MOVES = ("resize", "resize", "migrate", "shelve", "createImage", "rebuild", "evacuate", "pause")
_DECISIONS = ("confirmResize", "revertResize")
FOLLOW_UPS = {"resize": _DECISIONS, "migrate": _DECISIONS, "shelve": ("unshelve",), "pause": ("unpause",)}
TARGET_SERVERS = 12
"""Above this number of servers, deletes become more likely. The hosts have capacity for most of them."""

_CARD = {
    "address": "0000:3b:00.0",
    "vendor_id": "15b3",
    "product_id": "1017",
    "driver": "mlx5_core",
    "pf": {"vfs": 2, "vf_product_id": "1018"},
}
_GPUS = [gpu(1), gpu(2), gpu(3, iommu_group=103), gpu(5, iommu_group=103)]
_WRITES = ("create_root_disk", "create_config_drive", "fetch_disk", "grow_disk", "flatten_disk", "snapshot_disk")
_NO_SPACE = {"error": "No space left on device"}

HARDWARE: dict[str, dict[str, Any]] = {
    "whole": {"devices": [*_GPUS, _CARD]},
    "a card less": {"devices": [*_GPUS[1:], _CARD]},
    "no network card": {"devices": _GPUS},
    "another card": {"devices": [{**_GPUS[0], "product_id": "1db6"}, *_GPUS[1:], _CARD]},
    "one more": {"devices": [*_GPUS, gpu(4), _CARD]},
    "no start": {
        "devices": [*_GPUS, _CARD],
        "simulate": {"fail": {"start_domain": {"times": 2, "error": "injected failure"}}},
    },
    "no undefine": {
        "devices": [*_GPUS, _CARD],
        "simulate": {"fail": {"undefine_domain": {"times": 2, "error": "injected failure"}}},
    },
    "slow": {"devices": [*_GPUS, _CARD], "simulate": {"delay": {"start_domain": 0.05, "create_root_disk": 0.02}}},
    "blind": {"devices": [*_GPUS, _CARD], "simulate": {"discovery": "raise"}},
    "half blind": {"devices": [*_GPUS, _CARD], "simulate": {"discovery": "half"}},
    "full disk": {"devices": [*_GPUS, _CARD], "simulate": {"fail": dict.fromkeys(_WRITES, _NO_SPACE)}},
}
DISCOVERY_FAULTS = ("blind", "half blind")
"""Discovery faults. A host releases no devices while its discovery fails."""
TEMPORARY_FAULTS = (*DISCOVERY_FAULTS, "full disk")
"""Faults that a ``Settle`` ends."""


@dataclass(frozen=True)
class Boot:
    name: str
    flavor: str
    volume: str | None = None  # a new volume: "blank", or "image" for one that the server boots from


@dataclass(frozen=True)
class Act:
    """``what`` is delete or a server action. ``flavor`` is for a resize."""

    name: str
    what: str
    flavor: str = "none"


@dataclass(frozen=True)
class Change:
    """Replace a host's hardware. ``hardware`` is a key of ``HARDWARE``."""

    host: str
    hardware: str


@dataclass(frozen=True)
class Kill:
    """Send SIGKILL now, or when the service reaches the given kill point."""

    kill_point: KillPoint | None = None


@dataclass(frozen=True)
class Restart:
    """Stop the service gracefully and start it again."""


@dataclass(frozen=True)
class Settle:
    """End the temporary faults, cancel the requests in the queue, and wait until no operation is in progress."""


@dataclass(frozen=True)
class Image:
    """``what`` is upload, edit or delete. ``number`` picks any image, even a shelved disk or an unfinished snapshot."""

    what: str
    number: int


@dataclass(frozen=True)
class Backup:
    """Back up without waiting for the operations that run or wait."""

    with_images: bool


@dataclass(frozen=True)
class Restore:
    """Restore the last backup, try to delete every image, and recover the disks that the database has lost."""


@dataclass(frozen=True)
class Rename:
    host: str


@dataclass(frozen=True)
class BreakCleaner:
    """The host's cleaner fails until the next ``Settle``."""

    host: str


@dataclass(frozen=True)
class UseVolume:
    """``what`` is create, attach, detach, extend or delete. ``number`` picks any volume, and ``name`` a server."""

    what: str
    number: int
    name: str


Operation = UseVolume | Boot | Act | Change | Kill | Restart | Settle | Image | Backup | Restore | Rename | BreakCleaner


def operations(seed: int, count: int) -> Iterator[Operation]:
    """Yield ``count`` operations and a final ``Settle``. The middle one is a ``Kill``, so that short runs have one.

    They also have a backup and its restore. A backup comes with further requests, which keep the cloud busy.
    """
    rng = random.Random(seed)
    existing: list[str] = []
    follow_ups: list[Act] = []
    backed_up = False
    fixed = {count * 5 // 8: "backup", count * 7 // 8: "restore", count // 2: "kill"}
    for number in range(count):
        match fixed.get(number) or _kind(rng, len(existing), backed_up):
            case "boot":
                name = f"s{number:05}"
                existing.append(name)
                yield Boot(name, rng.choice(sorted(FLAVORS)), rng.choice(("blank", "image", *[None] * 8)))
            case "delete":
                yield Act(existing.pop(rng.randrange(len(existing))), "delete")
            case "power":
                yield Act(rng.choice(existing), rng.choice(POWER))
            case "move":
                name, what = rng.choice(existing), rng.choice(MOVES)
                if what in FOLLOW_UPS:
                    follow_ups.append(Act(name, rng.choice(FOLLOW_UPS[what])))
                yield Act(name, what, rng.choice(sorted(FLAVORS)))
            case "volume":
                what = rng.choice(("create", "attach", "attach", "attach", "detach", "extend", "delete"))
                yield UseVolume(what, rng.randrange(1000), rng.choice(existing))
            case "follow-up":
                yield follow_ups.pop(0) if follow_ups else Settle()
            case "change":
                yield Change(rng.choice(HOSTS), rng.choice(sorted(HARDWARE)))
            case "kill":
                yield Kill()
            case "arm":
                yield Kill(_kill_point(rng))
            case "restart":
                yield Restart()
            case "settle":
                yield Settle()
            case "image":
                yield Image(rng.choice(("upload", "edit", "delete", "delete", "delete")), rng.randrange(1000))
            case "backup":
                backed_up = True
                yield from _busy_backup(rng, number, existing)
            case "restore":
                backed_up = False
                yield Restore()
            case "rename":
                yield Rename(rng.choice(HOSTS))
            case "cleaner":
                yield BreakCleaner(rng.choice(HOSTS))
    yield Settle()


def _busy_backup(rng: random.Random, number: int, existing: list[str]) -> Iterator[Operation]:
    """Back up while requests wait and others run. Then free cards, so that the waiting servers get guests."""
    queued = [f"s{number:05}-{index}" for index in range(len(HOSTS) + 2)]
    yield Settle()
    yield from (Boot(name, QUEUED) for name in queued)
    for name in rng.sample(existing, min(len(existing), 4)):
        yield Act(name, rng.choice((*MOVES, "os-start", "os-stop", "unshelve")), rng.choice(sorted(FLAVORS)))
    yield Backup(rng.random() < 0.5)
    yield from (Act(name, "delete") for name in queued[: len(HOSTS)])
    existing.extend(queued[len(HOSTS) :])


def turns(seed: int, count: int) -> Iterator[Operation]:
    """Yield operations on a few servers that release on stop. In ``operations``, most stops are refused as busy."""
    rng, names = random.Random(seed), [f"s{number}" for number in range(4)]
    yield from (Boot(name, rng.choice(RELEASING)) for name in names)
    for _ in range(count // 5):
        name, move = rng.choice(names), rng.choice(MOVES)
        yield from (Settle(), Act(name, "os-stop"), Kill() if rng.random() < 0.1 else Settle())
        if rng.random() < 0.4:
            yield from (Act(name, move, rng.choice(RELEASING)), Settle())
            if move in FOLLOW_UPS:
                yield from (Act(name, rng.choice(FOLLOW_UPS[move])), Settle())
        yield Act(name, rng.choice(("os-start", "os-start", "jetbridge:startWithoutGpus", "jetbridge:release")))
    yield Settle()


def content(hardware: dict[str, str], cleaner: Path | None = None) -> dict[str, Any]:
    """Return the fleet file's content. ``hardware`` maps each host to a key of ``HARDWARE``."""
    hosts = [host(name, **HARDWARE[hardware[name]]) for name in HOSTS]
    if cleaner:
        hosts = [{**each, "config": {"pci": {"cleaner": f"{cleaner} {each['name']}"}}} for each in hosts]
    return {"hosts": hosts, "config": {"pci": {"device_spec": DEVICE_SPECS, "alias": ALIASES}}}


def _kind(rng: random.Random, existing: int, backed_up: bool) -> str:
    weights = {"boot": 30, "change": 6, "kill": 0.7, "arm": 0.7, "restart": 0.3, "settle": 3}
    weights |= {"image": 10, "cleaner": 1, "rename": 0.2, **({"restore": 3} if backed_up else {"backup": 0.8})}
    if existing:
        weights |= {
            "delete": 30 if existing > TARGET_SERVERS else 15,
            "power": 25,
            "move": 40,
            "follow-up": 22,
            "volume": 25,
        }
    return rng.choices(list(weights), list(weights.values()))[0]


def _kill_point(rng: random.Random) -> KillPoint:
    skip = rng.randrange(4)
    if rng.random() < 0.3:
        return KillPoint(rng.choice(MESSAGES), SENT, skip)
    steps = [name for parts in PARTS.values() for name in parts]
    steps += sorted({name for workflow in WORKFLOWS.values() for name in workflow.steps})
    return KillPoint(rng.choice(steps), rng.choice(list(Moment)), skip)
