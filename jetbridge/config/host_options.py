"""Options with which a controller accepts joined hosts."""

from __future__ import annotations

from dataclasses import dataclass

from oslo_config import types

from jetbridge.config.setting import flag, integer, listed, text


@dataclass(frozen=True)
class HostOptions:
    hosts_listen: str = text(
        "[hosts]listen",
        "::",
        "The address on which `jetbridge up` or a conductor accepts joined hosts; :: means all. The port is opened only "
        "after the first `jetbridge hosts token`.",
        "an IP address of this machine, such as 192.0.2.10",
    )
    hosts_port: int = integer("[hosts]port", 8773, "The port for joined hosts.", minimum=0, maximum=65535)
    hosts_addresses: tuple[str, ...] = listed(
        "[hosts]addresses",
        (),
        "The addresses at which hosts reach the controllers, for join tokens. Without it: those of the controller that issues the token.",
        "HOST:PORT separated by commas, such as ctl1.example.org:8773,ctl2.example.org:8773",
        item_type=types.String(regex=r"^[\w.:\[\]-]{1,253}:\d{1,5}\Z"),
    )
    hosts_controller_only: bool = flag(
        "[hosts]controller_only",
        False,
        "Whether `jetbridge up` runs no guests on its own machine, which then needs no libvirt. Joined hosts run them.",
    )
    wireguard_address: str | None = text(
        "[wireguard]address",
        None,
        "The IP address at which other hosts reach this one for the routed network. Without it: the address from which "
        "it connects to the controller, or else that of its default route.",
        "an IP address, such as 192.0.2.10",
        type=types.IPAddress(),
    )
    wireguard_port: int = integer(
        "[wireguard]port", 8773, "The UDP port on which this host accepts other hosts.", minimum=1024, maximum=65535
    )
    hosts_max_passes_per_second: int = integer(
        "[hosts]max_passes_per_second",
        3,
        "How many periodic passes a process starts per second, over all its hosts. With many hosts, this stretches "
        "[DEFAULT]update_resources_interval: at 3, each of 1,000 hosts gets a pass every 333 seconds.",
        maximum=1000,
    )
