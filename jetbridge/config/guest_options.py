"""Defines the options for guest consoles and for restarting guests."""

from __future__ import annotations

from oslo_config import cfg

from jetbridge.config.setting import Setting

SETTINGS: tuple[Setting, ...] = (
    Setting(
        "DEFAULT",
        "resume_guests_state_on_host_boot",
        cfg.BoolOpt(
            "resume_guests_state_on_host_boot", help="After a host reboot, start the guests that were running."
        ),
        "true or false",
    ),
    Setting(
        "vnc",
        "vnc_enabled",
        cfg.BoolOpt("enabled", help="Give guests an emulated display with a VNC console. QEMU opens no network port."),
        "true or false",
    ),
    Setting(
        "vnc",
        "console_relay_address",
        cfg.HostAddressOpt(
            "server_proxyclient_address",
            help="The address at which API processes reach this host for VNC and serial consoles. "
            "Each session uses a temporary port and is not encrypted, so use a management network.",
        ),
        "a host name or an IP address",
    ),
    Setting("vnc", "novnc_dir", cfg.StrOpt("novnc_dir", help="The noVNC files that the API serves."), "a folder"),
    Setting(
        "consoleauth",
        "console_ticket_seconds",
        cfg.IntOpt("token_ttl", min=1, help="Seconds for which a console URL can open sessions."),
        "a whole number of at least 1",
    ),
)
