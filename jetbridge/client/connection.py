"""Finds the service and the user's credentials, and makes a client for them."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from jetbridge.client.api import Client
from jetbridge.client.clouds import DEFAULT_CLOUD, Login, cloud_of_environment, read_cloud
from jetbridge.client.errors import UNREACHABLE, USAGE, ClientError
from jetbridge.client.locations import clouds_to_query, selected_cloud, state_dir_or_default
from jetbridge.client.session import DEFAULT_URL, START_COMMANDS

_API_PATH = re.compile(r"(?<!/)/(compute|identity)(/.*)?$")
"""The path of one API in an endpoint. A host named ``compute`` does not match."""


def connect(
    url: str | None = None, state_dir: Path | None = None, user: str | None = None, password: str | None = None
) -> Client:
    """Return a client for the service that a ``jetbridge`` command would call. Raises ``ClientError``.

    The arguments are the commands' options, and default to the same environment variables.
    """
    if state_dir is None and (folder := os.environ.get("JETBRIDGE_STATE_DIR")):
        state_dir = Path(folder)
    return client_for(
        url or os.environ.get("JETBRIDGE_URL"),
        state_dir,
        user or os.environ.get("JETBRIDGE_USER"),
        password or os.environ.get("JETBRIDGE_PASSWORD"),
    )


def client_for(
    url: str | None,
    state_dir: Path | None,
    user: str | None,
    password: str | None,
    *,
    warn: Callable[[str], None] | None = None,
) -> Client:
    """Return a client for ``url``, else for the service in clouds.yaml, else for OS_AUTH_URL, else for the default address.

    ``warn`` is called for a setting that is ignored. Raises ``ClientError``.
    """
    cloud_name = selected_cloud(state_dir)
    path, missing_clouds_file = None, None
    cloud: Mapping[str, Any] = {}
    if not url:  # which must work without a readable file
        cloud, path, missing_clouds_file = _find_cloud(cloud_name, state_dir)
    auth = cloud.get("auth")
    if not isinstance(auth, Mapping):
        auth = {}

    # OS_* may belong to another cloud, so use them only if this cloud needs credentials.
    needs_credentials = cloud.get("auth_type") == "http_basic" or "auth_url" in auth
    environment = os.environ if needs_credentials else {}
    user_name = user or auth.get("username") or environment.get("OS_USERNAME")
    if warn and not user and environment.get("OS_USERNAME", user_name) != user_name:
        warn(f"OS_USERNAME is ignored, because {path} names the user {user_name}. Use --user or JETBRIDGE_USER")

    given = {key: value for key, value in (("username", user), ("password", password)) if value}
    if state_dir and os.environ.get("OS_CLOUD", cloud_name) != cloud_name:
        # The state folder gives the address. A Keystone login still uses the caller's own cloud.
        login = Login(None, cloud_name, given)
    else:
        login = Login(path if cloud else None, cloud_name, {**auth, **given})

    endpoint_override = cloud.get("compute_endpoint_override")
    endpoint = str(endpoint_override or auth.get("auth_url", DEFAULT_URL))
    client = Client(
        base=(url or _API_PATH.sub("", endpoint)).rstrip("/"),
        user=user_name,
        password=password or auth.get("password") or environment.get("OS_PASSWORD"),
        missing_clouds_file=missing_clouds_file,
        verify=_trusted_authorities(cloud),
        login=login,
        from_catalog="auth_url" in auth and not endpoint_override,
    )
    if _needs_token_first(client, auth, user):
        client.log_in()
    return client


def _find_cloud(name: str, state_dir: Path | None) -> tuple[Mapping[str, Any], Path | None, Path | None]:
    """Return the cloud, its file, and the file that is missing if only the default address remains."""
    path = clouds_to_query(state_dir)
    if (cloud := read_cloud(path, name)) is not None:
        return cloud, path, None
    _check_default_is_meant(path, name, state_dir)
    if os.environ.get("OS_AUTH_URL") and not os.environ.get("OS_CLOUD"):
        return cloud_of_environment(), None, None
    return {}, None, path


def _check_default_is_meant(missing: Path, cloud_name: str, state_dir: Path | None) -> None:
    """Refuse a cloud, folder or file that the user named. Another service may be listening at the default address."""
    if cloud_name != DEFAULT_CLOUD:
        raise ClientError(
            f"no clouds.yaml defines the cloud {cloud_name!r}: correct or unset OS_CLOUD, or give --url", USAGE
        )
    if state_dir:
        source = "this --state-dir"
    elif missing != state_dir_or_default(None) / "clouds.yaml":
        source = "the folder that OS_CLIENT_CONFIG_FILE names"
    else:
        return
    raise ClientError(
        f"{missing} does not exist: no service was started with {source}. Start it with {START_COMMANDS}, or give --url",
        UNREACHABLE,
    )


def _trusted_authorities(cloud: Mapping[str, Any]) -> bool | str:
    """Return the cloud's value for ``Session.verify``."""
    if cloud.get("verify") is False:
        return False
    return cloud.get("cacert") or os.environ.get("OS_CACERT") or True


def _needs_token_first(client: Client, auth: Mapping[str, Any], given_user: str | None) -> bool:
    """Return whether to log in to Keystone now. Otherwise the client does so only if the service asks for it."""
    if "application_credential_secret" in auth and not given_user:
        return True
    if not client.from_catalog:
        return False
    # The embedded identity service shares the API's address, and the API accepts its passwords directly.
    may_be_embedded = urlsplit(str(auth["auth_url"])).path.startswith("/identity")
    return not (may_be_embedded and client.user and client.password)
