"""Adds a likely fix to libvirt's start errors. The agent diagnoses device errors."""

from __future__ import annotations

from pathlib import Path

from jetbridge.virt.files import closed_folder


def explain_start_failure(text: str, state_dir: Path) -> str:
    """Put the likely cause and its fix before ``text``, because a fault's message is truncated."""
    if "firmware" in text and "efi" in text:
        return _joined(text, ["The image asks for UEFI (hw_firmware_type=uefi): install ovmf on the host"])
    if "Permission denied" in text and (folder := closed_folder(state_dir / "x")) is not None:
        fix = f"{folder} is not accessible to QEMU's user: `chmod o+x {folder}`, or use another --state-dir"
        return _joined(text, [fix])
    return text


def _joined(text: str, additions: list[str]) -> str:
    return ". ".join([*additions, text.strip()])
