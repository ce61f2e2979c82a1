"""Security groups and their rules in the embedded Network API."""

from __future__ import annotations

from functools import partial
from typing import Annotated, Any

from fastapi import APIRouter, Request, Response
from pydantic import BeforeValidator

from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.fields import Body, Description, Line, Whole
from jetbridge.api.network.listing import ListQuery, ListQueryOf, reduced
from jetbridge.api.network.requests import Bulk, Owned, created, one_or_many, unsupported, write
from jetbridge.api.network.views import View, group_views, rule_view
from jetbridge.api.policy import needs
from jetbridge.api.services import ApiServices
from jetbridge.db import security_groups as rows
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid, NotFound
from jetbridge.model.context import RequestContext
from jetbridge.model.networks.security_group import Direction, Ethertype, Rule, SecurityGroup, default_group_id
from jetbridge.network import groups

GROUP_ATTRIBUTES = frozenset({"name", "stateful", "shared"})
RULE_ATTRIBUTES = frozenset(
    {
        *("security_group_id", "direction", "ethertype", "protocol", "port_range_min", "port_range_max"),
        *("remote_ip_prefix", "normalized_cidr", "remote_group_id", "remote_address_group_id", "belongs_to_default_sg"),
    }
)
"""What Neutron filters them by."""


def _ethertype(value: object) -> object:
    return {"ipv4": "IPv4", "ipv6": "IPv6"}.get(str(value).lower(), value)


def _number_as_text(value: object) -> object:
    return str(value) if type(value) is int else value


class GroupChange(Body):
    name: Line | None = None
    description: Description | None = None
    stateful: Annotated[Any, unsupported("stateless security groups", True)] = None


class GroupBody(GroupChange, Owned):
    pass


class NewGroups(Body):
    security_group: GroupBody | None = None
    security_groups: Annotated[tuple[GroupBody, ...] | None, Bulk] = None


class UpdateGroup(Body):
    security_group: GroupChange


class RuleBody(Owned):
    security_group_id: Line
    direction: Direction
    ethertype: Annotated[Ethertype, BeforeValidator(_ethertype)] = "IPv4"
    protocol: Annotated[Line | None, BeforeValidator(_number_as_text)] = None
    port_range_min: Whole | None = None
    port_range_max: Whole | None = None
    remote_ip_prefix: Line | None = None
    remote_group_id: Line | None = None
    remote_address_group_id: Annotated[Any, unsupported("address groups", "")] = None
    description: Description | None = None

    def rule(self, rule_id: str, group: SecurityGroup) -> Rule:
        return Rule(
            id=rule_id,
            group_id=group.id,
            project_id=group.project_id,
            direction=self.direction,
            ethertype=self.ethertype,
            protocol=self.protocol,
            port_min=self.port_range_min,
            port_max=self.port_range_max,
            remote_prefix=self.remote_ip_prefix,
            remote_group_id=self.remote_group_id or None,
            description=self.description or "",
        )


class NewRules(Body):
    security_group_rule: RuleBody | None = None
    security_group_rules: Annotated[tuple[RuleBody, ...] | None, Bulk] = None


router = APIRouter()


def ensure_default(services: ApiServices, project: str) -> None:
    """Create the project's default group before it is listed, as Neutron does."""
    with services.database.read() as conn:
        exists = rows.find(conn, [default_group_id(project)])
    if not exists:
        services.database.write(partial(groups.ensure_default, project=project))


@router.get("/v2.0/security-groups", dependencies=[needs("get_security_group")])
def index(services: ServicesOf, query: ListQueryOf, context: ContextOf) -> Any:
    project = _listed_project(services, context, query)
    with services.database.read() as conn:
        return query.respond("security_groups", group_views(conn, rows.listing(conn, project)), GROUP_ATTRIBUTES)


@router.get("/v2.0/security-groups/{group_id}", dependencies=[needs("get_security_group")])
def show(services: ServicesOf, group_id: str, request: Request, context: ContextOf) -> Any:
    with services.database.read() as conn:
        return {"security_group": reduced(_group_view(conn, context, group_id), request)}


@router.post("/v2.0/security-groups", dependencies=[needs("create_security_group")])
def create(services: ServicesOf, body: NewGroups, context: ContextOf) -> Any:
    new = [
        SecurityGroup(
            services.new_id(),
            fields.project(context, "create_security_group:tenant_id"),
            fields.name or "",
            fields.description or "",
        )
        for fields in one_or_many("security_group", body.security_group, body.security_groups)
    ]

    def store(conn: Connection) -> list[View]:
        for group in new:
            groups.create(conn, services.settings, group)
        stored = rows.find(conn, [group.id for group in new])
        return group_views(conn, [stored[group.id] for group in new])

    return created("security_group", write(services, store), bulk=body.security_group is None)


@router.put("/v2.0/security-groups/{group_id}", dependencies=[needs("update_security_group")])
def update(services: ServicesOf, group_id: str, body: UpdateGroup, context: ContextOf) -> Any:
    def store(conn: Connection) -> View:
        change = body.security_group
        groups.update(conn, groups.visible(conn, context, group_id), change.name, change.description)
        return _group_view(conn, context, group_id)

    return {"security_group": write(services, store)}


@router.delete("/v2.0/security-groups/{group_id}", dependencies=[needs("delete_security_group")])
def delete(services: ServicesOf, group_id: str, context: ContextOf) -> Response:
    write(services, lambda conn: groups.delete(conn, context, groups.visible(conn, context, group_id)))
    return Response(status_code=204)


@router.get("/v2.0/security-group-rules", dependencies=[needs("get_security_group_rule")])
def index_rules(services: ServicesOf, query: ListQueryOf, context: ContextOf) -> Any:
    project = _listed_project(services, context, query)
    with services.database.read() as conn:
        known = {group.id: group for group in rows.listing(conn, project)}
        views = [rule_view(rule, known[rule.group_id]) for rule in rows.rules(conn, project)]
    return query.respond("security_group_rules", views, RULE_ATTRIBUTES)


@router.get("/v2.0/security-group-rules/{rule_id}", dependencies=[needs("get_security_group_rule")])
def show_rule(services: ServicesOf, rule_id: str, request: Request, context: ContextOf) -> Any:
    with services.database.read() as conn:
        rule = _visible_rule(conn, context, rule_id)
        return {"security_group_rule": reduced(rule_view(rule, groups.visible(conn, context, rule.group_id)), request)}


@router.post("/v2.0/security-group-rules", dependencies=[needs("create_security_group_rule")])
def create_rules(services: ServicesOf, body: NewRules, context: ContextOf) -> Any:
    requested = one_or_many("security_group_rule", body.security_group_rule, body.security_group_rules)
    if len({fields.security_group_id for fields in requested}) > 1:
        raise Invalid("Invalid input for field/attribute security_group_id. Give rules of one group in a request.")
    ids = [services.new_id() for _ in requested]

    def store(conn: Connection) -> list[View]:
        group = groups.visible(conn, context, requested[0].security_group_id)
        for project in {each for fields in requested for each in (fields.project_id, fields.tenant_id) if each}:
            if project != group.project_id:
                raise NotFound(f"Security group {group.id} could not be found in project {project}.")
        rules = [fields.rule(rule_id, group) for fields, rule_id in zip(requested, ids, strict=True)]
        groups.add_rules(conn, services.settings, group, rules)
        stored = {rule.id: rule for rule in rows.rules_by_group(conn, [group.id])[group.id]}
        return [rule_view(stored[rule_id], group) for rule_id in ids]

    return created("security_group_rule", write(services, store), bulk=body.security_group_rule is None)


@router.delete("/v2.0/security-group-rules/{rule_id}", dependencies=[needs("delete_security_group_rule")])
def delete_rule(services: ServicesOf, rule_id: str, context: ContextOf) -> Response:
    write(services, lambda conn: rows.delete_rule(conn, _visible_rule(conn, context, rule_id)))
    return Response(status_code=204)


def _listed_project(services: ApiServices, context: RequestContext, query: ListQuery) -> str | None:
    """Return the one project that a list can show, or None for all."""
    ensure_default(services, context.project)
    return context.project_scope or query.only("project_id") or query.only("tenant_id")


def _group_view(conn: Connection, context: RequestContext, group_id: str) -> View:
    return group_views(conn, [groups.visible(conn, context, group_id)])[0]


def _visible_rule(conn: Connection, context: RequestContext, rule_id: str) -> Rule:
    rule = rows.find_rule(conn, rule_id)
    if rule is None or not context.sees(rule.project_id):
        raise NotFound(noun="Security group rule", key=rule_id)
    return rule
