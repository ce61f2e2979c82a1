"""Formats the state of a server's GPUs and recipes, and the warnings about its guest."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from jetbridge.views.guests import GuestGpu, GuestGpus, GuestRecipe, GuestState
    from jetbridge.views.servers import ServerView
    from jetbridge.views.states import GpuStateName, RecipeState

_FAULTY: tuple[GpuStateName, ...] = ("no_driver", "unusable")
_STYLES: dict[GpuStateName | RecipeState, str] = {
    "ready": "green",
    "unknown": "dim",
    "no_driver": "yellow",
    "unusable": "red",
    "done": "green",
    "failed": "red",
}


def state_label(server: GuestState) -> str | None:
    state = server["gpu_state"]
    return _label(state) if state else None


def gpus_with_cuda(server: GuestState, gpus: str) -> str:
    """Add the CUDA version to the names of a server's GPUs, if its guest has checked it."""
    return f"{gpus} (CUDA {server['cuda_version']})" if gpus and server["cuda_version"] else gpus


def notices(server: ServerView) -> list[str]:
    """Return what a list of servers says below its table: the worst GPU fault, failed recipes, and warnings."""
    failed = [each for each in server["recipes"] if each["state"] == "failed"]
    found = [each["message"] for each in (*failed, *server["guest_warnings"])]
    state = server["gpu_state"]
    if state and state["state"] in _FAULTY and state["message"] not in found:
        affected = [each for each in state["gpus"] if each["code"] == state["code"]]
        subject = f"{len(affected)} of {len(state['gpus'])} GPUs" if len(state["gpus"]) > 1 else "GPU"
        found.insert(0, f"{subject}: {_label(state)}. {state['message']}")
    return [f"server {server['name']}: {text}" for text in found]


def is_unexplained(server: GuestState) -> bool:
    """Return whether the server runs, and the state of its GPUs is unknown."""
    state = server["gpu_state"]
    return bool(state and state["state"] == "unknown" and state["code"] != "not-running")


def explanation_lines(server: GuestState) -> list[tuple[str, str]]:
    """Format each GPU, recipe and warning as (line, style) pairs. GPUs with the same next step share it."""
    by_message: dict[str, list[GuestGpu]] = {}
    if state := server["gpu_state"]:
        for gpu in state["gpus"]:
            by_message.setdefault(gpu["message"], []).append(gpu)
    lines = []
    for message, gpus in by_message.items():
        lines += [(f"GPU {_name(each)}: {_label(each)}", _STYLES.get(each["state"], "")) for each in gpus]
        if gpus[0]["state"] != "ready":
            lines.append((f"  {message}", "cyan"))
    if server["cuda_version"]:
        lines.append((f"CUDA: {server['cuda_version']}", "green"))
    if server["pytorch_install"]:
        lines.append((f"PyTorch: {server['pytorch_install']}", ""))
    for recipe in server["recipes"]:
        lines.append((f"recipe {recipe['name']}: {_label(recipe)}", _STYLES.get(recipe["state"], "")))
        if recipe["state"] != "done" and recipe["message"] not in by_message:
            lines.append((f"  {recipe['message']}", "cyan"))
    return lines + [(f"warning: {each['message']}", "yellow") for each in server["guest_warnings"]]


def _label(state: GuestGpus | GuestGpu | GuestRecipe) -> str:
    return state["state"].replace("_", " ")


def _name(gpu: GuestGpu) -> str:
    place = f" at {gpu['guest_address']} in the guest" if gpu["guest_address"] else ""
    return f"{gpu['product_name']}{place}"
