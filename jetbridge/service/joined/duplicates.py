"""Detects and refuses a second machine that has a host's credential, such as a clone of its disk."""

from __future__ import annotations

import logging
from contextlib import suppress
from functools import partial

from jetbridge.db import host_credentials
from jetbridge.db.clock import utcnow
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError
from jetbridge.hostlink import wire
from jetbridge.hostlink.link import Link
from jetbridge.hostlink.wire import Message

logger = logging.getLogger(__name__)

SAME_ADDRESS_SECONDS = 5.0
"""How long a host has to answer if a new agent connects from its address. That is usually the host, after a restart."""


async def is_other_machine(link: Link, earlier: Link) -> bool:
    """Return whether ``earlier`` still answers, and so is not a connection that ``link``'s machine has lost."""
    is_same_agent = link.hello.run_id is not None and link.hello.run_id == earlier.hello.run_id
    if is_same_agent or link.credential != earlier.credential:
        return False
    return await earlier.answers(SAME_ADDRESS_SECONDS if link.address == earlier.address else 2 * wire.PING_SECONDS)


def refuse(database: Database, link: Link) -> None:
    """End the link, have its agent remember the refusal, and record it for ``status``."""
    if not link.hello.is_duplicate:
        logger.error("Refused a second machine, at %s, that has the credential of host %s", link.address, link.host)
    with suppress(JetbridgeError):
        database.write(
            partial(host_credentials.record_duplicate, credential=link.credential, address=link.address, now=utcnow())
        )
    link.send(Message("duplicate"))
    link.close(
        f"another machine is host {link.host}, and this one has a copy of its credential. Unmount any shared storage,"
        " delete the copied guests with `jetbridge uninstall --purge`, and join under a new name."
        f" If this one is the real {link.host}, stop the other instead, and join with a new token for {link.host}"
    )
