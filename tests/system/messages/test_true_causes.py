"""A refusal blames no server and no shortage that has nothing to do with it."""

import pytest

from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.notices import Notices
from tests.system.support.queues import WAIT, gpus
from tests.system.support.reservations import reservation_settings

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]
PINNED = gpus(1) | {"hw:cpu_policy": "dedicated"}


def half_filled(*nodes):
    """Return a host whose second NUMA node has no memory, with a card on each of ``nodes``."""
    numa = {"cells": 2, "cells_without_memory": 1, "cpus_per_cell": 8, "memory_mb_per_cell": 65536}
    cards = [gpu(bus + 1, node) for bus, node in enumerate(nodes)]
    return fleet({"name": "h1", "numa": numa, "devices": cards}, compute={"cpu_dedicated_set": "0-15"})


def dry_run(site, flavor):
    return site.ok("GET", "/jetbridge/v1/dry-run", params={"flavor": flavor})["dry_run"]


@pytest.mark.parametrize(("nodes", "code"), [((1,), "never.far_gpu"), ((0, 1), "busy.far_gpu")])
def test_a_card_on_a_node_without_memory_is_named(launch, tmp_path, nodes, code):
    site = Notices(launch(half_filled(*nodes), reservation_settings(tmp_path)))
    flavor = site.flavor(PINNED | WAIT)
    if 0 in nodes:
        site.run(flavor)
    result = dry_run(site, flavor)
    assert result["sentence"]["code"] == code
    assert "host node 1 left out: it has no memory" in str(result["findings"])
    assert "smaller" not in str(result)
    if 0 in nodes:
        site.join(flavor, "bo")
        site.pass_time(minutes=16)
        [notice] = (each for each in site.notices("admin") if each["kind"] == "gpu_idle")
        assert "no memory" in notice["sentence"]["text"]


@pytest.mark.parametrize(("count", "ram", "is_blamed"), [(9, 512, False), (1, 2**20, False), (4, 512, True)])
def test_a_server_is_named_only_if_the_request_would_fit_an_empty_host(launch, tmp_path, count, ram, is_blamed):
    site = Notices(launch(fleet(host("h1", [gpu(bus + 1) for bus in range(4)])), reservation_settings(tmp_path)))
    site.run(site.flavor(gpus(1)))
    assert ("such resources" in site.refusal(site.flavor(gpus(count), ram=ram))) is is_blamed
