"""A member's day on real libvirt: a job is left on a running server. A dedicated CPU stands in for the GPU."""

import json
import shlex

import pytest

from lab.recipe_packages import image_with_packages
from tests.guest.installed import until
from tests.guest.members import Laptop, set_up

pytestmark = [pytest.mark.timeout(3600), pytest.mark.in_order]

BOOT_ID = "cat /proc/sys/kernel/random/boot_id"
TRAINING = f'echo "$USER in $PWD"; {BOOT_ID}; until [ -e go ]; do sleep 1; done; seq 9999; exit 3'


@pytest.fixture(scope="module")
def machine(host):
    machine = set_up(host, image_with_packages(has_jupyter=True))
    yield machine
    print(host.run("tail -n 40 /var/lib/jetbridge/jetbridge.log /var/lib/jetbridge/instances/*/console.log || :"))


@pytest.fixture(scope="module")
def members(machine):
    """ann's server runs, and bo's waits for its GPU."""
    ann, bo = (Laptop(machine, user, user).log_in() for user in ("ann", "bo"))
    ann.run("jetbridge launch train", timeout=1500)
    bo.run("jetbridge launch train --no-wait")
    return ann, bo


def server(laptop):
    (found,) = json.loads(laptop.run("jetbridge list --json"))
    return found


def test_a_guest_that_cannot_take_a_job_refuses_it_and_keeps_running(members):
    ann, _ = members
    ann.run("jetbridge ssh train -- sudo systemd-run --unit=jetbridge-job sleep infinity")
    assert "An earlier job still runs" in ann.run("! jetbridge run train --yes -- true 2>&1")
    ann.run("jetbridge ssh train -- sudo systemctl stop jetbridge-job")
    assert (server(ann)["vm_state"], server(ann)["job"]) == ("active", None)


def test_a_job_is_left_on_a_running_server_and_the_colleague_gets_the_gpu_after_it(members):
    ann, bo = members
    beginning = f"debian in /home/debian\n{ann.run(f'jetbridge ssh train -- {BOOT_ID}')}"
    assert "has started" in ann.run(f"jetbridge run train --yes -- sh -c {shlex.quote(TRAINING)}")

    with ann.start("jetbridge logs train --follow >output", "progress") as follow:
        until(lambda: (ann.home / "output").exists() and (ann.home / "output").read_text() == beginning, pause=2)
        assert server(bo)["sentence"]["code"].startswith("waiting.")
        ann.run("jetbridge ssh train -- touch go")
    assert follow.returncode == 3
    assert (ann.home / "output").read_text() == beginning + "".join(f"{each}\n" for each in range(1, 10000))
    assert (server(ann)["state"], server(ann)["footprint"]) == ("stopped", "disks_only")
    assert "code 3" in ann.run("jetbridge notices")
    until(lambda: server(bo)["vm_state"] == "active", pause=5)


def test_scp_waits_for_the_guest_that_was_just_started(members):
    ann, _ = members
    ann.run("jetbridge start train --without-gpus")
    # ssh takes its file's folder from the password database.
    copy = "jetbridge ssh --config >config; scp -F config train.jetbridge:/etc/hostname fetched; cat fetched"
    assert ann.run(copy, timeout=1500) == "train\n"
    ann.run("jetbridge stop train")


def test_a_crash_inside_the_guest_interrupts_the_job_and_frees_the_gpu(members):
    """The guest boots again by itself, and its config drive knows of no job."""
    _, bo = members
    crash = "echo training; sleep 20; sync; echo b | sudo tee /proc/sysrq-trigger"
    bo.run(f"jetbridge run train --yes -- sh -c {shlex.quote(crash)}", timeout=1500)
    assert bo.run("jetbridge logs train --wait || echo $?", timeout=1500) == "training\n125\n"
    assert (server(bo)["job"]["state"], server(bo)["footprint"]) == ("interrupted", "disks_only")
