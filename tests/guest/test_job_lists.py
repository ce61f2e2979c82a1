"""A night of experiments on real libvirt, beside a colleague. A dedicated CPU stands in for the GPU."""

import json
import shlex

import pytest

from lab.recipe_packages import image_with_packages
from tests.guest.installed import until
from tests.guest.members import Laptop, set_up

pytestmark = [pytest.mark.timeout(3600), pytest.mark.in_order]

GIT = "git -c user.name=A -c user.email=a@example.org"
EXPERIMENT = 'mkdir -p runs; echo "{name} ${{#TOKEN}}" | tee runs/$JETBRIDGE_JOB_NUMBER; exit {code}\n'
TOKEN = "hf_QzXw0Vu9"
# sudo logs this line, so it must not match itself.
FIND_TOKEN = (
    f"sudo grep -rlE '[h]{TOKEN[1:]}|^job_variables=[A-Za-z]' /run/jetbridge* /var/lib/jetbridge* /var/log || :"
)


@pytest.fixture(scope="module")
def members(host):
    machine = set_up(host, image_with_packages())
    ann, bo = (Laptop(machine, user, user).log_in() for user in ("ann", "bo"))
    ann.run("git init -q code; jetbridge launch train --without-gpus", timeout=1500)
    yield ann, bo
    print(host.run("tail -n 40 /var/lib/jetbridge/jetbridge.log /var/lib/jetbridge/instances/*/console.log || :"))


def jobs(laptop):
    return json.loads(laptop.run("jetbridge jobs train --json"))


def test_debugging_leaves_the_server_running_and_no_variable_in_it(members):
    ann, _ = members
    debug = f"TOKEN={TOKEN} jetbridge run train --keep --env TOKEN"
    assert ann.run(f"{debug} --wait -- sh -c 'echo ${{#TOKEN}}; exit 3' || echo $?") == "11\n3\n"
    ann.run(f"{debug} -- sleep infinity; jetbridge jobs train --cancel 2")

    assert [job["state"] for job in jobs(ann)] == ["failed", "interrupted"]
    assert ann.run(f"jetbridge ssh train -- {shlex.quote(FIND_TOKEN)}") == ""


def test_three_jobs_with_different_code_run_in_order_beside_a_colleagues(members):
    ann, bo = members
    for name, code in (("first", 0), ("second", 5), ("third", 0)):
        (ann.home / "code/train.sh").write_text(EXPERIMENT.format(name=name, code=code))
        commit = ":" if name == "third" else f"git add .; {GIT} commit -qm {name}"
        ann.run(f"cd code; {commit}; TOKEN={TOKEN} jetbridge run train --yes --copy . --env TOKEN -- sh train.sh")
    bo.run("jetbridge launch train -- true")
    until(lambda: not jobs(ann)[-1]["holds_server"], 3000, pause=20)

    first, second, third = jobs(ann)[2:]
    assert [job["exit_code"] for job in (first, second, third)] == [0, 5, 0]
    assert first["ended_at"] <= jobs(bo)[0]["started_at"] <= second["started_at"] < third["started_at"]
    assert (first["commit"] != second["commit"] == third["commit"], third["has_changes"]) == (True, True)
    assert ann.run("jetbridge logs train --job 4").endswith("second 11\n")
    assert ann.run("cd code; jetbridge fetch train runs >&2; cat runs/*", 1500) == "first 11\nsecond 11\nthird 11\n"
