"""The actions that move a server or change its resources: resize, migrate, evacuate, shelve and unshelve."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import Any, Literal

from fastapi import Response
from pydantic import Field, StrictBool

from jetbridge.api import fields
from jetbridge.api.agents import SOURCE
from jetbridge.api.call import Call
from jetbridge.api.compute import server_flavors
from jetbridge.api.compute.action_arguments import parse_argument, parse_optional
from jetbridge.api.compute.fit_check import DoesNotFit
from jetbridge.api.compute.server_requests import FlavorRef
from jetbridge.api.compute.server_turns import take_pending_rules
from jetbridge.api.compute.server_workflows import begin, check_claim, load_for_workflow, next_spec, start
from jetbridge.api.compute.servers import admit, find
from jetbridge.api.compute.zones import require_zone
from jetbridge.api.microversions import check_request
from jetbridge.db import compute_nodes, servers, time_limits
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, HostNotFound, Invalid
from jetbridge.model.admission import DESTROY_RULE
from jetbridge.model.flavor import Flavor
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server, VmState
from jetbridge.model.time_limit import has_limit, stated_seconds
from jetbridge.model.workflow import Update, storing
from jetbridge.policy.engine import allowed
from jetbridge.steps import gate, waiting, workflows

STOPPED_AFTER_EVACUATION_SINCE = 95


class Resize(fields.Body):
    flavorRef: FlavorRef
    disk_config: Literal["AUTO", "MANUAL"] | None = Field(None, alias="OS-DCF:diskConfig")


class Migrate(fields.Body):
    host: fields.HostName | None = None


class Unshelve(Migrate):
    availability_zone: fields.Line | None = None


class UnshelveAndWait(fields.Body):
    wait: fields.Line | None = None
    wait_if_overtaken: StrictBool = False
    duration: fields.Line | None = None


class Evacuate(Migrate):
    """``force`` is refused: it would skip the scheduler, which chooses the devices."""

    onSharedStorage: bool = False
    force: Literal[False] = False


def resize(call: Call, server_id: str, argument: Any) -> Response:
    body = parse_argument(Resize, "resize", argument)
    server, spec = load_for_workflow(call, server_id, "resize")
    new = server_flavors.new_flavor(call, server, body.flavorRef)
    if new.flavorid == server.flavor.flavorid:
        raise Invalid(
            f"When resizing, instances must change flavor: server {server.uuid} has flavor {new.name} already."
        )
    _require_time_left(call, server, new)
    services, spec = call.services, next_spec(call, server, spec, flavor=new)
    keeps_reservations = partial(gate.require_request, quotas=services.quotas, server=server, spec=spec)
    gate.check(services.database, services.bus, call.context, "resize", keeps_reservations)
    try:
        response = start(call, server, "resize", spec, _as_permitted(call, server))
    except DoesNotFit as error:
        if server_flavors.would_accept(call, server.uuid, new.flavorid):
            raise DoesNotFit(replace(error.misfit, flavor_in_place=new.flavorid)) from None
        raise
    if mode := body.disk_config:
        call.services.database.write(lambda conn: servers.update(conn, server.uuid, auto_disk_config=mode == "AUTO"))
    return response


def _as_permitted(call: Call, server: Server) -> Update:
    """Only its host knows what was added to a running guest by hand, so it checks a colleague's request again."""
    return storing(keeps_host_data=not allowed(call.context, DESTROY_RULE, server.project_id, server.user_id))


def _require_time_left(call: Call, server: Server, flavor: Flavor) -> None:
    """Raise ``Conflict`` if the server would be evicted right after the resize."""
    with call.services.database.read() as conn:
        timer = time_limits.of_server(conn, server) if has_limit(server) else None
    if timer is not None and timer.has_ended(flavor, utcnow()):
        raise Conflict(
            f"Instance {server.uuid} has run longer than the time limit of flavor {flavor.name}."
            " A new period begins with `jetbridge stop` and `jetbridge start`."
        )


def migrate(call: Call, server_id: str, argument: Any) -> Response:
    body = parse_optional(Migrate, "migrate", argument)
    check_request("migrate", body.model_fields_set, call.version)
    if body.host is not None:
        call.require("os_compute_api:os-migrate-server:migrate:host")
    server, spec = load_for_workflow(call, server_id, "migrate")
    spec = next_spec(call, server, spec, host=_destination(call, server, body.host))
    return start(call, server, "migrate", spec, _as_permitted(call, server))


def evacuate(call: Call, server_id: str, argument: Any) -> Response:
    body = parse_argument(Evacuate, "evacuate", argument)
    check_request("evacuate", body.model_fields_set, call.version)
    server, spec = load_for_workflow(call, server_id, "evacuate")
    spec = next_spec(call, server, spec, host=_destination(call, server, body.host))
    start_guest = server.vm_state not in (VmState.STOPPED, VmState.RESCUED) and not call.at_least(
        STOPPED_AFTER_EVACUATION_SINCE
    )
    start(
        call,
        server,
        "evacuate",
        spec,
        update=storing(start_guest=start_guest, needs_shared_storage=body.onSharedStorage),
    )
    return Response(status_code=200)


def confirm(call: Call, server_id: str, argument: Any) -> Response:
    _confirm_or_revert(call, server_id, "confirm")
    return Response(status_code=204)


def revert(call: Call, server_id: str, argument: Any) -> Response:
    _confirm_or_revert(call, server_id, "revert")
    return Response(status_code=202)


def _confirm_or_revert(call: Call, server_id: str, name: str) -> None:
    def write(conn: Connection) -> Operation:
        server, action, _ = admit(call, conn, server_id, name)
        assert action.transition is not None
        operation = workflows.proceed(conn, call.context, server, action.transition)
        return workflows.skip_blocked_steps(conn, operation, call.services.settings.service_down_time)

    workflows.announce(call.services.bus, call.context, call.services.database.write(write), SOURCE)


def shelve(call: Call, server_id: str, argument: Any) -> Response:
    server = find(call, server_id)
    return start(call, server, "shelve", update=_as_permitted(call, server))


def shelve_offload(call: Call, server_id: str, argument: Any) -> Response:
    server = find(call, server_id)
    raise Conflict(
        f"Cannot 'shelveOffload' instance {server.uuid} in vm_state {server.vm_state}: shelve always offloads at once."
    )


def unshelve(call: Call, server_id: str, argument: Any) -> Response:
    body = parse_optional(Unshelve, "unshelve", argument)
    check_request("unshelve", body.model_fields_set, call.version)
    if body.host is not None:
        call.require("os_compute_api:os-shelve:unshelve_to_host")
    return _unshelve(call, server_id, body)


def unshelve_and_wait(call: Call, server_id: str, argument: Any) -> Response:
    body = parse_argument(UnshelveAndWait, "jetbridge:unshelve", argument)
    return _unshelve(
        call, server_id, Unshelve.model_validate({}), body.wait, body.duration, wait_if_overtaken=body.wait_if_overtaken
    )


def _unshelve(
    call: Call,
    server_id: str,
    body: Unshelve,
    wait: str | None = None,
    duration: str | None = None,
    *,
    wait_if_overtaken: bool = False,
) -> Response:
    take_pending_rules(call, server_id, "unshelve", wait, duration)
    server, spec = load_for_workflow(call, server_id, "unshelve")
    stated = stated_seconds(duration, server.flavor, server.time_limit_seconds)
    if "availability_zone" in body.model_fields_set:
        spec = replace(spec, availability_zone=body.availability_zone)
    with call.services.database.read() as conn:
        if spec.availability_zone is not None:
            require_zone(conn, spec.availability_zone, body.host)
        seconds = waiting.granted_seconds(conn, server.flavor, wait, call.services.settings)
    spec = next_spec(call, server, spec, host=_destination(call, server, body.host))
    if wait_if_overtaken and wait is None:
        check_claim(call, server, "unshelve", replace(spec, stated_seconds=stated))
        with call.services.database.read() as conn:
            seconds = waiting.longest_seconds(conn, server.flavor, call.services.settings)
    begin(call, server, "unshelve", spec, update=storing(wait_seconds=seconds), stated_seconds=stated)
    return Response(status_code=202)


def _destination(call: Call, server: Server, host: str | None) -> str | None:
    if host is None:
        return None
    if host == server.host:
        raise Invalid(f"Instance {server.uuid} is on host {host} already. Name another host, or none.")
    try:
        with call.services.database.read() as conn:
            return compute_nodes.of_host(conn, host).host
    except HostNotFound as error:
        raise Invalid(error.message) from None
