"""Decides whether a server's guest is ready, how each of its recipes went, and what its owner should do next. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import NamedTuple

from jetbridge.model import gpu_state
from jetbridge.model.gpu_state import GpuStatus
from jetbridge.model.recipe_report import BOOT, UNFINISHED
from jetbridge.model.recipes import GPU_DRIVER, JUPYTER_UNIT, NVIDIA, RECIPES, RECIPES_KEY, SCRIPT, requested
from jetbridge.model.server import PowerState, Server, VmState


class Status(NamedTuple):
    """``code`` names the cause, for programs. ``message`` is the cause and the next step."""

    state: str
    code: str
    message: str


_LOG = "The guest's {log} has the details."
_RESULTS = {
    "next-start": ("pending", "The {title} recipe runs at the server's next start."),
    "waiting": ("pending", "The {title} recipe runs when the guest has booted and its user data has run."),
    "running": ("running", "The {title} recipe is running. At the first boot, that takes some minutes."),
    "rebooting": ("running", "The guest reboots once to load its GPU driver."),
    "done": ("done", "The {title} recipe is done."),
    "no-gpu": ("skipped", "The guest has no NVIDIA, AMD or Intel GPU. The recipe runs again at each start."),
    "driver-removed": ("skipped", "The GPU driver was removed in the guest, so the recipe does not install it again."),
    "recipes-not-run": (
        "not_run",
        "The guest did not run the {title} recipe. That needs a cloud image with cloud-init and systemd,"
        " and user data that leaves vendor data on.",
    ),
}
_FAILURES = {
    "licence-needed": (
        f"NVIDIA's driver was not installed, because its licence was not accepted. Read {NVIDIA.url} and, to accept it,"
        f" run `jetbridge ssh {{server}} -- sudo sh {SCRIPT} accept-{NVIDIA.name} {GPU_DRIVER}`."
    ),
    "no-packages": (
        "The {title} recipe could not download its packages. Ask an administrator whether servers can reach the"
        f" internet or a mirror, and then {{retry}}. {_LOG}"
    ),
    "disk-full": "The {title} recipe ran out of disk space. Free some in the guest or grow its disk, and then {retry}.",
    "install-failed": f"The {{title}} recipe could not install its packages. {_LOG} To try again, {{retry}}.",
    "stalled": f"The {{title}} recipe has not ended within an hour. {_LOG} A reboot runs it again.",
    "unsupported": "The {title} recipe does not support the guest's distribution. Install it by hand, or use Debian or Ubuntu.",
    "driver-too-old": (
        "The NVIDIA driver that the guest has, or that its distribution offers, is too old for this GPU. Use a current"
        " Ubuntu image, or install the open kernel modules from NVIDIA's own repository. Blackwell needs 570 or later."
    ),
    "card-too-old": (
        "The guest's NVIDIA driver does not support a GPU as old as this one. Install the legacy or proprietary driver"
        " that `sudo dmesg | grep NVRM` names in the guest."
    ),
    "kernel-too-old": "The guest's kernel has no driver for this GPU. Install a newer kernel, or use a newer image.",
    "cloud-kernel": (
        "Debian's cloud kernel has no drivers for AMD and Intel GPUs. Use Debian's image `generic` instead of"
        " `genericcloud`, or install linux-image-amd64 in the guest and boot that kernel."
    ),
    "vgpu-driver": (
        "A vGPU needs NVIDIA's vGPU guest driver and a licence, which no distribution has. Ask an administrator for"
        " them, or for an image that has them."
    ),
    "secure-boot": (
        "Secure Boot refuses the driver's unsigned module. Enrol its key with `mokutil` in the guest, or use an image"
        " and a flavor without Secure Boot."
    ),
    "fabric-manager": (
        "The driver works, but CUDA on GPUs with NVSwitches also needs NVIDIA's Fabric Manager. Install the driver's"
        " version of it in the guest, and then {retry}."
    ),
    "reboot-needed": (
        "The GPU driver is installed, and loads at the next boot. Save your work, and run"
        " `jetbridge ssh {server} -- sudo reboot`."
    ),
    "driver-failed": (
        f"The GPU driver is installed, but does not run the GPU. {_LOG} If a reboot does not help, tell an administrator."
    ),
    "start-failed": (
        f"JupyterLab is installed, but does not start. `sudo journalctl -u {JUPYTER_UNIT}` in the guest has the cause."
        " To try again, {retry}."
    ),
}
CODES = frozenset({*_RESULTS, *_FAILURES})

_OFF = Status("off", "not-running", "The server is not running.")
_RESCUED = Status("off", "rescued", "The server runs a rescue system.")
_BOOTING = Status("starting", "booting", "The guest is booting.")
_USER_DATA = Status("starting", "cloud-init", "The guest is booting, and cloud-init is setting it up.")
_STALLED = Status(
    "failed",
    "boot-stalled",
    "cloud-init has not ended within an hour, so no recipe has run. Look for a command in the user data that never ends.",
)
_NO_REPORT = Status("unknown", "no-report", "The guest does not report its readiness. It is ready when SSH answers.")
_READY = Status("ready", "ready", "The guest is ready.")

_REPORTER_DELAY = timedelta(seconds=45)
_NEW_DRIVER = "The driver has just been loaded. The GPU's next report comes within a minute or two."


def recipe_statuses(server: Server, project_id: str | None, now: datetime) -> dict[str, Status]:
    """Return the status of each recipe that the server asks for, for a reader in this project.

    Commands take a name for a server of the reader's project, so the advice for any other has its ID.
    """
    by_name = server.project_id == project_id and re.fullmatch(r"\w[\w.-]*", server.display_name, re.ASCII)
    key = server.display_name if by_name else server.uuid
    return {name: _recipe_status(key, name, _result(server, name, now)) for name in requested(server.metadata)}


def with_driver_recipe(
    server: Server, gpu: GpuStatus, recipes: Mapping[str, Status], sampled_at: datetime
) -> GpuStatus:
    """Return a GPU's status without the advice to install a driver by hand, where the recipe knows better."""
    recipe, report = recipes.get(GPU_DRIVER), server.recipe_report
    if recipe is None or report is None or gpu.state is not gpu_state.State.NO_DRIVER:
        return gpu
    if recipe.state in ("pending", "running", "failed"):
        return gpu._replace(message=recipe.message)
    if recipe.state == "done" and sampled_at < report.changed_at + _REPORTER_DELAY:
        return gpu._replace(state=gpu_state.State.UNKNOWN, code="no-report", message=_NEW_DRIVER)
    return gpu


def readiness(server: Server, recipes: Mapping[str, Status], gpu: GpuStatus | None, now: datetime) -> Status:
    """``gpu`` is the status of the server's worst GPU."""
    if server.vm_state is VmState.RESCUED:
        return _RESCUED
    if not _is_running(server):
        return _OFF
    if gpu is not None and gpu.code in ("unmapped", "no-response", "missing"):  # no recipe can mend these
        return Status("failed", gpu.code, gpu.message)
    report = server.recipe_report
    if report is not None and report.is_awaited(now):
        if running := [each for each in recipes.values() if each.state == "running"]:
            return running[0]._replace(state="installing")
        return _USER_DATA if report.results else _BOOTING
    if report is not None and report.results.get(BOOT) in UNFINISHED:
        return _STALLED
    if failed := [each for each in recipes.values() if each.state == "failed"]:
        return failed[0]
    has_driver = GPU_DRIVER in recipes and recipes[GPU_DRIVER].state == "done"
    bad = (gpu_state.State.UNUSABLE, gpu_state.State.NO_DRIVER) if has_driver else (gpu_state.State.UNUSABLE,)
    if gpu is not None and gpu.state in bad:
        return Status("failed", gpu.code, gpu.message)
    return _READY if report is not None and report.results and RECIPES_KEY in server.metadata else _NO_REPORT


def _is_running(server: Server) -> bool:
    return server.power_state is PowerState.RUNNING and server.vm_state in (VmState.ACTIVE, VmState.RESIZED)


def _result(server: Server, name: str, now: datetime) -> str:
    report = server.recipe_report
    if report is None or (name not in report.delivered and name not in report.results):
        return "next-start"
    code = report.results.get(name, "waiting")
    if code not in UNFINISHED:
        return code if code in CODES else "install-failed"
    if report.is_silent:
        return "recipes-not-run"
    if not _is_running(server):
        return "next-start"
    if report.is_awaited(now):
        return code
    if not report.results:
        return "recipes-not-run"
    return code if code == "waiting" else "stalled"


def _recipe_status(key: str, name: str, code: str) -> Status:
    state, message = _RESULTS.get(code) or ("failed", _FAILURES[code])
    retry = f"run `jetbridge ssh {key} -- sudo sh {SCRIPT} {name}`"
    text = message.format(title=RECIPES[name].title, server=key, retry=retry, log=f"/var/log/jetbridge-{name}.log")
    return Status(state, code, text)
