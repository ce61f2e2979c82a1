"""The generated flavors for 2, 4 and 8 cards."""

import pytest

from tests.system.support.cloud import T4, fleet, gpu, host
from tests.system.support.laptops import Site
from tests.system.support.teams import with_users

pytestmark = [pytest.mark.slow, pytest.mark.all_in_one]

PROPOSALS = "/jetbridge/v1/flavor-proposals"
KINDS = {
    "alias": {},
    "placement": {"pci": {"report_in_placement": True}, "filter_scheduler": {"pci_in_placement": True}},
    "accelerator": {"pci": {"device_spec": []}, "accelerator": {"device_spec": [{**T4, "type": "GPU"}]}},
}


@pytest.fixture
def start(launch, tmp_path, capsys, monkeypatch):
    def start(*counts, **config):
        size = {"vcpus": 64, "memory_mb": 262144, "disk_gb": 1000}
        hosts = [host(f"h{count}", [gpu(bus + 1) for bus in range(count)], **size) for count in counts]
        site = Site(launch(fleet(*hosts, **config), with_users(tmp_path)))
        site.capsys, site.monkeypatch = capsys, monkeypatch
        monkeypatch.setenv("HOME", str(tmp_path))
        return site

    return start


def cards_of(site, name, *options):
    server = site.launch(name, *options)
    return len(site.cloud.sql("SELECT 1 FROM device_holdings WHERE instance_uuid = :id", id=server))


@pytest.mark.parametrize("kind", KINDS)
def test_any_mix_of_sizes_fills_a_host_and_a_plain_launch_takes_one_card(start, kind):
    site = start(8, **KINDS[kind])
    assert site.ok("POST", PROPOSALS) == {"flavors": []}
    assert cards_of(site, "all", "--gpu", "T4:8") == 8
    site.type("stop", "all")
    assert cards_of(site, "plain") == 1
    assert [cards_of(site, f"with-{count}", "--gpu", f"T4:{count}") for count in (4, 2)] == [4, 2]
    site.type("change-flavor", "all", "--gpu", "T4")
    site.type("start", "all")


def test_an_earlier_installation_gets_them_with_its_rules_and_later_rules_reach_them(start):
    site = start(1, 3)
    single, double = sorted(site.flavors)  # no host has four cards
    site.ok("DELETE", f"/flavors/{site.flavors[double]}")
    site.ok("PATCH", f"/jetbridge/v1/flavors/{single}/rules", {"time_limit": "8h"})
    assert "`jetbridge flavor generate`" in site.type("launch", "pair", "--gpu", "T4:2", code=2).err

    assert [each["name"] for each in site.ok("POST", PROPOSALS)["flavors"]] == [double]
    site.launch("pair", "--gpu", "T4:2")
    assert 7 * 3600 < site.ok("GET", "/jetbridge/v1/servers/pair/deadline", user="ana")["seconds_left"] <= 8 * 3600

    change = site.ok("PATCH", f"/jetbridge/v1/flavors/{single}/rules", {"time_limit": "2h", "existing": True})
    assert change["larger"] == [double]
    assert [(each["name"], each["rules"]["time_limit"]) for each in change["servers"]] == [("pair", "2h")]


def test_a_larger_flavor_keeps_the_rules_in_which_it_differs(start):
    site = start(4)
    single, double, quadruple = sorted(site.flavors)

    def change(flavor, **rules):
        return site.ok("PATCH", f"/jetbridge/v1/flavors/{flavor}/rules", rules)

    change(quadruple, time_limit="2d", wait="3d")
    result = change(single, time_limit="8h", wait=None, idle_limit="2h")
    assert [(kept["flavor"], kept["rule"], kept["value"]) for kept in result["kept"]] == [
        (quadruple, "wait", "3d"),
        (quadruple, "time_limit", "2d"),
    ]
    assert change(double)["rules"] == {"wait": None, "time_limit": "8h", "idle_limit": "2h"}
    assert change(quadruple)["rules"] == {"wait": "3d", "time_limit": "2d", "idle_limit": "2h"}
    assert change(single, time_limit="4h")["larger"] == [double]
