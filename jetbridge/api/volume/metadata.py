"""The metadata routes, which are the same for volumes and snapshots."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Annotated, Any

from fastapi import APIRouter, Depends, Response
from pydantic import Field

from jetbridge import limits
from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.fields import Body, VolumeMetadata
from jetbridge.api.policy import needs
from jetbridge.errors import Invalid, NotFound
from jetbridge.model.context import RequestContext
from jetbridge.volume.embedded import EmbeddedVolumes


async def _embedded_of(services: ServicesOf) -> EmbeddedVolumes:
    assert isinstance(services.volumes, EmbeddedVolumes)
    return services.volumes


EmbeddedOf = Annotated[EmbeddedVolumes, Depends(_embedded_of)]


class MetadataBody(Body):
    metadata: VolumeMetadata


class MetadataItem(Body):
    meta: Annotated[VolumeMetadata, Field(min_length=1, max_length=1)]


def add_metadata(routes: APIRouter, collection: str, read: str, write: str) -> None:
    """Add the routes. ``read`` and ``write`` are their policy rules."""
    path, snapshot = f"/v3/{collection}/{{key}}/metadata", collection == "snapshots"

    def change(
        embedded: EmbeddedVolumes,
        context: RequestContext,
        key: str,
        to: Callable[[Mapping[str, str]], Mapping[str, str]],
    ) -> Any:
        changed = embedded.update(
            context, key, lambda old: replace(old, metadata=limits.METADATA.check(to(old.metadata))), snapshot=snapshot
        )
        return {"metadata": changed.metadata}

    @routes.get(path, dependencies=[needs(read)])
    def index(embedded: EmbeddedOf, key: str, context: ContextOf) -> Any:
        return {"metadata": (embedded.snapshot if snapshot else embedded.get)(context, key).metadata}

    @routes.post(path, dependencies=[needs(write)])
    def merge(embedded: EmbeddedOf, key: str, body: MetadataBody, context: ContextOf) -> Any:
        return change(embedded, context, key, lambda old: {**old, **body.metadata})

    @routes.put(path, dependencies=[needs(write)])
    def replace_all(embedded: EmbeddedOf, key: str, body: MetadataBody, context: ContextOf) -> Any:
        return change(embedded, context, key, lambda old: body.metadata)

    @routes.get(f"{path}/{{name:path}}", dependencies=[needs(read)])
    def show(embedded: EmbeddedOf, key: str, name: str, context: ContextOf) -> Any:
        if name not in (items := index(embedded, key, context)["metadata"]):
            raise NotFound(noun="Metadata item", key=name)
        return {"meta": {name: items[name]}}

    @routes.put(f"{path}/{{name:path}}", dependencies=[needs(write)])
    def set_item(embedded: EmbeddedOf, key: str, name: str, body: MetadataItem, context: ContextOf) -> Any:
        if name not in body.meta:
            raise Invalid(f"The body has the key {next(iter(body.meta))!r}, the URL {name!r}: send the same one.")
        change(embedded, context, key, lambda old: {**old, **body.meta})
        return {"meta": body.meta}

    @routes.delete(f"{path}/{{name:path}}", dependencies=[needs(write)])
    def delete(embedded: EmbeddedOf, key: str, name: str, context: ContextOf) -> Response:
        change(embedded, context, key, lambda old: without_key(old, name))
        return Response()


def without_key(items: Mapping[str, str], name: str) -> dict[str, str]:
    if name not in items:
        raise NotFound(noun="Metadata item", key=name)
    return {key: value for key, value in items.items() if key != name}
