"""Two members share one machine with one GPU and the generated flavor. No admin takes a step."""

import pytest

from tests.system.support.moves import Guest
from tests.system.support.turns import machine, shared_machine  # noqa: F401

pytestmark = pytest.mark.all_in_one


def test_two_members_take_turns_wait_fetch_results_and_rescue(machine):  # noqa: F811
    cloud = machine.cloud
    anas = machine.run(machine.generated, "ana", name="train")
    Guest(cloud, anas).write("results")
    bos = machine.join(machine.generated, "bo", name="sweep", hints={"wait": "2d"})
    machine.stop(anas, "ana")
    machine.running(bos)

    machine.command("start", "train", "--without-gpus", user="ana")
    assert cloud.owned_addresses(anas) == []
    assert Guest(cloud, anas).read() == "results"
    machine.stop(anas, "ana")
    machine.command("rescue", "train", user="ana")
    assert machine.status(anas) == "RESCUE"
    machine.command("unrescue", "train", user="ana")

    # The server that runs without its GPU does not keep the colleague from it.
    machine.stop(bos, "bo")
    machine.command("start", "sweep", user="bo")
    machine.stop(anas, "ana")

    machine.command("start", "train", "--queue", "2d", "--no-wait", user="ana")
    machine.wait_queued(anas)
    machine.stop(bos, "bo")
    assert machine.running(anas).get("jetbridge:footprint") is None
    assert len(cloud.owned_addresses(anas)) == 1
    assert Guest(cloud, anas).read() == "results"
    machine.audit()
