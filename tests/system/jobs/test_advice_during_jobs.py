"""An error or a fault whose usual advice is a stop or a reboot gives other advice while a job runs."""

import pytest

from jetbridge.compute import guest_warnings
from jetbridge.compute.operations import volumes as volume_steps
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.model.guests.readiness import CODES
from tests.system.support import recipes
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.jobs import Jobs
from tests.system.support.loads import REPORTS, Loads, state_line
from tests.system.support.moves import Guest
from tests.system.support.queues import gpus
from tests.system.support.teams import with_users
from tests.system.support.volumes import Volume

pytestmark = pytest.mark.all_in_one
AFTER_THE_JOB = "Repeat this when the server's job has ended."
WAIT_FIRST = "Wait for the end of the server's job before"


class Site(Jobs, Loads):
    pass


@pytest.fixture
def site(launch, tmp_path):
    faults = {"deaf": True, "fail": {"attach_device": {"error": "No more available PCI slots", "times": 1}}}
    return Site(launch(fleet(host("h1", [gpu(1)], simulate=faults)), with_users(tmp_path)))


@pytest.mark.slow
def test_a_volume_waits_for_the_jobs_end(site, monkeypatch):
    monkeypatch.setattr(volume_steps, "UNPLUG_SECONDS", 0.1)
    guest = Guest(site.cloud, site.sleeping(gpus(1)))
    site.cloud.client.auth = ("ana", "secret")
    volume = Volume.create(site.cloud)
    assert f"no free PCI port for its first volume. {AFTER_THE_JOB}" in volume.attach(guest).text
    assert volume.attach(guest).status_code == 200
    assert f"within 0.1 s. {AFTER_THE_JOB}" in volume.detach(guest).text

    site.ok("POST", f"/servers/{guest.id}/action", {"os-stop": None})
    site.outcome(guest.id)
    assert volume.detach(guest).status_code == 202


@pytest.mark.slow
def test_a_failed_gpu_points_to_the_jobs_log(site):
    server = site.sleeping(gpus(1) | REPORTS)
    faults = ["unmapped", "driver-failed", "mismatch", "no-response"]
    lines = [*(state_line(f"nvidia,{each}") for each in faults), state_line("nvidia,ok", ids="10de:20b5")]
    for code, line in zip([*faults, "missing"], lines, strict=True):
        site.live(1, {server: line}, minutes=1)
        state = site.view(server)["gpu_state"]
        assert state["code"] == code
        assert f"jetbridge logs {server}" in state["message"]
        assert state["message"].count(WAIT_FIRST) == 1


def advice_in(view):
    gpu = view["gpu_state"]
    shown = [gpu, *gpu["gpus"], view["readiness"], *view["recipes"], *view["guest_warnings"]]
    return {each["code"]: each["message"] for each in shown}


@pytest.mark.parametrize("driver", ["-", "nouveau"])
def test_a_gpus_driver_waits_for_the_jobs_end(site, driver):
    server = site.sleeping(gpus(1) | REPORTS)
    site.live(1, {server: state_line(f"{driver},ok")}, minutes=1)
    state = site.view(server)["gpu_state"]
    assert state["state"] == "no_driver"
    assert all(each["message"].count(WAIT_FIRST) == 1 for each in (state, *state["gpus"]))


@pytest.mark.slow
def test_the_advice_of_recipes_and_faults_waits_for_the_jobs_end(site):
    server = site.sleeping(gpus(1), metadata={"jetbridge:recipes": "gpu-driver"}, user_data="IyE=")
    done = [f"done {each}" for each in ("disk=full", "user-data=failed", "driver=old-branch", "driver=vendor-key")]
    waiting = set()
    for result in [*sorted(CODES), *done]:
        recipes.reports(Guest(site.cloud, server), f"boot=done gpu-driver={result}")
        for code, message in advice_in(site.view(server)).items():
            if WAIT_FIRST in message:
                waiting.add(code)
            elif code != "rebooting":  # the recipe's own, before the job
                assert not any(word in message.lower() for word in ("reboot", "stop", "new-driver", "and boot"))
    assert waiting >= {"reboot-needed", "gpu-not-counted", "old-branch", "disk-full", "user-data-failed"}
    assert not waiting & {"ready", "done", "no-packages"}


@pytest.mark.slow
def test_a_hosts_warning_waits_only_while_there_is_a_job(site):
    server = site.sleeping(gpus(1))
    text = "A hard reboot tries again."
    warning = GuestWarning("previous-definition", text)
    guest_warnings.record_for_server(site.cloud.agent("h1").host, server, guest_warnings.DEFINITION, [warning])
    assert advice_in(site.view(server))["previous-definition"].startswith(f"{text} {WAIT_FIRST}")
    site.ok("POST", f"/servers/{server}/action", {"os-stop": None})
    site.outcome(server)
    assert [each["message"] for each in site.view(server)["guest_warnings"]] == [text]


def test_a_lost_card_points_to_the_jobs_log(site):
    server = site.sleeping(gpus(1))
    site.cloud.reload(fleet(host("h1", [gpu(1, off_bus=True)])))
    for _ in range(2):
        site.cloud.update_resources("h1")
    [notice] = site.notices(current=True)
    for sentence in (
        site.ok("GET", f"/jetbridge/v1/servers/{server}", user="ana")["server"]["sentence"],
        notice["sentence"],
    ):
        assert (sentence["code"], sentence["command"]) == ("unavailable.lost_card", "jetbridge logs s")
