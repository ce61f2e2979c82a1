"""A server keeps its virtual hardware until its owner asks for another version."""

import json
import os
import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from jetbridge.cli.main import run
from jetbridge.virt.guest import parse_domain
from jetbridge.virt.guest.pcie_ports import SPARE_PORTS, free_ports
from jetbridge.virt.guest.spec import CpuTopology
from jetbridge.virt.simulated.guest import as_text, live_domain, with_ports
from jetbridge.virt.xml import parse_xml
from tests.system.support.cloud import T4, Cloud, fleet, gpu, host, running
from tests.system.support.lost_data import back_up, recover, unused_disks
from tests.system.support.moves import KINDS, Guest, check_agreement, delete_all, flavor, prepare
from tests.unit.archives import ROOT, export_bytes

pytestmark = pytest.mark.all_in_one
TURNS = {"pci_passthrough:alias": "GPU:1", "jetbridge:release_on_stop": "true"}
FLEET = fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]))
SHAPES = {1: CpuTopology(8, 1, 1), 5: CpuTopology(1, 8, 1)}


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("state"), FLEET) as started:
        yield started


@pytest.fixture
def cloud(shared):
    yield shared
    delete_all(shared)


def shape(guest):
    return parse_domain(guest.xml).cpu.topology


def set_version(guest, version):
    assert run(["upgrade-hardware", guest.id, "--to", str(version), "--url", guest.cloud.url]) == 0


def offered(guest):
    return guest.cloud.client.get(f"{guest.cloud.url}/jetbridge/v1/servers/{guest.id}/allowed-actions").json()[
        "actions"
    ]


@pytest.mark.parametrize("restart", [["SOFT"], ["HARD"], ["os-stop", "os-start"]], ids="-".join)
def test_the_owner_changes_the_version_and_the_guest_gets_it_at_its_next_start(cloud, restart):
    guest = Guest.boot(cloud, {}, vcpus=8)
    for before, after in ((5, 1), (1, 5)):
        assert ("upgrade-hardware" in offered(guest)) == (before == 1)
        set_version(guest, after)
        assert shape(guest) == SHAPES[before]
        for each in restart:
            guest.do("reboot", {"type": each}) if each.isupper() else guest.do(each)
        assert shape(guest) == SHAPES[after]


@pytest.mark.parametrize("version", [0, 6, "2", True])
def test_an_unknown_version_is_refused(cloud, version):
    body = {"jetbridge:upgradeHardware": {"version": version}}
    response = cloud.client.post(f"/servers/{Guest.boot(cloud, {}).id}/action", json=body)
    assert response.status_code == 400
    assert "version" in response.text


def test_flavor_keys_win_in_both_versions(cloud):
    guest = Guest.boot(cloud, {"hw:cpu_sockets": "4", "hw:cpu_threads": "2"}, vcpus=8)
    assert shape(guest) == CpuTopology(4, 1, 2)
    set_version(guest, 1)
    guest.do("reboot", {"type": "HARD"})
    assert shape(guest) == CpuTopology(4, 1, 2)


@pytest.mark.slow
@pytest.mark.parametrize("version", SHAPES)
def test_the_version_outlasts_moves_a_shelve_a_rebuild_and_an_export(cloud, tmp_path, capsys, version):
    guest = Guest.boot(cloud, TURNS, vcpus=8)
    set_version(guest, version)
    guest.resize(TURNS, vcpus=8)
    steps = ("confirmResize", "migrate", "revertResize", "os-stop", "os-start")
    for action in (*steps, ("shelve", "unshelve")):
        for each in [action] if isinstance(action, str) else action:
            guest.do(each)
        assert shape(guest) == SHAPES[version], action
    guest.do("rebuild", {"imageRef": cloud.image()})
    assert shape(guest) == SHAPES[version]
    assert run(["export", guest.id, str(tmp_path / "vm.tar"), "--url", cloud.url]) == 0
    capsys.readouterr()
    assert run(["import", str(tmp_path / "vm.tar"), "--json", "--url", cloud.url]) == 0
    assert shape(Guest(cloud, json.loads(capsys.readouterr().out)["id"])) == SHAPES[version]


def test_a_start_on_another_host_keeps_the_machine_version(cloud):
    guest = Guest.boot(cloud, TURNS)
    guest.do("os-stop")
    name = parse_domain(guest.xml).name
    cloud.hypervisor("h1").define_domain(guest.xml.replace('machine="q35"', 'machine="pc-q35-8.2"'))  # as libvirt does
    Guest.boot(cloud, TURNS, on="h1")
    assert (guest.do("os-start"), guest.host) == ("ACTIVE", "h2")
    assert parse_domain(cloud.hypervisor("h2").domain_xml(name)).machine == "pc-q35-8.2"


def test_an_export_of_a_later_version_is_refused(cloud):
    content = export_bytes(ROOT, properties={"jetbridge_hardware_version": "99"})
    response = cloud.client.post(f"{cloud.url}/jetbridge/v1/imports", content=content)
    assert (response.status_code, "hardware version '99'" in response.text) == (400, True), response.text


def test_an_import_keeps_a_hidden_hypervisor_and_names_what_gives_way_to_the_flavor(cloud):
    properties = {"img_hide_hypervisor_id": "true", "hw_pmu": "on", "hw_cpu_sockets": "4"}
    wanted = flavor(cloud, {"hw:pmu": "false", "hw:cpu_max_sockets": "2"}, vcpus=8)
    url, content = f"{cloud.url}/jetbridge/v1/imports?flavor={wanted}", export_bytes(ROOT, properties=properties)
    result = cloud.client.post(url, content=content).raise_for_status().json()["import"]
    assert [each.split()[5] for each in result["warnings"]] == ["hw_pmu='on'.", "hw_cpu_sockets='4'."]
    (guest := Guest(cloud, result["id"])).wait_stable()
    assert (parse_domain(guest.xml).kvm_hidden, parse_domain(guest.xml).pmu, shape(guest).sockets) == (True, False, 2)
    content = export_bytes(ROOT, properties={"hw_cpu_sockets": "1", "hw_cpu_cores": "1", "hw_cpu_threads": "2"})
    result = cloud.client.post(f"{url}&check=true&name=other", content=content).json()["import"]
    assert "it has 1 x 4 x 2" in result["warnings"][0]


@pytest.mark.slow
@pytest.mark.parametrize("version", SHAPES)
def test_a_recovered_server_has_the_version_of_its_disk(launch, version):
    cloud = launch(FLEET)
    restore = back_up(cloud)
    guest = Guest.boot(cloud, TURNS, vcpus=8)
    set_version(guest, version)
    guest.do("reboot", {"type": "SOFT"})
    restore()
    [disk] = cloud.until(lambda: unused_disks(cloud), "the disk is listed")
    assert shape(recover(cloud, disk)) == SHAPES[version]


@pytest.mark.parametrize(
    "kind", ["pci", pytest.param("vgpu", marks=pytest.mark.slow), pytest.param("accelerator", marks=pytest.mark.slow)]
)
def test_each_start_puts_the_guest_on_the_node_of_its_present_device(launch, kind):
    def card(node):
        vgpus = {"driver": "nvidia", "mdev_types": {"nvidia-222": {"available": 1}}} if kind == "vgpu" else {}
        return gpu(node + 1, node, **vgpus)

    numa = {"cells": 2, "cpus_per_cell": 8, "memory_mb_per_cell": 8192}
    config = {
        "pci": {"device_spec": [T4] if kind == "pci" else []},
        "devices": {"enabled_mdev_types": ["nvidia-222"] if kind == "vgpu" else []},
        "accelerator": {"device_spec": [{**T4, "type": "GPU"}] if kind == "accelerator" else []},
        "compute": {"cpu_shared_set": "0-3,8-11", "cpu_dedicated_set": "4-7,12-15"},
    }
    cloud = launch(fleet({"name": "h1", "numa": numa, "devices": [card(0), card(1)]}, **config))
    prepare(cloud)
    specs = {**KINDS[kind], "jetbridge:release_on_stop": "true"}

    def place(guest):
        return tuple(parse_xml(guest.xml).xpath("vcpu/@cpuset|numatune/memory[@mode='preferred']/@nodeset"))

    first, second = Guest.boot(cloud, specs, vcpus=4), Guest.boot(cloud, specs, vcpus=4)
    assert {place(first), place(second)} == {("0-3", "0"), ("8-11", "1")}
    other = place(second)
    for each in (first, second):
        each.do("os-stop")
    if place(Guest.boot(cloud, specs, vcpus=4)) == other:
        first, other = second, *({("0-3", "0"), ("8-11", "1")} - {other})
    first.do("os-start")
    assert place(first) == other
    first.do("os-stop")
    assert place(Guest.boot(cloud, specs, vcpus=5)) == ("0-3,8-11",)
    check_agreement(cloud)


BOOT_WITH_THE_RELEASE = """
import json, sys
from pathlib import Path
from tests.system.cloud import running
from tests.system.moves import Guest, flavor

with running(Path(sys.argv[1]), json.loads(sys.argv[2])) as cloud:
    wanted = flavor(cloud, json.loads(sys.argv[3]), vcpus=8)
    guest = Guest(cloud, cloud.boot(wanted, host="h1", networks="auto", config_drive=True))
    assert guest.wait_stable() == "ACTIVE"
    (domain,) = cloud.domains("h1").values()
    print(json.dumps([guest.id, domain["xml"]]))
"""


def seen_by_guest(xml):
    """Return the whole definition, without the paths on the host."""
    guest = parse_domain(xml)
    disks = [replace(each, path=None) for each in guest.disks]
    return replace(guest, disks=disks, serials=[replace(each, log=None) for each in guest.serials])


@pytest.mark.slow
@pytest.mark.direct_hosts("the release's state folder has direct hosts")
def test_a_server_of_the_third_release_has_the_same_cpus_and_devices_after_a_release_a_start_and_a_move(
    tmp_path, request
):
    (release := tmp_path / "release").mkdir()
    source = subprocess.run(["git", "archive", "6439fcd"], cwd=Path(__file__).parents[3], capture_output=True)
    if source.returncode:
        pytest.skip("this checkout lacks commit 6439fcd")
    subprocess.run(["tar", "-x"], input=source.stdout, cwd=release, check=True)
    command = [sys.executable, "-c", BOOT_WITH_THE_RELEASE, tmp_path, json.dumps(FLEET), json.dumps(TURNS)]
    uuid, xml = json.loads(
        subprocess.check_output(command, cwd=release, env={**os.environ, "PYTHONPATH": str(release)})
    )
    assert parse_domain(xml).cpu.topology == SHAPES[1]
    xml = as_text(live_domain(xml, 1))  # that release's simulator defined no addresses

    cloud = Cloud(tmp_path)
    cloud.start()
    request.addfinalizer(cloud.stop)
    guest = Guest(cloud, uuid)
    assert (guest.do("os-stop"), guest.devices, guest.do("os-start")) == ("SHUTOFF", set(), "ACTIVE")
    assert seen_by_guest(guest.xml) == seen_by_guest(with_ports(xml))
    guest.do("os-stop")
    Guest.boot(cloud, TURNS, on="h1")
    assert (guest.do("os-start"), guest.host) == ("ACTIVE", "h2")
    assert seen_by_guest(guest.xml) == seen_by_guest(with_ports(xml))

    assert run(["upgrade-hardware", uuid, "--url", cloud.url]) == 0
    guest.do("reboot", {"type": "SOFT"})
    assert (shape(guest), free_ports(parse_xml(guest.xml))) == (SHAPES[5], SPARE_PORTS)
    check_agreement(cloud)
