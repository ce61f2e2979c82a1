"""Downloads the small client's libraries for members' computers. It fails if one of them has no wheel there.

Usage: python -m scripts.client_wheels
"""

from __future__ import annotations

import shutil
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path

from jetbridge.api.console import client_wheel
from jetbridge.client.extras import EXTRA

WHEELS = Path(__file__).parents[1] / ".lab/client-wheels"
"""This machine's wheels, from which the tests install without a network."""
WINDOWS_WHEELS = WHEELS.with_name("client-wheels-windows")
LIBRARY = Path(__file__).parents[1] / "packaging/library"

PLATFORMS = ("x86_64-apple-darwin", "aarch64-apple-darwin", "x86_64-pc-windows-msvc", "x86_64-manylinux_2_28")
PYTHONS = ("3.11", "3.15")


def resolve(requirement: str, platform: str, python: str) -> list[str]:
    """Return the packages. Unlike pip, uv also applies another platform to the requirements' markers."""
    options = ["--quiet", "--no-header", "--no-annotate", "--only-binary=:all:"]
    target = [f"--python-platform={platform}", f"--python-version={python}"]
    command = [sys.executable, "-m", "uv", "pip", "compile", *options, *target, "-"]
    return subprocess.check_output(command, input=requirement, text=True).splitlines()


def library_requirements() -> list[str]:
    """Return what pip needs to build and install the library."""
    library = tomllib.loads((LIBRARY / "pyproject.toml").read_text())
    return [*library["build-system"]["requires"], *library["project"]["dependencies"]]


def download_for_windows(wheel: Path) -> None:
    packages = resolve(str(wheel), "x86_64-pc-windows-msvc", "3.11")
    libraries = [each for each in packages if "==" in each]
    shutil.rmtree(WINDOWS_WHEELS, ignore_errors=True)
    options = ["--quiet", "--no-deps", "--platform=win_amd64", "--python-version=3.11", f"--dest={WINDOWS_WHEELS}"]
    subprocess.run([sys.executable, "-m", "pip", "download", *options, *libraries], check=True)


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        wheel = Path(folder, client_wheel.file_name(small=True))
        wheel.write_bytes(client_wheel.content(small=True))
        for platform in PLATFORMS:
            for python in PYTHONS:
                alone = resolve(str(wheel), platform, python)
                with_extra = resolve(f"{wheel}[{EXTRA}]", platform, python)
                print(f"{platform}, Python {python}: {len(alone)} packages, {len(with_extra)} with the extra")
        shutil.rmtree(WHEELS, ignore_errors=True)
        options = ["--quiet", "--only-binary=:all:", f"--dest={WHEELS}"]
        subprocess.run([sys.executable, "-m", "pip", "download", *options, f"{wheel}[{EXTRA}]"], check=True)
        subprocess.run([sys.executable, "-m", "pip", "download", *options, *library_requirements()], check=True)
        (WHEELS / wheel.name).unlink()  # the tests get it from the service
        download_for_windows(wheel)


if __name__ == "__main__":
    main()
