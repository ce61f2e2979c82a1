"""Flavors follow the machine: the checks name those that do not fit, and `flavor resize` corrects them."""

import json

import pytest

from jetbridge.config.settings import Settings
from jetbridge.install.flavor_check import flavor_findings
from jetbridge.virt.guest import parse_domain
from tests.system.support.cloud import T4, T4_ALIAS, fleet, gpu, host
from tests.system.support.laptops import Site
from tests.system.support.notices import NOTICES
from tests.system.support.reservations import in_hours, reservation_settings

pytestmark = pytest.mark.all_in_one
FLAVOR = "gpu.GPU"
KINDS = {
    "alias": {},
    "placement": {"pci": {"report_in_placement": True}, "filter_scheduler": {"pci_in_placement": True}},
    "accelerator": {"pci": {"device_spec": []}, "accelerator": {"device_spec": [{**T4, "type": "GPU"}]}},
    "vgpu": {"pci": {"device_spec": []}, "devices": {"enabled_mdev_types": ["nvidia-222"]}},
}


def machine(cards, kind="alias", **size):
    more = {"driver": "nvidia", "mdev_types": {"nvidia-222": {"available": 1}}} if kind == "vgpu" else {}
    return fleet(host("h1", [gpu(bus + 1, **more) for bus in range(cards)], **{"disk_gb": 1000} | size), **KINDS[kind])


class Lab(Site):
    def words(self, *words, user="ana"):
        first, *options = super().words(words[0], user=user)
        return [first, *words[1:], *options]

    def restart_with(self, hosts):
        self.cloud.stop()
        self.cloud.write_fleet(hosts)
        self.cloud.start()
        self.cloud.client.auth = ("admin", "secret")
        self.cloud.wait_hosts_reported()

    def admin(self, line, code=0):
        """Return all output on one line."""
        return " ".join("".join(self.type(*line.split(), user="admin", code=code)).split())

    def problems(self):
        return [each["code"] for each in self.ok("GET", "/jetbridge/v1/status")["flavor_problems"]]

    def sizes(self):
        listed = self.ok("GET", "/flavors/detail")["flavors"]
        return {each["name"]: (each["ram"] // 1024, each["disk"]) for each in listed}

    def size_of(self, server):
        flavor = self.cloud.show(server)["flavor"]
        return flavor["ram"] // 1024, flavor["disk"]


@pytest.fixture
def start(launch, tmp_path, capsys, monkeypatch):
    def start(hosts):
        lab = Lab(launch(hosts, reservation_settings(tmp_path)))
        lab.capsys, lab.monkeypatch = capsys, monkeypatch
        monkeypatch.setenv("HOME", str(tmp_path))
        return lab

    return start


def test_every_check_names_a_second_card_until_the_flavor_is_resized(start):
    lab = start(machine(1))
    lab.admin(f"flavor rules {FLAVOR} --time-limit 8h")
    assert lab.problems() == []
    lab.cloud.reload(machine(2))
    for command in ("status", "doctor --host h1", "flavor generate"):
        assert "`jetbridge flavor resize --existing`" in lab.admin(command)
    assert "131072 -> 104448" in lab.admin("flavor resize --dry-run")
    lab.admin("flavor resize", code=2)
    assert lab.sizes()[FLAVOR] == (128, 100)
    lab.admin("flavor resize --yes")
    assert (lab.sizes(), lab.problems()) == ({FLAVOR: (102, 100), f"{FLAVOR}.x2": (204, 100)}, [])
    assert "time limit 8h" in lab.admin(f"flavor rules {FLAVOR}")
    assert "no flavor needs another size" in lab.admin("flavor resize")


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_stopped_and_waiting_servers_follow_and_a_running_one_does_not(start, kind):
    lab = start(machine(1, kind))
    [flavor] = lab.flavors.values()
    stopped = lab.launch("stopped")
    lab.type("stop", "stopped")
    restarting = lab.launch("restarting")
    lab.type("stop", "restarting")
    running = lab.launch("running", user="ali")
    lab.ok("PATCH", f"/jetbridge/v1/flavors/{flavor}/rules", {"wait": "1d"})
    new = lab.join(flavor, "bo")
    lab.act(restarting, "os-start")
    lab.wait_queued(restarting)
    lab.cloud.reload(machine(4, kind))
    assert lab.problems() == ["flavor.too-large"]

    assert "--existing also gives" in lab.admin("flavor resize --yes")
    assert lab.size_of(stopped) == (128, 100)
    assert "stopped and released: running" in lab.admin("flavor resize --existing --yes")
    for server in (new, restarting):
        lab.cloud.wait(server, "ACTIVE")
    assert [lab.size_of(each) for each in (stopped, restarting, new, running)] == [(51, 100)] * 3 + [(128, 100)]
    assert any("memory: 51" in each["sentence"]["text"] for each in lab.ok("GET", NOTICES, user="bo")["notices"])

    lab.type("stop", "running", user="ali")
    lab.admin("flavor resize --existing --yes")
    lab.type("start", "running", user="ali")
    lab.type("start", "stopped")
    assert [parse_domain(each["xml"]).memory_kib for each in lab.cloud.domains("h1").values()] == [51 * 2**20] * 4
    lab.audit()


@pytest.mark.slow
def test_a_smaller_disk_reaches_all_flavors_of_the_model_and_no_server(start):
    size = {"memory_mb": 1048576, "disk_gb": 150}
    lab = start(machine(1, **size))
    server = lab.launch("old")
    lab.type("stop", "old")
    lab.cloud.reload(machine(2, **size))
    assert "200 GiB of disk" in lab.admin("flavor generate")
    lab.admin("flavor resize --existing --yes")
    assert lab.sizes() == {FLAVOR: (128, 60), f"{FLAVOR}.x2": (256, 60)}
    for gpus, expected in (("T4:2", (256, 100)), ("T4", (128, 100))):
        lab.type("change-flavor", "old", "--gpu", gpus)
        assert lab.size_of(server) == expected
    lab.type("start", "old")


@pytest.mark.slow
def test_a_flavor_that_an_admin_has_edited_changes_only_by_name(start):
    lab = start(machine(1))
    lab.ok("POST", f"/flavors/{lab.flavors[FLAVOR]}/os-extra_specs", {"extra_specs": {"hw_rng:allowed": "true"}})
    lab.flavor({"pci_passthrough:alias": "GPU:1", "hw:numa_nodes": "1"}, ram=250000)
    lab.cloud.reload(machine(2))
    assert f"`jetbridge flavor resize {FLAVOR} --existing`" in lab.admin("flavor resize --yes")
    assert lab.sizes()[FLAVOR] == (128, 100)
    assert "depend on its size" in lab.admin("flavor resize f1 --yes", code=1)
    assert "could not be found" in lab.admin("flavor resize typo --yes", code=3)
    lab.admin(f"flavor resize {FLAVOR} --existing --yes")
    assert (lab.sizes()[FLAVOR], lab.problems()) == ((102, 100), [])


@pytest.mark.slow
@pytest.mark.parametrize("when", ["before", "after"])
def test_a_flavor_boots_beside_huge_pages(start, when):
    def with_pages(count):
        numa = {"cells": 2, "cpus_per_cell": 32, "memory_mb_per_cell": 131072, "hugepages": {1048576: count}}
        return fleet({"name": "h1", "devices": [gpu(1, 0)], "numa": numa, "disk_gb": 1000})

    lab = start(with_pages(64 if when == "before" else 0))
    if when == "after":
        lab.restart_with(with_pages(64))
        assert "flavor.no-room" in lab.problems()
        lab.admin("flavor resize --yes")
    assert lab.sizes()[FLAVOR] == (102, 100)
    lab.launch("fits")


@pytest.mark.slow
def test_flavors_follow_memory_and_cards_that_go_and_come(start):
    lab = start(machine(2))
    lab.restart_with(machine(1, memory_mb=65536))
    said = lab.admin("flavor generate")
    assert f"flavor {FLAVOR}: it cannot boot: it needs 102 GiB of memory" in said
    assert f"`openstack flavor delete {FLAVOR}.x2`" in said
    assert "no GPU lacks" not in said
    lab.admin("flavor resize --yes")
    lab.launch("fits")

    lab.restart_with(machine(2))
    booked = lab.reserve(lab.flavors[FLAVOR], start=in_hours(24))
    lab.admin("flavor resize --yes")
    assert lab.sizes()[FLAVOR] == (51, 100)
    lab.cancel(booked)
    result = json.loads(lab.type("flavor", "resize", "--yes", "--json", user="admin").out)
    assert [(each["name"], each["after"]["ram"]) for each in result["flavors"]] == [(FLAVOR, 102 * 1024)]


@pytest.mark.slow
def test_a_renamed_alias_is_named_also_without_the_service(start):
    lab = start(machine(1))
    renamed = {**T4_ALIAS, "name": "t4"}
    lab.restart_with(fleet(host("h1", [gpu(1)]), pci={"alias": [renamed]}))
    assert lab.problems() == ["flavor.no-alias", "flavor.missing"]
    settings = Settings(pci_alias=(json.dumps(renamed),))
    assert [each.code for each in flavor_findings(lab.cloud.state, settings)] == lab.problems()
    assert f"`openstack flavor delete {FLAVOR}`" in lab.admin("flavor generate")
    lab.ok("DELETE", f"/flavors/{lab.flavors[FLAVOR]}")
    assert lab.problems() == []
    lab.launch("fits")


@pytest.mark.slow
def test_status_names_the_flavor_when_the_last_card_is_gone(start):
    lab = start(machine(1))
    lab.cloud.reload(fleet(host("h1", [{"address": "0000:00:1f.3", "vendor_id": "8086", "product_id": "a1f0"}])))
    assert f"flavor {FLAVOR}: it needs 1 GPU, and no host has one of its model" in lab.admin("status")


@pytest.mark.slow
def test_a_server_keeps_the_memory_that_its_image_needs(start):
    lab = start(machine(1))
    server = lab.launch("train")
    lab.type("stop", "train")
    needs_more = [{"op": "replace", "path": "/min_ram", "value": 110 * 1024}]
    headers = {"Content-Type": "application/openstack-images-v2.1-json-patch"}
    lab.ok(
        "PATCH", f"{lab.cloud.url}/image/v2/images/{lab.cloud.show(server)['image']['id']}", needs_more, headers=headers
    )
    lab.cloud.reload(machine(2))
    assert "needs min_ram=112640" in lab.admin("flavor resize --existing --yes", code=1)
    assert (lab.sizes()[FLAVOR], lab.size_of(server)) == ((102, 100), (128, 100))


@pytest.mark.slow
def test_a_server_whose_build_has_failed_is_not_to_be_resized_later(start):
    lab = start(machine(1))
    [flavor] = lab.flavors.values()
    lab.cloud.reload(machine(1, memory_mb=65536))
    lab.cloud.wait(lab.request(flavor), "ERROR")
    assert "repeat this" not in lab.admin("flavor resize --existing --yes")
