"""A job that powers its guest off gives the GPU back, as the member's guide says."""

import pytest

from tests.system.support.turns import machine, shared_machine  # noqa: F401

# ruff: noqa: F811

pytestmark = pytest.mark.all_in_one


def test_the_gpu_of_a_generated_flavor_goes_to_the_next_in_the_queue(machine):
    machine.set_rules(wait="1d")
    job = machine.run(machine.generated, name="job")
    waiting = machine.join(machine.generated, name="next")
    hypervisor = machine.cloud.hypervisor("h1")

    hypervisor.guest_poweroff(hypervisor.domain_by_uuid(job).name)

    machine.running(waiting)
    assert machine.status(job) == "SHUTOFF"
    machine.stop(waiting)
    machine.ask(job, "os-start").raise_for_status()
    machine.running(job)
    machine.audit()
