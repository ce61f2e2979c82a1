"""``jetbridge.core``, as a program uses it. tests/system/devices/test_core_agrees.py compares its choices with the service's."""

import copy
import sys
from pathlib import Path

import pytest

from jetbridge.config.fleet import parse_fleet
from jetbridge.config.overrides import apply_overrides
from jetbridge.config.settings import Settings
from jetbridge.core import Fit, Flavor, Host, JetbridgeError, Pool, Refusal, describe_host, load_host, read_host
from jetbridge.core.survey import inventory_of, read_through
from jetbridge.diagnose.probe import probe_through
from jetbridge.diagnose.record import record
from jetbridge.errors import ComputeResourcesUnavailable, HypervisorUnavailable
from jetbridge.virt.simulated import open_fleet_host
from tests.device_xml import hostdev_xml

FLEET = Path(__file__).parents[3] / "examples/fleet.yaml"
T4 = {"vendor_id": "10de", "product_id": "1eb8"}
CONFIG = {"pci": {"device_spec": [T4], "alias": [{**T4, "name": "GPU"}]}}
A, B, C = "0000:3b:00.0", "0000:3c:00.0", "0000:af:00.0"


def gpus(count, **more):
    return Flavor(2, 1024, {"pci_passthrough:alias": f"GPU:{count}", **more})


def cards(*groups, **more):
    return [
        {**T4, "address": each, "iommu_group": group, **more} for each, group in zip((A, B, C), groups, strict=False)
    ]


def addresses(fit):
    return [device.address for device in fit.devices]


def test_two_cards_of_one_iommu_group_go_to_one_server():
    host = describe_host(devices=cards(7, 7), config=CONFIG)
    assert addresses(host.claim("first", gpus(1))) == [A]
    with pytest.raises(ComputeResourcesUnavailable, match=f"{B} shares its IOMMU group or card with {A}, which first"):
        host.claim("second", gpus(1))
    assert (host.pools, list(host.claims), list(host.withheld)) == ((), ["first"], [B])
    host.free("first")
    assert host.withheld == {}
    assert addresses(host.claim("second", gpus(2))) == [A, B]


def test_a_fit_takes_nothing():
    host = describe_host(devices=cards(1), config=CONFIG)
    assert host.fit(gpus(1)) == host.fit(gpus(1)) == host.claim("train", gpus(1))


def test_a_card_beside_a_device_of_the_host_is_withheld_with_the_fix():
    usb = {"address": B, "vendor_id": "1b21", "product_id": "2142", "driver": "xhci_hcd", "iommu_group": 7}
    host = describe_host(devices=[*cards(7), usb], config=CONFIG)
    assert host.pools == ()
    assert f"it also holds {B} [1b21:2142] on driver xhci_hcd. Move the card" in str(host.fit(gpus(1)))


def test_a_vf_blocks_its_pf_until_it_is_free():
    nic = {"address": A, "vendor_id": "15b3", "product_id": "101d", "pf": {"vfs": 2, "vf_product_id": "101e"}}
    host = describe_host(devices=[nic], config={"pci": {"device_spec": [{"vendor_id": "15b3"}]}})
    whole = Flavor(1, 512, {"pci_passthrough:alias": "15b3-101d-pf:1"})
    host.claim("small", Flavor(1, 512, {"pci_passthrough:alias": "15b3-101e-vf:1"}))
    assert host.pools == (Pool(A, "15b3:101e", "type-VF", None, 1),)
    assert f"{A} is blocked, because one of its VFs is claimed" in str(host.fit(whole))
    assert [reason.hint for reason in host.fit(whole).reasons] == [None, None]
    host.free("small")
    assert isinstance(host.fit(whole), Fit)


def test_claims_use_up_memory():
    host = describe_host(vcpus=4, memory_mb=4096)
    host.claim("first", Flavor(1, 3000))
    assert [reason.rule for reason in host.fit(Flavor(1, 3000)).reasons] == ["ram"]
    host.free("first")
    assert host.fit(Flavor(1, 3000)).devices == ()


def test_cpu_sets_pages_and_emulator_threads_are_placed():
    numa = {"cells": 2, "cpus_per_cell": 4, "memory_mb_per_cell": 8192, "hugepages": {2048: 1024}}
    host = describe_host(
        numa=numa, devices=cards(1, numa_node=1), config={**CONFIG, "compute": {"cpu_dedicated_set": "5-7"}}
    )
    keys = {"hw:cpu_policy": "dedicated", "hw:emulator_threads_policy": "isolate", "hw:mem_page_size": "large"}
    fit = host.claim("train", gpus(1, **keys))
    assert (fit.numa_nodes, fit.page_sizes_kb) == ((1,), (2048,))
    assert sorted([*fit.pinned_cpus.values(), *fit.emulator_cpus]) == [5, 6, 7]


def test_a_one_time_use_device_stays_withheld():
    pci = {**CONFIG["pci"], "device_spec": [{**T4, "one_time_use": "yes"}], "report_in_placement": True}
    host = describe_host(devices=cards(1), config={"pci": pci})
    host.claim("train", gpus(1))
    host.free("train")
    assert f"{A} has one_time_use, and was used" in str(host.fit(gpus(1)))


def test_vgpus_fill_their_card_and_come_back():
    host, flavor = load_host(FLEET, "a40-1"), Flavor(1, 512, {"resources:VGPU": "2"})
    vgpus = [*host.claim("first", flavor).devices, *host.claim("second", flavor).devices]
    assert len({each.address for each in vgpus}) == 4
    assert all(f'<address uuid="{each.uuid}"/>' in each.hostdev for each in vgpus)
    assert str(host.fit(flavor)) == "2 VGPU wanted, 0 free"
    host.free("first")
    assert host.pools == (Pool("0000:65:00.0", "nvidia-566", "vgpu", 0, 2),)


def simulated(tmp_path):
    devices = [{**each, "iommu_group": str(each["iommu_group"])} for each in cards(7, 7, 8)]
    (host,) = parse_fleet({"hosts": [{"name": "gpu1", "devices": devices}]}, tmp_path).hosts
    return *open_fleet_host(host, tmp_path), apply_overrides(Settings(), CONFIG, "the test")


def test_a_record_brings_its_options_and_config_overrides_them(tmp_path):
    connection, files, settings = simulated(tmp_path / "state")
    for name, text in record(probe_through(connection, files, settings), settings).items():
        (tmp_path / name).write_text(text)
    host = load_host(tmp_path)
    assert addresses(host.claim("pair", gpus(2))) == [A, B]
    narrowed = load_host(tmp_path / "fleet.yaml", config={"pci": {"device_spec": [{"address": C}]}})
    assert [pool.address for pool in narrowed.pools] == [C]


def test_the_devices_of_an_existing_domain_are_withheld_with_their_group(tmp_path):
    connection, files, settings = simulated(tmp_path)
    connection.define_domain(
        "<domain type='kvm'><name>games</name><uuid>00000000-0000-4000-8000-000000000001</uuid><memory>1048576</memory>"
        f"<os><type>hvm</type></os><devices>{hostdev_xml(A, managed=True)}</devices></domain>"
    )
    host = Host(inventory_of(read_through(connection, files, settings), settings, ()))
    assert [pool.address for pool in host.pools] == [C]
    assert host.withheld.keys() == {A, B}
    assert f"domain games has {A}" in str(host.fit(gpus(2)))


@pytest.mark.skipif(not any(Path("/sys/bus/pci/devices").glob("*")), reason="this machine shows no PCI function")
def test_this_machine_is_read_from_sysfs_without_libvirt(monkeypatch):
    monkeypatch.setitem(sys.modules, "libvirt", None)  # as without the extra
    host = read_host()
    assert host.warnings[0].startswith("Without libvirt")
    assert "--fleet" not in host.warnings[0]
    assert isinstance(host.fit(Flavor(1, 64)), Fit)
    assert isinstance(host.fit(Flavor(1, 64, {"hw:numa_nodes": "1"})), Refusal)


def test_a_named_libvirt_must_respond(tmp_path):
    with pytest.raises(HypervisorUnavailable):
        read_host(config={"libvirt": {"connection_uri": f"qemu+unix:///system?socket={tmp_path}/none"}})


def test_a_file_overrides_the_options_of_a_record(tmp_path):
    file = tmp_path / "nova.conf"
    file.write_text('[pci]\ndevice_spec = {"vendor_id": "10df"}\n')
    host = load_host(FLEET, "t4-1", config_files=[file])
    assert host.warnings == ('[pci]device_spec line 1 {"vendor_id": "10df"} matches no device',)
    assert str(host.fit(gpus(1))).endswith(
        "[pci]device_spec selects no device of the host"
    )  # the alias is the record's


@pytest.mark.parametrize(
    ("config", "warning"),
    [
        (
            {"devices": {"enabled_mdev_types": ["nvidia-556"]}},
            "nvidia-556 of [devices]enabled_mdev_types is not offered",
        ),
        ({"pci": {"device_spec": [{"product_id": "2235"}]}}, "its cards are withheld, selected by [pci]device_spec"),
        ({"pci": {"device_spec": [{"vendor": "10de"}]}}, "vendor_id"),
        ({"pci": {"nvlink_group": [{"name": "pair", "gpus": [A, B]}]}}, f"lists {A}, {B}, where the host has no"),
    ],
)
def test_options_without_effect_are_warnings(config, warning):
    assert load_host(FLEET, "a40-1").warnings == ()
    assert warning in "\n".join(load_host(FLEET, "a40-1", config=config).warnings)


def test_a_refusal_is_false_and_names_the_built_in_alias_that_would_fit():
    host = load_host(FLEET, "h100-1")
    refusal = host.fit(Flavor(1, 512, {"pci_passthrough:alias": "10de-2330:1"}))
    assert not refusal
    assert refusal.reasons[0].hint.endswith("use the alias 10de-2330-pf")
    assert host.fit(Flavor(1, 512, {"pci_passthrough:alias": "10de-2330-pf:1"}))


def test_a_copy_has_claims_of_its_own():
    host = describe_host(devices=cards(1), config=CONFIG)
    copy.copy(host).claim("trial", gpus(1))
    assert (host.claims, len(host.pools)) == ({}, 1)


def test_flavors_and_fits_are_values():
    specs = {"resources:VGPU": "1"}
    host, flavor = load_host(FLEET, "a40-1"), Flavor(1, 512, specs)
    specs.clear()
    fits = {flavor: host.fit(flavor)}
    assert len({fits[flavor], host.claim("first", flavor)}) == 1
    assert host.fit(flavor).devices[0].uuid != fits[flavor].devices[0].uuid


def test_novas_file_gives_the_options(tmp_path):
    file = tmp_path / "nova.conf"
    file.write_text('[pci]\npassthrough_whitelist = {"vendor_id": "10DE"}\n')
    host = describe_host(devices=cards(1, vendor_id="10DE"), config_files=[str(file)])
    assert host.pools == (Pool(A, "10de:1eb8", "type-PCI", None, 1),)


def described(**keys):
    return describe_host(**{"devices": cards(1), "config": CONFIG, **keys})


def fitted(key, value):
    return described().fit(Flavor(1, 512, {key: value}))


@pytest.mark.parametrize(
    ("call", "named"),
    [
        (lambda: described(devices=cards(1, dev_type="type-PCI")), "dev_type"),
        (lambda: described(devices=[{"address": A, "vendor_id": "10de"}]), "product_id"),
        (lambda: described(devices=cards(1, vendor_id=0x10DE)), "vendor_id=4318"),
        (lambda: described(devices=cards(1, numa_node="left")), "numa_node='left'"),
        (lambda: described(device=[]), "device"),
        (lambda: described(name="gpu[1-2]"), "name='gpu[1-2]'"),
        (lambda: described(config={"pci": {"device_spek": []}}), "Did you mean [pci]device_spec"),
        (lambda: described(config={"pci": {"device_spec": [{"vendor_id": "nvidia"}]}}), "vendor_id"),
        (lambda: described(config={"pci": {"alias": [T4]}}), "name is missing"),
        (lambda: described(config={"accelerator": {"device_spec": [T4]}}), "[accelerator]device_spec"),
        (lambda: described(config={"pci": {"fabric_manager_command": "true"}}), "[pci]fabric_manager_command"),
        (lambda: described(config="nova.conf"), "config='nova.conf'"),
        (lambda: described(config_files="nova.conf"), "config_files='nova.conf'"),
        (lambda: described(config_files=["/nonexistent/nova.conf"]), "/nonexistent/nova.conf"),
        (lambda: load_host("/nonexistent"), "/nonexistent"),
        (lambda: load_host(None), "path=None"),
        (lambda: load_host(FLEET), "Pass a name: a40-1"),
        (lambda: load_host(FLEET, "t4"), "name='t4'"),
        (lambda: Flavor(0, 512), "vcpus=0"),
        (lambda: Flavor(1, "8G"), "memory_mb='8G'"),
        (lambda: Flavor(1, 512, "GPU:1"), "extra_specs='GPU:1'"),
        (lambda: Flavor(1, 512, {"resources:VGPU": 1}), "resources:VGPU"),
        (lambda: described().fit({"vcpus": 1}), "flavor="),
        (lambda: fitted("pci_passthrough:alais", "GPU:1"), "did you mean pci_passthrough:alias"),
        (lambda: fitted("pci_passthrough:alias", "GPUS:1"), "Did you mean GPU?"),
        (lambda: fitted("hw:numa_nodes", "two"), "numa_nodes"),
        (lambda: fitted("hw:pci_numa_affinity_policy", "near"), "near"),
        (lambda: fitted("group_policy", "apart"), "group_policy"),
        (lambda: fitted("resources1:VGPU", "1"), "resources1:VGPU=1 needs Placement"),
        (lambda: fitted("trait:CUSTOM_FAST", "required"), "trait:CUSTOM_FAST"),
        (lambda: fitted("accel:device_profile", "infer"), "accel:device_profile"),
        (lambda: fitted("hw:mem_encryption", "true"), "hw:mem_encryption"),
        (lambda: described(config={"pci": {"alias": [{**T4, "name": "GPU", "traits": "x"}]}}).fit(gpus(1)), "traits=x"),
        (lambda: described().claim("", gpus(1)), "server=''"),
        (lambda: described().free("train"), "'train'"),
        (lambda: described().free(["train"]), "server=['train']"),
        (lambda: load_host(FLEET, ["t4-1"]), "name=['t4-1']"),
        (lambda: described(config={"device_spec": [T4]}), '{"pci": {"device_spec"'),
        (lambda: described(config={"pci": {"device_spec": [{"vendor_id": {"10de"}}]}}), "vendor_id"),
        (lambda: described(config={"pci": {1: 2}}), "[pci]1"),
        (lambda: Host("gpu1"), "read_host"),
    ],
)
def test_bad_input_names_its_field(call, named):
    with pytest.raises(JetbridgeError) as raised:
        call()
    assert named in raised.value.message


def test_a_server_has_one_claim():
    host = described()
    host.claim("train", Flavor(1, 512))
    with pytest.raises(JetbridgeError, match="train already has a claim"):
        host.claim("train", gpus(1))
    assert host.claims["train"].devices == ()


@pytest.mark.parametrize("extra_specs", [{}, {"hw:cpu_sockets": "7"}])
def test_a_billion_vcpus_are_refused_before_any_is_listed(extra_specs):
    with pytest.raises(JetbridgeError, match="vcpus=1000000000: a guest has 4096 at most"):
        describe_host().fit(Flavor(10**9, 1024, extra_specs))
