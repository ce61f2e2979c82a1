"""/jetbridge/v1/hosts/NAME/token and /credential: lets a host join, and ends its access."""

from __future__ import annotations

import logging
import secrets
from collections import defaultdict
from datetime import timedelta
from functools import partial
from ipaddress import IPv4Network
from typing import Annotated

from fastapi import APIRouter, Path
from pydantic import AfterValidator, Field

from jetbridge import __version__
from jetbridge.api.agents import SOURCE
from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.fields import Body, Line
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.policy import needs
from jetbridge.api.results import returns, returns_nothing
from jetbridge.db import host_credentials, routed
from jetbridge.db import services as service_rows
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid, NotFound
from jetbridge.hostlink.credentials import JoinToken, checked_address, digest, fingerprint
from jetbridge.model.time_limit import parse_duration
from jetbridge.views.hosts import JoinTokenView
from jetbridge.views.status import HostLinks

logger = logging.getLogger(__name__)

MAX_TOKEN_SECONDS = 7 * 24 * 3600
DUPLICATE_SHOWN = timedelta(minutes=5)
"""How long a second machine with a host's credential is listed after its last attempt to connect."""
Name = Annotated[str, Path(pattern=r"^[A-Za-z0-9][A-Za-z0-9._-]{0,199}$")]


class NewToken(Body):
    expires_in: Line = "1h"
    addresses: Annotated[tuple[Annotated[str, AfterValidator(checked_address)], ...], Field(max_length=64)] = ()


router = APIRouter(prefix=f"{PREFIX}/hosts/{{host}}")


@router.post("/token", dependencies=[needs("jetbridge:hosts:token")], **returns(JoinTokenView))
def token(services: ServicesOf, host: Name, body: NewToken, context: ContextOf) -> JoinTokenView:
    """Issue a ``token`` with which a machine joins as this host."""
    seconds = parse_duration(body.expires_in)
    if seconds is None or seconds > MAX_TOKEN_SECONDS:
        raise Invalid(f"Invalid expires_in {body.expires_in!r}: write a duration such as 30m or 8h, of at most 7d.")
    listener = services.bus.call(context, "conductor", "accept_hosts", {"host": host}, source=SOURCE)
    with services.database.read() as conn:
        network = routed.get(conn) if services.neutron is None else None
    issued = JoinToken(
        host=host,
        addresses=body.addresses or listener["addresses"],
        fingerprint=fingerprint(listener["certificate"]),
        secret=secrets.token_urlsafe(24),
        subnet=IPv4Network(network.cidr) if network else None,
    )
    expires_at = utcnow() + timedelta(seconds=seconds)

    def write(conn: Connection) -> bool:
        host_credentials.issue(conn, host, digest(issued.secret), expires_at)
        return host in service_rows.computes(conn, [host])

    exists = services.database.write(write)
    logger.info("[%s] User %s issued a join token for host %s", context.request_id, context.user, host)
    return {
        "token": issued.encode(),
        "host": host,
        "addresses": list(issued.addresses),
        "expires_at": timestamp(expires_at),
        "host_exists": exists,
    }


@router.delete("/credential", dependencies=[needs("jetbridge:hosts:revoke")], **returns_nothing())
def revoke(services: ServicesOf, host: Name, context: ContextOf) -> None:
    """Revoke a joined host's credential, and end its link."""
    if not services.database.write(partial(host_credentials.revoke, host=host)):
        raise NotFound(f"Host {host} has no credential or token to revoke.")
    logger.info("[%s] User %s revoked the access of host %s", context.request_id, context.user, host)


def summary(conn: Connection) -> HostLinks:
    """Count the hosts by how they are reached. A revoked host still counts as joined."""
    joined = {host: each for host, each in host_credentials.listing(conn).items() if each.joined_at}
    hosts, versions = service_rows.hosts_of(conn, service_rows.COMPUTE), defaultdict(list)
    for host, each in sorted(joined.items()):
        if each.credential and each.agent_version is not None and each.agent_version != __version__:
            versions[each.agent_version].append(host)
    return {
        "joined": len(joined.keys() & hosts)
        + sum(bool(each.credential) for name, each in joined.items() if name not in hosts),
        "on_database": len(hosts - joined.keys()),
        "other_versions": dict(versions),
        "problems": host_credentials.problems(conn),
        "duplicates": {
            host: each.duplicate_address
            for host, each in sorted(joined.items())
            if each.credential and each.duplicate_seen_at and utcnow() - each.duplicate_seen_at < DUPLICATE_SHOWN
        },
        "never_connected": sorted(host for host, each in joined.items() if each.credential and not each.agent_version),
        "revoked": sorted(host for host, each in joined.items() if host in hosts and not each.credential),
    }
