"""Everything that a release offered to programs is still offered. `scripts/released.py` writes the list."""

import dis
import inspect
from dataclasses import replace
from importlib import import_module
from operator import attrgetter

import pytest

from jetbridge.api.app import unserved_app
from jetbridge.config.settings import Settings
from jetbridge.model.constraints import Constraints
from jetbridge.model.volume_copy import VolumePlace
from scripts import interface
from scripts.console_types import result_schemas
from scripts.reference import openapi_document
from scripts.released import DOCUMENTED, HEADER, LIST, PROJECT, merged, split_parameters

FIRST_LINE, *ENTRIES = LIST.read_text().splitlines()
PROMISED = DOCUMENTED.read_text().splitlines()[1:]
NAMES = [entry.split()[1:] for entry in (*ENTRIES, *PROMISED) if entry.startswith("name ")]
SETTINGS = "config.settings:Settings"
KEEP = "A release offered these, so they must go on working. Do not edit tests/data/released.txt."


def test_the_list_is_that_of_all_releases():
    assert FIRST_LINE == HEADER, "run `.venv/bin/python -m scripts.released`"


def test_a_name_becomes_public_only_on_purpose():
    offered = sorted(merged([*PROMISED, *interface.python_names(PROJECT)]))
    advice = "To promise these for ever, run `.venv/bin/python -m scripts.released --documented`."
    assert [entry for entry in offered if entry not in PROMISED] == [], advice
    unreleased = set(offered).difference(ENTRIES)
    assert [entry for entry in unreleased if not entry.startswith(("name core:", "name client."))] == []


def test_the_list_has_what_the_released_pages_offered():
    released = {entry.split()[1] for entry in ENTRIES if entry.startswith("name ")}
    of_client = {"client.connection:connect", f"{interface.SERVERS}.launch", "client.waiting:WaitTimeout"}
    assert {*of_client, "virt.guest.nics:element_xml", "virt.libvirt.files:LocalHostFiles"} <= released


def declared_fields(schema, views, path=""):
    """List the paths of a view's fields, in the notation of scripts/result_fields.py."""
    if "$ref" in schema:
        schema = views[schema["$ref"].rpartition("/")[2]]
    for alternative in schema.get("anyOf", ()):
        yield from declared_fields(alternative, views, path)
    for keyword, step in (("items", "[]"), ("additionalProperties", "{}")):
        if isinstance(schema.get(keyword), dict):
            yield from declared_fields(schema[keyword], views, path + step)
    for name, field in schema.get("properties", {}).items():
        yield f"{path}.{name}"
        yield from declared_fields(field, views, f"{path}.{name}")


def result_fields():
    document = openapi_document()
    for route, schema in result_schemas(document):
        yield from (f"field {route} {field}" for field in declared_fields(schema, document["components"]["schemas"]))


@pytest.mark.parametrize(
    ("kinds", "offered"),
    [
        pytest.param(("command", "argument", "flag"), interface.commands, id="commands"),
        pytest.param(("option",), interface.configuration_options, id="options"),
        pytest.param(("route", "query", "action"), lambda: interface.routes(unserved_app().routes), id="routes"),
        pytest.param(("field",), result_fields, id="fields"),
        pytest.param(("make",), lambda: interface.make_targets(PROJECT), id="make"),
    ],
)
def test_released_entries_are_still_offered(kinds, offered):
    released = {entry for entry in ENTRIES if entry.split()[0] in kinds}
    assert {entry.split()[0] for entry in released} == set(kinds)
    missing = sorted(released - set(offered()))
    assert missing == [], f"{KEEP} Restore each, or keep the old spelling beside the new one."


def is_instance_attribute(cls, name):
    """Return whether the class or a base declares the field, or assigns it in a method."""
    bases = [base for base in cls.__mro__ if base.__module__.startswith("jetbridge.")]
    return any(name in inspect.get_annotations(base) for base in bases) or any(
        step.opname == "STORE_ATTR" and step.argval == name
        for base in bases
        for _, method in inspect.getmembers(base, inspect.isfunction)
        for step in dis.get_instructions(method)
    )


def accepts(function, keyword):
    """Return whether the function takes the keyword, itself or through the wrapper that translates an old one."""
    parameters = inspect.signature(function).parameters
    if keyword in parameters:
        return parameters[keyword].kind is not inspect.Parameter.POSITIONAL_ONLY
    closure = inspect.getclosurevars(function).nonlocals if inspect.isfunction(function) else {}
    return closure.get("old") == keyword and closure["new"] in parameters


def test_every_released_name_exists_and_takes_its_released_keywords():
    missing = []
    for entry, *keywords in NAMES:
        path, _, dotted = entry.partition(":")
        class_name, _, name = dotted.rpartition(".")
        module = import_module(f"jetbridge.{path}")
        owner = getattr(module, class_name, None) if class_name else module
        if hasattr(owner, name):
            missing += [
                f"{entry}({keyword})"
                for keyword in keywords
                if keyword != "*" and not accepts(getattr(owner, name), keyword)
            ]
        elif keywords or not (inspect.isclass(owner) and is_instance_attribute(owner, name)):
            missing.append(entry)
    assert len(NAMES) > 1900
    assert missing == [], f"{KEEP} Restore each, or add its new name to RENAMED in jetbridge/moved.py."


def test_released_parameters_keep_their_positions():
    moved = []
    for entry, *parameters in NAMES:
        path, _, dotted = entry.partition(":")
        released, _ = split_parameters(parameters)
        if released and entry != SETTINGS:
            try:
                function = attrgetter(dotted)(import_module(f"jetbridge.{path}"))
            except AttributeError:
                continue  # the test above reports a missing name
            today = inspect.signature(function).parameters
            order = [name for name, each in today.items() if each.kind is each.POSITIONAL_OR_KEYWORD]
            order = [name for name in order if name not in ("self", "cls") and not name.startswith("_")]
            # A renamed parameter may have any name at its position.
            kept = [name if name in today else None for name in released]
            if len(order) < len(kept) or any(old not in (new, None) for old, new in zip(kept, order, strict=False)):
                moved.append(entry)
    assert moved == [], "add new parameters and fields after the released ones"


def test_settings_takes_its_values_in_the_released_order():
    [(names, _)] = [split_parameters(parameters) for entry, *parameters in NAMES if entry == SETTINGS]
    assert len(names) > 100
    assert [getattr(Settings(*names), name) for name in names] == names


def test_volume_hosts_follow_the_volumes():
    volumes = (VolumePlace("data", 5, "h1"), VolumePlace(None, 5, "h2"), VolumePlace(None, 5, None))
    assert Constraints(volumes=volumes).volume_hosts == {"h1": "data", "h2": None}


def test_given_volume_hosts_become_volumes_that_stay_there():
    constraints = replace(Constraints(), volume_hosts={"h1": "data"})
    assert constraints.volume_hosts == {"h1": "data"}
    assert constraints.volume_host == "h1"
    assert constraints.volumes[0].obstacle
