"""The files that ``jetbridge init`` writes."""

from __future__ import annotations

import re
import secrets
import textwrap
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

import yaml

from jetbridge.formats.config_lines import VGPU_LINES
from jetbridge.identity.users import user_line
from jetbridge.install.bound_offers import bound_lines
from jetbridge.install.gpus import Gpu
from jetbridge.install.layout import CLOUDS, CONFIG, HOST_UNIT, KEPT_UNITS, NETWORK_UNIT, UNITS, USERS
from jetbridge.install.shipped import DEFAULT_STATE, shipped_text
from jetbridge.model.cloud_entry import cloud_entry

ACCOUNT = "jetbridge"
_NETWORK_PURPOSE = "keeps the guests' firewall rules in place"

_OPTIONS = re.compile(r"(?<= up )--listen \S+ --port \d+")
_API = """\
[api]
# Manage users with `jetbridge user`.
auth_strategy = http_basic
http_basic_auth_user_file = {users}

"""
_HEADING = """\
# After a change, run `jetbridge lint {config}` and `systemctl restart {unit}`.
# Guests keep running during a restart, but their SSH sessions end. `jetbridge status` counts those.

"""
_CONTROLLER = """\
{api}[hosts]
# This machine runs no guests. Add a host with `jetbridge hosts token NAME`.
controller_only = true
"""
_HOST = """\
[DEFAULT]
# After a reboot of this machine, start the servers that were running.
resume_guests_state_on_host_boot = true

{api}[libvirt]
# kvm needs /dev/kvm. qemu emulates the CPU and is much slower.
virt_type = {virt_type}

[pci]
# A device_spec offers a device to guests. An alias names a model for flavors.
# `jetbridge scan` prints these lines for every other device.
{devices}"""


@dataclass(frozen=True)
class PlannedFile:
    path: Path
    text: str
    mode: int
    purpose: str


def plan_files(
    root: Path, gpus: Sequence[Gpu], *, kvm: bool, port: int, state: Path = DEFAULT_STATE, controller_only: bool = False
) -> list[PlannedFile]:
    configuration = (_HEADING + (_CONTROLLER if controller_only else _HOST)).format(
        config=root / CONFIG,
        api=_API.format(users=root / USERS),
        unit="jetbridge",
        virt_type="kvm" if kvm else "qemu",
        devices="".join(f"{line}\n" for line in _device_lines(gpus)),
    )
    password = secrets.token_urlsafe(18)
    cloud = cloud_entry(f"http://127.0.0.1:{port}", "http_basic")
    cloud["auth"] |= {
        "username": "admin",
        "password": password,
        "project_name": "admin",
        "project_domain_name": "Default",
    }
    service = shipped_text("jetbridge.service", state).replace("--port 8774", f"--port {port}")
    if (kept := root / KEPT_UNITS / "jetbridge.service").exists() and (options := _OPTIONS.search(kept.read_text())):
        service = _OPTIONS.sub(lambda _: options[0], service)  # the clients still use this address
    helper = "jetbridge-helper.service"
    if controller_only:  # the machine may have no group libvirt
        service = re.sub(rf"(?m)^(SupplementaryGroups|Environment)=.*\n| {helper}", "", service)
    files = [
        PlannedFile(root / CONFIG, configuration, 0o640, "the configuration"),
        PlannedFile(
            root / CLOUDS,
            yaml.safe_dump({"clouds": {"jetbridge": cloud}}),
            0o600,
            "admin's random password, for clients",
        ),
        PlannedFile(root / USERS, user_line("admin", password, "admin", ["admin"]) + "\n", 0o640, "the user admin"),
        PlannedFile(root / UNITS / "jetbridge.service", service, 0o644, f"runs `jetbridge up` as the user {ACCOUNT}"),
        PlannedFile(root / UNITS / helper, shipped_text(helper, state), 0o644, "runs the privileged helper"),
        PlannedFile(root / UNITS / NETWORK_UNIT, shipped_text(NETWORK_UNIT), 0o644, _NETWORK_PURPOSE),
    ]
    return files[:-2] if controller_only else files


def plan_host_files(root: Path, gpus: Sequence[Gpu], *, kvm: bool, state: Path) -> list[PlannedFile]:
    """Return the files of a joined host. Its aliases belong to the controller."""
    lines = (
        f"# Optional, on the controller: {line}" if line.startswith("alias") else line for line in _device_lines(gpus)
    )
    text = (_HEADING + _HOST).format(
        config=root / CONFIG,
        api="",
        unit="jetbridge-compute",
        virt_type="kvm" if kvm else "qemu",
        devices="".join(f"{line}\n" for line in lines),
    )
    units = {
        HOST_UNIT: f"runs the agent as the user {ACCOUNT}",
        "jetbridge-helper.service": "runs the privileged helper",
    }
    return [
        PlannedFile(root / CONFIG, text, 0o640, "the configuration"),
        *(PlannedFile(root / UNITS / name, shipped_text(name, state), 0o644, why) for name, why in units.items()),
        PlannedFile(root / UNITS / NETWORK_UNIT, shipped_text(NETWORK_UNIT), 0o644, _NETWORK_PURPOSE),
    ]


def _device_lines(gpus: Sequence[Gpu]) -> Iterator[str]:
    aliases = dict.fromkeys(gpu.lines.alias for gpu in gpus if gpu.objection is None)
    for gpu in gpus:
        lines = (gpu.lines.device_spec, *gpu.lines.companion_specs)
        yield f"\n# {gpu.address} {gpu.name}"
        if gpu.is_bound:
            yield from bound_lines(gpu.address, lines)
        elif gpu.objection is None:
            yield from lines
        else:
            yield f"# Left out: {gpu.objection}"
            yield from (f"#{line}" for line in (*lines, gpu.lines.alias) if line not in aliases)
    for note in dict.fromkeys(note for gpu in gpus for note in gpu.notes):
        yield "\n" + textwrap.fill(note, 100, initial_indent="# ", subsequent_indent="# ")
    if aliases:
        yield from ("", *aliases)
    if any(gpu.for_vgpus for gpu in gpus):
        yield from VGPU_LINES
