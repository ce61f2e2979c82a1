"""Runs `jetbridge disks recover`: shows what the service cannot verify, asks about risks, and waits for the result."""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, TypedDict

import typer

from jetbridge.cli.shared import own_servers, watch
from jetbridge.cli.shared.failures import UNREACHABLE, CliError
from jetbridge.cli.shared.progress import follow_request
from jetbridge.cli.shared.server_states import shown_state
from jetbridge.views.disks import DiskRecovery, SkippedDisk, UnusedDiskView

if TYPE_CHECKING:
    from jetbridge.client.api import Client


class RecoveredServer(DiskRecovery):
    """``status`` is that of the server that has got the disk."""

    status: str


class Failed(SkippedDisk):
    error: str


class Summary(TypedDict):
    recovered: list[DiskRecovery]
    failed: list[Failed]
    skipped: list[SkippedDisk]


def unused_disks(client: Client, host: str | None) -> list[UnusedDiskView]:
    """Return the unused disks, and warn if a host cannot report its own."""
    from jetbridge.cli.shared.output import cell, warn
    from jetbridge.reasons import some

    listing = client.disks.unused(host)
    if down := listing["down_hosts"]:
        warn(f"the disks of hosts that are down may not be listed: {cell(some(down, 10))}. See `jetbridge status`")
    return listing["disks"]


@dataclass(frozen=True)
class Recovery:
    """With ``quiet``, results are only returned."""

    client: Client
    yes: bool
    dry_run: bool
    quiet: bool

    def one(
        self,
        disk: str,
        host: str | None,
        *,
        server: str | None = None,
        flavor: str | None = None,
        to_host: str | None = None,
    ) -> DiskRecovery:
        from jetbridge.cli.shared.output import cell, note, warn
        from jetbridge.cli.shared.prompts import confirm

        recover = partial(self.client.disks.recover, disk, host=host, server=server, flavor=flavor, to_host=to_host)
        plan = recover(dry_run=True)
        for text in plan["unverified"]:
            note(f"only host {plan['host']} says that {cell(text)}")
        for text in (*plan["warnings"], *plan["risks"]):
            warn(cell(text))
        self._ask_about_job(plan["server"])
        if self.dry_run:
            self._print(f"would recover {disk}")
            return plan
        if plan["risks"]:
            confirm(
                self.yes,
                f"disk {disk} was not recovered",
                "Go on?" if plan["kind"] == "volume-copy" else f"Trust host {plan['host']} with this?",
            )
        result = recover(accept=plan["risks"])
        if result["server"] is None:
            noun = "volume" if result["kind"].startswith("volume") else "image"
            self._print(f"{noun} {disk.partition('.')[0]} is in the {noun} list again")
            return result
        server_id, request_id = result["server"], self.client.last_request_id
        follow_request(self.client, server_id, request_id, f"recovering {disk} into server {server_id}")
        owner = watch.read(lambda: self.client.servers.details(server_id))
        state = shown_state(self.client, server_id, owner["status"])
        self._print(f"server {cell(owner['name'])} has disk {disk} and is {state}")
        return RecoveredServer(**result, status=owner["status"])

    def all(self, host: str | None) -> Summary:
        """Recover one disk after another, so that each guest frees its devices for its own server."""
        from jetbridge.cli.shared.output import cell, note, warn

        found = unused_disks(self.client, host)
        recovered = []
        failed: list[Failed] = []
        for disk in sorted((each for each in found if each["latest"]), key=_order):
            try:
                recovered.append(self.one(disk["id"], disk["host"]))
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

    def _ask_about_job(self, server_id: str | None) -> None:
        """The server's present guest is shut down."""
        for server in own_servers.shown(self.client, [server_id] if server_id else []):
            own_servers.require_job_consent(self.client, server, yes=self.yes or self.dry_run)

    def _print(self, text: str) -> None:
        if not self.quiet:
            print(text, flush=True)


def _order(disk: UnusedDiskView) -> tuple[bool, bool, bool]:
    """A server needs its images and volumes, and a snapshot its volume. Running guests get the first choice of devices."""
    return disk["server"] is not None, disk["snapshot_of"] is not None, disk["guest"] not in ("running", "paused")


def _label(disk: UnusedDiskView) -> str:
    return f"disk {disk['id']}" + (f" of host {disk['host']}" if disk["host"] else "")
