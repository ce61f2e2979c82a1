"""A refusal's message and sentence are made together, for one caller."""

import re
from dataclasses import replace
from datetime import datetime
from pathlib import Path

import pytest

import jetbridge
from jetbridge.model.admission import Caller, Facts, withholding
from jetbridge.model.flavor import Flavor
from jetbridge.model.server import PowerState, Server, VmState

SERVER = Server(
    id=1,
    uuid="ID",
    display_name="train",
    hostname="train",
    project_id="vision",
    user_id="ana",
    vm_state=VmState.ACTIVE,
    task_state=None,
    power_state=PowerState.RUNNING,
    flavor=Flavor(id=1, flavorid="small", name="small", memory_mb=512, vcpus=1, root_gb=1),
    image_ref="image",
    created_at=datetime(2026, 1, 1),
    launched_at=datetime(2026, 1, 1),
    host="secret-host",
)
ADMIN = Caller(lambda rule: True, is_admin=True, may_overstay=True, project="admin")
OWNER = Caller(lambda rule: not rule.endswith("show:host"), is_admin=False, may_overstay=False, project="vision")


@pytest.mark.parametrize(
    ("action", "state", "command"),
    [
        ("release", VmState.ACTIVE, "jetbridge stop"),
        ("change-flavor", VmState.STOPPED, "jetbridge stop"),
        ("pause", VmState.RESCUED, "jetbridge unrescue"),
    ],
)
def test_the_message_and_the_sentence_advise_the_same_command(action, state, command):
    error = withholding(action, Facts(replace(SERVER, vm_state=state)), OWNER)
    assert error.message.endswith(f"`{command} ID`.")
    assert error.sentence.command == f"{command} train"


def test_a_command_names_another_projects_server_by_its_id():
    assert withholding("release", Facts(SERVER), ADMIN).sentence.command == "jetbridge stop ID"


def test_a_caller_who_may_evacuate_but_not_see_hosts_learns_no_host():
    assert "service set --down secret-host" in withholding("evacuate", Facts(SERVER), ADMIN).message
    error = withholding("evacuate", Facts(SERVER), OWNER)
    assert error.message.startswith("Compute service of the server's host is still in use. An administrator")
    assert "secret" not in f"{error.message} {error.sentence.view()}"


def test_no_code_extends_a_finished_message():
    sources = Path(jetbridge.__file__).parent.rglob("*.py")
    assert [path for path in sources if re.search(r"\.message \+=", path.read_text())] == []
