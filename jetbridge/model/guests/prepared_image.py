"""What a prepared image holds, which cards it suits, and what its preparation has reported. Pure.

A card is named by its PCI IDs, as in ``10de:20b0``.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import TYPE_CHECKING, NamedTuple

from jetbridge.model.gpu_flavor import PYTORCH_DISK_GB
from jetbridge.model.guests.cuda import (
    BLACKWELL_BRANCH,
    CUDA_13_BRANCH,
    Generation,
    compute_of,
    generation_of,
    pytorch_install_for,
)
from jetbridge.model.guests.recipes import GPU_DRIVER, JUPYTER, NVIDIA

if TYPE_CHECKING:
    from jetbridge.views.launch import PreparedContents

PREFIX = "jetbridge:prepared_"
"""Begins the image properties that describe a prepared image. No snapshot inherits them."""
SERVER_KEY = "jetbridge:prepares_image"
"""The property of a preparation's server, and of its snapshot until that is published. Its value is the image's name."""

CARD = re.compile("[0-9a-f]{4}:[0-9a-f]{4}")
_OTHER_FAMILIES = {"1002": "amd", "8086": "intel"}
_DRIVER_DISK_GB = 10
_ROCM_DISK_GB = 35
"""PyTorch with ROCm's libraries takes up to 20 GB, and pip downloads them first."""

_REPORT = re.compile(r"jetbridge-image: ((?:[a-z]+(?:=[\w.-]{1,32})? ?){1,4});")
_NOTE = re.compile(r"jetbridge-image-note: ([^\r\n]*)[\r\n]")
_LOG_LINE = re.compile(r"jetbridge-image-log: ([^\r\n]*)")


class Prepared(NamedTuple):
    """``base`` is the ID of the image that it was made from, for ``card``.

    ``driver`` is the version of NVIDIA's driver, and ``modules`` is open or proprietary. ``accepted_by`` names the admin
    who has accepted its licence. ``script`` names the script that has added software.
    """

    base: str
    card: str
    driver: str = ""
    modules: str = ""
    accepted_by: str = ""
    script: str = ""
    script_sha256: str = ""

    @classmethod
    def of(cls, properties: Mapping[str, str]) -> Prepared | None:
        found = cls(*(properties.get(PREFIX + name, "") for name in cls._fields))
        return found if found.base and CARD.fullmatch(found.card) else None

    def properties(self) -> dict[str, str]:
        return {PREFIX + name: value for name, value in self._asdict().items() if value}

    def view(self) -> PreparedContents:
        return {
            "base": self.base,
            "card": self.card,
            "driver": self.driver or None,
            "recipes": [GPU_DRIVER, JUPYTER],
            "licence": NVIDIA.view() if is_nvidia(self.card) else None,
            "script": {"name": self.script, "sha256": self.script_sha256} if self.script_sha256 else None,
        }

    @property
    def branch(self) -> int:
        major = re.match("[0-9]{1,4}", self.driver)
        return int(major[0]) if major else 0

    def has_purpose(self, base: str, card: str) -> bool:
        """Return whether an image of that base and for that card replaces this one, whatever its name."""
        return (self.base, family_of(self.card)) == (base, family_of(card))

    def suits(self, card: str) -> bool:
        """Return whether the card would get the same kind of driver from the recipe."""
        return family_of(card) == family_of(self.card) and not self.obstacle(card)

    def obstacle(self, card: str) -> str | None:
        """Say why the image's driver cannot run the card. The recipe still installs another vendor's driver."""
        if not (is_nvidia(card) and is_nvidia(self.card)):
            return None
        is_open = self.modules == "open"
        if generation(card) is Generation.BLACKWELL and not (is_open and self.branch >= BLACKWELL_BRANCH):
            return f"needs NVIDIA's open modules {BLACKWELL_BRANCH} or later"
        if generation(card) is Generation.MAXWELL and (is_open or self.branch > CUDA_13_BRANCH):
            return f"needs NVIDIA's proprietary modules {CUDA_13_BRANCH} or earlier"
        return None


def is_nvidia(card: str) -> bool:
    return card.startswith(f"{NVIDIA.vendor_id}:")


def family_of(card: str) -> str | None:
    """Name the group of cards that share a driver. Return None if no recipe has a driver for the card."""
    if not is_nvidia(card):
        return _OTHER_FAMILIES.get(card[:4])
    return {Generation.LEGACY: None, Generation.MAXWELL: "gpu-legacy"}.get(generation(card), "gpu")


def generation(card: str) -> Generation:
    return generation_of(card[5:])


def pytorch_install(card: str, cuda_major: int) -> str | None:
    """Return the line that a guest with this card would be told. ``cuda_major`` counts only for NVIDIA's."""
    if is_nvidia(card):
        return pytorch_install_for(generation(card), cuda_major)
    return compute_of("rocm", has_environment=True).pytorch_install if family_of(card) == "amd" else None


def default_disk_gb(card: str, *, has_script: bool) -> int:
    """Any script gets the space that the shipped one needs, because it may be a copy of that."""
    if not has_script:
        return _DRIVER_DISK_GB
    return _ROCM_DISK_GB if family_of(card) == "amd" else PYTORCH_DISK_GB


class Progress(NamedTuple):
    """The reports of a preparation's guest.

    ``notice`` says why the recipe has taken another driver. ``log`` has the end of the log that explains a ``failure``.
    ``notes`` are the script's lines for the admin, and ``code`` is its exit code if it has failed.
    """

    step: str | None = None
    failure: str | None = None
    is_done: bool = False
    driver: str = ""
    modules: str = ""
    notice: str = ""
    log: tuple[str, ...] = ()
    notes: tuple[str, ...] = ()
    code: str = ""


def read_progress(console: str) -> Progress:
    said: dict[str, str] = {}
    for report in _REPORT.findall(console):
        said.update((word.partition("=")[0], word.partition("=")[2]) for word in report.split())
    facts = said.get("driver", ""), said.get("modules", ""), said.get("notice", "")
    log, notes = tuple(_LOG_LINE.findall(console)), tuple(_NOTE.findall(console))
    return Progress(said.get("step"), said.get("failed"), "done" in said, *facts, log, notes, said.get("code", ""))
