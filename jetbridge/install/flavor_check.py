"""Checks the flavors in this machine's own database, for commands that work without the service."""

from __future__ import annotations

from contextlib import closing, suppress
from pathlib import Path

from jetbridge.api.health import flavor_review
from jetbridge.config.settings import Settings
from jetbridge.db import damage
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError
from jetbridge.findings import Finding
from jetbridge.pci.alias import parse_aliases
from jetbridge.service.host_process import own_credential
from jetbridge.service.statedir import DATABASE_NOTE, StateDir


def flavor_findings(state: Path, settings: Settings) -> list[Finding]:
    """Judge by the hosts' last reports. Other checks name an unreadable alias, and `up` a damaged database."""
    with suppress(JetbridgeError, OSError):
        is_elsewhere = settings.database_connection or own_credential(state) or (state / DATABASE_NOTE).exists()
        if is_elsewhere or not damage.is_safe_to_open(state / "jetbridge.sqlite3"):
            return []
        aliases = parse_aliases(settings.pci_alias, pci_in_placement=settings.pci_in_placement)
        with closing(Database(StateDir(state).database_url)) as database:
            database.check_schema()
            with database.read() as conn:
                return flavor_review.read(conn, aliases, in_placement=settings.pci_in_placement).findings()
    return []
