"""jetbridge adopt: make a restored database agree with what has happened on the hosts since its backup."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Annotated, cast

import typer

from jetbridge.cli.admin.unused_disks import REQUEST_SECONDS
from jetbridge.cli.shared import watch
from jetbridge.cli.shared.failures import UNREACHABLE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import cell, note, print_json, print_table, warn
from jetbridge.cli.shared.progress import follow_request
from jetbridge.cli.shared.prompts import confirm
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.client.waiting import has_settled
from jetbridge.reasons import counted, some
from jetbridge.views.adoption import AdoptionChange, AdoptionPlan

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.servers import ServerView

_STARTS = {"running": "os-start", "running-without-gpus": "jetbridge:startWithoutGpus"}


class Item(AdoptionChange, total=False):
    """A change with the result of its adoption, once that was tried."""

    adopted: bool
    error: str


@with_service
def adopt(
    service: Service,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show the plan.")] = False,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask. Required without a terminal.")] = False,
    as_json: Json = False,
) -> None:
    """After a restore, record every server and volume where it is now.

    It adopts what was moved, created, started, released, shelved, detached
    or given another flavor since the backup. Each stays on the host that has
    its newest data, and no data is deleted. A running server that it changes
    restarts. Until then, a changed server cannot be started, moved or deleted.
    A guest whose card is lost is left running, and is not adopted.

    The exit code is 1 if something could not be adopted. The command can be
    repeated.

    [bold]Examples[/bold]

      jetbridge adopt --dry-run

      jetbridge adopt
    """

    client = service.connect()
    client.seconds = REQUEST_SECONDS
    plan = client.adoption.plan()
    items = items_of(plan)
    show(plan, as_json)
    if items and not dry_run:
        carry_out(client, items, yes=yes)
    if as_json:
        print_json({**plan, "dry_run": dry_run})
    if failed := sum("error" in item for item in items):
        raise CliError(f"{counted(failed, 'change')} could not be adopted. Fix the causes and repeat the command")
    if items and not dry_run and not as_json:
        print(f"adopted {counted(len(items), 'change')}")


def items_of(plan: AdoptionPlan) -> list[Item]:
    """Return the plan's own changes, to which ``carry_out`` adds their results."""
    return cast("list[Item]", plan["changes"])


def carry_out(client: Client, items: list[Item], *, yes: bool) -> None:
    """Ask, and adopt the items. Each gets ``adopted`` or an ``error``."""
    restarts = counted(sum(bool(item["restarts"]) for item in items), "guest")
    question = f"Adopt {counted(len(items), 'change')}, and restart {restarts}?"
    confirm(yes, "nothing was adopted", question)
    _Adoption(client).run(items)


def show(plan: AdoptionPlan, as_json: bool) -> None:
    """Print the plan's changes, unless the caller prints JSON, and its warnings."""
    if not as_json:
        columns = ("KIND", "NAME", "SINCE THE BACKUP", "AFTERWARDS", "RESTARTS")
        print_table(columns, map(_row, plan["changes"]), empty="there is nothing to adopt")
    _warn_of_restarts(plan)
    for risk in dict.fromkeys(risk for item in plan["changes"] for risk in item["risks"]):
        warn(cell(risk))
    for each in plan["not_kept"]:
        warn(f"server {cell(each['name'])}: {cell(each['text'])}")
    for host, reason in plan["unseen"].items():
        warn(f"the changes on host {cell(host)} may be missing: {cell(reason)}")
    for skipped in plan["skipped"]:
        note(f"disk {cell(skipped['disk'])} is left alone: it may not be the one last in use. See `jetbridge disks`")


def _warn_of_restarts(plan: AdoptionPlan) -> None:
    for item in plan["changes"]:
        if obstacle := item["obstacle"]:
            warn(f"server {cell(item['name'] or item['id'])} will not be adopted. {cell(obstacle)}")
    if names := [item["name"] or item["id"] for item in plan["changes"] if item["restarts"]]:
        warn(
            f"a restart interrupts any job in {cell(some(names, 10))}. A restored database does not know which run one"
        )


def _row(item: AdoptionChange) -> tuple[str | None, ...]:
    return item["kind"], item["name"] or item["id"], _what(item), item["goal"], "yes" if item["restarts"] else "no"


def _what(item: AdoptionChange) -> str:
    place = f" on {item['host']}" if item["host"] else ""
    texts = {
        "moved": f"moved from {item['recorded_host']} to {item['host']}",
        "new-disk": f"got a new disk{place}",
        "shelved": "was shelved or deleted",
        "detached": f"volume {item['volume']} was detached",
        "grown": f"its root disk grew to {item['size_gb']} GiB",
        "new-flavor": f"got flavor {item['flavor']}",
    }
    return texts.get(item["change"], f"{item['change']}{place}")


@dataclass(frozen=True)
class _Adoption:
    """Carries out the items in their order, and then starts the servers. Each item gets ``adopted`` or an ``error``."""

    client: Client

    def run(self, items: list[Item]) -> None:
        self.client.adoption.plan(begin=True)  # a repetition then knows which guests ran
        is_outdated = False
        for item in items:
            if is_outdated and item["change"] != "detached":
                self.client.adoption.plan()  # the hosts then record the guests that have these volumes now
            self._attempt(item, self._record)
            is_outdated = item["change"] == "detached"
        self.client.adoption.plan()  # likewise, and they offer the devices that the stopped guests had
        for item in (each for each in items if each["adopted"] and each["goal"] in _STARTS):
            self._attempt(item, self._start)

    def _attempt(self, item: Item, step: Callable[[Item], None]) -> None:
        try:
            if obstacle := item["obstacle"]:
                raise CliError(obstacle)
            step(item)
            item["adopted"] = True
        except CliError as error:
            if error.code == UNREACHABLE:
                raise
            item.update({"adopted": False, "error": error.message})
            warn(f"{item['kind']} {cell(item['name'] or item['id'])}: {cell(error.message)}")

    def _record(self, item: Item) -> None:
        if item["volume"]:
            self.client.servers.detach_volume(item["id"], item["volume"])
        elif item["change"] == "grown":
            assert item["size_gb"] is not None
            self.client.servers.grow_disk(item["id"], item["size_gb"])
        elif item["change"] == "shelved":
            self.client.adoption.adopt_shelve(item["id"])
            follow_request(
                self.client, item["id"], self.client.last_request_id, f"shelving server {cell(item['name'])}"
            )
        elif item["disk"] is None:
            self._release(item)
            if item["flavor"]:
                self.client.adoption.adopt_flavor(item["id"])
        elif not item["may_release"]:
            if not item["restarts"] or self._refusal_on_own_host(item):
                self._recover(item)
        elif item["goal"] != "stopped":
            self._recover(item, to_host=item["host"], released=True)
        elif refusal := self._refusal_on_own_host(item):
            self._recover(item, to_host=item["host"], released=True)
            item["goal"] = "released"
            note(f"server {cell(item['name'])} is released instead: {cell(refusal)}")

    def _refusal_on_own_host(self, item: Item) -> str | None:
        """Recover a server with its devices on the host that has its disk, or return why that has failed."""
        try:
            self._recover(item, to_host=item["host"])
        except CliError as error:
            if error.code == UNREACHABLE:
                raise
            return error.message
        return None

    def _recover(self, item: Item, *, to_host: str | None = None, released: bool = False) -> None:
        assert item["disk"] is not None
        begun = self.client.disks.recover(
            item["disk"], host=item["host"], accept=item["risks"], to_host=to_host, released=released
        )
        if server := begun["server"]:
            label = f"adopting server {cell(item['name'] or server)}"
            follow_request(self.client, server, self.client.last_request_id, label)

    def _release(self, item: Item) -> None:
        note(f"releasing server {cell(item['name'])}")
        if self._server(item)["vm_state"] == "paused":
            self._act(item, "unpause")
        if self._server(item)["vm_state"] != "stopped":
            self._act(item, "os-stop")
        if self._server(item)["footprint"] != "disks_only":
            self._act(item, "jetbridge:release")

    def _start(self, item: Item) -> None:
        if self._server(item)["vm_state"] != "stopped":
            return
        note(f"starting server {cell(item['name'])}")
        watch.until(lambda: not self._cleaner_runs(item["host"]))  # the devices that its guest had count as used
        try:
            self._act(item, _STARTS[str(item["goal"])])
        except CliError as error:
            raise CliError(f"it is adopted, but did not start: {error.message}", error.code) from None

    def _cleaner_runs(self, host: str | None) -> bool:
        devices = self.client.devices.list(host=host)
        return any(each["cleaning"] and each["cleaning"]["state"] == "running" for each in devices)

    def _act(self, item: Item, action: str) -> None:
        """Run an action until it ends, or waits in the queue. Raises ``CliError``."""
        watcher = watch.Watcher(self.client, item["id"])
        request_id = watcher.begin({action: None})
        for server in watcher.views():
            if has_settled(server, request_id):
                break
            if watch.read(lambda: self.client.queue.entry(item["id"])):
                note(f"server {cell(item['name'])} waits in the queue")
                return
        if request_id:
            watcher.check(request_id)

    def _server(self, item: Item) -> ServerView:
        return next(watch.views(self.client, item["id"]))
