"""Finds servers in the caller's own project. The routes under /jetbridge/v1 show an admin those of every project."""

from __future__ import annotations

import re
import shlex
import sys
from typing import TYPE_CHECKING, Annotated, Any
from urllib.parse import quote

import typer

from jetbridge.cli.shared import completion
from jetbridge.cli.shared.failures import FAILURE, NOT_FOUND, CliError
from jetbridge.cli.shared.output import cell
from jetbridge.cli.shared.sentences import local_time
from jetbridge.reasons import some

if TYPE_CHECKING:
    from jetbridge.client.api import Client

Name = Annotated[
    str, typer.Argument(metavar="NAME", help="A server of your project, or an id.", autocompletion=completion.servers)
]

SERVERS = "/compute/v2.1/servers"
VERSION = "2.47"
"""From this microversion on, a server shows its own copy of its flavor."""
_ID = re.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


def show(client: Client, key: str) -> Any:
    return client.get(f"/jetbridge/v1/servers/{quote(key, safe='')}")["server"]


def details(client: Client, uuid: str) -> Any:
    """Return the Compute API's view of a server."""
    return client.send("GET", f"{SERVERS}/{uuid}", {}, None, {"OpenStack-API-Version": f"compute {VERSION}"})["server"]


def ids_named(client: Client, name: str) -> list[str]:
    """Return the ids of the project's servers that have this name, oldest first."""
    found = client.get(SERVERS, name=f"^{re.escape(name)}$")["servers"]  # this filter ignores case
    return [each["id"] for each in reversed(found) if each["name"] == name]


def find(client: Client, key: str) -> Any:
    """Return the view of the server that has this id, or of the project's server that has this name."""
    if _ID.fullmatch(key) and (server := client.get_or_none(f"/jetbridge/v1/servers/{key}", "server")):
        return server
    ids = ids_named(client, key)
    if len(ids) > 1:
        raise CliError(f"{len(ids)} servers are named {key!r}: use one of the ids {', '.join(ids)}")
    if not ids:
        raise CliError(f"server {cell(key)} could not be found in your project. See `jetbridge list`", NOT_FOUND)
    return show(client, ids[0])


def preferring_own(client: Client, key: str) -> str:
    """Return the id of the project's server of this name, or else ``key``, which may name any server that an admin sees."""
    try:
        ids = [] if _ID.fullmatch(key) else ids_named(client, key)
    except CliError as error:
        if error.code != FAILURE:
            raise
        return key  # an application credential's access rules may forbid the list
    return ids[0] if len(ids) == 1 else key


def listed(client: Client) -> list[Any]:
    """Return the views of the project's servers."""
    any_own = {each["id"] for each in client.get(SERVERS, limit="1")["servers"]}
    visible = client.get("/jetbridge/v1/servers")["servers"] if any_own else []
    project = next((each["project_id"] for each in visible if each["id"] in any_own), None)
    return [each for each in visible if each["project_id"] == project]


def holders_advice(client: Client, sentence: Any) -> str:
    """Name the project's running servers that have the busy GPU. Their owner might otherwise wait for them for ever."""
    gpu = sentence["fields"].get("gpu") if sentence and sentence["code"] == "busy.gpu" else None
    running = [each for each in listed(client) if each["vm_state"] == "active"] if gpu else []
    holders = [f"{each['name']} ({each['user']})" for each in running if gpu in _gpu_names(each)]
    if not holders:
        return ""
    return cell(f"In your project, the {gpu} is used by {some(holders)}. `jetbridge stop NAME` gives one back.")


def deadline_remark(client: Client, uuid: str) -> str:
    deadline = stop_time(client.get(f"/jetbridge/v1/servers/{uuid}/deadline"))
    return f"It will be stopped at {local_time(deadline)}, and keeps its disk." if deadline else ""


def command_for(verb: str, key: str) -> str:
    """Return a command for a server, as the user can paste it."""
    return f"jetbridge {verb} {shlex.quote(cell(key))}"


def stop_time(limit: Any) -> str | None:
    """Return when a server's time limit or reservation ends. ``limit`` is the view of its deadline."""
    return min(filter(None, (limit["deadline"], limit["reservation_end"])), default=None)


def table_time(timestamp: str | None) -> str | None:
    """Format a time as `jetbridge list` does on a terminal. A program that reads the table gets ISO 8601."""
    return local_time(timestamp) if timestamp and sys.stdout.isatty() else timestamp


def gpus_of(server: Any) -> str:
    """Name the GPUs that a server holds, as in "2 x Tesla T4". The text is empty if it holds none."""
    names = _gpu_names(server)
    counts = {name: names.count(name) for name in names}
    return ", ".join(name if count == 1 else f"{count} x {name}" for name, count in counts.items())


def _gpu_names(server: Any) -> list[str]:
    return [each["product_name"] for each in (server.get("gpu_state") or {}).get("gpus", ())]
