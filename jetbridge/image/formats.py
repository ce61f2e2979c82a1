"""Inspects an image file to verify its declared format."""

from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from jetbridge.errors import Invalid
from jetbridge.model.space import GIB

_CHUNK = 1024 * 1024

DISK_FORMATS = ("raw", "qcow2", "iso", "ami", "aki", "ari")
"""Formats an image can be declared as. ``aki`` and ``ari`` are kernels and initial ramdisks."""
CONVERTED_FORMATS = ("vmdk", "vhd", "vhdx", "vdi")
"""Formats of Glance's images that a host converts to qcow2 when it caches them."""

# The detected formats that each declared format allows. Raw disks, hybrid ISO images and bootable kernels can have a
# partition table ("gpt"). Raw data is passed to the hypervisor as raw, and never interpreted on the host.
_ACCEPTED = {
    "raw": frozenset({"raw", "gpt"}),
    "ami": frozenset({"raw", "gpt"}),
    "aki": frozenset({"raw", "gpt"}),
    "ari": frozenset({"raw", "gpt"}),
    "iso": frozenset({"iso", "gpt"}),
    **{name: frozenset({name}) for name in ("qcow2", *CONVERTED_FORMATS)},
}
# The error message for each of the inspector's safety checks.
_UNSAFE = {
    "backing_file": "it has a backing file: flatten it with `qemu-img convert -O qcow2 IN OUT`",
    "data_file": "it keeps its data in another file: flatten it with `qemu-img convert -O qcow2 IN OUT`",
    "unknown_features": "its header has features that are not known: rewrite it with `qemu-img convert -O qcow2 IN OUT`",
    "version": "its version of the format is too old: rewrite it with `qemu-img convert -O qcow2 IN OUT`",
}
_ADD = "add it with `jetbridge image add FILE`"
# The first bytes of each kind of packed file, and the command that unpacks it, unless `jetbridge image add` does.
_PACKED = {
    "xz": (rb"\xfd7zXZ\0", None),
    "gzip": (rb"\x1f\x8b\x08", None),
    "bzip2": (rb"BZh[1-9]1AY&SY", None),
    "zstd": (rb"\x28\xb5\x2f\xfd|\x50\x2a\x4d\x18", "unzstd"),
    "lz4": (rb"\x04\x22\x4d\x18", "unlz4"),
    "zip": (rb"PK\x03\x04", "unzip"),
    "7z": (rb"7z\xbc\xaf\x27\x1c", "7z x"),
    "tar": (rb"(?s).{257}ustar[\0 ]", "tar -xf"),
}


@dataclass(frozen=True)
class Inspected:
    """``virtual_size``: the size of the disk that a guest sees, in bytes."""

    virtual_size: int


def inspect(path: Path, disk_format: str) -> Inspected:
    """Check that the file is a ``disk_format`` image that is safe to open. Raises ``Invalid`` saying what was found."""
    inspectors = _inspectors(path)
    found = sorted(str(inspector) for inspector in inspectors)
    accepted = _ACCEPTED[disk_format]
    if not set(found) <= accepted:
        raise Invalid(
            reason=f"the image's disk_format={disk_format} does not match its content, which is {' and '.join(found)}:"
            f" {_advice(found, disk_format)}"
        )
    if disk_format not in ("qcow2", *CONVERTED_FORMATS):
        return Inspected(path.stat().st_size)
    (inspector,) = inspectors
    _refuse_unsafe(inspector)
    return Inspected(int(inspector.virtual_size))


def refuse_packed(path: Path, disk_format: str) -> None:
    """Raise ``Invalid`` for a packed disk, which would pass as raw data. Kernels and ramdisks unpack themselves."""
    if disk_format not in ("aki", "ari") and (advice := packing(path)):
        raise Invalid(reason=f"the image {advice}")


def packing(path: Path) -> str | None:
    """Say how a file is packed and how to add it, or return None if it is not packed."""
    if path.stat().st_size % GIB == 0:  # an exported volume, onto which a guest may have written an archive
        return None
    with path.open("rb") as source:
        start = source.read(512)
    for name, (magic, command) in _PACKED.items():
        if re.match(magic, start):
            fix = f"Unpack it with `{command}`, and {_ADD}" if command else f"To unpack it, {_ADD}"
            return f"is {'an archive' if command else 'packed'} ({name}), which a guest cannot use as a disk. {fix}"
    return None


def detect(path: Path) -> str | None:
    """Return the file's format. Any data is a valid raw image, so only a file with a boot sector counts as one."""
    if others := sorted({str(inspector) for inspector in _inspectors(path)} - {"raw", "gpt"}):
        return others[0]
    with path.open("rb") as source:
        return "raw" if source.read(512)[510:] == b"\x55\xaa" else None


def _inspectors(path: Path) -> list[Any]:
    from oslo_utils.imageutils import format_inspector  # 7 MB, which a host needs only once it downloads an image

    with path.open("rb") as source:
        wrapper = format_inspector.InspectWrapper(source)
        while wrapper.read(_CHUNK) and wrapper.formats is None:
            pass
        wrapper.close()
    return list(wrapper.formats or ())


def _refuse_unsafe(inspector: Any) -> None:
    from oslo_utils.imageutils import format_inspector

    try:
        inspector.safety_check()
    except format_inspector.SafetyCheckFailed as error:
        why = "; ".join(_UNSAFE.get(name, f"{name}: {failure}") for name, failure in sorted(error.failures.items()))
        raise Invalid(reason=f"the {inspector} image is refused: {why}") from None
    except format_inspector.ImageFormatError as error:
        raise Invalid(reason=f"the {inspector} image can't be read: {error}") from None


def _advice(found: list[str], declared: str) -> str:
    if found == ["qcow2"]:
        return "upload it with disk_format qcow2"
    if set(found) <= {"raw", "gpt"}:
        return f"upload it with disk_format raw, or a file that is {declared}"
    if set(found) <= {"iso", "gpt"}:
        return "upload it with disk_format iso"
    return "convert it with `qemu-img convert -O qcow2 IN OUT` and upload it with disk_format qcow2"
