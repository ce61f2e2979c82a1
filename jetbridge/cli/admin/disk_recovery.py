"""Runs `jetbridge disks recover`: shows what the service cannot verify, asks about risks, and waits for the result."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

import typer

from jetbridge.cli.shared.failures import UNREACHABLE, CliError

if TYPE_CHECKING:
    from jetbridge.client.api import Client

PATH = "/jetbridge/v1/disks"


def unused_disks(client: Client, host: str | None) -> list[dict[str, Any]]:
    """Return the unused disks, and warn if a host cannot report its own."""
    from jetbridge.cli.shared.output import cell, warn
    from jetbridge.reasons import some

    listing = client.get(PATH, host=host)
    if down := listing.get("down_hosts"):
        warn(f"the disks of hosts that are down may not be listed: {cell(some(down, 10))}. See `jetbridge status`")
    return list(listing["disks"])


@dataclass(frozen=True)
class Recovery:
    """With ``quiet``, results are only returned."""

    client: Client
    yes: bool
    dry_run: bool
    quiet: bool

    def one(self, disk: str, choices: Mapping[str, str | None]) -> dict[str, Any]:
        from jetbridge.cli.shared.output import cell, note, warn
        from jetbridge.cli.shared.prompts import confirm
        from jetbridge.client.session import segment

        path = f"{PATH}/{segment(disk)}/recover"
        plan: dict[str, Any] = self.client.post(path, {**choices, "dry_run": True})
        for text in plan["unverified"]:
            note(f"only host {plan['host']} says that {cell(text)}")
        for text in (*plan["warnings"], *plan["risks"]):
            warn(cell(text))
        if self.dry_run:
            self._print(f"would recover {disk}")
            return plan
        if plan["risks"]:
            confirm(
                self.yes,
                f"disk {disk} was not recovered",
                "Go on?" if plan["kind"] == "volume-copy" else f"Trust host {plan['host']} with this?",
            )
        result: dict[str, Any] = self.client.post(path, {**choices, "accept": plan["risks"]})
        if result["server"] is None:
            noun = "volume" if result["kind"].startswith("volume") else "image"
            self._print(f"{noun} {disk.partition('.')[0]} is in the {noun} list again")
            return result
        server = self._wait(disk, result["server"])
        self._print(f"server {cell(server['name'])} has disk {disk} and is {server['status']}")
        return {**result, "status": server["status"]}

    def all(self, host: str | None) -> dict[str, Any]:
        """Recover one disk after another, so that each guest frees its devices for its own server."""
        from jetbridge.cli.shared.output import cell, note, warn

        found = unused_disks(self.client, host)
        recovered, failed = [], []
        for disk in sorted((each for each in found if each["latest"]), key=_order):
            try:
                recovered.append(self.one(disk["id"], {"host": disk["host"]}))
            except (CliError, typer.Exit) as error:
                if isinstance(error, CliError) and error.code == UNREACHABLE:
                    raise
                reason = error.message if isinstance(error, CliError) else "you declined"
                warn(f"{_label(disk)}: {cell(reason)}")
                failed.append({"disk": disk["id"], "host": disk["host"], "error": reason})
        skipped = [each for each in found if not each["latest"]]
        for disk in skipped:
            note(f"{_label(disk)} is left alone: it may not be the one last in use. Recover or discard it by its id")
        if not found:
            self._print("every disk is in use")
        return {
            "recovered": recovered,
            "failed": failed,
            "skipped": [{"disk": each["id"], "host": each["host"]} for each in skipped],
        }

    def _wait(self, disk: str, server_id: str) -> Any:
        from jetbridge.cli.shared.progress import progress_bar, wait_for_action
        from jetbridge.client.resources import COMPUTE

        with progress_bar(f"recovering {disk} into server {server_id}") as show:
            wait_for_action(self.client, server_id, "recoverDisk", show)
        return self.client.get(f"{COMPUTE}/servers/{server_id}")["server"]

    def _print(self, text: str) -> None:
        if not self.quiet:
            print(text, flush=True)


def _order(disk: Mapping[str, Any]) -> tuple[bool, bool, bool]:
    """A server needs its images and volumes, and a snapshot its volume. Running guests get the first choice of devices."""
    return disk["server"] is not None, disk["snapshot_of"] is not None, disk["guest"] not in ("running", "paused")


def _label(disk: Mapping[str, Any]) -> str:
    return f"disk {disk['id']}" + (f" of host {disk['host']}" if disk["host"] else "")
