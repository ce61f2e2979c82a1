"""Defines the connection options for OpenStack services, with keystoneauth's names."""

from __future__ import annotations

import dataclasses
import re
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

from oslo_config import types

from jetbridge.config.setting import PEM, flag, listed, setting_of, text
from jetbridge.errors import InvalidConfiguration

AUTH_TYPE = (
    "Authentication method. password: log in to Keystone, whose catalog gives the URL unless endpoint_override is"
    " set. http_basic: send the username and password. none: no authentication."
)


@dataclass(frozen=True)
class ServiceConnection:
    """How Jetbridge reaches one OpenStack service. The other fields are the options of ``section``."""

    section: str
    endpoint_override: str | None = None
    auth_type: str = "none"
    auth_url: str | None = None
    username: str | None = None
    password: str | None = dataclasses.field(default=None, repr=False)
    project_name: str | None = None
    user_domain_name: str = "Default"
    project_domain_name: str = "Default"
    region_name: str | None = None
    valid_interfaces: tuple[str, ...] = ("internal", "public")
    cafile: str | None = None
    insecure: bool = False

    @property
    def is_configured(self) -> bool:
        """Whether the section names an external service."""
        return self.endpoint_override is not None or self.auth_url is not None

    @property
    def verify(self) -> bool | str:
        """The TLS settings, as the ``verify`` argument of ``requests``."""
        return False if self.insecure else self.cafile or True

    @property
    def credentials(self) -> dict[str, Any]:
        """The arguments of a login to Keystone."""
        return {
            "auth_url": self.auth_url,
            "username": self.username,
            "password": self.password,
            "project_name": self.project_name,
            "user_domain_name": self.user_domain_name,
            "project_domain_name": self.project_domain_name,
        }

    def require(self, **options: str | None) -> None:
        """Raise ``InvalidConfiguration`` if any of these values is not set."""
        missing = [name for name, value in options.items() if not value]
        if missing:
            lines = ", ".join(f"{name} = ..." for name in missing)
            raise InvalidConfiguration(
                reason=f"[{self.section}]auth_type = {self.auth_type} needs {' and '.join(missing)}: add {lines} to the"
                f" section [{self.section}] of a file jetbridge.conf"
            )


class _AnyName(dict[str, str]):
    def __missing__(self, name: str) -> str:
        return name


class AuthType(types.String):
    """Accepts keystoneauth's ``v3password`` as another name of ``password``."""

    def __call__(self, value: str) -> str:
        return super().__call__("password" if value == "v3password" else value)


class ServiceUrl(types.String):
    """A validated HTTP URL, kept as text. ``filled_in`` allows keystoneauth placeholders like ``%(project_id)s``."""

    def __init__(self, *, filled_in: bool = False) -> None:
        super().__init__()
        self._filled_in = filled_in

    def __call__(self, value: str) -> str:
        try:
            parts = urlsplit(value)
            is_valid = parts.scheme in ("http", "https") and parts.hostname is not None and parts.port != 0
        except ValueError:  # an invalid port or IPv6 address
            is_valid = False
        if not is_valid or re.search(r"\s", value):
            raise ValueError("not the URL of a service: http:// or https://, a host, and a port unless it is 80 or 443")
        if self._filled_in:
            try:
                value % _AnyName()
            except (TypeError, ValueError) as error:
                raise ValueError(
                    "% starts a placeholder such as %(project_id)s: write %% for a literal percent sign"
                ) from error
        return value


def connection(group: str, options: Iterable[Any]) -> Any:
    """Declare the field of ``Settings`` that is named like the section ``group``, and holds these of its options."""
    settings = [setting_of(f"{group}.{option.metadata['setting'].name}", option) for option in options]
    default = ServiceConnection(group, **{setting.name: setting.default for setting in settings})
    return dataclasses.field(default=default, metadata={"parts": tuple(settings)})


def service_options(
    group: str, *, endpoint: str, example: str, project_name: str, auth_type: str = AUTH_TYPE
) -> dict[str, Any]:
    """Declare the connection options of the section ``group``, and return them by name, for ``connection``.

    ``endpoint``, ``project_name`` and ``auth_type`` are the help texts that differ by service. ``example`` is a sample
    URL.
    """
    section = f"[{group}]"
    methods = AuthType(choices=["none", "http_basic", "password"])
    for_login, for_keystone = "For auth_type http_basic and password.", "For auth_type password."
    fields: list[Any] = [
        text(
            f"{section}endpoint_override", None, endpoint, f"a URL such as {example}", type=ServiceUrl(filled_in=True)
        ),
        text(f"{section}auth_type", "none", auth_type, "none, http_basic or password", type=methods),
        text(
            f"{section}auth_url",
            None,
            "Keystone, for auth_type password.",
            "a URL such as http://controller:5000/v3",
            type=ServiceUrl(),
        ),
        text(f"{section}username", None, for_login, "a user's name"),
        text(f"{section}password", None, for_login, "a password", secret=True),
        text(f"{section}project_name", None, project_name, "a project's name, such as service"),
        text(f"{section}user_domain_name", "Default", for_keystone, "a domain's name"),
        text(f"{section}project_domain_name", "Default", for_keystone, "a domain's name"),
        text(
            f"{section}region_name",
            None,
            "For auth_type password: the region to use in the service catalog.",
            "a region's name",
        ),
        listed(
            f"{section}valid_interfaces",
            ("internal", "public"),
            "For auth_type password: the catalog interfaces to use, in order of preference.",
            "names separated by commas, such as internal,public",
        ),
        text(f"{section}cafile", None, "Certificates to trust, in place of the system's.", PEM),
        flag(f"{section}insecure", False, "Skip TLS certificate verification."),
    ]
    return {field.metadata["setting"].name: field for field in fields}
