"""Simulated NVLink boards and vGPU cards."""

import json
import shlex
import sys

from tests.servers import fmpm
from tests.system.support.cloud import gpu

MODULES = dict(enumerate((f"{bus}:00.0" for bus in ("52", "1b", "61", "43", "d1", "9d", "df", "c3")), start=1))
"""Module ids are not in PCI order."""


class Board:
    def __init__(self, path):
        self.path = path
        path.write_text('{"active": []}')
        command = shlex.join([sys.executable, "-IS", fmpm.__file__, str(path)])
        modules = [f"{module}=0000:{address}" for module, address in MODULES.items()]
        self.config = {"pci": {"fabric_manager_command": command, "nvlink_module_ids": modules}}

    def set(self, **state):
        self.path.write_text(json.dumps(json.loads(self.path.read_text()) | state))

    @property
    def active(self):
        active = json.loads(self.path.read_text())["active"]
        return [sorted(MODULES[module] for module in fmpm.PARTITIONS[key]) for key in active]


VGPU = {"resources:VGPU": "1"}
CONFIG = {"pci": {"device_spec": []}, "devices": {"enabled_mdev_types": ["nvidia-566"]}}
TYPES = {
    "mdev": {"mdev_types": {"nvidia-566": {"available": 1, "max_instance": 2}}},
    "vendor": {"vgpu_types": {566: {"name": "A40-24Q", "max_instance": 2}}},
}


def card(kind, vfs=4, bus=0x3B):
    return [gpu(bus, driver="nvidia", pf={"vfs": vfs}, vpd={"card_serial_number": "AAA"}, **TYPES[kind])]
