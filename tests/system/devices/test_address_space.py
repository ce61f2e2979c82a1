"""The scheduler keeps a server from hosts on which it could not map its GPUs, and existing guests are warned."""

import json

import pytest

from jetbridge.cli.main import run
from jetbridge.virt.guest import parse_domain
from tests.system.support.cloud import running
from tests.system.support.firmware import add_image, change_firmware
from tests.system.support.large_gpus import (
    CARDS,
    cards,
    create,
    doctor,
    fault,
    large_gpus,
    machine,
    set_version,
    wants,
    warnings,
)
from tests.system.support.moves import Guest, delete_all, flavor, force_down, post

TURNS = {"jetbridge:release_on_stop": "true"}
DEVICES = [*cards("l40s", 4), *cards("h100", 1, 0x20)]
UEFI_ADVICE = "--firmware uefi"


def hosts(h1=None, h2=None):
    return large_gpus(machine("h1", DEVICES, **h1 or {}), machine("h2", DEVICES, **h2 or {}))


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("state"), hosts()) as started:
        yield started


@pytest.fixture
def cloud(shared):
    yield shared
    delete_all(shared)


def use(cloud, **platforms):
    cloud.reload(hosts(**platforms))
    for name in ("h1", "h2"):
        cloud.update_resources(name)


def window_gib(guest):
    return next((each.window_kib >> 20 for each in parse_domain(guest.xml).controllers if each.window_kib), None)


def test_a_bios_server_takes_the_host_that_can_map_its_gpus_and_the_next_is_refused(cloud):
    use(cloud, h1={"debian": 13})
    first = create(cloud, wants("l40s:4"))
    assert first.host == "h2"
    assert warnings(first) == {}
    refusal = fault(create(cloud, wants("l40s:4")))
    assert "SeaBIOS 1.16.3 cannot map all of its 256 GiB" in refusal
    assert "hw_firmware_type=uefi" in refusal
    assert create(cloud, wants("l40s:4"), add_image(cloud)).host == "h1"


@pytest.mark.slow
def test_a_host_without_ovmf_is_refused_for_uefi_and_names_the_package(cloud):
    use(cloud, h1={"debian": 13, "uefi": False})
    assert "install the package ovmf" in fault(create(cloud, wants("l40s:4"), add_image(cloud), host="h1"))
    assert "no UEFI firmware" in fault(create(cloud, {}, add_image(cloud, hw_firmware_type="uefi"), host="h1"))


def test_a_narrow_host_gives_the_largest_window_or_refuses(cloud):
    use(cloud, h1={"bits": 39})
    guest = create(cloud, wants("h100:1"), add_image(cloud), host="h1")
    assert window_gib(guest) == 256
    assert warnings(guest) == {}
    refusal = fault(create(cloud, wants("l40s:4"), add_image(cloud), host="h1"))
    assert "39 address bits of the host's IOMMU" in refusal
    assert "fewer GPUs, or a host with 40 address bits" in refusal


def test_a_flavor_alone_fits_where_either_firmware_maps_it(cloud):
    use(cloud, h1={"debian": 13}, h2={"bits": 39})
    wanted = flavor(cloud, wants("l40s:4"), ram=4096)
    assert run(["explain", "--flavor", wanted, "--url", cloud.url]) == 0
    assert run(["explain", "--flavor", wanted, "--count", "2", "--url", cloud.url]) != 0


@pytest.mark.slow
def test_a_request_that_can_never_be_mapped_does_not_wait(cloud):
    use(cloud, h1={"debian": 13}, h2={"debian": 13})
    assert "SeaBIOS" in fault(create(cloud, wants("l40s:4", **{"jetbridge:wait": "1h"})))


@pytest.mark.slow
@pytest.mark.parametrize("other", [{"debian": 13}, {"bits": 39}], ids=["seabios", "width"])
def test_no_move_takes_gpus_from_a_server(cloud, other):
    use(cloud, h2=other)
    guest = create(cloud, wants("l40s:4", **TURNS), host="h1")
    guest.attempt("migrate")
    assert "GuestFirmwareFilter" in guest.message
    guest.do("os-stop")
    create(cloud, wants("l40s:1"), host="h1")
    guest.attempt("os-start")
    assert "GuestFirmwareFilter" in guest.message
    assert guest.host == "h1"


@pytest.mark.slow
def test_an_unshelve_and_an_evacuation_do_not_take_gpus_from_a_server(cloud):
    use(cloud, h2={"debian": 13})
    guest = create(cloud, wants("l40s:4"), host="h1")
    force_down(cloud, "h1")
    guest.attempt("evacuate", {})
    force_down(cloud, "h1", down=False)
    assert "GuestFirmwareFilter" in guest.message
    assert "make room on a host that suits BIOS" in guest.message
    delete_all(cloud)
    guest = create(cloud, wants("l40s:4"), host="h1")
    guest.do("shelve")
    other = create(cloud, wants("l40s:1"), host="h1")
    assert guest.attempt("unshelve") == "SHELVED_OFFLOADED"
    assert "make room on a host that suits BIOS" in guest.message
    assert UEFI_ADVICE not in guest.message, "a shelved server cannot follow it"
    other.do("shelve")
    assert guest.do("unshelve") == "ACTIVE"


@pytest.mark.slow
def test_a_larger_flavor_and_a_bios_image_are_refused(cloud):
    use(cloud, h1={"debian": 13}, h2={"debian": 13})
    guest, four = create(cloud, wants("l40s:1", **TURNS)), flavor(cloud, wants("l40s:4", **TURNS), ram=4096)
    guest.attempt("resize", {"flavorRef": four})
    assert UEFI_ADVICE in guest.message
    guest.do("os-stop")
    response = cloud.client.post(f"/servers/{guest.id}/action", json={"jetbridge:changeFlavor": {"flavorRef": four}})
    assert UEFI_ADVICE in response.text
    guest = create(cloud, wants("l40s:4"), add_image(cloud))
    body = {"rebuild": {"imageRef": add_image(cloud, hw_firmware_type="bios")}}
    assert "SeaBIOS" in cloud.client.post(f"/servers/{guest.id}/action", json=body).text


def test_a_guest_is_warned_before_and_after_its_hosts_upgrade_and_still_starts(cloud):
    use(cloud, h2={"bits": 39})
    guest = create(cloud, wants("l40s:4", **TURNS), host="h1")
    assert f"upgrade-hardware {guest.id} {UEFI_ADVICE}" in doctor(cloud, "h1")["guest.host-upgrade"]["fix"]
    use(cloud, h1={"debian": 13}, h2={"bits": 39})
    assert f"upgrade-hardware {guest.id} {UEFI_ADVICE}" in warnings(guest)["unmapped-bars"]
    guest.do("os-stop")
    assert "guest.unmapped-bars" in doctor(cloud, "h1")
    assert guest.do("os-start") == "ACTIVE"
    assert "unmapped-bars" in warnings(guest)


@pytest.mark.slow
def test_a_stored_server_comes_back_with_a_warning_if_no_host_suits_it(cloud, tmp_path, capsys):
    use(cloud)
    guest = create(cloud, wants("l40s:4"))
    assert run(["export", guest.id, str(tmp_path / "vm.tar"), "--url", cloud.url]) == 0
    guest.do("shelve")
    use(cloud, h1={"debian": 13}, h2={"debian": 13})
    assert guest.do("unshelve") == "ACTIVE"
    assert "unmapped-bars" in warnings(guest)
    capsys.readouterr()
    assert run(["import", str(tmp_path / "vm.tar"), "--json", "--url", cloud.url]) == 0
    assert "unmapped-bars" in warnings(Guest(cloud, json.loads(capsys.readouterr().out)["id"]))


@pytest.mark.slow
def test_an_older_guest_keeps_its_window_until_its_hardware_is_upgraded(cloud):
    use(cloud, h1={"bits": 39})
    guest = create(cloud, wants("h100:1"), add_image(cloud), host="h2")
    set_version(guest, 2)
    guest.attempt("migrate")
    assert "window of hardware version 2" in guest.message
    use(cloud, h2={"bits": 39})
    guest.do("reboot", {"type": "HARD"})
    assert f"`jetbridge upgrade-hardware {guest.id}`" in warnings(guest)["unmapped-bars"]
    set_version(guest, 3)
    guest.do("reboot", {"type": "SOFT"})
    assert window_gib(guest) == 256
    assert warnings(guest) == {}


@pytest.mark.slow
def test_accelerators_and_vgpus_are_judged_where_their_bars_are_known(launch):
    mdevs = cards("h100", 2, 0x20, driver="nvidia", mdev_types={"nvidia-1": {"available": 1}})
    vfs = {"driver": "nvidia", "pf": {"vfs": 2, "vf_bars_mb": [8192, 32]}, "vgpu_types": {"2": "8C"}}
    content = large_gpus(
        machine("h1", [*cards("rtx", 2), *mdevs], 13, 39),
        machine("h2", cards("l40s", 1, **vfs), 13, 39),
        pci={"device_spec": []},
        devices={"enabled_mdev_types": ["nvidia-1"]},
        accelerator={"device_spec": [{"vendor_id": "10de", "product_id": CARDS["rtx"]["product_id"], "type": "GPU"}]},
    )
    content["hosts"][1]["config"] = {"devices": {"enabled_mdev_types": ["nvidia-2"]}}
    cloud = launch(content)
    post(cloud, "/accelerator/v2/device_profiles", [{"name": "two", "groups": [{"resources:PGPU": "1"}] * 2}])
    assert "SeaBIOS" in fault(create(cloud, {"accel:device_profile": "two"}))
    two = {"resources1:VGPU": "1", "resources2:VGPU": "1", "group_policy": "none"}
    assert fault(create(cloud, two, host="h1")) is None
    assert "SeaBIOS" in fault(create(cloud, two, host="h2"))


@pytest.mark.slow
def test_a_refused_move_of_a_released_server_names_a_fix_that_works(cloud):
    use(cloud, h2={"debian": 13})
    guest = create(cloud, wants("l40s:4", **TURNS), add_image(cloud, hw_firmware_type="bios"), host="h1")
    guest.do("os-stop")
    guest.attempt("migrate")
    assert "could never start there: the server boots with BIOS" in guest.message
    assert UEFI_ADVICE in guest.message
    assert UEFI_ADVICE in cloud.client.get(f"{cloud.url}/jetbridge/v1/hosts/h1/drain-plan").text
    change_firmware(guest, "uefi").raise_for_status()
    guest.do("migrate")
    assert guest.host == "h2"


@pytest.mark.slow
def test_a_refused_resize_of_a_released_server_names_the_fix(cloud):
    use(cloud, h1={"debian": 13}, h2={"debian": 13})
    guest = create(cloud, wants("l40s:1", **TURNS))
    guest.do("os-stop")
    guest.attempt("resize", {"flavorRef": flavor(cloud, wants("l40s:4", **TURNS), ram=4096)})
    assert UEFI_ADVICE in guest.message


@pytest.mark.slow
def test_a_dry_run_does_not_call_hosts_similar_that_need_another_fix(launch, capsys):
    narrow, new = machine("h1", DEVICES, bits=39), machine("h2", DEVICES, debian=13)
    cloud = launch(large_gpus(narrow, new, machine("h3", cards("rtx", 1)), machine("h4", cards("h100", 1))))
    wanted, image = flavor(cloud, wants("l40s:4"), ram=4096), add_image(cloud, hw_firmware_type="bios")
    assert run(["explain", "--flavor", wanted, "--image", image, "--url", cloud.url]) == 1
    output = capsys.readouterr().out
    assert "a host with 40 address bits" in output
    assert "an image that boots with UEFI" in output
