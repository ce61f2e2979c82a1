"""Reads a cloud from clouds.yaml, and logs in to Keystone as the OpenStack clients do."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from jetbridge.client.errors import FAILURE, UNREACHABLE, ClientError
from jetbridge.client.extras import require_openstack
from jetbridge.client.proxies import is_local

DEFAULT_CLOUD = "jetbridge"
SYSTEM_CLOUDS = Path("/etc/openstack/clouds.yaml")
_AUTH_VARIABLES = (
    *("auth_url", "username", "user_id", "password", "user_domain_name", "user_domain_id", "token"),
    *("project_name", "project_id", "project_domain_name", "project_domain_id"),
    *("application_credential_id", "application_credential_name", "application_credential_secret"),
)


def read_cloud(path: Path, name: str) -> Mapping[str, Any] | None:
    """Return None if the file does not exist. Raises ``ClientError`` if it is broken, or does not define the cloud."""
    try:
        data = path.read_bytes()
    except PermissionError:
        raise ClientError(f"no permission to read {path}: run the command as its owner, or give --url") from None
    except OSError:
        return None
    if (cloud := _cloud_in(path, data, name)) is None:
        raise ClientError(f"{path} does not define the cloud {name!r}: correct the file or OS_CLOUD, or give --url")
    return cloud


def _cloud_in(path: Path, data: bytes, name: str) -> Mapping[str, Any] | None:
    try:
        clouds = parse_clouds(data)
    except ValueError as error:
        raise ClientError(f"cannot read {path}: {error}. Correct the file, or give --url") from None
    cloud = clouds.get(name)
    if cloud is not None and not isinstance(cloud, Mapping):
        raise ClientError(
            f"cannot read {path}: the cloud {name!r} has no settings. Indent them below it, or give --url"
        )
    if cloud is None and (line := _line_of_key(data, name)):
        raise ClientError(
            f"cannot read {path}: in line {line}, {name!r} must be indented once below `clouds:`, with its settings"
            " below it. Correct the file, or give --url"
        )
    return cloud


def _line_of_key(data: bytes, key: str) -> int | None:
    pattern = re.compile(rf"[\s-]*{re.escape(key)}\s*:\s*")
    lines = enumerate(data.decode(errors="replace").splitlines(), 1)
    return next((number for number, line in lines if pattern.fullmatch(line)), None)


def parse_clouds(data: bytes | str) -> Mapping[str, Any]:
    """Return the clouds of a clouds.yaml. Raises ``ValueError``, whose text quotes nothing: it might be a password."""
    import yaml

    try:
        document = yaml.safe_load(data) or {}
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        line = mark.line + 1 if mark else 1
        if "'\\t'" in str(error.problem):
            raise ValueError(f"line {line} is not valid YAML, which allows no tab there. Use spaces") from None
        raise ValueError(f"line {line} is not valid YAML, or follows a line that is not") from None
    except yaml.YAMLError:
        raise ValueError("it has a control character, or is not in UTF-8") from None
    except (ValueError, RecursionError):  # such as a date that does not exist
        raise ValueError("one of its values is not valid YAML. Put passwords in quotes") from None
    clouds = (document.get("clouds") or {}) if isinstance(document, Mapping) else None
    if not isinstance(clouds, Mapping):
        raise ValueError("it must have a line `clouds:`, with each cloud's name indented below it")
    return clouds


def cloud_of_environment() -> Mapping[str, Any]:
    """Return the cloud that OS_AUTH_URL and its companions describe."""
    auth = {name: value for name in _AUTH_VARIABLES if (value := os.environ.get(f"OS_{name.upper()}"))}
    return {"auth": auth, "verify": os.environ.get("OS_INSECURE", "").lower() not in ("true", "1")}


def config_folder() -> Path:
    return Path(os.environ.get("XDG_CONFIG_HOME") or Path.home() / ".config") / "openstack"


def standard_file(name: str, folders: Sequence[Path] = ()) -> Path | None:
    """Return the first clouds.yaml in the folders, or else in openstacksdk's search path, that defines the cloud.

    Raises ``ClientError`` for a broken file that names the cloud. Skipping that would select another service.
    """
    for folder in folders or (Path.cwd(), config_folder(), SYSTEM_CLOUDS.parent):
        for path in (folder / "clouds.yaml", folder / "clouds.yml"):
            try:
                data = path.read_bytes()
            except OSError:
                continue
            if name.encode() in data.replace(b"\0", b"") and _cloud_in(path, data, name) is not None:  # NUL: UTF-16
                return path
    return None


@dataclass(frozen=True)
class Login:
    """Logs in to Keystone with the cloud ``name`` of the clouds.yaml at ``path``, or else with the OS_* variables.

    ``auth`` holds the cloud's credentials, overridden by --user and --password.
    """

    path: Path | None
    name: str
    auth: Mapping[str, Any] = field(repr=False)

    def __call__(self, keystone_url: str | None) -> tuple[str, str | None]:
        """Return a token. Unless the service itself asked for it by ``keystone_url``, also return the service's URL."""
        require_openstack("a login with Keystone or an application credential")
        from urllib.parse import urlsplit
        from urllib.request import getproxies

        from keystoneauth1 import exceptions
        from openstack.config import OpenStackConfig
        from openstack.exceptions import ConfigException

        try:
            config = OpenStackConfig(config_files=[str(self.path)], load_yaml_config=self.path is not None)
            auth = self._completed(keystone_url)
            region = config.get_one(self.name if self.path else None, auth=auth, auth_type=self._implied_type())
            if "password" in region.config["auth_type"] and not region.auth.get("password"):
                raise ConfigException("no password is set")
            session = region.get_session()
            if is_local(urlsplit(region.auth.get("auth_url", "")).hostname or ""):
                session.session.trust_env = not getproxies()
            token = str(session.get_token())
            if keystone_url:
                return token, None
            url = session.get_endpoint(
                service_type="compute", interface=region.get_interface("compute"), region_name=region.get_region_name()
            )
            return token, str(url).rpartition("/compute/")[0] or str(url)
        except (exceptions.ClientException, ConfigException, TypeError) as error:
            outages = (exceptions.ConnectionError, exceptions.DiscoveryFailure, exceptions.ServiceUnavailable)
            code = UNREACHABLE if isinstance(error, outages) else FAILURE
            raise ClientError(f"the Keystone login failed: {str(error).rstrip('.')}. {self._advice()}", code) from None

    def _implied_type(self) -> str | None:
        """An application credential in the environment needs no OS_AUTH_TYPE."""
        return "v3applicationcredential" if self.path is None and "application_credential_secret" in self.auth else None

    def _advice(self) -> str:
        if "application_credential_secret" not in self.auth:
            return (
                "Check username, password and project_name in the cloud that OS_CLOUD names, or set OS_USERNAME,"
                " OS_PASSWORD and OS_PROJECT_NAME"
            )
        place = "the cloud that OS_CLOUD names" if self.path else "OS_APPLICATION_CREDENTIAL_ID and its companions"
        return f"Check the application credential in {place}"

    def _completed(self, keystone_url: str | None) -> dict[str, Any]:
        """Return ``auth``, with missing password-login fields filled from the OS_* variables and the defaults."""
        if any(name in self.auth for name in ("application_credential_id", "application_credential_name", "token")):
            return dict(self.auth)
        names = ("auth_url", "username", "password", "project_name", "user_domain_name", "project_domain_name")
        auth = {name: value for name in names if (value := os.environ.get(f"OS_{name.upper()}"))} | dict(self.auth)
        if keystone_url:
            auth.setdefault("auth_url", keystone_url)
        for kind, name_key in (("user", "username"), ("project", "project_name")):
            if name_key in auth and not auth.keys() & {f"{kind}_domain_id", "default_domain"}:
                auth.setdefault(f"{kind}_domain_name", "Default")
        return auth
