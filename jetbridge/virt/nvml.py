"""Reads this machine's NVLink topology from NVML. NVML sees only GPUs on the nvidia driver."""

from __future__ import annotations

from contextlib import suppress
from itertools import combinations
from typing import Any

import pynvml

from jetbridge.errors import JetbridgeError
from jetbridge.pci.nvlink import bus_id


def read_nvlink() -> tuple[list[list[str]], dict[int, str]]:
    """Return the groups of linked GPUs, and the address of each module id. Raises ``JetbridgeError``."""
    try:
        pynvml.nvmlInit()
        try:
            handles = map(pynvml.nvmlDeviceGetHandleByIndex, range(pynvml.nvmlDeviceGetCount()))
            gpus = {bus_id(pynvml.nvmlDeviceGetPciInfo(handle).busId): handle for handle in handles}
            return _groups(gpus), _modules(gpus)
        finally:
            pynvml.nvmlShutdown()
    except pynvml.NVMLError as error:
        raise JetbridgeError(
            f"Could not read NVLink from NVML: {error}. Run this on the GPU host while its GPUs are on the nvidia"
            " driver."
        ) from error


def _groups(gpus: dict[str, Any]) -> list[list[str]]:
    groups: dict[str, frozenset[str]] = {}
    for pair in combinations(gpus, 2):
        status = pynvml.nvmlDeviceGetP2PStatus(*(gpus[each] for each in pair), pynvml.NVML_P2P_CAPS_INDEX_NVLINK)
        if status == pynvml.NVML_P2P_STATUS_OK:
            group = frozenset(member for each in pair for member in groups.get(each, (each,)))
            groups.update(dict.fromkeys(group, group))
    return sorted(map(sorted, set(groups.values())))


def _modules(gpus: dict[str, Any]) -> dict[int, str]:
    """Return the address of each module id. Only the GPUs of a baseboard have distinct ids."""
    modules = {}
    for address, handle in gpus.items():
        with suppress(pynvml.NVMLError_NotSupported, pynvml.NVMLError_FunctionNotFound):
            modules[pynvml.nvmlDeviceGetModuleId(handle)] = address
    return dict(sorted(modules.items())) if len(modules) == len(gpus) > 1 else {}
