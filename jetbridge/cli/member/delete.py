"""jetbridge delete."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Annotated, Any

import typer

from jetbridge.cli.member.undelete import find_deleted
from jetbridge.cli.shared import completion, own_servers, running_jobs, watch
from jetbridge.cli.shared.failures import NOT_FOUND, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import cell, note, print_json, warn
from jetbridge.cli.shared.prompts import confirm
from jetbridge.cli.shared.sentences import refusal
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.client.api import Client
from jetbridge.model.time_limit import format_duration

if TYPE_CHECKING:
    from jetbridge.views.deleted_servers import DeletedServerView
    from jetbridge.views.servers import ServerView


Names = Annotated[
    list[str],
    typer.Argument(metavar="NAME...", help="Servers of your project, or ids.", autocompletion=completion.servers),
]
Forever = Annotated[
    bool, typer.Option("--forever", help="Erase the disk at once, also that of a server that is deleted already.")
]


@dataclass
class _Deletion:
    """What a delete does to one server. ``server`` is None if only its kept disk is left."""

    id: str
    name: str
    server: ServerView | None
    own_disks: list[str]
    lost: list[str] = field(default_factory=list)  # no undelete brings these back
    staying: list[str] = field(default_factory=list)
    kept_seconds: int = 0


@with_service
def delete(
    service: Service,
    names: Names,
    forever: Forever = False,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask.")] = False,
    as_json: Json = False,
) -> None:
    """Delete servers, with all files on their disks.

    It names the data that goes, and asks first. `jetbridge undelete` takes a
    mistake back for a day. To give back the GPU and keep your files, use
    `jetbridge stop`. Deleting a new server that still waits takes it out of
    the queue.

    [bold]Examples[/bold]

      jetbridge delete train

      jetbridge delete try-1 try-2 --forever
    """
    client = service.connect()
    meant = {server["id"]: server for name in names for server in _find(client, name, forever=forever)}
    deletions = [_announce(client, server, forever=forever) for server in meant.values()]
    _ask(deletions, yes=yes)
    if not yes:
        own_servers.require_unchanged(client, [deletion.server for deletion in deletions if deletion.server])
    results = []
    for deletion in deletions:
        results.append(_carry_out(client, deletion, forever=forever))
        if not as_json:
            typer.echo(f"Server {cell(deletion.name)} is deleted.")
    if as_json:
        print_json(results[0] if len(names) == len(results) == 1 else results)


def remove(client: Client, uuid: str, *, forever: bool = False) -> None:
    """Delete a server, and wait until it is gone."""
    try:
        client.servers.delete(uuid, forever=forever)
        server = watch.until_settled(client, uuid, "Still deleting. Ctrl-C does not cancel that.")
    except CliError as error:
        if error.code == NOT_FOUND:
            return
        raise
    raise refusal(f"server {cell(server['name'])} could not be deleted: {server['fault']}", server["sentence"])


def _find(client: Client, name: str, *, forever: bool) -> Sequence[ServerView | DeletedServerView]:
    """Return the server of this name. If there is none, ``forever`` means the deleted ones."""
    deleted = find_deleted(client, name) if forever else []
    try:
        server = own_servers.find(client, name)
    except CliError as error:
        if error.code != NOT_FOUND or not deleted:
            raise
        if not deleted[0]["may_undelete"]:
            whose = f"the deleted server {name} belongs to {deleted[0]['user']}"
            raise CliError(
                cell(f"{whose}. Only its owner or an administrator may erase it. Nothing was deleted")
            ) from None
        return deleted
    _require_allowed(client, server)
    if deleted:
        note(f"this is the present server {cell(name)}. To erase the deleted one, give its ID: {deleted[0]['id']}")
    return [server]


def _require_allowed(client: Client, server: ServerView) -> None:
    """Refuse a colleague's or a locked server before the question, and before any other server is deleted."""
    sentence = None
    with suppress(CliError):  # the access rules of a Keystone credential may forbid this request
        sentence = client.servers.allowed_actions(server["id"])["sentences"].get("delete")
    if sentence and sentence["code"] == "refused.owner":
        owner = f"{server['user']}, in project {server['project']}"
        raise refusal(cell(f"server {server['name']} belongs to {owner}. Nothing was deleted"), sentence)
    if sentence and sentence["code"] == "refused.locked":
        raise refusal(cell(f"server {server['name']} is locked. Nothing was deleted"), sentence)


def _announce(client: Client, server: ServerView | DeletedServerView, *, forever: bool) -> _Deletion:
    """Say which data goes, and whether it can be brought back."""
    subject = cell(f"{server['name']} of {server['user']}, in project {server['project']},")
    if "kept_until" in server:
        watch.tell(f"The disk of the deleted server {subject} will be erased, for good.")
        return _Deletion(server["id"], server["name"], None, ["its kept disk"])
    deletion, reason = _data_of(client, server), None
    if deletion.own_disks and not forever:
        preview = client.servers.preview_delete(server["id"])
        deletion.kept_seconds, reason = preview["kept_seconds"], preview["reason"]
    if deletion.kept_seconds:
        watch.tell(f"Server {subject} will be deleted. This data goes with it:")
        lines = [*deletion.own_disks, *(f"{data}, for good" for data in deletion.lost)]
    elif lines := [*deletion.own_disks, *deletion.lost]:
        watch.tell(f"Server {subject} will be deleted. This data goes with it, for good:")
    else:
        watch.tell(f"Server {subject} will be deleted. It has no data of its own.")
    for line in lines:
        watch.tell(f"  {line}")
    if deletion.kept_seconds:
        period = format_duration(deletion.kept_seconds)
        watch.tell(f"`jetbridge undelete` can bring it back for {period}, unless its host needs the space.")
    elif reason:
        watch.tell(f"There is no way back, because {reason}.")
    if deletion.staying:
        watch.tell(f"This stays: {', '.join(deletion.staying)}.")
    _tell_of_drives(server)
    _name_owners_of_volumes(client, server["id"])
    return deletion


def _ask(deletions: Sequence[_Deletion], *, yes: bool) -> None:
    has_job = running_jobs.announce([deletion.server for deletion in deletions if deletion.server])
    question = "Delete it" if len(deletions) == 1 else f"Delete these {len(deletions)} servers"
    confirm(yes, "nothing was deleted", f"{question}, although a job runs?" if has_job else f"{question}?")


def _carry_out(client: Client, deletion: _Deletion, *, forever: bool) -> dict[str, Any]:
    remove(client, deletion.id, forever=forever)
    kept = find_deleted(client, deletion.id) if deletion.kept_seconds else []
    if deletion.kept_seconds and not kept:
        warn(f"the host could not keep the disk of {cell(deletion.name)}, so it cannot be undeleted")
    return {
        "id": deletion.id,
        "name": deletion.name,
        "deleted": [*deletion.own_disks, *deletion.lost],
        "kept": deletion.staying,
        "undelete_until": kept[0]["kept_until"] if kept else None,
    }


def _tell_of_drives(server: ServerView) -> None:
    if any(device["is_drive"] for device in server["devices"]):
        watch.tell(
            "Only a host's cleaner erases a drive. Without one, it stays with this project until an admin cleans it."
        )


def _name_owners_of_volumes(client: Client, uuid: str) -> None:
    with suppress(CliError):  # the volumes may be in Cinder
        for each in client.volumes.list(uuid):
            if not each["is_own"]:
                watch.tell(cell(f"The volume {each['name'] or each['id']} belongs to {each['user']}."))


def _data_of(client: Client, server: ServerView) -> _Deletion:
    """Describe the data that is deleted with the server, and the data that stays."""
    details = client.servers.details(server["id"])
    flavor, data = details["flavor"], _Deletion(server["id"], server["name"], server, [])
    # A server that failed or was restored may have a disk although it has no time of launch.
    has_disks = server["vm_state"] != "building"
    if has_disks and details["image"]:
        size = f" of {flavor['disk']} GiB" if flavor["disk"] else ""
        data.own_disks.append(f"its disk{size}, with the home folders and everything installed")
    if has_disks and flavor["ephemeral"]:
        data.own_disks.append(f"its scratch disk of {flavor['ephemeral']} GiB")
    data.lost += [f"the data on its drive {each['product_name']}" for each in server["devices"] if each["is_drive"]]
    for volume in details["os-extended-volumes:volumes_attached"]:
        (data.lost if volume["delete_on_termination"] else data.staying).append(_volume(client, volume["id"]))
    return data


def _volume(client: Client, uuid: str) -> str:
    with suppress(CliError):  # the volume may be in an external Cinder
        volume = client.volumes.show(uuid)
        return f"the volume {volume['name'] or uuid} of {volume['size']} GiB"
    return f"the volume {uuid}"
