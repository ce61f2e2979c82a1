"""Marks the UUIDs of the mediated devices that Jetbridge creates, so that it knows its own after a restore. Pure."""

from __future__ import annotations

import hashlib

_DIGITS = 8


def marked(uuid: str) -> str:
    """Replace the UUID's last digits by a checksum of the others."""
    head = uuid[:-_DIGITS]
    return head + hashlib.sha256(f"jetbridge vGPU {head}".encode()).hexdigest()[:_DIGITS]


def is_marked(uuid: str) -> bool:
    return uuid == marked(uuid)
