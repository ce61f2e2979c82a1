"""The generations of NVIDIA's GPUs, the drivers that run them, and the PyTorch that suits both. Pure."""

from __future__ import annotations

import enum
import re
from typing import NamedTuple

from jetbridge.model.guests import rocm
from jetbridge.pci.gpu_models import FIRST_BLACKWELL

CUDA_13_BRANCH = 580
"""The first driver branch with CUDA 13, which PyPI's PyTorch needs. It is also the last for cards before Turing."""
BLACKWELL_BRANCH = 570
USUAL_BRANCHES = (580, 595)
"""The branches that a guest gets by default, by the length of their support."""

NVIDIA_REPOSITORY = "https://developer.download.nvidia.com/compute/cuda/repos"
NVIDIA_KEYS = {
    "debian12": ("3bf863cc.pub", "EB693B3035CD5710E231E123A4B469963BF863CC"),
    "debian13": ("8793F200.pub", "02182E60104FCDC26EAE1B8597A5D4CB8793F200"),
}
"""The file and the fingerprint of the only key that is trusted for each folder of the repository."""
TOOLKIT_REPOSITORY = "https://nvidia.github.io/libnvidia-container"
TOOLKIT_KEY = "C95B321B61E88C1809C4F759DDCAE044F796ECB0"
"""The repository of NVIDIA's container toolkit, and the fingerprint of its key."""

_PYTORCH_INDEX = "https://download.pytorch.org/whl"
_CUDA_RESULT = re.compile(r"cuda-(\d{1,2})\.(\d{1,2})-sm(\d{1,3})")
_SM_MAXWELL, _SM_TURING, _SM_BLACKWELL = 50, 75, 100


class Generation(enum.IntEnum):
    """The generations that need different drivers. Each value is the first product ID, as those rise with time."""

    LEGACY = 0
    """Kepler and older, which no current driver runs."""
    MAXWELL = 0x1340
    """Up to Volta. They need the proprietary modules, of a branch up to 580."""
    TURING = 0x1E00
    """Up to Hopper. Both kinds of modules run them."""
    BLACKWELL = FIRST_BLACKWELL
    """And later. They need the open modules, of a branch from 570, which Debian does not have."""


def generation_of(product_id: str) -> Generation:
    """Return the generation of an NVIDIA GPU, from a product ID such as ``20b0``."""
    return max(each for each in Generation if each <= int(product_id, 16))


class Nvlink(enum.StrEnum):
    """How a guest's GPUs reach the NVSwitches of their board. The guest cannot tell by itself."""

    UNSWITCHED = ""
    """The GPUs have no such board. Any NVLink joins them directly."""
    SWITCHES = "switches"
    PARTITION = "partition"
    OFF = "off"
    """They do not, so the driver must not wait for them."""


class Compute(NamedTuple):
    """What a guest's check has found. ``cuda_version`` is None for AMD, and ``pytorch_install`` if no build suits."""

    cuda_version: str | None = None
    pytorch_install: str | None = None


def compute_of(result: str | None, *, has_environment: bool = False) -> Compute:
    """Read the result of a check that has passed, such as ``cuda-13.2-sm80`` or ``rocm``."""
    if result == "rocm":
        return Compute(None, _install_line(rocm.BUILD, has_environment))
    if not (found := _CUDA_RESULT.fullmatch(result or "")):
        return Compute()
    major, minor, capability = map(int, found.groups())
    build = _pytorch_build(major, capability)
    return Compute(f"{major}.{minor}", None if build is None else _install_line(build, has_environment))


def pytorch_install_for(generation: Generation, cuda_major: int) -> str | None:
    """Return the shared environment's line for a card that no guest has checked yet."""
    lowest = {Generation.MAXWELL: _SM_MAXWELL, Generation.TURING: _SM_TURING, Generation.BLACKWELL: _SM_BLACKWELL}
    build = _pytorch_build(cuda_major, lowest.get(generation, 0))
    return None if build is None else _install_line(build, has_environment=True)


def _pytorch_build(cuda_major: int, capability: int) -> str | None:
    """Return PyTorch's name for the build, which is empty for PyPI's. A build runs on any driver of its major version."""
    if cuda_major < 11 or capability < _SM_MAXWELL:
        return None
    if cuda_major == 11:
        return "cu118"
    if cuda_major >= 13 and capability >= _SM_TURING:
        return ""
    return "cu128" if capability >= _SM_BLACKWELL else "cu126"


def _install_line(build: str, has_environment: bool) -> str:
    """Debian's and Ubuntu's pip install only into a virtual environment, so a guest without the shared one makes its own.

    The wheels have gigabytes. Debian 13's /tmp is in memory, and so is each file that pip before 23.3 adds to its cache.
    """
    index = f" --index-url {_PYTORCH_INDEX}/{build}" if build else ""
    if has_environment:
        return f"pip install torch{index}"
    return f"python3 -m venv ~/venv && TMPDIR=/var/tmp ~/venv/bin/pip --no-cache-dir install torch{index}"
