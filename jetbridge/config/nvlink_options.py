"""Defines the NVLink options."""

from __future__ import annotations

from oslo_config import cfg

from jetbridge.config.cleaning_options import Command
from jetbridge.config.setting import Setting
from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration
from jetbridge.pci.nvlink import GROUP_EXAMPLE, MODULES_EXAMPLE, parse_groups, parse_module_ids
from jetbridge.pci.wiring import Partition

SETTINGS = (
    Setting(
        "pci",
        "pci_nvlink_group",
        cfg.MultiStrOpt(
            "nvlink_group",
            help="GPUs that NVLink joins, one group per line. A server's GPUs come from one group where possible. With a "
            'list of "switches", a server gets one GPU, or all GPUs and these NVSwitches. `jetbridge scan --nvlink` '
            "prints the groups.",
        ),
        f"JSON such as {GROUP_EXAMPLE}",
    ),
    Setting(
        "pci",
        "pci_fabric_manager_command",
        cfg.Opt(
            "fabric_manager_command",
            type=Command(),
            help="The fmpm command with its connection options, for an HGX host whose Fabric Manager runs with "
            "FABRIC_MODE=1. Each server then gets one whole partition, which is active while its guest runs.",
        ),
        "a command such as fmpm --hostname 127.0.0.1",
    ),
    Setting(
        "pci",
        "pci_nvlink_module_ids",
        cfg.ListOpt(
            "nvlink_module_ids",
            help="The PCI address of each GPU module id (Fabric Manager's physicalId). Required if Fabric Manager lists "
            "no addresses, or if the host has NVIDIA GPUs outside the baseboard. `jetbridge scan --nvlink` prints it.",
        ),
        f"a list such as {MODULES_EXAMPLE}",
    ),
)


def read_nvlink_options(settings: Settings) -> tuple[tuple[Partition, ...], dict[int, str]]:
    """Return the groups and the module ids. Raises ``InvalidConfiguration``."""
    groups, modules = parse_groups(settings.pci_nvlink_group), parse_module_ids(settings.pci_nvlink_module_ids)
    if settings.pci_fabric_manager_command is None and modules:
        raise InvalidConfiguration(
            reason="[pci]nvlink_module_ids needs [pci]fabric_manager_command. Set both or neither"
        )
    if settings.pci_fabric_manager_command is not None and any(group.switches for group in groups):
        raise InvalidConfiguration(
            reason='[pci]nvlink_group passes "switches" to guests, but [pci]fabric_manager_command needs them outside'
            " of guests. Remove one of the two"
        )
    return groups, modules
