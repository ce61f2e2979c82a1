"""Downloads and unpacks the Debian packages for L1's kernel and modules. They are never installed."""

from __future__ import annotations

import re
import shutil
from dataclasses import dataclass
from pathlib import Path

from lab.cache import CACHE, LabError, run

DOWNLOADS = CACHE / "packages"
_REFRESH = "If the package lists are old, `apt-get update` helps; `rm -r .lab/packages` begins with the newest kernel"


@dataclass(frozen=True)
class KernelPackage:
    """``version`` is the kernel's (``uname -r``), ``release`` the package's."""

    path: Path
    version: str
    release: str


def kernel_package() -> KernelPackage:
    """Return the downloaded kernel package, or download the newest. Keeping the old one avoids rebuilds."""
    have = sorted(DOWNLOADS.glob("linux-image-*.deb"))
    if not have:
        listed = run(["apt-cache", "depends", "linux-image-amd64"]).decode()
        match = re.search(r"Depends: (linux-image-\d\S+)", listed)
        if match is None:
            raise LabError("apt-cache knows no linux-image-amd64: run `apt-get update`")
        have = [_download(match[1])]
    name, release, _ = have[-1].name.split("_")
    return KernelPackage(have[-1], name.removeprefix("linux-image-"), release.replace("%3a", ":"))


def unpack_kernel(package: KernelPackage, tree: Path) -> None:
    """Unpack it with its modules indexed under ``lib/modules``. Newer packages have them under ``usr/lib``."""
    run(["dpkg-deb", "-x", package.path, tree])
    if not (tree / "lib").exists():
        (tree / "lib").symlink_to("usr/lib")
    run(["depmod", "-b", tree, package.version])


def fetch(name: str, release: str) -> Path:
    """Return the package's file, downloading it if needed. ``release`` must match the kernel's."""
    have = sorted(DOWNLOADS.glob(f"{name}_{release.replace(':', '%3a')}_*.deb"))
    return have[-1] if have else _download(f"{name}={release}")


def depends(package: Path, pattern: str) -> list[str]:
    """Return the names of the package's dependencies that match ``pattern``."""
    field = run(["dpkg-deb", "-f", package, "Depends"]).decode()
    return [name for name in (part.split()[0] for part in field.split(",")) if re.fullmatch(pattern, name)]


def _download(wanted: str) -> Path:
    # Download into a separate folder, so that a partial file is never used.
    fresh = CACHE / "packages.new"
    shutil.rmtree(fresh, ignore_errors=True)
    fresh.mkdir(parents=True)
    try:
        run(["apt-get", "download", wanted], cwd=fresh)
    except LabError as error:
        # Mirrors drop superseded versions, so outdated package lists may name a file that is gone.
        raise LabError(f"{error}. {_REFRESH}") from error
    (file,) = fresh.glob("*.deb")
    DOWNLOADS.mkdir(parents=True, exist_ok=True)
    return file.rename(DOWNLOADS / file.name)
