"""Adds results, errors, policy rules, microversions and filters to FastAPI's OpenAPI document."""

from __future__ import annotations

from types import GenericAlias
from typing import Any

from fastapi import FastAPI
from fastapi.openapi.utils import get_openapi
from fastapi.routing import iter_route_contexts
from pydantic import ConfigDict, TypeAdapter

from jetbridge.api.compute.server_queries import PARAMETERS
from jetbridge.api.microversions import COMPUTE_HEADER, MAXIMUM, MINIMUM, SERVICE_HEADER
from jetbridge.api.policy import RuleCheck
from jetbridge.api.results import JSON, results_of

_ERROR = {
    "type": "object",
    "description": "One key that names the kind of error.",
    "minProperties": 1,
    "maxProperties": 1,
    "additionalProperties": {
        "type": "object",
        "required": ["code", "message"],
        "properties": {"code": {"type": "integer"}, "message": {"type": "string"}},
    },
}
_VERSION_PARAMETERS = (
    (SERVICE_HEADER, f"compute X.Y, from {MINIMUM} to {MAXIMUM}, or compute latest. The default is {MINIMUM}."),
    (COMPUTE_HEADER, "The microversion without the word compute. OpenStack-API-Version takes precedence."),
)
_COMPUTE = "/compute/"
_LISTS_OF_SERVERS = ("/compute/v2.1/servers", "/compute/v2.1/servers/detail")


def install(app: FastAPI) -> None:
    """Make ``app.openapi`` return the completed document, which is built once."""

    def document() -> dict[str, Any]:
        if app.openapi_schema is None:
            schema = get_openapi(title=app.title, version=app.version, routes=app.routes)
            _complete_document(schema)
            _add_policy_rules(app, schema["paths"])
            _add_views(app, schema)
            app.openapi_schema = schema
        return app.openapi_schema

    app.openapi = document  # type: ignore[method-assign]  # as FastAPI documents it


def _complete_document(document: dict[str, Any]) -> None:
    schemas = document.setdefault("components", {}).setdefault("schemas", {})
    for unused in ("HTTPValidationError", "ValidationError"):
        schemas.pop(unused, None)
    schemas["Error"] = _ERROR
    for path, operations in document["paths"].items():
        for method, operation in operations.items():
            _add_errors(operation)
            if path.startswith(_COMPUTE):
                _add_parameters(operation, with_filters=path in _LISTS_OF_SERVERS and method == "get")


def _add_views(app: FastAPI, document: dict[str, Any]) -> None:
    """Give each JSON result the schema of its view."""
    contents, views = [], []
    for route in iter_route_contexts(app.routes):
        for status, result in results_of(route).items():
            if result.view is None:
                continue
            for method in route.methods or ():
                operation = document["paths"][route.path_format][method.lower()]
                contents.append(operation["responses"][str(status)]["content"][JSON])
                views.append(result.view)
    # In one tuple, the views share the definitions of their parts, and inherit the configuration.
    all_views: Any = GenericAlias(tuple, tuple(views))
    together = TypeAdapter(all_views, config=ConfigDict(use_attribute_docstrings=True))
    generated = together.json_schema(mode="serialization", ref_template="#/components/schemas/{model}")
    _open_enums(generated)
    for content, schema in zip(contents, generated.get("prefixItems", ()), strict=True):
        content["schema"] = schema
    document["components"]["schemas"].update(generated.get("$defs", {}))


def _open_enums(schema: Any) -> None:
    """A newer service may add a state or another value to a result, and a generated client would refuse it in an ``enum``."""
    if isinstance(schema, dict):
        if isinstance(schema.get("enum"), list):
            schema["x-extensible-enum"] = schema.pop("enum")
        schema = list(schema.values())
    if isinstance(schema, list):
        for part in schema:
            _open_enums(part)


def _add_policy_rules(app: FastAPI, paths: dict[str, Any]) -> None:
    for route in iter_route_contexts(app.routes):
        checks = [each.dependency for each in getattr(route, "dependencies", ())]
        rules = [check.rule for check in checks if isinstance(check, RuleCheck)]
        for method, operation in paths.get(route.path_format or "", {}).items():
            if rules and method.upper() in (route.methods or ()):
                operation["x-policy-rules"] = rules


def _add_errors(operation: dict[str, Any]) -> None:
    responses = operation["responses"]
    responses.pop("422", None)  # invalid input gets a 400
    content = {"application/json": {"schema": {"$ref": "#/components/schemas/Error"}}}
    responses["4XX"] = {"description": "What is wrong with the request, and what to do.", "content": content}
    responses["503"] = {"description": "A required service is unavailable.", "content": content}


def _add_parameters(operation: dict[str, Any], *, with_filters: bool) -> None:
    parameters = operation.setdefault("parameters", [])
    for name, description in _VERSION_PARAMETERS:
        parameters.append(
            {"name": name, "in": "header", "description": description, "required": False, "schema": {"type": "string"}}
        )
    if with_filters:
        for name in sorted(PARAMETERS):
            schema = {"type": "array", "items": {"type": "string"}}
            parameters.append({"name": name, "in": "query", "required": False, "schema": schema})
