"""Released modules, names and keyword arguments keep working."""

import dis
import inspect
from importlib import import_module
from operator import attrgetter
from pathlib import Path

import pytest

from jetbridge.config.options import nearest
from jetbridge.config.settings import Settings
from jetbridge.moved import MOVED, RENAMED
from tests.unit.scheduler.build import gpus, state

RELEASED = [
    line.split()
    for line in (Path(__file__).parents[1] / "data/released-names.txt").read_text().splitlines()
    if not line.startswith("#")
]


@pytest.mark.parametrize(("old", "new"), MOVED.items())
def test_an_old_path_gives_the_objects_of_the_new_one(old, new):
    former, current = import_module(old), import_module(new)
    assert current.__name__ == new
    for name, value in vars(current).items():
        if getattr(value, "__module__", None) == new:
            assert getattr(former, name) is value


def test_an_unknown_module_is_still_an_error():
    with pytest.raises(ModuleNotFoundError):
        import_module("jetbridge.api.unknown")


@pytest.mark.parametrize("path", RENAMED)
def test_an_old_name_gives_the_object_of_the_new_one(path):
    module = import_module(path)
    for old, new in RENAMED[path].items():
        if old.isidentifier():
            assert getattr(module, old) is getattr(module, new)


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
    for entry, *keywords in RELEASED:
        path, _, dotted = entry.partition(":")
        class_name, _, name = dotted.rpartition(".")
        module = import_module(f"jetbridge.{path}")
        owner = getattr(module, class_name, None) if class_name else module
        if hasattr(owner, name):
            missing += [f"{entry}({keyword})" for keyword in keywords if not accepts(getattr(owner, name), keyword)]
        elif keywords or not (inspect.isclass(owner) and is_instance_attribute(owner, name)):
            missing.append(entry)
    assert len(RELEASED) > 1900
    assert missing == []


def test_released_parameters_keep_their_positions():
    moved = []
    for entry, *keywords in RELEASED:
        path, _, dotted = entry.partition(":")
        if keywords and entry != "config.settings:Settings":
            parameters = inspect.signature(attrgetter(dotted)(import_module(f"jetbridge.{path}"))).parameters
            now = [name for name, each in parameters.items() if each.kind is each.POSITIONAL_OR_KEYWORD]
            now = [name for name in now if name not in ("self", "cls")]
            released = [name for name in keywords if name in now or name not in parameters]
            moved += [entry for old, new in zip(released, now, strict=False) if old != new and old in now]
    assert moved == []


def test_settings_takes_its_values_in_the_released_order():
    [names] = [keywords for entry, *keywords in RELEASED if entry == "config.settings:Settings"]
    assert [getattr(Settings(*names), name) for name in names] == names


def test_old_attributes_methods_and_keywords_reach_the_new_ones():
    host, twin = state(pools=gpus(1)), state(pools=gpus(1))
    assert host.look is host.fingerprint
    assert host.pools[0].look == host.pools[0].fingerprint
    host.share_look(look=twin.look)
    assert host.fingerprint is twin.fingerprint

    assert nearest("alais", ["alias"], likeness=0.5) == "alias"
    assert nearest("alais", ["alias"], likeness=0.99) is None
    with pytest.raises(TypeError, match="cutoff"):
        nearest("alais", ["alias"], likeness=0.5, cutoff=0.5)
