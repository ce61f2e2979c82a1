"""Stores the digests of hosts' join tokens and credentials, and the controllers' certificate."""

from __future__ import annotations

import hmac
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime

import sqlalchemy as sa

from jetbridge.db import wireguard_peers
from jetbridge.db.codec import from_row
from jetbridge.db.connection import Connection
from jetbridge.db.tables import host_credentials, link_certificates
from jetbridge.errors import Forbidden
from jetbridge.tls.pinned import KeyPair

_t = host_credentials.c
_NEW_TOKEN_ADVICE = "Run `jetbridge hosts token NAME` on the controller, and join with the new token."


@dataclass(frozen=True)
class HostCredential:
    """``credential`` is None until the host has joined, and after it is revoked."""

    host: str
    token: str | None
    token_expires_at: datetime | None
    credential: str | None
    joined_at: datetime | None
    agent_version: str | None
    problem: str | None
    session: str | None
    address: str | None
    duplicate_address: str | None
    duplicate_seen_at: datetime | None


def find(conn: Connection, host: str) -> HostCredential | None:
    row = conn.execute(sa.select(host_credentials).where(_t.host == host)).first()
    return None if row is None else from_row(HostCredential, row)


def listing(conn: Connection) -> dict[str, HostCredential]:
    return {row.host: from_row(HostCredential, row) for row in conn.execute(sa.select(host_credentials))}


def joined_hosts(conn: Connection) -> list[str]:
    """Return the hosts that have a valid credential."""
    return list(conn.scalars(sa.select(_t.host).where(_t.credential.is_not(None))))


def problems(conn: Connection) -> dict[str, str]:
    """Return why the agents of hosts with a valid credential are not served, by host."""
    refused = sa.select(_t.host, _t.problem).where(_t.credential.is_not(None), _t.problem.is_not(None))
    return dict(conn.execute(refused.order_by(_t.host)).all())


def issue(conn: Connection, host: str, token: str, expires_at: datetime) -> None:
    """Replace the host's token. Its credential stays valid until the token is redeemed."""
    values = {"token": token, "token_expires_at": expires_at}
    if not conn.execute(host_credentials.update().where(_t.host == host).values(values)).rowcount:
        conn.execute(host_credentials.insert(), {"host": host, **values})


def redeem(conn: Connection, token: str, credential: str, now: datetime) -> None:
    """Exchange a token for a credential, unless that has been done. Raises ``Forbidden``."""
    if conn.scalar(sa.select(_t.host).where(_t.credential == credential)) is not None:
        return
    update = host_credentials.update().where(_t.token == token, _t.token_expires_at > now)
    cleared = dict.fromkeys(("token", "token_expires_at", "duplicate_address", "duplicate_seen_at"))
    if not conn.execute(update.values(**cleared, credential=credential, joined_at=now)).rowcount:
        expired_at = conn.scalar(sa.select(_t.token_expires_at).where(_t.token == token))
        cause = "It may also have been replaced by a newer token, or lost in a restore."
        if expired_at is not None:
            cause = f"It ended at {expired_at:%F %R} UTC, and the controller's clock says {now:%F %R} UTC."
        raise Forbidden(f"The token has expired, was used or was revoked. {cause} {_NEW_TOKEN_ADVICE}")


def host_of(conn: Connection, credential: str) -> str:
    """Raises ``Forbidden``."""
    host: str | None = conn.scalar(sa.select(_t.host).where(_t.credential == credential))
    if host is None:
        raise Forbidden(f"This host's credential was revoked or replaced. {_NEW_TOKEN_ADVICE}")
    return host


def has_joined(conn: Connection, host: str) -> bool:
    """Return whether the host has a valid credential."""
    return conn.scalar(sa.select(_t.credential).where(_t.host == host)) is not None


def revoke(conn: Connection, host: str) -> bool:
    """Remove the host's token, credential and WireGuard key. Return whether it had a token or a credential."""
    if has_joined(conn, host):
        wireguard_peers.forget(conn, host)
    update = host_credentials.update().where(_t.host == host, sa.or_(_t.token.is_not(None), _t.credential.is_not(None)))
    return bool(conn.execute(update.values(token=None, token_expires_at=None, credential=None)).rowcount)


def record_session(conn: Connection, host: str, version: str, problem: str | None) -> None:
    """Record the agent's version, and why its session was refused, if it was."""
    conn.execute(host_credentials.update().where(_t.host == host).values(agent_version=version, problem=problem))


def record_machine(conn: Connection, host: str, session: str, address: str) -> None:
    """Record which session serves the host, and where the host connected from."""
    conn.execute(host_credentials.update().where(_t.host == host).values(session=session, address=address))


def record_duplicate(conn: Connection, credential: str, address: str, now: datetime) -> None:
    """Record that a second machine with this credential was refused."""
    update = host_credentials.update().where(_t.credential == credential)
    conn.execute(update.values(duplicate_address=address, duplicate_seen_at=now))


def signature(conn: Connection, text: str) -> str:
    """Return the HMAC of a text that is stored on a host, so that the host cannot forge such a text."""
    key = conn.execute(sa.select(link_certificates.c.private_key)).scalar_one()
    return hmac.new(key.encode(), text.encode(), "sha256").hexdigest()


def certificate(conn: Connection, create: Callable[[], KeyPair]) -> KeyPair:
    """Return the controllers' certificate, which the first caller creates."""
    if row := conn.execute(sa.select(link_certificates)).first():
        return KeyPair(row.certificate, row.private_key)
    pair = create()
    conn.execute(link_certificates.insert(), {"id": 1, "certificate": pair.certificate, "private_key": pair.key})
    return pair
