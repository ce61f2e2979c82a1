"""Each route under /jetbridge/v1 declares its result, and the tests notice a response that differs."""

import ast
from collections import Counter
from pathlib import Path
from typing import Any, Literal, get_args, get_type_hints

import pytest
from fastapi import FastAPI, Response
from fastapi.openapi.utils import get_openapi
from fastapi.routing import iter_route_contexts
from fastapi.testclient import TestClient
from typing_extensions import TypedDict

import jetbridge
from jetbridge.api import openapi
from jetbridge.api.app import unserved_app
from jetbridge.api.results import results_of, returns, returns_file, returns_nothing
from tests.declared_results import ResultCheck

PATH = "/jetbridge/v1/cards"


class Card(TypedDict):
    slot: int
    """Counted from 1."""


class Cards(TypedDict):
    cards: list[Card]


class Lamp(TypedDict):
    state: Literal["on", "off"] | None


def serving(declaration: dict[str, Any], result: object) -> FastAPI:
    app = FastAPI()
    app.get(PATH, **declaration)(lambda: result)
    openapi.install(app)
    return app


@pytest.mark.parametrize(
    ("declaration", "result", "difference"),
    [
        (returns(Cards), {"cards": [{"slot": 1}]}, None),
        (returns(Cards), {"cards": [{"slot": "1"}]}, "Cards: cards[].slot: Input should be a valid integer"),
        (returns(Cards), {"cards": [{}]}, "Cards: cards[].slot: Field required"),
        (returns(Cards), {"cards": [{"slot": 1, "new": 2}]}, "Cards: cards[].new: Extra inputs are not permitted"),
        (returns(Cards), Response(status_code=204), "status 204 is not declared"),
        (returns(Cards, or_nothing=True), Response(status_code=204), None),
        (returns_nothing(), None, None),
        (returns_nothing(202), "text", "the body is not empty: b'text'"),
        (returns_file("text/csv"), Response("a", media_type="text/csv"), None),
        (returns_file("text/csv"), Response("a", media_type="text/html"), "the body is text/html, not text/csv"),
    ],
)
def test_a_difference_names_the_route_and_the_field(declaration, result, difference):
    app, found = serving(declaration, result), []
    app.add_middleware(ResultCheck, report=found.append)
    assert TestClient(app).get(PATH).is_success
    assert [each.partition(" (got")[0] for each in found] == ([f"GET {PATH}: {difference}"] if difference else [])


def test_the_service_neither_validates_nor_drops_a_field():
    result = {"cards": [{"slot": "1", "new": 2}]}
    assert TestClient(serving(returns(Cards), result)).get(PATH).json() == result


def test_openapi_publishes_a_view_with_the_meaning_of_its_fields():
    document = serving(returns(Cards, 201), None).openapi()
    content = document["paths"][PATH]["get"]["responses"]["201"]["content"]
    assert content == {"application/json": {"schema": {"$ref": "#/components/schemas/Cards"}}}
    slot = document["components"]["schemas"]["Card"]["properties"]["slot"]
    assert (slot["type"], slot["description"]) == ("integer", "Counted from 1.")


def test_openapi_lists_the_known_states_and_leaves_room_for_more():
    state = serving(returns(Lamp), None).openapi()["components"]["schemas"]["Lamp"]["properties"]["state"]
    assert state["anyOf"] == [{"type": "string", "x-extensible-enum": ["on", "off"]}, {"type": "null"}]


def alternatives(annotation: object) -> set[Any]:
    return set(get_args(annotation) or [annotation]) - {Response}


def test_every_route_declares_the_result_that_its_handler_builds():
    own = [each for each in iter_route_contexts(unserved_app().routes) if each.path.startswith("/jetbridge/v1")]
    assert len(own) > 100
    undeclared = [f"{method} {each.path}" for each in own for method in each.methods if not results_of(each)]
    assert undeclared == [], "give each route one of the declarations of jetbridge/api/results.py"
    for route in own:
        for view in filter(None, (each.view for each in results_of(route).values())):
            assert all(each.__module__.startswith("jetbridge.views.") for each in alternatives(view)), route.path
            built = get_type_hints(route.endpoint)["return"]
            assert alternatives(built) == alternatives(view), f"annotate the handler of {route.path} with its view"


def test_views_and_request_bodies_have_different_names():
    names = Counter(
        list(get_openapi(title="Bodies", version="0", routes=unserved_app().routes)["components"]["schemas"])
    )
    for path in Path(jetbridge.__file__).with_name("views").glob("*.py"):
        names.update(each.name for each in ast.parse(path.read_text()).body if isinstance(each, ast.ClassDef))
    assert [name for name, count in names.items() if count > 1] == [], "OpenAPI has one namespace for them"
