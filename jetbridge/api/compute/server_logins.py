"""The actions that offer a new SSH key or password to an existing guest."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated, Any

from fastapi import Response
from pydantic import StrictBool, StringConstraints

from jetbridge import limits
from jetbridge.api import fields
from jetbridge.api.call import Call
from jetbridge.api.compute.action_arguments import parse_argument
from jetbridge.api.compute.keypairs import fingerprint
from jetbridge.api.compute.server_create import requested_keypair
from jetbridge.api.compute.servers import admit
from jetbridge.db import actions, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.identity.users import hash_password
from jetbridge.model.guests.login_offer import KeyPair, describe, next_offer, rescue_advice
from jetbridge.model.image import Image
from jetbridge.model.server import Server
from jetbridge.model.workflow import ACTIONS
from jetbridge.sentences.message import own
from jetbridge.steps import notice_events


class ChosenKey(fields.Body):
    """One of the caller's key pairs, or the line of a .pub file."""

    key_name: fields.Text | None = None
    public_key: Annotated[fields.Text, StringConstraints(max_length=limits.OFFERED_KEY.maximum)] | None = None

    def key(self, call: Call) -> KeyPair | None:
        if self.public_key is None:
            return requested_keypair(call, self.key_name)
        if self.key_name is not None:
            raise Invalid("Both key_name and public_key are given. Leave one out.")
        line = self.public_key.strip()
        digest = fingerprint(line)
        if not line.isprintable():
            raise Invalid("public_key has more than one line, or a control character. Send the line of a .pub file.")
        return {"name": f"key-{digest.replace(':', '')[:8]}", "public_key": line, "type": "ssh", "fingerprint": digest}


class Rekey(ChosenKey):
    replace: StrictBool = False
    adminPass: fields.Text | None = None


class ChangePassword(fields.Body):
    adminPass: fields.Text


def rekey(call: Call, server_id: str, argument: Any) -> Response:
    body: Rekey = parse_argument(Rekey, "jetbridge:rekey", argument)
    key = body.key(call)
    if key is None and (body.replace or body.adminPass is None):
        raise Invalid("Give key_name or public_key" + (" with replace." if body.replace else ", or adminPass."))
    if body.adminPass is not None:
        call.require(str(ACTIONS["change-password"].needs.rule))
    return _offer(call, server_id, "rekey", key, body.adminPass, replace_keys=body.replace)


def change_password(call: Call, server_id: str, argument: Any) -> Response:
    password = parse_argument(ChangePassword, "changePassword", argument).adminPass
    return _offer(call, server_id, "change-password", None, password)


def _offer(
    call: Call, server_id: str, name: str, key: KeyPair | None, password: str | None, *, replace_keys: bool = False
) -> Response:
    context, password_hash = call.context, None if password is None else hash_password(password)

    def write(conn: Connection) -> None:
        server, action, _ = admit(call, conn, server_id, name)
        assert action.transition is not None
        uuid, request_id = server.uuid, context.request_id
        offer = next_offer(
            request_id,
            server.login_offer,
            servers.keypair(conn, uuid),
            key=key,
            replace_keys=replace_keys,
            password_hash=password_hash,
        )
        servers.set_login_offer(conn, uuid, offer)
        notice_events.record_action(conn, context, server, action.transition.name)
        actions.set_message(conn, uuid, request_id, own(describe(offer, uuid)))

    call.services.database.write(write)
    return Response(status_code=202)


def rebuild_changes(call: Call, server: Server, image: Image, changes: Mapping[str, Any]) -> dict[str, Any]:
    """Return the further fields that a rebuild with these ``changes`` exchanges.

    A snapshot of the server has its instance ID, so cloud-init ignores the key. It is offered as well.
    """
    lacks_hook = server.lacks_login_hook and image.properties.get("instance_uuid") == server.uuid
    more: dict[str, Any] = {"lacks_login_hook": lacks_hook}
    with call.services.database.read() as conn:
        present = servers.keypair(conn, server.uuid)
    key = changes.get("keypair", present)
    if lacks_hook and key != present:
        raise Conflict(
            f"The guest in snapshot {image.id} first booted under an earlier release, so it would keep its old key."
            f" Rebuild without key_name. {rescue_advice(server.uuid)}"
        )
    # With an earlier offer, the snapshot may predate the server's present key.
    is_new = key != present or (server.login_offer is not None and "keypair" in changes)
    if is_new and not stored_settings(server.flavor, image.properties).windows:
        offer = next_offer(call.context.request_id, server.login_offer, present, key=key, replace_keys=True)
        more["login_offer"] = offer.to_json()
    return more
