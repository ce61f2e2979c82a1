"""The restic of Debian 12 and of Debian 13, unpacked under ``.lab``. Running this module downloads both."""

from __future__ import annotations

from functools import partial
from pathlib import Path

from lab.cache import built
from lab.debian import CODENAMES, unpack

VERSIONS = {"0.14": 12, "0.18": 13}


def restic_folder(version: str) -> Path:
    """Return a folder for PATH that has only this version of restic."""
    codename = CODENAMES[VERSIONS[version]]
    return built(f"restic-{version}", codename, partial(unpack, codename, ["restic"])) / "usr/bin"


if __name__ == "__main__":
    for each in VERSIONS:
        restic_folder(each)
