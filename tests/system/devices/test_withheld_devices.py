"""A function that cannot serve a guest, or that a mistaken configuration selects, goes to no further server."""

from __future__ import annotations

from dataclasses import replace

import pytest

from jetbridge.config.loader import load_settings
from jetbridge.diagnose.lint import lint_files
from tests.system.support.accelerators import Accelerators, accelerator_host, mdev_card
from tests.system.support.cloud import T4, Cloud, fleet, gpu, host
from tests.system.support.moves import Guest, check_audit
from tests.system.support.vgpus import vgpu_config

ONE_GPU = {"pci_passthrough:alias": "GPU:1"}
A100 = {"vendor_id": "10de", "product_id": "20b5"}
VFS = {"vfs": 3, "max_vfs": 3, "vf_product_id": "20b5", "vf_offset": 4}
KINDS_OF_VGPU = [{"vgpu_types": {692: "A100D-4C"}}, {"mdev_types": {"nvidia-692": {"available": 1}}}]


def problems(cloud: Cloud) -> dict[str, str]:
    return dict(cloud.sql("SELECT address, problem FROM device_health WHERE problem IS NOT NULL"))


def outcome(cloud: Cloud, server: str) -> str:
    return cloud.wait(server, "ACTIVE", "ERROR")["status"]


def check_unharmed(guest: Guest) -> None:
    devices = guest.devices
    assert devices
    guest.do("reboot", {"type": "HARD"})
    guest.do("os-stop")
    guest.do("os-start")
    assert guest.cloud.show(guest.id)["status"] == "ACTIVE"
    assert guest.devices == devices
    check_audit(guest.cloud)


@pytest.mark.parametrize("vgpus", KINDS_OF_VGPU, ids=["vendor VFIO", "mdev"])
def test_the_bare_vfs_of_a_vgpu_card_are_no_accelerators(launch, vgpus):
    whole = {"address": "0000:01:00.0", **A100, "driver": "vfio-pci"}
    sliced = {"address": "0000:02:00.0", **A100, "driver": "nvidia", "pf": VFS, **vgpus}
    cloud = launch(fleet(accelerator_host("h1", whole, sliced, lines=[{**A100, "type": "GPU"}])))
    accelerators = Accelerators(cloud)
    accelerators.prepare()
    assert [outcome(cloud, accelerators.boot("one")) for _ in range(2)] == ["ACTIVE", "ERROR"]
    assert [arq["attach_handle_info"]["bus"] for arq in accelerators.arqs()] == ["01"]
    bare = {"0000:02:00.4", "0000:02:00.5", "0000:02:00.6"}
    assert {address for address, text in problems(cloud).items() if "no_vgpu_type" in text} == bare
    findings = lint_files([[]], cloud.fleet_file)
    assert {finding.location.split()[1] for finding in findings if finding.code == "device.no-vgpu-type"} == bare


@pytest.mark.parametrize("in_placement", [False, True])
def test_a_line_with_a_mistaken_key_offers_no_further_device(launch, in_placement):
    def with_line(line):
        pci = {"device_spec": [line], "report_in_placement": in_placement}
        return fleet(host("h1", [gpu(1), gpu(2)]), pci=pci, filter_scheduler={"pci_in_placement": in_placement})

    cloud = launch(with_line(T4))
    guest = Guest.boot(cloud, ONE_GPU)
    cloud.stop()
    cloud.write_fleet(with_line({"vendor_id": "10de", "device_id": "1eb8"}))
    cloud.start()
    flavor = cloud.flavor("another", ONE_GPU)
    assert outcome(cloud, cloud.boot(flavor)) == "ERROR"
    assert "device_id is not a known key, product_id is" in problems(cloud)["0000:02:00.0"]
    check_unharmed(guest)
    cloud.reload(with_line(T4))
    cloud.update_resources("h1")
    assert problems(cloud) == {}
    assert outcome(cloud, cloud.boot(flavor)) == "ACTIVE"


def test_a_mistaken_key_for_the_class_leaves_a_server_its_provider(launch):
    def with_key(key):
        alias = {"name": "GPU", "resource_class": "fast"}
        pci = {"device_spec": [{**T4, key: "fast"}], "alias": [alias], "report_in_placement": True}
        return fleet(host("h1", [gpu(1), gpu(2)]), pci=pci, filter_scheduler={"pci_in_placement": True})

    cloud = launch(with_key("resource_class"))
    guest = Guest.boot(cloud, ONE_GPU)
    flavor = cloud.flavor("another", ONE_GPU)
    cloud.stop()
    cloud.write_fleet(with_key("resource-class"))
    cloud.start()
    assert outcome(cloud, cloud.boot(flavor)) == "ERROR"
    check_unharmed(guest)
    cloud.reload(with_key("resource_class"))
    cloud.update_resources("h1")
    assert outcome(cloud, cloud.boot(flavor)) == "ACTIVE"


@pytest.mark.parametrize(
    ("first", "withheld"),
    [
        ({"vendor_id": "10de", "device_id": "20b5"}, {"0000:02:00.0"}),
        ({"vendor_id": "10de", "device_id": "20b5", "managed": "no"}, {"0000:01:00.0", "0000:02:00.0"}),
        ({"address": "0000:01:00.0", "manged": "no"}, {"0000:01:00.0"}),
        ({"address": "0000:01:00.0", "class": "0x0302"}, {"0000:01:00.0"}),
        ({"address": "0000:01:00.0", "class": "gold"}, set()),
        ({"address": "0000:01:00.0", "rack": "r7"}, set()),
    ],
)
def test_a_correct_line_offers_its_devices_unless_the_mistaken_one_could_mean_otherwise(launch, first, withheld):
    cloud = launch(fleet(host("h1", [gpu(1), gpu(2, **A100)]), pci={"device_spec": [first, T4]}))
    assert problems(cloud).keys() == withheld


@pytest.mark.parametrize(
    ("keys", "cause"),
    [
        ({**T4, "address": {"buss": "01"}}, "key buss of address is ignored"),
        ({"vendor_id": "10de", "device_id": "1eb8"}, "device_id is not a known key, product_id is"),
        ({**T4, "exclude": "0000:02:00.0"}, "exclude does not restrict"),
    ],
)
def test_a_mistaken_key_withholds_accelerators_and_leaves_their_servers_alone(launch, keys, cause):
    cloud = launch(fleet(accelerator_host("h1", gpu(1), gpu(2))))
    accelerators = Accelerators(cloud)
    accelerators.prepare()
    guest = Guest.boot(cloud, {"accel:device_profile": "one"})
    cloud.stop()
    cloud.write_fleet(fleet(accelerator_host("h1", gpu(1), gpu(2), lines=[{**keys, "type": "GPU"}])))
    cloud.start()
    cloud.update_resources("h1")
    assert outcome(cloud, accelerators.boot("one")) == "ERROR"
    assert cause in problems(cloud)["0000:02:00.0"]
    assert [each.severity for each in lint_files([[]], cloud.fleet_file) if each.code == "spec.key"] == ["error"]
    check_unharmed(guest)


@pytest.mark.parametrize("in_placement", [False, True])
@pytest.mark.parametrize("section", ["pci", "accelerator"])
def test_a_mistaken_line_that_reaches_the_cards_of_other_kinds_stops_nothing(launch, section, in_placement):
    v100 = {"vendor_id": "10de", "product_id": "1db4"}
    devices = [gpu(1), gpu(2), gpu(3, **v100), gpu(4, **v100), mdev_card(5) | {"product_id": "2235"}]
    devices.append(gpu(6, **A100, pf=VFS))

    def with_lines(**lines):
        lines = {"pci": T4, "accelerator": v100} | lines
        config = {
            "pci": {"device_spec": [lines["pci"]], "report_in_placement": in_placement},
            "accelerator": {"device_spec": [{**lines["accelerator"], "type": "GPU"}]},
        }
        placement = {"pci_in_placement": in_placement}
        return fleet(host("h1", devices, config=config), filter_scheduler=placement, **vgpu_config("nvidia-55"))

    cloud = launch(with_lines())
    Accelerators(cloud).prepare()
    kinds = [ONE_GPU, {"accel:device_profile": "one"}, {"resources:VGPU": "1"}]
    guests = [Guest.boot(cloud, specs) for specs in kinds]
    flavors = [cloud.flavor(f"kind-{index}", specs) for index, specs in enumerate(kinds)]
    cloud.stop()
    cloud.write_fleet(with_lines(**{section: {"vendor_id": "10de", "numa_node": "0"}}))
    cloud.start()
    cloud.update_resources("h1")
    assert [outcome(cloud, cloud.boot(flavor)) for flavor in flavors[:2]] == ["ERROR", "ERROR"]
    for guest in guests:
        check_unharmed(guest)
    cloud.reload(with_lines())
    cloud.update_resources("h1")
    assert [outcome(cloud, cloud.boot(flavor)) for flavor in flavors] == ["ACTIVE"] * 3


@pytest.mark.parametrize(
    ("text", "withheld", "other"),
    [
        ("[pci]\nexclude_list = 0000:02:00.0", ONE_GPU, {"resources:VGPU": "1"}),
        ("[mdev_nvidia-55]\nmax_instance = 1", {"resources:VGPU": "1"}, ONE_GPU),
    ],
)
@pytest.mark.all_in_one
def test_an_ignored_option_that_restricts_withholds_its_kind(launch, tmp_path, text, withheld, other):
    devices = [gpu(1), gpu(2), mdev_card(3) | {"product_id": "2235"}]
    cloud = launch(fleet(host("h1", devices), **vgpu_config("nvidia-55")))
    guest = Guest.boot(cloud, withheld)
    cloud.stop()
    path = tmp_path / "nova.conf"
    path.write_text(text)
    assert [finding.code for finding in lint_files([[path]]) if finding.severity == "error"] == [
        "config.devices-withheld"
    ]
    cloud.settings = replace(cloud.settings, ignored_restrictions=load_settings([path]).settings.ignored_restrictions)
    cloud.start()
    cloud.update_resources("h1")
    assert outcome(cloud, cloud.boot(cloud.flavor("withheld", withheld))) == "ERROR"
    assert outcome(cloud, cloud.boot(cloud.flavor("other", other))) == "ACTIVE"
    check_unharmed(guest)
