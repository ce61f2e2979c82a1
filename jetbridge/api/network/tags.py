"""The tags of the Network API's resources. Whoever may read or update a resource may read or change its tags."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from typing import Any

from fastapi import APIRouter, Response

from jetbridge import limits
from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.fields import Body, Line
from jetbridge.api.network.requests import Tags, write
from jetbridge.api.network.subnets import visible_subnet
from jetbridge.api.services import ApiServices
from jetbridge.db import network_tags
from jetbridge.db.connection import Connection
from jetbridge.errors import NotFound
from jetbridge.model.context import RequestContext
from jetbridge.network import floating, groups
from jetbridge.network.embedded import EmbeddedPorts
from jetbridge.network.ports import visible_network, visible_port
from jetbridge.policy import engine as policy_engine

NOUNS: Mapping[str, str] = {
    "networks": "network",
    "subnets": "subnet",
    "ports": "port",
    "security-groups": "security_group",
    "floatingips": "floatingip",
}
"""The collections with tags, and their names in policy rules."""


class TagList(Body):
    tags: Tags


class Resource:
    """The resource that a request names. Raises ``NotFound`` and ``Forbidden``."""

    def __init__(self, services: ApiServices, context: RequestContext, collection: str, key: str, verb: str) -> None:
        if collection not in NOUNS:
            raise NotFound(f"The collection {collection!r} has no tags. Use one of {', '.join(NOUNS)}.")
        policy_engine.require(context, f"{verb}_{NOUNS[collection]}")
        self._services, self.id = services, _visible_id(services, context, collection, key)

    def tags(self) -> list[str]:
        with self._services.database.read() as conn:
            return network_tags.of(conn, [self.id])[self.id]

    def change(self, change: Callable[[set[str]], Collection[str]]) -> list[str]:
        def store(conn: Connection) -> list[str]:
            tags = limits.NETWORK_TAGS.check(set(change(set(network_tags.of(conn, [self.id])[self.id]))))
            network_tags.replace(conn, self.id, tags)
            return sorted(tags)

        return write(self._services, store)

    def require(self, tag: str) -> None:
        if tag not in self.tags():
            raise NotFound(noun="Tag", key=tag)


def _visible_id(services: ApiServices, context: RequestContext, collection: str, key: str) -> str:
    embedded = EmbeddedPorts(services.database)
    if collection == "networks":
        return visible_network(embedded, context, key).id
    if collection == "subnets":
        return visible_subnet(embedded, context, key)[0].id
    if collection == "ports":
        return visible_port(embedded, context, key).id
    with services.database.read() as conn:
        return (groups.visible if collection == "security-groups" else floating.visible)(conn, context, key).id


router = APIRouter(prefix="/v2.0/{collection}/{key}/tags")


@router.get("")
def index(services: ServicesOf, collection: str, key: str, context: ContextOf) -> Any:
    return {"tags": Resource(services, context, collection, key, "get").tags()}


@router.put("")
def replace(services: ServicesOf, collection: str, key: str, body: TagList, context: ContextOf) -> Any:
    return {"tags": Resource(services, context, collection, key, "update").change(lambda _: body.tags)}


@router.post("")
def extend(services: ServicesOf, collection: str, key: str, body: TagList, context: ContextOf) -> Any:
    return {"tags": Resource(services, context, collection, key, "update").change(lambda tags: tags.union(body.tags))}


@router.delete("")
def clear(services: ServicesOf, collection: str, key: str, context: ContextOf) -> Response:
    Resource(services, context, collection, key, "update").change(lambda _: ())
    return Response(status_code=204)


@router.get("/{tag}")
def check(services: ServicesOf, collection: str, key: str, tag: Line, context: ContextOf) -> Response:
    Resource(services, context, collection, key, "get").require(tag)
    return Response(status_code=204)


@router.put("/{tag}")
def add(services: ServicesOf, collection: str, key: str, tag: Line, context: ContextOf) -> Response:
    Resource(services, context, collection, key, "update").change(lambda tags: tags | {tag})
    return Response(status_code=201)


@router.delete("/{tag}")
def remove(services: ServicesOf, collection: str, key: str, tag: Line, context: ContextOf) -> Response:
    resource = Resource(services, context, collection, key, "update")
    resource.require(tag)
    resource.change(lambda tags: tags - {tag})
    return Response(status_code=204)
