"""A job borrows a reserved place on real libvirt. A dedicated CPU stands in for the GPU."""

import json
import shlex

import pytest

from lab.recipe_packages import image_with_packages
from tests.guest.installed import until
from tests.guest.members import Laptop, set_up

pytestmark = [pytest.mark.long_only, pytest.mark.timeout(3600)]

TRAINING = """import pathlib, signal, sys, time
checkpoint = pathlib.Path("checkpoint")
if checkpoint.exists():
    print("resumed from", checkpoint.read_text())
    sys.exit()
signal.signal(signal.SIGTERM, lambda *_: sys.exit())
try:
    print("training")
    time.sleep(9999)
finally:
    time.sleep(5)
    checkpoint.write_text("step 7")"""


def server(laptop):
    (only,) = json.loads(laptop.run("jetbridge list --json"))
    return only


def test_a_borrower_saves_its_checkpoint_gives_way_and_resumes(host):
    machine = set_up(host, image_with_packages())
    ann, bo = (Laptop(machine, user, user).log_in() for user in ("ann", "bo"))
    machine.shell("jetbridge allow reserve")
    ann.run("jetbridge launch train -- true")
    until(lambda: not server(ann)["job"]["holds_server"], pause=10)
    bo.run("jetbridge reservation create --flavor pinned --start now --duration 4h")

    ann.run(f"jetbridge run train --resume -- python3 -c {shlex.quote(TRAINING)}")
    until(lambda: "training" in ann.run("jetbridge logs train"), pause=10)
    assert server(ann)["is_borrowing"]

    bo.run("jetbridge launch own --until-running")
    until(lambda: (server(ann)["sentence"] or {}).get("code") == "waiting.preempted", pause=5)
    assert not server(ann)["is_borrowing"]

    bo.run("jetbridge delete own --yes")
    assert "resumed from step 7" in ann.run("jetbridge logs train --wait", timeout=900)
