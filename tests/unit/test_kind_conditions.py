"""Code outside the workflow table reads a workflow's declared properties, and hardly ever tests an operation's kind."""

import ast
import re
from collections.abc import Collection
from contextlib import suppress
from importlib import import_module
from pathlib import Path

import pytest

import jetbridge
from jetbridge.db.tables import operations
from jetbridge.model.workflow import WORKFLOWS

PACKAGE = Path(jetbridge.__file__).parent


def is_kind(node):
    return "kind" in (getattr(node, "attr", None), getattr(node, "id", None)) or (
        isinstance(node, ast.Subscript) and getattr(node.slice, "value", None) == "kind"
    )


def value_of(node, module):
    """Return the value of a literal, or of a module's global name or its attribute. None if it is anything else."""
    if isinstance(node, ast.Constant):
        return node.value
    with suppress(AttributeError):
        if isinstance(node, ast.Name) and node.id != "kind":
            return getattr(import_module(module), node.id)
        if isinstance(node, ast.Attribute):
            return getattr(value_of(node.value, module), node.attr)
    return None


def names_kinds(value):
    """Devices, volumes and consoles have kinds too, so a condition is recognised by what it compares with."""
    if isinstance(value, str):
        return value in WORKFLOWS
    is_other_collection = isinstance(value, Collection) and value is not WORKFLOWS
    return is_other_collection and any(isinstance(each, str) and each in WORKFLOWS for each in value)


def operands(node):
    """Return the parts of a comparison, a match, a look-up or an SQL test. Other nodes have none."""
    if isinstance(node, ast.Compare):
        return [node.left, *node.comparators]
    if isinstance(node, ast.Match):
        return [node.subject, *(case.pattern for case in node.cases)]
    if isinstance(node, ast.Subscript):
        return [node.value, node.slice]
    if isinstance(node, ast.Call) and getattr(node.func, "attr", None) in (
        "in_",
        "not_in",
        "get",
        "startswith",
        "like",
    ):
        return [node.func.value, *node.args]
    return node.args if isinstance(node, ast.Call) and getattr(node.func, "id", None) == "one_of" else []


def leaves(node):
    if isinstance(node, ast.Name | ast.Attribute | ast.Constant | ast.Subscript | ast.Call):
        return [node]
    return [leaf for child in ast.iter_child_nodes(node) for leaf in leaves(child)]


def conditions(source, module):
    """Return the line of each condition on an operation's kind."""
    lines = []
    for node in ast.walk(ast.parse(source)):
        parts = [leaf for each in operands(node) for leaf in leaves(each)]
        if any(map(is_kind, parts)):
            values = [value_of(each, module) for each in parts]
            if any(value is operations.c.kind or names_kinds(value) for value in values):
                lines.append(node.lineno)
        elif isinstance(node, ast.Constant) and re.search(
            r"(?s)\bbuilds\b.*\bkind (=|!=|IN|NOT|LIKE)", str(node.value)
        ):
            lines.append(node.lineno)
    return lines


@pytest.mark.parametrize(
    ("source", "count"),
    [
        ("operation.kind == 'build'", 1),
        ("(operation.kind, uuid) != ('export', other)", 1),
        ("kind not in ('stop', *others)", 1),
        ("payload['kind'] in ['resize']", 1),
        ("match operation.kind:\n case 'drain': pass", 1),
        ("{'delete': 1}.get(operation.kind)", 1),
        ("operations.c.kind.in_(kinds)", 1),
        ("one_of(_t.kind, kinds)", 1),
        ("\"SELECT 1 FROM builds WHERE kind = 'x'\"", 1),
        ("device.kind == 'vgpu'", 0),
    ],
)
def test_every_form_of_condition_is_counted(source, count):
    assert len(conditions(source, "jetbridge.db.operations")) == count


def test_fewer_than_ten_conditions_outside_the_table_test_an_operations_kind():
    found = []
    for path in PACKAGE.rglob("*.py"):
        name, source = path.relative_to(PACKAGE).as_posix(), path.read_text()
        if not name.startswith(("model/workflow/", "db/migrations/")) and re.search(r"\bkind\b", source):
            module = f"jetbridge.{name.removesuffix('.py').removesuffix('/__init__').replace('/', '.')}"
            found += [f"{name}:{line}" for line in conditions(source, module)]
    assert len(found) < 10, found
