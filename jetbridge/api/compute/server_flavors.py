"""The action that gives a released server another flavor. Its next start claims the new devices.

The flavor is replaced in the request's transaction. The workflow only updates Placement and the server's note, and the
host grows the disks at the next start. If the host has no space for them, the server moves, and gets the flavor there.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import Any

from fastapi import Response

from jetbridge.api import fields
from jetbridge.api.agents import SOURCE, call_agent, wait_for_end
from jetbridge.api.call import Call
from jetbridge.api.compute import disk_space
from jetbridge.api.compute.action_arguments import parse_argument
from jetbridge.api.compute.fit_check import DoesNotFit, require_fit
from jetbridge.api.compute.server_create import requested_flavor
from jetbridge.api.compute.server_images import check_size
from jetbridge.api.compute.server_requests import FlavorRef
from jetbridge.api.compute.server_workflows import load_for_workflow, next_spec, require_unchanged
from jetbridge.api.compute.servers import admit
from jetbridge.db import claims, compute_nodes, flavors, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid, JetbridgeError, NotFound
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.model.admission import resolve
from jetbridge.model.flavor import Flavor
from jetbridge.model.flavor_change import (
    as_on_disk,
    has_smaller_disk,
    keeping_devices,
    keeping_disk,
    with_disks_of,
    with_size_of,
)
from jetbridge.model.footprint import restored
from jetbridge.model.gpu_flavor import family_of
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.workflow import CHANGE_FLAVOR
from jetbridge.quota import demand
from jetbridge.quota.resources import require
from jetbridge.sentences.prose import closed
from jetbridge.steps import gate, turns, workflows


class ChangeFlavor(fields.Body):
    flavorRef: FlavorRef


def change_flavor(call: Call, server_id: str, argument: Any) -> Response:
    body = parse_argument(ChangeFlavor, "jetbridge:changeFlavor", argument)
    _store(call, *_plan(call, server_id, body.flavorRef))
    return Response(status_code=202)


def adopt_flavor(call: Call, server_id: str, flavor: Flavor) -> None:
    """Give a released server the flavor that it got after the backup. The restored database may lack that flavor."""
    server, held = load_for_workflow(call, server_id, CHANGE_FLAVOR)
    _store(call, server, keeping_devices(next_spec(call, server, held, flavor=flavor), held), may_move=False)


def take_size(call: Call, server_id: str, flavor: Flavor) -> None:
    """Give a released server its own copy of its flavor, with other vCPUs and memory."""
    server, held = load_for_workflow(call, server_id, CHANGE_FLAVOR)
    spec = keeping_devices(next_spec(call, server, held, flavor=with_size_of(server.flavor, flavor)), held)
    _require_eventual_start(call, server, spec)
    _store(call, server, spec, may_move=False)


def _store(call: Call, loaded: Server, spec: RequestSpec, *, may_move: bool = True) -> None:
    def write(conn: Connection) -> Operation:
        assert loaded.compute_node_id is not None
        compute_nodes.lock(conn, loaded.compute_node_id)
        server, *_ = admit(call, conn, loaded.uuid, CHANGE_FLAVOR)
        require_unchanged(server, loaded)
        claim = claims.current(conn, server)
        assert claim is not None
        disk_space.require_space(conn, claim, spec.flavor, f"the disks of flavor {spec.flavor.name}")
        gate.require_request(conn, call.services.quotas, server, spec)
        operation = workflows.begin(conn, call.context, server, CHANGE_FLAVOR)
        claims.resize(conn, replace(claim, spec=spec))
        servers.set_flavor(conn, server.uuid, spec.full_flavor)
        return operation

    operation = disk_space.in_place_or_elsewhere(call, loaded, CHANGE_FLAVOR, spec, write, may_move=may_move)
    if workflows.announce(call.services.bus, call.context, operation, SOURCE) is None:
        wait_for_end(call, operation)  # so that a start can follow at once


def would_accept(call: Call, server_id: str, flavor_id: str) -> bool:
    """Return whether this action could take the place of a refused resize."""
    try:
        server, spec = _plan(call, server_id, flavor_id)
        return disk_space.has_space(call, server, CHANGE_FLAVOR, spec)
    except JetbridgeError:
        return False


def new_flavor(call: Call, server: Server, flavor_id: str, *, may_undo_growth: bool = False) -> Flavor:
    """Return the server's copy of a flavor that the caller may use, and that its disks and image fit.

    With ``may_undo_growth``, a disk counts with the size of its file, which grows only at a released server's next start.
    """
    with call.services.database.read() as conn:
        flavor, generated = requested_flavor(call, conn, flavor_id), flavors.generated_ids(conn)
    if flavor.root_gb == 0 and not server.flavor.volume_backed:
        call.require("os_compute_api:servers:create:zero_disk_flavor")
    old = server.flavor
    if may_undo_growth and has_smaller_disk(flavor, old):
        payload = {"server_uuid": server.uuid, "storage": server.folder, "virtual_sizes": True}
        old = as_on_disk(old, call_agent(call, server, "measure_disks", payload)["virtual_sizes"])
    is_of_same_model = flavor.flavorid in generated and family_of(flavor.name) == family_of(old.name)
    if is_of_same_model or flavor.flavorid == old.flavorid:
        flavor = keeping_disk(flavor, old)
    flavor = with_disks_of(old, flavor)
    require_image_fits(call, server, flavor)
    return flavor


def require_image_fits(call: Call, server: Server, flavor: Flavor) -> None:
    if server.image_ref:
        with suppress(NotFound):
            check_size(flavor, call.services.image_catalog.get(call.context, server.image_ref))


def _plan(call: Call, server_id: str, flavor_id: str) -> tuple[Server, RequestSpec]:
    """Return the server and its new request. Its present flavor is accepted too: that one's keys may have changed."""
    server, held = load_for_workflow(call, server_id, CHANGE_FLAVOR)
    flavor = new_flavor(call, server, flavor_id, may_undo_growth=True)
    spec = keeping_devices(next_spec(call, server, held, flavor=flavor), held)
    _require_same_machine(server.flavor, flavor, held)
    _require_eventual_start(call, server, spec)
    return server, spec


def _require_same_machine(old: Flavor, new: Flavor, spec: RequestSpec) -> None:
    """The guest keeps its machine type and its UEFI variables, and would lose the secrets in its TPM."""
    before, after = (stored_settings(each, spec.image_properties) for each in (old, new))
    has_tpm = bool(before.text("hw:tpm_version"))
    changed = {
        "hw:machine_type": before.i440fx != after.i440fx,
        "os:secure_boot": before.text("os:secure_boot", "disabled") != after.text("os:secure_boot", "disabled"),
        "hw:tpm_version": has_tpm and before.text("hw:tpm_version") != after.text("hw:tpm_version"),
    }
    for key in (key for key, differs in changed.items() if differs):
        raise Invalid(
            f"Flavor {new.name} has {key}={after.text(key)!r}, but the server has {before.text(key)!r} and keeps its"
            " firmware state. Choose a flavor with the same value."
        )


def _require_eventual_start(call: Call, server: Server, spec: RequestSpec) -> None:
    """Refuse a flavor that could never start. One whose devices or quota are only in use is accepted."""
    with call.services.database.read() as conn:
        now = turns.start_spec(conn, server, call.services.settings)
        headroom = call.services.quotas.headroom(conn, server.project_id, server.user_id)
    start = replace(restored(spec), home=now.home, force_host=now.force_host)
    require([replace(each, used=0) for each in headroom.allowances], demand.of_server(start, headroom.kinds))
    # The scheduler refuses a request that may wait only if it fits no empty host.
    try:
        require_fit(call, server, resolve("start", server), start, may_wait=True)
    except DoesNotFit as error:
        refused = f"Server {server.uuid} could never start with flavor {start.flavor.name}."
        conflict = Conflict(f"{refused} {closed(error.misfit.verdict)}")
        conflict.sentence = error.sentence
        raise conflict from error
