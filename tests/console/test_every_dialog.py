"""Every dialog and form gets a double click, a delayed reply and a lost reply, and its change happens once.

$JETBRIDGE_TOURS names the only tours to take, for work on one of them.
"""

import os
from contextlib import nullcontext

import pytest

from tests.console.bad_line import action_labels, bad_line, places_in_source
from tests.console.conftest import USERS, cloud_with_users
from tests.console.every_dialog import TOURS, single_sign_on
from tests.console.providers import oidc_provider
from tests.console.steps import sign_in
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.queues import gpus

SHARE = {"path": "/data/imagenet", "projects": "admin"}


@pytest.mark.ci
@pytest.mark.timeout(1800)
def test_every_dialog_acts_once_on_a_bad_line(page, tmp_path_factory, subtests):
    places, titles = set(), set()
    page.on("console", lambda line: line.text.startswith("used ") and places.add(line.text.removeprefix("used ")))
    chosen = os.environ.get("JETBRIDGE_TOURS", "").split()
    content = fleet(host("h[1-2]", [gpu(1), gpu(2)]), share_imagenet=SHARE)
    users = {**USERS, "colleague": "admin:member"}
    for tour in (tour for tour in TOURS if tour.__name__ in chosen or not chosen):
        folder = tmp_path_factory.mktemp(tour.__name__)
        with (
            subtests.test(tour.__name__),
            oidc_provider(folder) if tour is single_sign_on else nullcontext() as provider,
            cloud_with_users(
                folder, content, users, reservations_enabled=True, **(provider.options if provider else {})
            ) as cloud,
            bad_line(page, cloud) as line,
        ):
            for count in (1, 2):
                cloud.flavor(f"t4.x{count}", gpus(count), id=f"t4.x{count}")
            sign_in(page, line, "admin", "notices")
            tour(line, *filter(None, [provider]))
            titles |= line.titles
    if chosen:
        pytest.skip("Only all tours together know every dialog")
    untried = {place: source for place, source in places_in_source().items() if place not in places}
    untried |= dict.fromkeys(action_labels() - {title.partition(":")[0] for title in titles}, "a server's action")
    assert not untried, f"Try these in a tour of tests/console/every_dialog.py: {untried}"
