"""Waiting and preemption work in each of the four models."""

import pytest

from tests.system.support.cloud import running
from tests.system.support.moves import check_agreement, post
from tests.system.support.queues import MODELS, PREEMPTIBLE, RELEASE, WAIT, Queue, one_gpu_per_model


@pytest.fixture(
    scope="module", params=["alias", *(pytest.param(name, marks=pytest.mark.slow) for name in list(MODELS)[1:])]
)
def model(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("queue-models")
    with running(folder, one_gpu_per_model(in_placement=request.param == "placement")) as cloud:
        queue = Queue(cloud)
        post(cloud, "/accelerator/v2/device_profiles", [{"name": "gpu", "groups": [{"resources:PGPU": "1"}]}])
        yield queue, MODELS[request.param]


@pytest.mark.ci
def test_a_create_a_start_and_an_unshelve_wait_for_the_device(model):
    queue, specs = model
    flavor = queue.flavor(specs | WAIT | RELEASE)
    first = queue.run(flavor)
    second = queue.join(flavor)
    queue.act(first, "os-stop")
    queue.active(second)

    queue.cloud.wait(first, "SHUTOFF")
    queue.act(first, "os-start")
    assert queue.wait_queued(first)["action"] == "start"
    queue.act(second, "shelve")
    queue.active(first)

    queue.cloud.wait(second, "SHELVED_OFFLOADED")
    queue.act(second, "unshelve")
    assert queue.wait_queued(second)["action"] == "unshelve"
    queue.remove(first)
    queue.active(second)
    check_agreement(queue.cloud)
    queue.delete_all()


def test_a_preempted_server_returns_when_the_device_is_free_again(model):
    queue, specs = model
    spot = queue.run(queue.flavor(specs | PREEMPTIBLE))
    regular = queue.run(queue.flavor(specs))
    row = queue.wait_queued(spot)
    assert (row["action"], row["preempted"], row["expires_at"], queue.status(spot)) == ("start", True, None, "SHUTOFF")
    queue.remove(regular)
    queue.active(spot)
    check_agreement(queue.cloud)
    queue.delete_all()


@pytest.mark.slow
def test_a_device_that_a_resize_keeps_for_its_revert_is_promised_to_nobody(model):
    queue, specs = model
    resized = queue.run(queue.flavor(specs))
    queue.act(resized, "resize", {"flavorRef": queue.flavor({})})
    queue.cloud.wait(resized, "VERIFY_RESIZE")
    waiting = queue.join(queue.flavor(specs | WAIT))
    assert queue.listed()[waiting]["reason"] == "the devices are in use"
    assert f"Server {waiting} leaves the queue" not in queue.cloud.log()
    assert "Placement has no free" not in "".join(each for each in queue.cloud.log().splitlines() if waiting in each)
    queue.act(resized, "confirmResize")
    queue.active(waiting)
    check_agreement(queue.cloud)
    queue.delete_all()
