"""Two members' jobs take turns on real libvirt. A dedicated CPU stands in for the GPU, and the driver is a stand-in."""

import json
import shlex

import pytest

from lab.recipe_packages import NVIDIA_CARD, image_with_packages
from tests.guest.installed import until
from tests.guest.members import Laptop, set_up

pytestmark = [pytest.mark.timeout(3600), pytest.mark.in_order]

# nouveau holds the card until the recipe has rebooted.
CARD = f"""{NVIDIA_CARD}echo boot >>/var/boots
[ -e /var/lib/jetbridge-recipes/rebooted ] || [ -e /home/debian/runs ] || ln -s ../nouveau driver
"""
FIRST_JOB = 'echo run >>runs; cat /var/boots runs; nvidia-smi; echo "$USER in $PWD"; command -v pip; printf "<%s>" "$@"'
WORDS = ("a  b", "", "$HOME", "%n", "it's", "é\\", "--wait")
LONG_JOB = """import pathlib, signal, sys, time
signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
try:
    print("training")
    time.sleep(9999)
finally:
    time.sleep(5)
    pathlib.Path("checkpoint").write_text("weights")
    print("saved")"""


@pytest.fixture(scope="module")
def machine(host):
    machine = set_up(host, image_with_packages(has_jupyter=True))
    yield machine
    print(host.run("tail -n 40 /var/lib/jetbridge/jetbridge.log /var/lib/jetbridge/instances/*/console.log || :"))


@pytest.fixture(scope="module")
def members(machine):
    """Each has submitted a job, and has no process left that waits for it."""
    ann, bo = (Laptop(machine, user, user).log_in() for user in ("ann", "bo"))
    (ann.home / "card").write_text(CARD)
    command = shlex.join(["sh", "-c", FIRST_JOB, "sh", *WORDS])
    ann.run(f"jetbridge launch train --accept-licence --user-data card -- {command}")
    until(lambda: job(ann)["state"] != "queued", pause=5)
    bo.run("jetbridge launch train -- sh -c 'seq 9999; echo no data >&2; sleep 9999 & exit 3'")
    assert job(bo)["state"] == "queued"
    return ann, bo


def job(laptop):
    return json.loads(laptop.run("jetbridge logs train --json"))


def result(laptop):
    """Wait until the service has stopped the server, and return its job."""
    until(lambda: not job(laptop)["holds_server"], 3000, pause=20)
    (server,) = json.loads(laptop.run("jetbridge list --json"))
    assert (server["state"], server["footprint"]) == ("stopped", "disks_only")
    assert laptop.machine.host.run(f"virsh domstate {server['id']}").strip() == "shut off"
    return job(laptop)


def test_a_job_runs_once_across_the_recipes_reboot(members):
    ann, _ = members
    ended = result(ann)
    assert ended["state"] == "succeeded", ended
    assert ann.run("jetbridge logs train").splitlines() == [
        *("boot", "boot", "run"),
        "GPU 0: a stand-in",
        "debian in /home/debian",
        "/opt/jetbridge-jupyter/bin/pip",
        "".join(f"<{word}>" for word in WORDS),
    ]


def test_the_next_members_job_runs_in_turn_and_fails(members):
    ann, bo = members
    ended = result(bo)
    assert (ended["state"], ended["exit_code"]) == ("failed", 3)
    assert ended["started_at"] > job(ann)["ended_at"]
    output = "".join(f"{number}\n" for number in range(1, 10000)) + "no data\n"
    output += "\njetbridge: The command has failed, so its background processes are ended: sleep.\n"
    assert bo.run("jetbridge logs train --wait || echo $?") == f"{output[-16384:]}3\n"
    assert "failed (3)" in bo.run("jetbridge list")
    assert "code 3" in bo.run("jetbridge notices")


def test_a_job_saves_a_file_at_its_time_limit(machine, members):
    ann, _ = members
    behind_a_shell = ["sh", "-c", 'python -c "$0"; echo finished', LONG_JOB]
    ann.run(f"jetbridge run train -- {shlex.join(behind_a_shell)}")
    until(lambda: ann.run("jetbridge logs train") == "training\n", 1500, pause=20)
    (server,) = json.loads(ann.run("jetbridge list --json"))

    machine.shell(f"jetbridge deadline {server['id']} --limit 1m --yes")

    ended = result(ann)
    assert (ended["state"], ended["cause"], ended["log"]) == ("interrupted", "time-limit", "training\nsaved\n")
    machine.shell(f"jetbridge deadline {server['id']} --limit none --yes")
    assert ann.run("jetbridge run train --wait -- cat runs checkpoint", timeout=1500) == "run\nweights\n"
