"""The views' states are the model's, and mypy finds one that a command misspells."""

import ast
import re
import subprocess
import sys
from pathlib import Path
from typing import get_args

import pytest

import jetbridge
from jetbridge.model.backup import DataState
from jetbridge.model.guests import gpu_state
from jetbridge.model.guests.login_offer import LoginState
from jetbridge.model.jobs.job import JobState
from jetbridge.model.server import Footprint, PowerState, TaskState, VmState
from jetbridge.pci.device import Condition, Status
from jetbridge.views import states

PACKAGE = Path(jetbridge.__file__).parent
STATE_FIELDS = {"state", "vm_state", "task_state", "power_state", "footprint", "copy", "status", "condition"}

COMMAND = """
from jetbridge.views.servers import ServerView
from jetbridge.views.states import VmStateName

OFF: tuple[VmStateName, ...] = ("stopped", "shelved_offloaded")
AT_REST: tuple[VmStateName, ...] = ("stopped", "eror")  # misspelt
WORDS: dict[VmStateName, str] = {"active": "running"}
COLOURS: dict[VmStateName, str] = {"activ": "green"}  # misspelt

def show(server: ServerView) -> None:
    print(server["vm_state"] == "active", server["vm_state"] in OFF, WORDS.get(server["vm_state"]))
    print(server["vm_state"] == "running")  # misspelt
    print(server["task_state"] != "powering_on")  # misspelt
    print(server["readiness"]["state"] == "done")  # misspelt
    print(server["job"] and server["job"]["state"] == "suceeded")  # misspelt
"""


@pytest.mark.parametrize(
    ("view", "model"),
    [
        (states.VmStateName, VmState),
        (states.TaskStateName, TaskState),
        (states.PowerStateName, PowerState.__members__),
        (states.FootprintName, Footprint),
        (states.LoginStateName, LoginState),
        (states.JobStateName, JobState),
        (states.GpuStateName, gpu_state.State),
        (states.DeviceStatusName, Status),
        (states.DeviceConditionName, Condition),
        (states.DataStateName, DataState),
    ],
)
def test_a_view_has_the_states_of_the_model(view, model):
    assert set(get_args(view)) == set(model)


@pytest.mark.slow
def test_mypy_refuses_each_misspelt_state(tmp_path):
    command = tmp_path / "command.py"
    command.write_text(COMMAND)
    mypy = [sys.executable, "-m", "mypy", "--cache-dir", tmp_path / "cache", command]
    output = subprocess.run(mypy, cwd=PACKAGE.parent, capture_output=True, text=True, check=False).stdout
    refused = {int(number) for number in re.findall(r"command\.py:(\d+): error", output)}
    misspelt = {number for number, line in enumerate(COMMAND.splitlines(), 1) if line.endswith("# misspelt")}
    assert refused == misspelt, output


def is_state(node, variables=()):
    if isinstance(node, ast.Name):
        return node.id in variables
    return isinstance(node, ast.Subscript) and getattr(node.slice, "value", None) in STATE_FIELDS


def state_variables(tree):
    """Return the names to which a view's state is assigned."""
    names = set()
    for node in ast.walk(tree):
        match node:
            case (
                ast.Assign(targets=[ast.Name(id=name)], value=value)
                | ast.NamedExpr(target=ast.Name(id=name), value=value)
            ) if is_state(value):
                names.add(name)
    return names


def typed_groups(tree):
    """Return the names that are declared as a tuple or a table of something other than ``str``."""
    declared = [each for each in ast.walk(tree) if isinstance(each, ast.AnnAssign)]
    return {ast.unparse(each.target) for each in declared if re.match(r"\w+\[[A-Z]", ast.unparse(each.annotation))}


def unchecked_lines(tree, typed):
    """Yield the lines that look a state up among strings which mypy does not check."""
    variables = state_variables(tree)
    for node in ast.walk(tree):
        match node:
            case ast.Match(subject=state) if is_state(state, variables):
                yield node.lineno
            case ast.Compare(left=ast.Tuple(elts=parts)) if any(is_state(each, variables) for each in parts):
                yield node.lineno
            case (
                ast.Compare(left=state, ops=[ast.In() | ast.NotIn()], comparators=[group])
                | ast.Call(func=ast.Attribute(value=group, attr="get"), args=[state, *_])
                | ast.Subscript(value=group, slice=state)
            ) if is_state(state, variables) and ast.unparse(group) not in typed:
                yield node.lineno


@pytest.mark.parametrize(
    ("source", "lines"),
    [
        ('server["vm_state"] in ("stopped", "eror")', [1]),
        ('OFF = ("stopped", "eror")\nserver["vm_state"] not in OFF', [2]),
        ('WORDS: dict[str, str] = {"eror": "failed"}\nWORDS.get(server["vm_state"])', [2]),
        ('state = server["vm_state"]\nstate in {"stopped", "eror"}', [2]),
        ('{"eror": "failed"}[server["vm_state"]]', [1]),
        ('(server["id"], server["vm_state"]) == ("a", "eror")', [1]),
        ('match job["state"]:\n    case "faild": pass', [1]),
        ('OFF: tuple[VmStateName, ...] = ("stopped",)\nserver["vm_state"] in OFF', []),
    ],
)
def test_a_group_of_states_without_a_type_is_found(source, lines):
    tree = ast.parse(source)
    assert list(unchecked_lines(tree, typed_groups(tree))) == lines


def test_commands_declare_their_groups_of_states_with_a_type():
    paths = [*(PACKAGE / "cli").rglob("*.py"), *(PACKAGE / "client").rglob("*.py")]
    # The demo reads the Compute API, whose results have no types.
    trees = {path: ast.parse(path.read_text()) for path in paths if path.parent.name != "demo"}
    typed = {name for tree in trees.values() for name in typed_groups(tree)}
    found = [f"{path}:{line}" for path, tree in trees.items() for line in unchecked_lines(tree, typed)]
    assert found == [], "see jetbridge/views/states.py"
