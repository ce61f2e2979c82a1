"""An HGX board never loses NVLink silently, and the printed steps give it."""

import json
import re

import pytest

from jetbridge.cli.main import run
from tests.system.hardware.cards import MODULES, Board
from tests.system.support.clients import openstack_client
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.laptops import Site
from tests.system.support.large_gpus import warnings
from tests.system.support.moves import Guest, remove
from tests.system.support.queues import WAIT
from tests.system.support.reservations import reservation_settings

pytestmark = pytest.mark.all_in_one
H100 = {"vendor_id": "10de", "product_id": "2330"}
SWITCHES = [gpu(bus, product_id="22a3", driver="nvidia-nvswitch", iommu_group=500) for bus in range(5, 9)]


def hgx(**pci):
    machine = {"name": "hgx", "hardware": ["h100x8"], "devices": SWITCHES}
    machine["config"] = {"pci": {"nvlink_group": [], "device_spec": [H100], **pci}}
    return fleet(machine, pci={"alias": [{"name": "h100", "device_type": "type-PF", **H100}]})


def boot(cloud, flavor, name="s"):
    flavors = {each["name"]: each["id"] for each in cloud.client.get("/flavors").json()["flavors"]}
    guest = Guest(cloud, cloud.boot(flavors[flavor], name))
    assert guest.wait_stable() == "ACTIVE"
    return guest


@pytest.fixture
def admin(capsys):
    def admin(cloud, *words):
        capsys.readouterr()
        assert run([*words, "--url", cloud.url]) == 0
        return "".join(capsys.readouterr())

    return admin


def options_in(steps):
    """Read the lines for [pci] as an admin would copy them."""
    options = {}
    for name, value in re.findall(r"(?m)^# +(nvlink_group|device_spec) = (.*)", steps):
        options.setdefault(name, []).append(json.loads(value))
    return options


@pytest.mark.slow
def test_each_command_says_so_and_the_steps_for_the_whole_board_end_it(tmp_path, admin):
    with running(tmp_path, hgx()) as cloud:
        generated = " ".join(admin(cloud, "flavor", "generate").split())
        assert "gpu.h100.x2, gpu.h100.x4, gpu.h100.x8 run without it" in generated
        assert "`jetbridge scan --nvlink --host hgx`" in generated
        assert "will run without NVLink" in admin(cloud, "explain", "--flavor", "gpu.h100.x8")
        assert "NVLink" not in admin(cloud, "explain", "--flavor", "gpu.h100")
        for flavor, name, codes in (("gpu.h100.x2", "pair", ["no-nvlink"]), ("gpu.h100", "one", [])):
            guest = boot(cloud, flavor, name)
            assert list(warnings(guest)) == codes
            guest.do("os-stop")
        whole = boot(cloud, "gpu.h100.x8", "whole")
        assert "`jetbridge scan --nvlink --host HOST`" in " ".join(admin(cloud, "explain", "whole").split())

        steps = admin(cloud, "scan", "--nvlink", "--host", "hgx")
        assert all(line.startswith("#") for line in steps.splitlines())
        ruled_out = re.findall(r"(?m)^# +(flavor|server) (\S+)", steps.partition("# 1.")[0])
        assert ruled_out == [("flavor", "gpu.h100.x2"), ("flavor", "gpu.h100.x4"), ("server", "pair")]
        whole.do("os-stop")
        options = options_in(steps)
        cloud.reload(hgx(nvlink_group=options["nvlink_group"], device_spec=[H100, *options["device_spec"]]))
        cloud.update_resources("hgx")
        whole.do("os-start")
        assert (len(whole.devices), warnings(whole)) == (12, {})

        problems = cloud.client.get(f"{cloud.url}/jetbridge/v1/flavor-problems").json()["problems"]
        assert sorted((each["code"], each["location"]) for each in problems) == [
            ("flavor.no-partition", f"flavor gpu.h100.{size}") for size in ("x2", "x4")
        ]
        for each in cloud.client.get("/flavors").json()["flavors"]:
            if each["name"].endswith(("x2", "x4")):
                cloud.client.delete(f"/flavors/{each['id']}").raise_for_status()
        assert "no GPU lacks a flavor" in admin(cloud, "flavor", "generate")


@pytest.mark.slow
def test_partitions_end_the_warning_at_the_next_start_of_a_server_that_kept_its_gpus(tmp_path, admin):
    with running(tmp_path, hgx()) as cloud:
        guest = Guest.boot(cloud, {"pci_passthrough:alias": "h100:8"}, on="hgx")
        cloud.flavor("three", {"pci_passthrough:alias": "h100:3"})
        effects = json.loads(admin(cloud, "scan", "--nvlink", "--host", "hgx", "--json"))["ruled_out"]
        assert effects["partitions"] == {"flavors": ["three"], "servers": []}
        board = Board(tmp_path / "fabric.json")
        cloud.reload(hgx(**board.config["pci"]))
        cloud.update_resources("hgx")
        assert list(warnings(guest)) == ["no-nvlink"]
        guest.do("os-stop")
        guest.do("os-start")
        assert (warnings(guest), board.active) == ({}, [sorted(MODULES.values())])
        assert "without it" not in admin(cloud, "flavor", "generate")


@pytest.mark.slow
def test_a_member_is_told_before_and_after_the_launch(tmp_path, capsys, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    (folder := tmp_path / "state").mkdir()
    with running(folder, hgx(), reservation_settings(folder)) as cloud:
        site = Site(cloud)
        site.capsys, site.monkeypatch = capsys, monkeypatch
        dry_run = site.type("explain", "--flavor", "gpu.h100.x8")
        launched = site.type("launch", "train", "--flavor", "gpu.h100.x8", "--until-running", "--yes")
        assert "its GPUs will run without NVLink" in " ".join(launched.err.split())
        for printed in (launched, site.type("explain", "train"), dry_run):
            text = " ".join("".join(printed).split())
            assert "Ask an administrator to set NVLink up" in text
            assert ("hgx" in text, "jetbridge scan" in text) == (False, False)


@pytest.mark.slow
def test_the_steps_keep_a_waiting_request_off_the_board_until_it_has_nvlink(tmp_path, admin):
    with running(tmp_path, hgx()) as cloud, openstack_client(cloud) as openstack:
        flavor = cloud.flavor("all", {"pci_passthrough:alias": "h100:8", **WAIT})
        holder = boot(cloud, "all", "holder")
        waiting = Guest(cloud, cloud.boot(flavor, "waiting"))
        steps = admin(cloud, "scan", "--nvlink", "--host", "hgx").partition("# B. Partitions")[0]
        disable, enable = re.findall(r"(?m)^# +openstack (.*)", steps)
        assert steps.index(disable) < steps.index("jetbridge stop") < steps.index("restart") < steps.index(enable)
        openstack.ok(*disable.split())
        admin(cloud, "stop", "holder", "--yes")
        assert not holder.devices
        options = options_in(steps)
        cloud.reload(hgx(nvlink_group=options["nvlink_group"], device_spec=[H100, *options["device_spec"]]))
        cloud.update_resources("hgx")
        openstack.ok(*enable.split())
        cloud.wait(waiting.id, "ACTIVE")
        assert (len(waiting.devices), warnings(waiting)) == (12, {})


@pytest.mark.slow
def test_explain_launch_and_start_warn_while_only_cards_of_different_bridges_are_free(tmp_path, capsys, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    (folder := tmp_path / "state").mkdir()
    cards = [gpu(bus, fabric=f"pair{bus // 2}") for bus in range(2, 6)]
    with running(folder, fleet(host("h1", cards)), reservation_settings(folder)) as cloud:
        site = Site(cloud)
        site.capsys, site.monkeypatch = capsys, monkeypatch

        def said(*words):
            return " ".join("".join(site.type(*words)).split())

        assert "NVLink" not in said("explain", "--flavor", "gpu.GPU.x2", "--count", "2")
        for name in "abc":
            site.launch(name, "--flavor", "gpu.GPU", "--yes")
        site.type("stop", "a")
        assert "no NVLink bridge joins" in said("explain", "--flavor", "gpu.GPU.x2")
        assert "no NVLink bridge joins" in said("launch", "pair", "--flavor", "gpu.GPU.x2", "--until-running", "--yes")
        site.type("stop", "pair")
        assert "NVLink leads to cards outside it" in said("start", "pair")
        site.type("stop", "pair")
        site.type("stop", "b")
        assert "NVLink" not in said("explain", "--flavor", "gpu.GPU.x2") + said("start", "pair")


def test_cards_of_different_bridges_are_named(tmp_path):
    cards = [gpu(bus, fabric=f"pair{bus // 2}") for bus in range(2, 6)]
    with running(tmp_path, fleet(host("h1", cards))) as cloud:
        pair = {"pci_passthrough:alias": "GPU:2"}
        linked = Guest.boot(cloud, pair)
        assert warnings(linked) == {}
        remove(linked)
        singles = [Guest.boot(cloud, {"pci_passthrough:alias": "GPU:1"}) for _ in cards]
        for each in singles:
            if each.devices & {cards[0]["address"], cards[2]["address"]}:
                remove(each)
        assert "NVLink leads to cards outside it" in warnings(Guest.boot(cloud, pair))["no-nvlink"]
