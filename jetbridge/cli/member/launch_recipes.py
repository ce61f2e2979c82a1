"""Chooses the recipes of a launch, and asks for the licence that the GPU's driver needs."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING, NamedTuple

from jetbridge.cli.shared import own_servers, running_jobs
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.output import warn
from jetbridge.cli.shared.prompts import agrees
from jetbridge.cli.shared.watch import tell
from jetbridge.model.guests.recipes import (
    GPU_DRIVER,
    JUPYTER,
    LICENCE_KEY,
    NONE,
    NVIDIA,
    RECIPES,
    RECIPES_KEY,
    requested,
)

if TYPE_CHECKING:
    from jetbridge.cli.member.launch_choices import Choices
    from jetbridge.client.api import Client
    from jetbridge.views.launch import LaunchFlavor, LaunchImage
    from jetbridge.views.servers import ServerView


class RecipeFlags(NamedTuple):
    """``driver`` is None if the user has not said. ``yes`` never accepts a licence."""

    driver: bool | None
    jupyter: bool
    accept_licence: bool
    yes: bool

    @property
    def named(self) -> list[str]:
        """The recipes that the user has asked for."""
        wants_driver = self.driver or (self.driver is None and self.accept_licence)
        return [name for name, wanted in ((GPU_DRIVER, wants_driver), (JUPYTER, self.jupyter)) if wanted]


def properties(flavor: LaunchFlavor, image: LaunchImage, flags: RecipeFlags, name: str) -> dict[str, str]:
    """Return the server's properties that name its recipes. ``flavor`` and ``image`` are rows of the launch options."""
    prepared = image["prepared"]
    if prepared and (licence := prepared["licence"]):
        tell(f"The image has NVIDIA's driver {prepared['driver']}, under the {licence['title']} ({licence['url']}).")
    has_driver = prepared is not None and (not flavor["gpus"] or flavor["gpu_vendors"] == [prepared["card"][:4]])
    driver = _driver(flavor, flags, name, has_driver=has_driver)
    recipes = [*([GPU_DRIVER] if driver is not None else ()), *([JUPYTER] if flags.jupyter else ())]
    return {RECIPES_KEY: ",".join(recipes) or NONE, **(driver or {})}


def add_missing(client: Client, server: ServerView, choices: Choices, flags: RecipeFlags) -> bool:
    """Give an existing server the recipes that the user names. Return whether it lacked any."""
    if not flags.named:
        return False
    present = client.servers.details(server["id"])["metadata"]
    missing = [each for each in flags.named if each not in requested(present)]
    if flags.accept_licence and GPU_DRIVER in flags.named and LICENCE_KEY not in present:
        if any(each["name"] == GPU_DRIVER and each["state"] == "done" for each in server["recipes"]):
            # The guest has its driver, as from a prepared image. A stop for nothing would cost the owner's turn.
            client.servers.set_metadata(server["id"], {LICENCE_KEY: NVIDIA.name})
        else:
            missing = list(dict.fromkeys([GPU_DRIVER, *missing]))
    if not missing:
        return False
    flavor = choices.flavor_of(server)
    licence = _driver(flavor, flags, server["name"]) if GPU_DRIVER in missing else {}
    if licence is None:
        raise CliError("nothing was changed")
    recipes = ",".join(each for each in RECIPES if each in (*requested(present), *missing))
    client.servers.set_metadata(server["id"], {RECIPES_KEY: recipes, **licence})
    titles = " and ".join(RECIPES[each].title for each in missing)
    tell(f"Server {server['name']} exists already. At its next start it installs: {titles}.")
    _advise_start(server)
    return True


def _advise_start(server: ServerView) -> None:
    if server["task_state"] is not None or running_jobs.has_job(server):
        return
    verbs = ("stop", "start") if server["vm_state"] == "active" else ("start",)
    commands = [f"`{own_servers.command_for(verb, server['name'])}`" for verb in verbs]
    tell(f"Run {' and then '.join(commands)}.")


def _driver(
    flavor: LaunchFlavor | None, flags: RecipeFlags, name: str, *, has_driver: bool = False
) -> dict[str, str] | None:
    """Return the properties that the driver's recipe needs, or None if it is not to run.

    If the image ``has_driver``, or the GPU is a vGPU, the recipe installs nothing, and only checks that the GPU computes.
    ``flavor`` is None if that of an existing server has been deleted.
    """
    is_named = GPU_DRIVER in flags.named
    has_gpus = flavor is not None and bool(flavor["gpus"])
    if flags.driver is False or not (has_gpus or is_named):
        return None
    is_vgpu = flavor is not None and flavor["vgpu"] and not flavor["gpu_ids"]
    if is_vgpu:
        tell("A vGPU needs its vendor's guest driver, which the image must have. The server only checks that it works.")
    if flags.accept_licence:
        return {LICENCE_KEY: NVIDIA.name}
    if has_driver or is_vgpu:
        return {}
    if flavor is not None and flavor["gpu_vendors"] and NVIDIA.vendor_id not in flavor["gpu_vendors"]:
        return {} if is_named or agrees("Install the GPU's driver?", flags.yes) else None
    terms = f"the {NVIDIA.title} ({NVIDIA.url})"
    if sys.stdin.isatty() and not flags.yes:
        tell(f"Programs need a driver to use the GPU. It comes under {terms}.")
        return {LICENCE_KEY: NVIDIA.name} if agrees("Accept that licence, and install the driver?") else None
    if is_named:
        raise CliError(f"the driver needs your consent to {terms}. Add --accept-licence", USAGE)
    later = f"{own_servers.command_for('launch', name)} --accept-licence"
    warn(f"the GPU gets no driver, because you have not accepted {terms}. `{later}` adds it, also later")
    return None
