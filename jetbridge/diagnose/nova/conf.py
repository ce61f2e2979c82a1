"""A nova.conf with Nova's defaults, including the sections that Jetbridge's services do not read."""

from __future__ import annotations

from collections.abc import Callable, Container, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Any

from keystoneauth1 import adapter, exceptions, loading, session, token_endpoint

from jetbridge.config.ini import read_entries
from jetbridge.config.loader import read_settings
from jetbridge.config.references import References
from jetbridge.config.sessions import TIMEOUT_SECONDS, UnthrottledAdapter
from jetbridge.errors import InvalidConfiguration, PlacementUnavailable, ServiceUnavailable
from jetbridge.findings import Finding
from jetbridge.pci.parsing import lenient_bool
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.session import MICROVERSION
from jetbridge.placement.transport import Transport

DEFAULT_FILTERS = (
    "ComputeFilter",
    "ComputeCapabilitiesFilter",
    "ImagePropertiesFilter",
    "ServerGroupAntiAffinityFilter",
    "ServerGroupAffinityFilter",
)
_VERSIONS = {"identity": "/v3", "accelerator": "/v2"}
"""They are not discovered, because Cyborg advertises a path that it may not serve."""

Reader = Callable[..., Any]
"""Sends a GET with a path and query parameters, and returns the JSON. Raises ``ServiceUnavailable``."""


class NovaConf:
    """Raises ``InvalidConfiguration`` if a file cannot be parsed."""

    def __init__(self, paths: Sequence[Path]) -> None:
        entries = []
        for path in paths:
            parsed = read_entries(path)
            if isinstance(parsed, Finding):
                raise InvalidConfiguration(reason=str(parsed))
            entries += parsed
        self._entries = {(entry.section, entry.name): entry for entry in entries}
        self._references = References(entries)
        loaded = read_settings(paths)
        self.settings, self.findings = loaded.settings, loaded.findings
        if ("filter_scheduler", "enabled_filters") not in self._entries:
            self.settings = replace(self.settings, enabled_filters=DEFAULT_FILTERS)
        if (seconds := self.get("DEFAULT", "service_down_time")).isdecimal():
            self.settings = replace(self.settings, service_down_time=int(seconds))

    def get(self, section: str, name: str) -> str:
        """Return an option's value, or the empty string."""
        entry = self._entries.get((section, name))
        if entry is None:
            return ""
        with suppress(KeyError, RecursionError):
            return self._references.expand(entry)
        return entry.value

    def locations(self, labels: Container[str]) -> set[str]:
        """Return the files and lines that set these options."""
        return {entry.location for entry in self._entries.values() if entry.label in labels}

    def enabled(self, section: str, name: str) -> bool:
        return lenient_bool(self.get(section, name))

    def placement(self, url: str | None) -> PlacementClient:
        """Build a client with the ``[placement]`` credentials. Raises ``PlacementUnavailable`` if they are incomplete."""
        try:
            connection = self._connect("placement", "placement", "placement", url, default_microversion=MICROVERSION)
        except exceptions.ClientException as error:
            raise PlacementUnavailable(url="[placement]", reason=str(error)) from None
        return PlacementClient(Transport(connection, retry_seconds=0))

    def reader(self, section: str, service_type: str, credentials: str | None = None) -> Reader:
        """Return a reader of Keystone or Cyborg. ``credentials`` names another section to log in with."""
        version = _VERSIONS[service_type]

        @cache
        def connection() -> adapter.Adapter:
            return self._connect(section, service_type, credentials or section, None)

        def get(path: str, **query: str | None) -> Any:
            try:
                root = (connection().get_endpoint() or "").rstrip("/").removesuffix(version)
                return connection().get(root + version + path, params=query, raise_exc=True).json()
            except (exceptions.ClientException, ValueError) as error:
                cause = str(error).rstrip(".")
                raise ServiceUnavailable(
                    f"Could not read Nova's {service_type} service: {cause}. Check [{section}] in nova.conf."
                ) from None

        return get

    def _connect(
        self, section: str, service_type: str, credentials: str, url: str | None, **versions: Any
    ) -> adapter.Adapter:
        url = url or self.get(section, "endpoint_override") or None
        credentials = self.get(credentials, "auth_section").lower() or credentials
        if auth_type := self.get(credentials, "auth_type"):
            loader: loading.BaseLoader[Any] = loading.get_plugin_loader(auth_type)
            auth = loader.load_from_options_getter(lambda option: self.get(credentials, option.dest) or None)
        elif url:
            auth = token_endpoint.Token(url, "admin")  # the noauth2 strategy
        else:
            raise exceptions.OptionError("neither auth_type nor endpoint_override is set")
        verify = not self.enabled(section, "insecure") and (self.get(section, "cafile") or True)
        return UnthrottledAdapter(
            session.Session(auth=auth, verify=verify, timeout=TIMEOUT_SECONDS),
            service_type=service_type,
            interface=self.get(section, "valid_interfaces").replace(",", " ").split() or ["internal", "public"],
            region_name=self.get(section, "region_name") or None,
            endpoint_override=url,
            raise_exc=False,
            **versions,
        )
