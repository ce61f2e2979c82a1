"""Finds out whether ``jetbridge user`` can work on this machine's files. It imports nothing of the service for that."""

from __future__ import annotations

import os
from collections.abc import Mapping
from pathlib import Path

from jetbridge.client.locations import state_dir_to_query
from jetbridge.install.layout import CONFIG
from jetbridge.service.operator_files import USERS, recorded

SYSTEM_CONFIG = Path("/") / CONFIG


def can_read_installation(state_dir: Path | None) -> bool:
    if password_file(recorded(state_dir_to_query(state_dir))):
        return True
    return not state_dir and os.access(SYSTEM_CONFIG, os.R_OK)


def password_file(files: Mapping[Path, str]) -> Path | None:
    return next((path for path, purpose in files.items() if purpose == USERS), None)
