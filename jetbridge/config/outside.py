"""List the outside services that a configuration makes Jetbridge write to."""

from __future__ import annotations

from dataclasses import dataclass, replace

from jetbridge.config import options
from jetbridge.config.setting import Setting
from jetbridge.config.settings import Settings


@dataclass(frozen=True)
class OutsideService:
    """``address`` has no credentials. ``origin`` is the file that sets ``option``. ``optional``: `jetbridge up` can run
    on the same data without the service."""

    name: str
    address: str
    option: Setting
    origin: str
    optional: bool

    def __str__(self) -> str:
        preposition = "found through Keystone at" if self.option.name == "auth_url" else "at"
        return f"{self.name} {preposition} {self.address} ({self.option.label} in {self.origin})"


def outside_services(settings: Settings) -> list[OutsideService]:
    candidates = [
        *((group.capitalize(), group, ("endpoint_override", "auth_url"), True) for group in _openstack_sections()),
        ("the trace collector", "jetbridge", ("otlp_endpoint",), True),
        ("the database", "database", ("connection",), False),
        ("RabbitMQ", "DEFAULT", ("transport_url",), False),
    ]
    found = []
    for name, group, names, optional in candidates:
        for option in filter(None, (options.lookup(group, each) for each in names)):
            url = option.value_in(settings)
            origin = settings.origins.get((group, option.name))
            if url and origin and not url.startswith("sqlite"):
                found.append(OutsideService(name, without_credentials(url), option, origin, optional))
                break
    return found


def without_outside_services(settings: Settings) -> Settings:
    """Replace the OpenStack services by the embedded ones, and export no traces."""
    sections = _openstack_sections()
    for setting in options.SETTINGS:
        if setting.group in sections and (setting.group, setting.name) not in options.PER_HOST_OPTIONS:
            settings = setting.set_in(settings, setting.default)
    return replace(settings, otlp_endpoint=None)


def without_credentials(url: str) -> str:
    """Remove the user, password and query of a URL, even a malformed one."""
    scheme, separator, rest = url.partition("://")
    if not separator or "?" in rest.rpartition("@")[0]:
        return "(address hidden)"
    return f"{scheme}://{rest.rpartition('@')[2].partition('?')[0]}"


def _openstack_sections() -> list[str]:
    return [setting.group for setting in options.SETTINGS if setting.name == "endpoint_override"]
