"""Lists what Jetbridge offers to programs, one entry in a line. `scripts/released.py` also runs it on each release.

It may therefore use only names that every release has.
"""

from __future__ import annotations

import ast
import gc
import inspect
import pkgutil
import re
import tempfile
import textwrap
from collections.abc import Iterable, Iterator
from importlib import import_module
from importlib.util import find_spec
from operator import attrgetter
from pathlib import Path
from typing import Any

import typer
from fastapi import FastAPI
from fastapi.routing import iter_route_contexts

from jetbridge.cli.main import app
from jetbridge.config import named_sections, options
from jetbridge.config.fleet import load_fleet
from jetbridge.config.settings import Settings
from jetbridge.service.allinone import AllInOne

PUBLIC_PACKAGES = ("pci", "numa", "mdev", "model", "config")
PUBLIC_MODULES = ("errors", "reasons", "service.allinone")
"""The releases without ``jetbridge.core`` promised every name of these. Later ones promise only what they document."""
PAGES = ("docs/how-to/python-client.md", "docs/how-to/core-library.md")
SERVERS = "client.resources.servers:Servers"
"""The class of ``client.servers``, whose methods the client's page lists in a table."""


def commands(name: str = "jetbridge", command: Any = None) -> Iterator[str]:
    """List each command with its flags and its arguments by position, hidden ones too."""
    command = command or typer.main.get_command(app)
    yield f"command {name}"
    arguments = [each for each in command.params if each.param_type_name == "argument"]
    yield from (f"argument {name} {position}" for position in range(1, len(arguments) + 1))
    for parameter in command.params:
        if parameter not in arguments:
            yield from (f"flag {name} {flag}" for flag in (*parameter.opts, *parameter.secondary_opts))
    if hasattr(command, "list_commands"):
        context = typer.Context(command)
        for word in command.list_commands(context):
            yield from commands(f"{name} {word}", command.get_command(context, word))


def configuration_options() -> Iterator[str]:
    in_named_sections = [setting for family in named_sections.FAMILIES for setting in family.settings]
    for setting in (*options.SETTINGS, *in_named_sections):
        yield f"option [{setting.group}]{setting.option.dest}"
        for former in setting.option.deprecated_opts:
            yield f"option [{former.group or setting.group}]{former.name or setting.option.dest}"


def make_targets(project: Path) -> Iterator[str]:
    return (f"make {name}" for name in re.findall(r"^([a-z][a-z-]*):", (project / "Makefile").read_text(), re.M))


def routes(served: Iterable[Any]) -> Iterator[str]:
    """List the routes with their declared query parameters, and the server actions. Path parameters have no names."""
    for context in iter_route_contexts(list(served)):
        path = re.sub(r"\{.*?\}", "{}", context.path)
        declared = context.dependant.query_params if getattr(context, "dependant", None) else ()
        for method in context.methods or ():
            yield f"route {method} {path}"
            yield from (f"query {method} {path} {name}" for name in _query_names(declared))
    module = "jetbridge.api.server_actions"
    if find_spec("jetbridge.api.compute"):
        module = "jetbridge.api.compute.server_actions"
    yield from (f"action {name}" for name in import_module(module).ACTIONS)


def _query_names(declared: Iterable[Any]) -> Iterator[str]:
    for parameter in declared:
        if fields := getattr(parameter.field_info.annotation, "model_fields", None):
            yield from (field.alias or name for name, field in fields.items())
        else:
            yield parameter.alias


def python_names(project: Path) -> Iterator[str]:
    """List each public name. A function or class is followed by its parameters, with ``*`` before keyword-only ones."""
    if (project / "jetbridge/core").is_dir():
        core = import_module("jetbridge.core")
        for name in core.__all__:
            is_own = getattr(core, name).__module__.startswith("jetbridge.core.")
            yield from _documented("core", name, with_members=is_own)
    else:
        yield from _names_of_whole_packages()
    for page in filter(Path.exists, (project / each for each in PAGES)):
        yield from _names_on_page(page.read_text())


def _names_on_page(text: str) -> Iterator[str]:
    """List the names that a page imports or writes with their module, and the methods in its table."""
    for path, names in re.findall(r"^from jetbridge\.([\w.]+) import (.+)$", text, re.M):
        for name in names.split(", "):
            yield from _documented(path, name)
    for path, name in re.findall(r"`jetbridge\.([\w.]+)\.([A-Z]\w+)`", text):
        yield from _documented(path, name, with_members=True)
    table = text.partition("## Methods of `client.servers`")[2].partition("\n## ")[0]
    path, _, class_name = SERVERS.partition(":")
    for calls in re.findall(r"^\| (`.*?) \|", table, re.M):
        yield "name client.api:Client.servers"
        for name in re.findall(r"`(\w+)\(", calls):
            yield from _documented(path, f"{class_name}.{name}")


def _documented(path: str, name: str, *, with_members: bool = False) -> Iterator[str]:
    value = attrgetter(name)(import_module(f"jetbridge.{path}"))
    (statement,) = ast.parse(textwrap.dedent(inspect.getsource(value))).body
    yield " ".join(["name", f"{path}:{name}", *_parameters(statement, value)])
    if with_members and isinstance(statement, ast.ClassDef):
        yield from (f"name {path}:{name}.{member}" for member in _members(value, statement))


def _names_of_whole_packages() -> Iterator[str]:
    paths = list(PUBLIC_MODULES)
    for package in PUBLIC_PACKAGES:
        found = pkgutil.iter_modules(import_module(f"jetbridge.{package}").__path__)
        paths += [f"{package}.{each.name}" for each in found if not each.ispkg]
    for path in paths:
        module = import_module(f"jetbridge.{path}")
        for name, statement in _defined_by(ast.parse(inspect.getsource(module)).body):
            value = getattr(module, name)
            yield " ".join(["name", f"{path}:{name}", *_parameters(statement, value)])
            if isinstance(statement, ast.ClassDef):
                yield from (f"name {path}:{name}.{member}" for member in _members(value, statement))


def _members(cls: type, definition: ast.ClassDef) -> Iterator[str]:
    """List a class's attributes and methods, with those that it inherits from a service's class."""
    inherited = [base for base in cls.__mro__[1:] if base.__module__.startswith("jetbridge.service.")]
    for each in (definition, *(ast.parse(inspect.getsource(base)).body[0] for base in inherited)):
        assert isinstance(each, ast.ClassDef)
        for name, statement in _defined_by(each.body):
            yield " ".join([name, *_parameters(statement, getattr(cls, name, None))])
        yield from _instance_attributes(each)


def _defined_by(statements: Iterable[ast.stmt]) -> Iterator[tuple[str, ast.stmt]]:
    for statement in statements:
        names = []
        if isinstance(statement, ast.FunctionDef | ast.ClassDef):
            names = [statement.name]
        elif isinstance(statement, ast.Assign | ast.AnnAssign):
            names = [node.id for node in _assigned_in(statement) if isinstance(node, ast.Name)]
        yield from ((name, statement) for name in names if not name.startswith("_"))


def _assigned_in(statement: ast.Assign | ast.AnnAssign) -> Iterator[ast.AST]:
    for target in statement.targets if isinstance(statement, ast.Assign) else [statement.target]:
        yield from target.elts if isinstance(target, ast.Tuple) else [target]


def _instance_attributes(definition: ast.ClassDef) -> Iterator[str]:
    for node in ast.walk(definition):
        is_assigned = isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store)
        if is_assigned and ast.unparse(node.value) == "self" and not node.attr.startswith("_"):
            yield node.attr


def _parameters(statement: ast.stmt, value: Any) -> list[str]:
    if inspect.isclass(value) and isinstance(statement, ast.ClassDef):
        value = value.__init__ if inspect.isfunction(value.__init__) else value.__new__
        if not inspect.isfunction(value) or value.__module__ in ("enum", "typing"):
            return []
    elif not isinstance(statement, ast.FunctionDef) or not callable(value):
        return []
    # jetbridge.moved wraps a constructor to keep an earlier release's order, which its signature then does not show.
    keeps_earlier_order = value.__name__ == "__init__" and hasattr(value, "__wrapped__")
    positional, keywords = [], []
    for name, parameter in inspect.signature(value).parameters.items():
        if name in ("self", "cls") or name.startswith("_"):
            continue
        if parameter.kind is parameter.POSITIONAL_OR_KEYWORD and not keeps_earlier_order:
            positional.append(name)
        elif parameter.kind in (parameter.POSITIONAL_OR_KEYWORD, parameter.KEYWORD_ONLY):
            keywords.append(name)
    return [*positional, "*", *keywords] if keywords else positional


def main() -> None:
    with tempfile.TemporaryDirectory() as state:
        service = AllInOne(Settings(), load_fleet(Path("examples/fleet.yaml")), Path(state), port=0)
        service.start()
        try:
            # The first releases keep no reference to their applications.
            applications = [each for each in gc.get_objects() if type(each) is FastAPI]
            served = list(routes(route for each in applications for route in each.routes))
        finally:
            service.stop()
    print(*commands(), *configuration_options(), *make_targets(Path()), *served, *python_names(Path()), sep="\n")


if __name__ == "__main__":
    main()
