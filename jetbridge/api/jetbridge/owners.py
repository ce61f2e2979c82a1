"""Routes that give a server to another member of its project."""

from __future__ import annotations

from dataclasses import replace

from fastapi import APIRouter

from jetbridge.api import fields, policy
from jetbridge.api.agents import run_and_wait
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.servers import admit
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.results import returns
from jetbridge.db import compute_nodes
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Forbidden, Invalid
from jetbridge.identity.users import Principal
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server
from jetbridge.model.workflow import GIVE
from jetbridge.policy import engine as policy_engine
from jetbridge.reasons import some
from jetbridge.steps import owners, workflows
from jetbridge.views.servers import OwnerList, OwnerResult, OwnerView

router = APIRouter(prefix=f"{PREFIX}/servers")

_RULE = "jetbridge:servers:give"


class NewOwner(fields.Body):
    user: fields.Name


@router.get("/{key}/possible-owners", dependencies=[policy.needs(_RULE)], **returns(OwnerList))
def possible_owners(key: str, call: ComputeCall) -> OwnerList:
    """List the ``users`` to whom a server can be given: those who may create servers in its project."""
    return {"users": [_view(each) for each in _members(call, _find(call, key).project_id)]}


@router.put("/{key}/owner", dependencies=[policy.needs(_RULE)], **returns(OwnerResult))
def give(key: str, body: NewOwner, call: ComputeCall) -> OwnerResult:
    """Give a server to a member of its project, by name or ID. Its guest keeps running, and keeps its keys.

    From now on it counts in the new owner's quota and usage. A server that waits or has a job is refused.
    """
    found = _find(call, key)
    owner = _member(call, found.project_id, body.user)

    def write(conn: Connection) -> Operation | None:
        if found.compute_node_id is not None:
            compute_nodes.lock(conn, found.compute_node_id)  # for the history of its devices
        server, *_ = admit(call, conn, found.uuid, GIVE)
        if server.compute_node_id != found.compute_node_id:
            raise Conflict(f"Instance {server.uuid} was moved by another request. Retry.")
        if server.user_id == owner.user_id:
            return None
        call.services.quotas.admit_owner(conn, server, owner.user_id, owner.user_name)
        given = owners.change(conn, server, owner.user_id)
        owners.announce(conn, call.context, given, owner.user_name, server.user_id)
        return workflows.begin(conn, call.context, given, GIVE)

    if operation := call.services.database.write(write):
        run_and_wait(call, operation, may_fail=True)  # only the disk's note would be outdated
    return {"owner": _view(owner)}


def _find(call: Call, key: str) -> Server:
    server = find_server(call.services, call.context, key)
    try:
        call.require_owner(server.project_id, server.user_id)
    except Forbidden as error:
        members = call.authenticator.member_ids(server.project_id)
        owner = call.authenticator.user_name(server.user_id) if members is None or server.user_id in members else None
        remedy = f"Ask its owner, {owner}, or an administrator" if owner else "Ask an administrator"
        raise Forbidden(f"Server {server.display_name} is not yours to give. {remedy}. {error.message}") from None
    return server


def _members(call: Call, project_id: str) -> list[Principal]:
    def may_own(user: Principal) -> bool:
        context = replace(user.context(""), policy=call.context.policy)
        return user.project_id == project_id and policy_engine.allowed(context, "os_compute_api:servers:create")

    keystone = call.authenticator.keystone
    users = keystone.members(project_id) if keystone else call.authenticator.principals()
    return sorted(filter(may_own, users), key=lambda each: each.user_name)


def _member(call: Call, project_id: str, key: str) -> Principal:
    """A user of another project gets the same error as one who does not exist."""
    members = _members(call, project_id)
    found = [each for each in members if each.user_id == key] or [each for each in members if each.user_name == key]
    if not found:
        names = [each.user_name for each in members]
        remedy = f"Use one of: {some(names, 20)}" if names else "Add a member to it first"
        raise Invalid(f"User {key!r} is not a member of the server's project. {remedy}.")
    if len(found) > 1:  # in several of Keystone's domains
        raise Invalid(f"Several members are named {key!r}. Use an ID: {some([each.user_id for each in found])}.")
    keystone = call.authenticator.keystone
    if keystone and not keystone.roles_by_project(found[0].user_id):
        raise Invalid(f"User {key!r} is disabled. Choose another member.")
    return found[0]


def _view(user: Principal) -> OwnerView:
    return {"id": user.user_id, "name": user.user_name}
