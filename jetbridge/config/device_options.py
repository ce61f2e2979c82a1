"""Options for PCI devices, NVLink, vGPUs and accelerators."""

from __future__ import annotations

import shlex
from dataclasses import dataclass

from oslo_config import types

from jetbridge.config.service_options import ServiceConnection, connection, service_options
from jetbridge.config.setting import flag, integer, listed, repeated, text
from jetbridge.errors import InvalidConfiguration
from jetbridge.pci.nvlink import GROUP_EXAMPLE, MODULES_EXAMPLE, parse_groups, parse_module_ids
from jetbridge.pci.wiring import Partition


class Command(types.String):
    """A validated command line, kept as text."""

    def __call__(self, value: str) -> str:
        # Also raises for an unclosed quote; either mistake would make every cleaning fail.
        if not shlex.split(value)[0]:
            raise ValueError("the first word, the program, is empty")
        return value


_CYBORG = service_options(
    "cyborg",
    endpoint=(
        "URL of the accelerator service, such as http://controller:6666/v2. If neither this nor auth_url is set,"
        " `jetbridge up` uses its embedded service. Separate services must set it; `jetbridge api` serves one at"
        " http://API-HOST:8774/accelerator/v2."
    ),
    example="http://controller:6666/v2",
    auth_type=(
        "Authentication method. password: log in to Keystone, whose catalog gives the URL unless endpoint_override"
        " is set. The token is also sent as the service token. http_basic: send the username and password of a user"
        " with the role service. none: no authentication."
    ),
    project_name="For auth_type password: the service project, in which the user has the roles admin and service.",
)


@dataclass(frozen=True)
class DeviceOptions:
    pci_device_spec: tuple[str, ...] = repeated(
        "[pci]device_spec",
        "The PCI functions that this host exposes to guests: a JSON object, or a list of them. May be repeated; the "
        'first that matches a function counts. Example: {"vendor_id": "10de", "product_id": "1eb8"}. `jetbridge scan` '
        "prints the line for each function of a machine.",
        'a JSON object such as {"vendor_id": "10de", "product_id": "1eb8"}',
        old=["[pci]passthrough_whitelist", "[DEFAULT]pci_passthrough_whitelist"],
        read_by_agent=True,
    )
    pci_alias: tuple[str, ...] = repeated(
        "[pci]alias",
        "A name for a kind of device, which flavors ask for with pci_passthrough:alias=NAME:COUNT. A JSON object; may "
        'be repeated, and objects of one name are alternatives. Example: {"name": "GPU", "vendor_id": "10de", '
        '"product_id": "1eb8", "device_type": "type-PCI", "numa_policy": "preferred"}. The API and every compute host '
        "need the same.",
        'a JSON object such as {"name": "GPU", "vendor_id": "10de", "product_id": "1eb8"}',
        old=["[DEFAULT]pci_alias"],
    )
    pci_report_in_placement: bool = flag(
        "[pci]report_in_placement",
        False,
        "Show the devices of this host in Placement, one provider per device or physical function. Can't be switched "
        "off again on a host.",
        read_by_agent=True,
    )
    pci_cleaner: str | None = text(
        "[pci]cleaner",
        None,
        "A command that the host's agent runs after a server gives back a PCI device, port or whole accelerator, "
        "with the device's address as its last argument. The device is withheld until the command exits with 0. If it "
        "fails, `jetbridge devices` says why. For example /usr/local/bin/wipe-gpu --full.",
        "a command such as /usr/local/bin/wipe-gpu --full",
        type=Command(),
        read_by_agent=True,
    )
    pci_cleaner_timeout: int = integer(
        "[pci]cleaner_timeout",
        300,
        "Timeout in seconds, after which the cleaner and its children are killed. Background processes of a cleaner "
        "that exits in time are not awaited.",
        read_by_agent=True,
    )
    pci_nvlink_group: tuple[str, ...] = repeated(
        "[pci]nvlink_group",
        "GPUs that NVLink joins, one group per line. A server's GPUs come from one group where possible. With a list "
        'of "switches", a server gets one GPU, or all GPUs and these NVSwitches. `jetbridge scan --nvlink` prints the '
        "groups.",
        f"JSON such as {GROUP_EXAMPLE}",
        read_by_agent=True,
    )
    pci_fabric_manager_command: str | None = text(
        "[pci]fabric_manager_command",
        None,
        "The fmpm command with its connection options, for an HGX host whose Fabric Manager runs with FABRIC_MODE=1. "
        "Each server then gets one whole partition, which is active while its guest runs.",
        "a command such as fmpm --hostname 127.0.0.1",
        type=Command(),
        read_by_agent=True,
    )
    pci_nvlink_module_ids: tuple[str, ...] = listed(
        "[pci]nvlink_module_ids",
        (),
        "The PCI address of each GPU module id (Fabric Manager's physicalId). Required if Fabric Manager lists no "
        "addresses, or if the host has NVIDIA GPUs outside the baseboard. `jetbridge scan --nvlink` prints it.",
        f"a list such as {MODULES_EXAMPLE}",
        read_by_agent=True,
    )
    enabled_mdev_types: tuple[str, ...] = listed(
        "[devices]enabled_mdev_types",
        (),
        "The vGPU types that this host offers, such as nvidia-558; `jetbridge vgpu types` shows what its cards have. "
        "A section per type, such as [mdev_nvidia-558], assigns cards to it. If unset, the host offers no vGPUs.",
        "names of types separated by commas, such as nvidia-558",
        old=["[devices]enabled_vgpu_types"],
        read_by_agent=True,
    )
    accelerator_device_spec: tuple[str, ...] = repeated(
        "[accelerator]device_spec",
        "Which functions of this host the embedded accelerator service owns: flavors ask for them by "
        "accel:device_profile. A JSON object, or a list of them, with the selecting keys of [pci]device_spec and type "
        "(GPU, FPGA, AICHIP, QAT, NIC, SSD), resource_class, traits, mdev_type and mdev_count, and physical_network "
        '(for ports). May be repeated. Example: {"vendor_id": "10de", "product_id": "1eb8", "type": "GPU"}.',
        'a JSON object such as {"vendor_id": "10de", "product_id": "1eb8", "type": "GPU"}',
        read_by_agent=True,
    )
    arq_binding_timeout: int = integer(
        "[DEFAULT]arq_binding_timeout",
        300,
        "Seconds that a build waits for its accelerator requests to be bound before it fails.",
        read_by_agent=True,
    )
    cyborg: ServiceConnection = connection("cyborg", _CYBORG.values())  # noqa: RUF009


def read_nvlink_options(settings: DeviceOptions) -> tuple[tuple[Partition, ...], dict[int, str]]:
    """Return the groups and the module ids. Raises ``InvalidConfiguration``."""
    groups, modules = parse_groups(settings.pci_nvlink_group), parse_module_ids(settings.pci_nvlink_module_ids)
    if settings.pci_fabric_manager_command is None and modules:
        raise InvalidConfiguration(
            reason="[pci]nvlink_module_ids needs [pci]fabric_manager_command", fix="set both or neither"
        )
    if settings.pci_fabric_manager_command is not None and any(group.switches for group in groups):
        raise InvalidConfiguration(
            reason='[pci]nvlink_group passes "switches" to guests, but [pci]fabric_manager_command needs them outside'
            " of guests",
            fix="remove one of the two",
        )
    return groups, modules
