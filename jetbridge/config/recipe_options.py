"""Options of the recipes that install software in guests."""

from __future__ import annotations

import re
from dataclasses import dataclass

from oslo_config import types

from jetbridge.config.setting import integer, text
from jetbridge.model.guests.cuda import CUDA_13_BRANCH, NVIDIA_REPOSITORY

NO_MIRROR = "none"

_SERVER = r"https?://([A-Za-z0-9][A-Za-z0-9.-]*|\[[0-9A-Fa-f:]+\])(:\d{1,5})?"


class GuestUrl(types.String):
    """An address that is written to config drives, kept as text without a final slash."""

    def __init__(self, pattern: str) -> None:
        super().__init__(max_length=1024)
        self._pattern = pattern

    def __call__(self, value: str) -> str:
        if "@" in value:
            raise ValueError("every guest could read a password in it")
        if not re.fullmatch(self._pattern, super().__call__(value), re.ASCII):
            raise ValueError("not such an address")
        return value.rstrip("/")


@dataclass(frozen=True)
class RecipeOptions:
    recipes_nvidia_branch: int | None = integer(
        "[recipes]nvidia_branch",
        None,
        "The branch of NVIDIA's driver that new guests get, if their repository has it and it runs their cards. "
        "Otherwise they get 580, 595 or the newest, in that order.",
        minimum=CUDA_13_BRANCH,
        maximum=9999,
        read_by_agent=True,
    )
    recipes_nvidia_mirror: str = text(
        "[recipes]nvidia_mirror",
        NVIDIA_REPOSITORY,
        "NVIDIA's repositories, or a copy with their signatures, in which Debian guests find debian12/x86_64 and "
        "debian13/x86_64. With none, they get Debian's older driver.",
        f"an http or https address such as http://mirror.example.org/cuda/repos, or {NO_MIRROR}",
        type=GuestUrl(rf"{NO_MIRROR}|{_SERVER}(/[\w.~%+/-]*)?"),
        read_by_agent=True,
    )
    recipes_proxy: str | None = text(
        "[recipes]proxy",
        None,
        "The HTTP proxy through which recipes download, unless the guest sets its own.",
        "an address such as http://proxy.example.org:3128",
        type=GuestUrl(f"{_SERVER}/?"),
        read_by_agent=True,
    )
