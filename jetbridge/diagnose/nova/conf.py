"""A nova.conf with Nova's defaults, including the sections that Jetbridge's services do not read."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from keystoneauth1 import adapter, exceptions, loading, session, token_endpoint

from jetbridge.config.ini import read_entries
from jetbridge.config.loader import read_settings
from jetbridge.config.references import References
from jetbridge.config.sessions import TIMEOUT_SECONDS
from jetbridge.errors import InvalidConfiguration, PlacementUnavailable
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
        self.settings = read_settings(paths).settings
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

    def enabled(self, section: str, name: str) -> bool:
        return lenient_bool(self.get(section, name))

    def placement(self, url: str | None) -> PlacementClient:
        """Build a client with the ``[placement]`` credentials. Raises ``PlacementUnavailable`` if they are incomplete."""
        url = url or self.get("placement", "endpoint_override") or None
        section = self.get("placement", "auth_section").lower() or "placement"
        try:
            if auth_type := self.get(section, "auth_type"):
                loader: loading.BaseLoader[Any] = loading.get_plugin_loader(auth_type)
                auth = loader.load_from_options_getter(lambda option: self.get(section, option.dest) or None)
            elif url:
                auth = token_endpoint.Token(url, "admin")  # Placement's noauth2 strategy
            else:
                raise PlacementUnavailable(url="[placement]", reason="neither auth_type nor endpoint_override is set")
        except exceptions.ClientException as error:
            raise PlacementUnavailable(url="[placement]", reason=str(error)) from None
        verify = not self.enabled("placement", "insecure") and (self.get("placement", "cafile") or True)
        connection = adapter.Adapter(
            session.Session(auth=auth, verify=verify, timeout=TIMEOUT_SECONDS),
            service_type="placement",
            interface=self.get("placement", "valid_interfaces").replace(",", " ").split() or ["internal", "public"],
            region_name=self.get("placement", "region_name") or None,
            endpoint_override=url,
            default_microversion=MICROVERSION,
            raise_exc=False,
        )
        return PlacementClient(Transport(connection, retry_seconds=0))
