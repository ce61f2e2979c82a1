"""Opens untrusted disk images with qemu-img, and converts other hypervisors' formats to qcow2."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

from jetbridge.errors import Invalid

# A crafted header must not make qemu-img exhaust the host.
_LIMITED = ("prlimit", f"--as={2 * 1024**3}", "--cpu=30")


def inspect_overlay(disk: Path) -> Any:
    """Return `qemu-img info` of an untrusted qcow2 file. It passes the checks of an upload, but may have a backing file.

    Raises ``Invalid``. The header is checked first, because qemu-img opens the data file that a header names.
    """
    from oslo_utils.imageutils import format_inspector  # 7 MB

    try:
        header: Any = format_inspector.QcowInspector.from_file(str(disk))
        header.check_unknown_features()
        header.check_data_file()
    except (format_inspector.ImageFormatError, format_inspector.SafetyViolation) as error:
        raise Invalid(f"it is not a safe qcow2 file: {error}") from None
    return json.loads(_run("qcow2", *_LIMITED, "qemu-img", "info", "--output=json", "-f", "qcow2", disk))


def convert_to_qcow2(source: Path, disk_format: str, target: Path, require_space: Callable[[int], None]) -> None:
    """Convert a file whose format was inspected. Raises ``Invalid`` for a bad image and ``OSError`` for the host's faults.

    ``require_space`` gets the size of the result before it is written.
    """
    driver = ("-f", "vpc" if disk_format == "vhd" else disk_format)
    info = json.loads(_run(disk_format, *_LIMITED, "qemu-img", "info", "--output=json", *driver, source))
    extents = info.get("format-specific", {}).get("data", {}).get("extents", ())
    if info.get("backing-filename") or any(extent["filename"] != str(source) for extent in extents):
        raise Invalid(reason=f"the {disk_format} image refers to another file. Convert it to qcow2 and upload it again")
    measured = _run(disk_format, "qemu-img", "measure", "--output=json", *driver, "-O", "qcow2", source)
    require_space(json.loads(measured)["required"])
    _run(disk_format, "qemu-img", "convert", "-t", "writeback", *driver, "-O", "qcow2", source, target)


def _run(disk_format: str, *command: str | Path) -> str:
    done = subprocess.run(command, capture_output=True, text=True, umask=0o077)
    if done.returncode:
        reason = done.stderr.strip() or f"exit status {done.returncode}"
        if "error while writing" in reason or "failed to execute" in reason:
            raise OSError(reason)
        raise Invalid(reason=f"qemu-img cannot convert the {disk_format} image: {reason}")
    return done.stdout
