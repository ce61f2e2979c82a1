"""SIGKILL while a failed start exchanges its card. The start ends on another card, and Placement agrees."""

from __future__ import annotations

import pytest

from jetbridge.compute.card_exchange import PART
from jetbridge.steps.observer import Moment
from tests.kill.restarts import killed_at_each
from tests.system.support.bad_cards import ERROR, RELEASES, card, failing, health, spare_cards
from tests.system.support.child import KillPoint
from tests.system.support.invariants import Journals, check_always
from tests.system.support.moves import EVERYTHING, KINDS, Guest, check_agreement, delete_all, flavor, prepare

POINTS = [KillPoint(PART, Moment.RECORDED), KillPoint(PART, Moment.CHANGED)]
"""After Placement has changed, and after the database has too."""


@pytest.mark.timeout(900)
@pytest.mark.parametrize("kind", ["pci", "vgpu", "accelerator"])
@pytest.mark.parametrize("action", ["create", "os-start", "migrate"])
def test_a_start_that_is_killed_in_an_exchange_ends_on_another_card(killable, action, kind):
    check_killed_exchange(killable, action, kind)


@pytest.mark.ci
@pytest.mark.parametrize("killable", ["direct"], indirect=True)
def test_a_build_with_every_kind_that_is_killed_in_an_exchange_ends_on_another_card(killable):
    check_killed_exchange(killable, "create", "pci", EVERYTHING)


def check_killed_exchange(cloud, action, kind, more=None):
    target = "h2" if action == "migrate" else "h1"
    cloud.write_fleet(spare_cards())
    cloud.start()
    prepare(cloud)
    journals = Journals(cloud)
    guest = None if action == "create" else Guest.boot(cloud, KINDS[kind] | RELEASES)
    if action == "os-start":
        guest.do("os-stop")
    cloud.reload(spare_cards(**{target: failing(card(kind), error=f"vfio {card(kind)}: {ERROR}")}))
    new_flavor = flavor(cloud, KINDS[kind] | (more or {}))

    def check():
        journals.killed()
        check_always(cloud)

    with killed_at_each(cloud, POINTS, check):
        if guest is None:
            cloud.boot(new_flavor, host="h1")
        else:
            cloud.act(guest.id, action)
    guest = Guest(cloud, cloud.only_server())
    assert guest.wait_stable() == ("VERIFY_RESIZE" if action == "migrate" else "ACTIVE"), guest.message
    assert guest.running_on == [target]
    assert health(cloud) == {(target, card(kind)): "suspect"}
    check_agreement(cloud)
    journals.check()
    delete_all(cloud)
