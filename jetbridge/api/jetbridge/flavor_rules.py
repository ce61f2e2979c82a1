"""/jetbridge/v1/flavors/KEY/rules: sets a flavor's wait, time limit and idle limit, also for its existing servers."""

from __future__ import annotations

import logging
from collections.abc import Sequence
from functools import partial
from typing import Literal

from fastapi import APIRouter
from pydantic import StrictBool

from jetbridge import limits
from jetbridge.api.agents import SOURCE
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.extra_specs import check_extra_specs
from jetbridge.api.fields import Body, Line
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.names import Names, NamesOf
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import flavors, mobility, servers
from jetbridge.db import turn_rules as stored_rules
from jetbridge.db.connection import Connection
from jetbridge.db.server_filter import ServerFilter
from jetbridge.errors import NotFound
from jetbridge.extra_specs.combinations import check_limits
from jetbridge.model.eviction import shelves_at_limit
from jetbridge.model.flavor import Flavor
from jetbridge.model.gpu_flavor import larger_names
from jetbridge.model.server import Server
from jetbridge.model.time_limit import admins_limit, format_duration
from jetbridge.model.turn_rules import (
    RULES,
    Exemption,
    PendingRules,
    changes_running_limit,
    keys_of,
    own_rules,
    values_of,
    with_values,
)
from jetbridge.quota import objects
from jetbridge.steps import joint_notices, turn_rules, workflows
from jetbridge.views.flavors import FlavorRulesChange, KeptRule, ServerRules, TurnRules

logger = logging.getLogger(__name__)

_SPECS = "os_compute_api:os-flavor-extra-specs"
_RELEASE_INSTEAD = "`jetbridge deadline {uuid} --limit DURATION` releases it instead."
_LIMIT_NOW = (
    "It holds its devices without a time limit until its next start. `jetbridge deadline {uuid} --limit {limit}` stops"
    " it {limit} from now, and stays as its own limit."
)
_EXEMPTIONS = {
    Exemption.OWN_LIMIT: "It keeps the time limit that an admin has set for it.",
    Exemption.EPHEMERAL_DISK: f"It does not get the time limit: shelving would delete its ephemeral disk. {_RELEASE_INSTEAD}",
    Exemption.NO_REPORTER: "It does not get the idle limit: it was built without the load reporter.",
}

_Values = dict[str, str | None]

router = APIRouter(prefix=PREFIX)


class Rules(Body):
    wait: Line | None = None
    time_limit: Line | None = None
    idle_limit: Line | None = None
    existing: StrictBool = False
    dry_run: StrictBool = False


@router.patch(
    "/flavors/{key}/rules",
    dependencies=[needs(f"{_SPECS}:create"), needs(f"{_SPECS}:delete")],
    **returns(FlavorRulesChange),
)
def change(key: Line, body: Rules, call: ComputeCall, names: NamesOf) -> FlavorRulesChange:
    """Set the ``wait``, ``time_limit`` or ``idle_limit`` of a flavor, given by name or id. Null removes a rule.

    The change also reaches its ``larger`` flavors, which are named NAME.x2, NAME.x4 and NAME.x8. A rule in
    which one of them already differs is ``kept``.
    With ``existing``, its ``servers`` get the flavor's rules from their next start. Each is listed with its resulting
    ``rules``, the ``present_rules`` that last until then, what happens ``at_deadline``, and its ``exemptions``.
    Otherwise ``differing`` counts the servers whose limits stay unlike the flavor's. ``dry_run`` changes nothing.
    """
    if body.existing:
        call.require("jetbridge:servers:time_limit")
    values = {rule: getattr(body, rule) for rule in RULES if rule in body.model_fields_set}

    def work(conn: Connection) -> tuple[FlavorRulesChange, list[str]]:
        named, *larger = _find_with_larger(conn, key)
        reached, kept = _reach(named, larger, values)
        view: FlavorRulesChange = {
            "flavor": {"id": named.flavorid, "name": named.name},
            "rules": values_of(with_values(named, values)),
            "larger": [flavor.name for flavor, _ in reached[1:]],
            "kept": kept,
            "servers": [],
            "differing": 0,
        }
        without_gpus, changed = [], []
        for before, shared in reached:
            flavor = _checked(call, before, with_values(before, shared))
            found = servers.find(conn, ServerFilter(flavorid=flavor.flavorid))
            if not body.dry_run:
                changed += _store(conn, before, flavor, found if body.existing else ())
            if body.existing:
                view["servers"] += [_server_view(conn, names, each, keys_of(flavor)) for each in found]
                without_gpus += [each.uuid for each in found if not turn_rules.holds_gpus(each)]
            else:
                view["differing"] += sum(_differs(conn, each, flavor) for each in found)
        joint_notices.rules_changed(conn, call.context, named, changed)
        return view, without_gpus

    database = call.services.database
    if body.dry_run:
        with database.read() as conn:
            return work(conn)[0]
    view, without_gpus = database.write(work)
    logger.info("User %a set the rules of flavor %a to %a", call.context.user, key, view["rules"])
    for uuid in without_gpus:  # after a crash, the others get their rules when they next ask to start
        if operation := database.write(partial(turn_rules.take_without_gpus, server_uuid=uuid)):
            workflows.announce(call.services.bus, call.context, operation, SOURCE)
    return view


def _find_with_larger(conn: Connection, key: str) -> list[Flavor]:
    known = flavors.find(conn, is_public=None)
    matches = [each for each in known if each.flavorid == key] or [each for each in known if each.name == key]
    if not matches:
        raise NotFound(f"Flavor {key!r} could not be found. `openstack flavor list --all` shows the flavors.")
    return [matches[0], *(each for name in larger_names(matches[0].name) for each in known if each.name == name)]


def _reach(
    named: Flavor, larger: Sequence[Flavor], values: _Values
) -> tuple[list[tuple[Flavor, _Values]], list[KeptRule]]:
    """Return each flavor that gets a part of the change, with that part, and the rules that larger flavors keep."""
    reached = [(named, values)]
    kept: list[KeptRule] = []
    for flavor in larger:
        own = own_rules(flavor, named, values)
        kept += [{"flavor": flavor.name, "rule": rule, "value": value} for rule, value in own.items()]
        shared = {rule: value for rule, value in values.items() if rule not in own}
        if shared or not own:
            reached.append((flavor, shared))
    return reached, kept


def _checked(call: Call, before: Flavor, after: Flavor) -> Flavor:
    """Raise unless servers can be created with the new rules."""
    check_extra_specs(limits.EXTRA_SPECS.check(keys_of(after)), call.version)
    check_limits(after)
    objects.FLAVOR_PROPERTIES.admit_growth(call.services.settings, before.extra_specs, after.extra_specs)
    return after


def _store(
    conn: Connection, before: Flavor, after: Flavor, existing: Sequence[Server]
) -> list[tuple[Server, joint_notices.Limits]]:
    """Store the rules, and return the servers whose limits change."""
    keys = keys_of(after)
    for removed in keys_of(before).keys() - keys.keys():
        flavors.delete_extra_spec(conn, after.flavorid, removed)
    flavors.set_extra_specs(conn, after.flavorid, keys)
    changed = []
    for server in existing:
        if _differs(conn, server, after):
            rules = _rules_of(server, turn_rules.effect(conn, server, keys)[0])
            changed.append((server, (rules["time_limit"], rules["idle_limit"])))
        own = keys_of(server.flavor)
        stored_rules.set_pending(conn, server.uuid, None if own == keys else PendingRules(after.flavorid, own, keys))
    return changed


def _rules_of(server: Server, flavor: Flavor) -> TurnRules:
    limit = admins_limit(flavor, server.time_limit_seconds)
    return values_of(flavor) | {"time_limit": format_duration(limit) if limit else None}


def _differs(conn: Connection, server: Server, flavor: Flavor) -> bool:
    """Return whether ``existing`` would change a limit of the server. The flavor's wait reaches it anyway."""
    pending = stored_rules.pending(conn, server.uuid)
    coming = pending.keys if pending and pending.is_for(server.flavor) else keys_of(server.flavor)
    present, wanted = (values_of(turn_rules.effect(conn, server, keys)[0]) for keys in (coming, keys_of(flavor)))
    return present["time_limit"] != wanted["time_limit"] or present["idle_limit"] != wanted["idle_limit"]


def _server_view(conn: Connection, names: Names, server: Server, keys: dict[str, str]) -> ServerRules:
    flavor, exemptions = turn_rules.effect(conn, server, keys)
    rules = _rules_of(server, flavor)
    present = _rules_of(server, server.flavor) if turn_rules.holds_gpus(server) else rules
    limit = rules["time_limit"]
    notes = [_EXEMPTIONS[each].format(uuid=server.uuid) for each in exemptions]
    keeps_deadline = turn_rules.holds_gpus(server) and changes_running_limit(server, flavor)
    if keeps_deadline:
        notes.append("Its present deadline stays. The new rules begin when it next claims its devices.")
    if limit and not present["time_limit"]:
        notes.append(_LIMIT_NOW.format(uuid=server.uuid, limit=limit))
    shelves = shelves_at_limit(server) and not mobility.host_data(conn, server, last_known=True)
    ending: Literal["released", "shelved"] = "shelved" if shelves else "released"
    return {
        "id": server.uuid,
        "name": server.display_name,
        "project": names.projects.get(server.project_id, server.project_id),
        "rules": rules,
        "present_rules": present | {"wait": rules["wait"]},
        "at_deadline": ending if limit else None,
        "keeps_present_deadline": keeps_deadline,
        "exemptions": [each.value for each in exemptions],
        "notes": notes,
    }
