"""Only jetbridge/client spells the API's URLs."""

import ast
import re
from pathlib import Path

import pytest

import jetbridge

COMMANDS = Path(jetbridge.__file__).with_name("cli")
API_PATH = re.compile(r"/(jetbridge|compute|identity|image|network|volume|accelerator)/v[0-9]|^/placement\b")
RAW_REQUEST = re.compile(r"(client|session|connect\(.*\))\.(get|get_or_none|post|send|downloading)$")


def spelled_urls(source):
    """Yield the number of each line with a path of the API, with the import of a prefix, or with an untyped request."""
    nodes = list(ast.walk(ast.parse(source)))
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    for node in nodes:
        match node:
            case ast.Constant(value=str(text)) if node not in docstrings and API_PATH.search(text):
                yield node.lineno
            case ast.ImportFrom(module="jetbridge.client.resources"):
                yield node.lineno
            case ast.Call(func=ast.Attribute() as method) if RAW_REQUEST.search(ast.unparse(method)):
                yield node.lineno


def test_no_command_spells_a_url():
    sources = {path.relative_to(COMMANDS): path.read_text() for path in COMMANDS.rglob("*.py")}
    assert len(sources) > 80
    found = [f"{name}:{line}" for name, source in sources.items() for line in spelled_urls(source)]
    assert found == [], "add a method to jetbridge/client/resources, and call that"


@pytest.mark.parametrize(
    "source",
    [
        'path = f"{base}/jetbridge/v1/servers/{key}"',
        "from jetbridge.client.resources import V1",
        "service.connect().get(path)",
        "self._client.post(path)",
    ],
)
def test_each_way_to_spell_one_is_found(source):
    assert list(spelled_urls(source)) == [1]
