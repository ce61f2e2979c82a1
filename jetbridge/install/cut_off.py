"""Says which users and joined hosts a new address or certificate cuts off, and how they return."""

from __future__ import annotations

import socket
from collections.abc import Iterator, Sequence
from contextlib import closing, suppress
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit

from jetbridge.config.settings import Settings
from jetbridge.db import host_credentials
from jetbridge.db import users as user_rows
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError
from jetbridge.identity import overrides
from jetbridge.identity.users import read_password_file
from jetbridge.install.addresses import WILDCARDS, is_address, url_of
from jetbridge.install.remote_access import RemoteAccess
from jetbridge.reasons import some
from jetbridge.service.http import leads_to
from jetbridge.service.statedir import StateDir
from jetbridge.tls import certificates

NAMES_SHOWN = 20


@dataclass(frozen=True)
class Clients:
    """The names of the users and joined hosts. None means that they cannot be read."""

    users: Sequence[str] | None
    hosts: Sequence[str] | None


def read_clients(settings: Settings, state: Path) -> Clients:
    stored, hosts, users = None, None, None
    with suppress(JetbridgeError, OSError):
        if settings.database_connection or (state / "jetbridge.sqlite3").exists():
            with closing(Database(settings.database_connection or StateDir(state).database_url)) as database:
                stored = user_rows.try_read(database, user_rows.read)
                hosts = user_rows.try_read(database, host_credentials.joined_hosts)
        else:
            stored, hosts = {}, []
        if stored is not None and settings.auth_strategy == "http_basic" and settings.http_basic_auth_user_file:
            users = sorted(overrides.accounts(read_password_file(settings.http_basic_auth_user_file), stored))
    return Clients(users, hosts)


def consequences(remote: RemoteAccess, before: Settings, clients: Clients) -> Iterator[str]:
    old_url = (before.api_public_endpoint or "").rstrip("/")
    # Without remote access, the admin has only this machine's clouds.yaml, which changes too.
    users = clients.users and [name for name in clients.users if old_url or name != "admin"]
    if users != []:
        yield from _for_users(
            remote, before, old_url, f"the users {some(users, NAMES_SHOWN)}" if users else "all users"
        )
    yield from _for_provider(remote, before, old_url)
    old_host = urlsplit(old_url).hostname
    if clients.hosts != [] and old_host != urlsplit(remote.url).hostname:
        hosts = f"the joined hosts {some(clients.hosts, NAMES_SHOWN)}" if clients.hosts else "any joined hosts"
        yield (
            f"{hosts} do not learn the new address. They are cut off once the addresses in their tokens no longer lead"
            " here. For each, then run `jetbridge hosts token NAME` here and `jetbridge join TOKEN` there. Their"
            " guests keep running"
        )


def _for_provider(remote: RemoteAccess, before: Settings, old_url: str) -> Iterator[str]:
    if before.sso_issuer and old_url != remote.url:
        yield f"single sign-on works again once you register the address {remote.url}/ui/ at {before.sso_issuer}"


def _for_users(remote: RemoteAccess, before: Settings, old_url: str, users: str) -> Iterator[str]:
    log_in = f"`jetbridge login {remote.url}`"
    if not _is_still_trusted(remote, before):
        cause = "their computers do not trust the new certificate's authority"
        way = "run `jetbridge user invite NAME` for each. The user then runs `jetbridge login` with that invitation"
        if before.auth_strategy == "keystone":
            way = f"each sets cacert in clouds.yaml to a copy of {remote.ca}" if remote.ca else "each removes cacert"
        yield f"this cuts off {users}, because {cause if before.api_ssl_cert_file else 'HTTP ends'}. To return, {way}"
    elif old_url != remote.url and not _is_still_served(old_url, remote):
        yield f"this cuts off {users} at {old_url or 'the HTTP address'}. To return, each runs {log_in}"
    elif old_url != remote.url:
        yield f"{users} are cut off once {old_url} no longer leads here. To follow, each runs {log_in}"


def _is_still_trusted(remote: RemoteAccess, before: Settings) -> bool:
    """``jetbridge login`` has pinned the old authority, unless that was a public one."""
    if not (before.api_ssl_cert_file and before.api_ssl_ca_file):
        return remote.ca is None
    with suppress(OSError, ValueError):
        pinned = certificates.load_all(Path(before.api_ssl_ca_file).read_text(encoding="utf-8"))
        return any(certificates.is_issued_by(each, authority) for each in remote.chain for authority in pinned)
    return False


def _is_still_served(url: str, remote: RemoteAccess) -> bool:
    parts = urlsplit(url)
    host, names = parts.hostname or "", certificates.hosts_of(remote.chain[0])
    if parts.scheme != "https" or not (host in names or f"*.{host.partition('.')[2]}" in names):
        return False
    if remote.bind in WILDCARDS:
        return parts.port == remote.port and not (_is_former_address(host) or (":" in host and remote.bind != "::"))
    with suppress(OSError):
        return parts.port == remote.port and remote.bind in {info[4][0] for info in socket.getaddrinfo(host, None)}
    return False


def _is_former_address(host: str) -> bool:
    """A name may lead here through a router, so only an address is judged."""
    return is_address(host) and not leads_to(url_of(host, 443), 443)
