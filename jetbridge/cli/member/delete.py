"""jetbridge delete."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared import own_servers, running_jobs, watch
from jetbridge.cli.shared.failures import NOT_FOUND, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import cell, print_json
from jetbridge.cli.shared.prompts import confirm
from jetbridge.cli.shared.sentences import refusal
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.client.api import Client

if TYPE_CHECKING:
    from jetbridge.views.servers import ServerView


@with_service
def delete(
    service: Service,
    name: own_servers.Name,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask.")] = False,
    as_json: Json = False,
) -> None:
    """Delete a server, with all files on its disk.

    It names the data that goes, and asks first. To give back the GPU and keep
    your files, use `jetbridge stop`. Deleting a new server that still waits
    takes it out of the queue.

    [bold]Examples[/bold]

      jetbridge delete train
    """
    client = service.connect()
    server = own_servers.find(client, name)
    deleted, kept = _data_of(client, server)
    subject = f"Server {cell(server['name'])} of {cell(server['user'])}, in project {cell(server['project'])},"
    if deleted:
        watch.tell(f"{subject} will be deleted. This data goes with it, for good:")
    else:
        watch.tell(f"{subject} will be deleted. It has no data of its own.")
    for each in deleted:
        watch.tell(f"  {each}")
    if kept:
        watch.tell(f"This stays: {', '.join(kept)}.")
    _name_owners_of_volumes(client, server["id"])
    question = "Delete it, although a job runs?" if running_jobs.announce([server]) else "Delete it?"
    confirm(yes, "nothing was deleted", question)
    remove(client, server["id"])
    if as_json:
        print_json({"id": server["id"], "name": server["name"], "deleted": deleted, "kept": kept})
    else:
        typer.echo(f"Server {cell(server['name'])} is deleted.")


def remove(client: Client, uuid: str) -> None:
    """Delete a server, and wait until it is gone."""
    try:
        client.servers.delete(uuid)
        server = watch.until_settled(client, uuid, "Still deleting. Ctrl-C does not cancel that.")
    except CliError as error:
        if error.code == NOT_FOUND:
            return
        raise
    raise refusal(f"server {cell(server['name'])} could not be deleted: {server['fault']}", server["sentence"])


def _name_owners_of_volumes(client: Client, uuid: str) -> None:
    with suppress(CliError):  # the volumes may be in Cinder
        for each in client.volumes.list(uuid):
            if not each["is_own"]:
                watch.tell(cell(f"The volume {each['name'] or each['id']} belongs to {each['user']}."))


def _data_of(client: Client, server: ServerView) -> tuple[list[str], list[str]]:
    """Describe the data that is deleted with the server, and the data that stays."""
    details = client.servers.details(server["id"])
    flavor = details["flavor"]
    deleted: list[str] = []
    kept: list[str] = []
    # A server that failed or was restored may have a disk although it has no time of launch.
    has_disks = server["vm_state"] != "building"
    if has_disks and details["image"]:
        size = f" of {flavor['disk']} GiB" if flavor["disk"] else ""
        deleted.append(f"its disk{size}, with the home folders and everything installed")
    if has_disks and flavor["ephemeral"]:
        deleted.append(f"its scratch disk of {flavor['ephemeral']} GiB")
    deleted += [f"the data on its drive {each['product_name']}" for each in server["devices"] if each["is_drive"]]
    for volume in details["os-extended-volumes:volumes_attached"]:
        (deleted if volume["delete_on_termination"] else kept).append(_volume(client, volume["id"]))
    return deleted, kept


def _volume(client: Client, uuid: str) -> str:
    with suppress(CliError):  # the volume may be in an external Cinder
        volume = client.volumes.show(uuid)
        return f"the volume {volume['name'] or uuid} of {volume['size']} GiB"
    return f"the volume {uuid}"
