"""Keeps the guests of the routed network isolated after an uninstall, even once the program is gone.

The unit needs only ``nft``. It does nothing once a service has changed the network, which deletes the file of rules.
"""

from __future__ import annotations

from pathlib import Path

from jetbridge.files.atomic import replace_file
from jetbridge.install import machine
from jetbridge.install.layout import NETWORK_UNIT, UNITS
from jetbridge.virt.routed.commands import find
from jetbridge.virt.routed.keeper import Keeper
from jetbridge.virt.routed.store import FOLDER, RULES_FILE, Store

UNIT = "jetbridge-rules.service"
_TEXT = """\
[Unit]
Description=Firewall rules of the guests that Jetbridge has left
ConditionPathExists={rules}
# nftables.service flushes all rules when it starts or reloads.
After=nftables.service
PartOf=nftables.service
ReloadPropagatedFrom=nftables.service
Before=libvirtd.service virtqemud.service virtnetworkd.service libvirt-guests.service {network_unit}

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart={nft} -f {rules}
ExecReload=-{nft} -f {rules}

[Install]
WantedBy=multi-user.target nftables.service
"""


class BootRules:
    def __init__(self, root: Path) -> None:
        self.unit = root / UNITS / UNIT
        self._store = Store(root / FOLDER.relative_to("/"))
        self._controls_systemd = root == Path("/") and machine.has_systemd()

    def install(self) -> None:
        """Have every boot load the present rules, if the machine has any. Raises ``JetbridgeError``."""
        if not Keeper(self._store).save_rules():
            return
        text = _TEXT.format(nft=find("nft") or "/usr/sbin/nft", rules=FOLDER / RULES_FILE, network_unit=NETWORK_UNIT)
        replace_file(self.unit, text.encode(), 0o644)
        if self._controls_systemd:
            machine.systemctl("enable", UNIT)

    def remove(self) -> None:
        if self.unit.exists():
            if self._controls_systemd:
                machine.systemctl("disable", "--now", UNIT)
            self.unit.unlink()
