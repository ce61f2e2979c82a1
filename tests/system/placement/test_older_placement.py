"""A Placement whose os-traits is older than ours. tests/openstack repeats this with Placement 11."""

import sqlite3
from contextlib import closing

import pytest

from tests.system.support.cloud import T4, gpu
from tests.system.support.placement_bench import MANAGED, open_bench

pytestmark = pytest.mark.slow

ON_HOST, ON_DEVICE = "COMPUTE_NET_VIF_MODEL_IGB", "HW_PCI_LIVE_MIGRATABLE"


def test_traits_that_placement_lacks_are_left_out_until_it_is_upgraded(tmp_path):
    def change_traits(new_name):
        with closing(sqlite3.connect(bench.cloud.state / "placement.sqlite3")) as conn, conn:
            conn.execute(
                f"UPDATE traits SET name = {new_name} WHERE name LIKE ? OR name LIKE ?",
                [f"{ON_HOST}%", f"{ON_DEVICE}%"],
            )

    def traits():
        tree = bench.providers.tree("old")
        return ON_HOST in bench.providers.traits(tree["old"]), bench.providers.traits(tree["old_0000:17:00.0"])

    with open_bench(tmp_path) as bench:
        change_traits("name || '_LATER'")
        bench.host("old", [gpu(0x17)], [{**T4, "live_migratable": "true"}])
        assert traits() == (False, MANAGED)
        assert f"without the traits {ON_HOST}, {ON_DEVICE}" in bench.cloud.log()
        bench.boot("old", "GPU")

        change_traits("replace(name, '_LATER', '')")
        bench.update_resources("old")
        assert traits() == (True, MANAGED | {ON_DEVICE})
