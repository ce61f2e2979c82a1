"""A used device reaches no other server before it is clean, whatever its kind and whatever happened meanwhile."""

import threading

import pytest

from jetbridge.cli.main import run
from jetbridge.db import accelerators, compute_nodes
from jetbridge.model.events import HopKind
from jetbridge.service.backup import write_backup
from jetbridge.service.restore import restore_backup
from tests.system.support.accelerators import (
    ALIASES,
    CARD,
    SLICE,
    SRIOV_CARD,
    SRIOV_HOST,
    Accelerators,
    accelerator_host,
)
from tests.system.support.cloud import T4, T4_ALIAS, VF_CARD, fleet, gpu, host
from tests.system.support.gates import Gates
from tests.system.support.moves import Guest
from tests.system.support.queues import PREEMPTIBLE
from tests.system.support.restores import end_holds
from tests.system.support.used_devices import (
    DRIVE,
    NVME,
    Cleaner,
    request_cleaning,
    unhealthy_devices,
    wait_clean,
    wait_failed,
)

pytestmark = pytest.mark.all_in_one

GPU = {"pci_passthrough:alias": "GPU:1"}
PROFILE = {"accel:device_profile": "one"}
ADDRESS = "0000:01:00.0"


@pytest.fixture
def cleaner(tmp_path):
    return Cleaner(tmp_path)


def boot(cloud, specs):
    return cloud.wait(
        cloud.boot(cloud.flavor(f"f{len(cloud.sql('SELECT id FROM flavors'))}", specs)), "ACTIVE", "ERROR"
    )


def delete(cloud, server):
    assert server["status"] == "ACTIVE", server["fault"]
    cloud.delete(server["id"])
    cloud.wait_gone(server["id"])


def create_profile(cloud, resource="PGPU"):
    Accelerators(cloud).api("POST", "/device_profiles", [{"name": "one", "groups": [{f"resources:{resource}": "1"}]}])


@pytest.mark.parametrize(
    "undiscoverable_host",
    [host("h1", [gpu(1)], simulate={"discovery": "raise"}), host("h1", [])],
    ids=["unknown", "lost"],
)
def test_a_device_released_while_undiscoverable_is_withheld(launch, cleaner, undiscoverable_host):
    options = {"cleaner": cleaner.command}
    cloud = launch(fleet(host("h1", [gpu(1)]), pci=options))
    server = boot(cloud, GPU)
    cloud.reload(fleet(undiscoverable_host, pci=options))
    cloud.update_resources("h1")
    delete(cloud, server)
    cloud.reload(fleet(host("h1", [gpu(1)]), pci=options))
    cloud.update_resources("h1")
    wait_failed(cloud, ADDRESS)
    assert boot(cloud, GPU)["status"] == "ERROR"


def test_a_used_card_without_a_serial_number_is_withheld_at_its_new_address(launch, cleaner):
    options = {"cleaner": cleaner.command}
    cloud = launch(fleet(host("h1", [gpu(1)]), pci=options))
    delete(cloud, boot(cloud, GPU))
    wait_failed(cloud, ADDRESS)
    cloud.reload(fleet(host("h1", [gpu(2)]), pci=options))
    cloud.update_resources("h1")
    wait_failed(cloud, "0000:02:00.0")
    assert boot(cloud, GPU)["status"] == "ERROR"


def test_a_whole_accelerator_is_withheld_until_it_is_clean(launch, cleaner):
    cloud = launch(fleet(accelerator_host("h1", gpu(1)), pci={"cleaner": cleaner.command}))
    create_profile(cloud)
    delete(cloud, boot(cloud, PROFILE))
    wait_failed(cloud, ADDRESS)
    assert boot(cloud, PROFILE)["status"] == "ERROR"
    cleaner.repair()
    assert request_cleaning(cloud, ADDRESS).json() == {"state": "running"}
    wait_clean(cloud)
    assert boot(cloud, PROFILE)["status"] == "ACTIVE"
    assert cleaner.calls == [ADDRESS, ADDRESS]
    assert "does not cover vGPUs" in cloud.log()


def test_an_accelerator_is_not_cleaned_while_its_server_may_return_to_it(launch, cleaner):
    cloud = launch(
        fleet(accelerator_host("h1", gpu(1)), accelerator_host("h2", gpu(2)), pci={"cleaner": cleaner.command})
    )
    create_profile(cloud)
    guest = Guest.boot(cloud, PROFILE)
    assert guest.do("migrate") == "VERIFY_RESIZE"
    assert guest.do("revertResize") == "ACTIVE"
    wait_failed(cloud, "0000:02:00.0")
    assert cleaner.calls == ["0000:02:00.0"]


@pytest.mark.parametrize("first", ["card", "slice"])
def test_a_card_and_its_functions_withhold_each_other_across_models(launch, cleaner, first):
    cloud = launch(fleet(SRIOV_HOST, pci={"alias": ALIASES, "cleaner": cleaner.command}))
    create_profile(cloud, "CUSTOM_SLICE")
    kinds = {"card": {"pci_passthrough:alias": "CARD:1"}, "slice": PROFILE}
    delete(cloud, boot(cloud, kinds.pop(first)))
    (other,) = kinds.values()
    wait_failed(cloud, cloud.until(lambda: cleaner.calls, "the cleaner runs", list)[0])
    assert boot(cloud, other)["status"] == "ERROR"
    assert request_cleaning(cloud, cleaner.calls[0], "h3", by_hand=True).json() == {"state": "done"}
    wait_clean(cloud, "h3")
    assert boot(cloud, other)["status"] == "ACTIVE"


def test_a_card_is_not_cleaned_while_a_server_has_one_of_its_functions(launch, cleaner):
    options = {"device_spec": [CARD, SLICE], "alias": [{"name": "VF", **SLICE, "device_type": "type-VF"}]}
    cloud = launch(fleet(host("h1", [SRIOV_CARD]), pci={**options, "cleaner": cleaner.command}))
    assert boot(cloud, {"pci_passthrough:alias": "VF:1"})["status"] == "ACTIVE"
    refused = request_cleaning(cloud, SRIOV_CARD["address"])
    assert (refused.status_code, cleaner.calls) == (409, [])


def test_a_used_device_stays_withheld_when_its_host_is_removed_and_registers_again(launch, cleaner):
    cloud = launch(fleet(host("h1", [gpu(1)]), pci={"cleaner": cleaner.command}))
    delete(cloud, boot(cloud, GPU))
    wait_failed(cloud, ADDRESS)
    cloud.reload(fleet(host("h2", []), pci={"cleaner": cleaner.command}))
    assert cloud.sql("SELECT host FROM compute_nodes WHERE deleted = 0") == [("h2",)]
    cloud.reload(fleet(host("h1", [gpu(1)]), pci={"cleaner": cleaner.command}))
    assert boot(cloud, GPU)["status"] == "ERROR"


@pytest.mark.slow
@pytest.mark.parametrize("source", ["backup", "dump"])
def test_a_restore_cleans_free_gpus_and_leaves_drives_to_an_admin(launch, cleaner, tmp_path, source):
    options = {
        "device_spec": [{**T4, "address": ADDRESS}, NVME],
        "alias": [T4_ALIAS, {"name": "DRIVE", **NVME}],
        "cleaner": cleaner.command,
    }
    accelerator = {"device_spec": [{**T4, "address": "0000:02:00.0", "type": "GPU"}]}
    cloud = launch(fleet(host("h1", [gpu(1), gpu(2), DRIVE]), pci=options, accelerator=accelerator))
    write_backup(tmp_path / "backup.tar.gz", cloud.state, {}, None, print, 30)
    cloud.stop()
    if source == "backup":
        restore_backup(tmp_path / "backup.tar.gz", cloud.state, print)
    else:
        assert run(["db", "upgrade", "--restored", "--state-dir", str(cloud.state)]) == 0
    cleaner.repair()
    cloud.start()
    wait_clean(cloud, left=[DRIVE["address"]])
    assert sorted(cleaner.calls) == [ADDRESS, "0000:02:00.0"]
    assert "may hold a guest's data" in str(unhealthy_devices(cloud)[DRIVE["address"]])
    assert boot(cloud, {"pci_passthrough:alias": "DRIVE:1"})["status"] == "ERROR"
    assert request_cleaning(cloud, DRIVE["address"]).status_code == 200
    wait_clean(cloud)
    assert boot(cloud, {"pci_passthrough:alias": "DRIVE:1"})["status"] == "ACTIVE"


@pytest.mark.parametrize("in_backup", [[gpu(1)], []], ids=["known", "added after the backup"])
@pytest.mark.parametrize("model", ["alias", "accelerator"])
def test_a_gpu_that_is_missing_at_a_restore_is_cleaned_when_it_returns(launch, cleaner, model, in_backup):
    def with_devices(*devices):
        if model == "alias":
            return fleet(host("h1", devices), pci={"cleaner": cleaner.command})
        options = {"device_spec": [], "cleaner": cleaner.command}
        return fleet(host("h1", devices), pci=options, accelerator={"device_spec": [{**T4, "type": "GPU"}]})

    cleaner.repair()
    cloud = launch(with_devices(*in_backup))
    cloud.stop()
    assert run(["db", "upgrade", "--restored", "--state-dir", str(cloud.state)]) == 0
    cloud.write_fleet(with_devices())
    cloud.start()
    assert cleaner.calls == []
    cloud.reload(with_devices(gpu(1)))
    cloud.update_resources("h1")
    cloud.until(lambda: cleaner.calls == [ADDRESS], "the GPU is cleaned", lambda: cleaner.calls)
    cloud.update_resources("h1")
    assert cloud.sql("SELECT count(*) FROM device_cleanings") == [(1,)]


def test_the_gpu_of_a_host_that_the_backup_does_not_know_is_cleaned(launch, cleaner):
    cleaner.repair()
    cloud = launch(fleet(host("h1", []), pci={"cleaner": cleaner.command}))
    cloud.stop()
    assert run(["db", "upgrade", "--restored", "--state-dir", str(cloud.state)]) == 0
    cloud.write_fleet(fleet(host("h1", []), host("h2", [gpu(1)]), pci={"cleaner": cleaner.command}))
    cloud.start()
    cloud.until(lambda: cleaner.calls == [ADDRESS], "the GPU is cleaned", lambda: cleaner.calls)


def test_status_and_health_lead_to_a_failed_cleaner(launch, cleaner, capsys):
    cloud = launch(fleet(host("h1", [gpu(1)]), pci={"cleaner": cleaner.command}))
    delete(cloud, boot(cloud, GPU))
    wait_failed(cloud, ADDRESS)
    run(["status", "--url", cloud.url])
    assert "not offered: cleaning=1" in capsys.readouterr().out
    assert (
        "`jetbridge devices --host h1` shows the cleaner's output" in unhealthy_devices(cloud)[ADDRESS]["health"]["fix"]
    )


def restore_after(cloud, tmp_path, work):
    """Back up, run ``work`` and restore. Return the result of ``work``."""
    write_backup(tmp_path / "backup.tar.gz", cloud.state, {}, None, print, 30)
    result = work()
    cloud.stop()
    restore_backup(tmp_path / "backup.tar.gz", cloud.state, print)
    (tmp_path / "wiped").write_text("")
    cloud.start()
    return result


def domain_of(cloud, guest):
    return next(name for name, each in cloud.domains("h1").items() if each["uuid"] == guest.id)


def restore_after_hand_over(launch, cleaner, tmp_path, model):
    """Return the owner of the only GPU in the backup, and the server that has got it since."""
    options = {"cleaner": cleaner.command, **({} if model == "alias" else {"device_spec": []})}
    accelerator = {"device_spec": [] if model == "alias" else [{**T4, "type": "GPU"}]}
    cloud = launch(fleet(host("h1", [gpu(1)]), pci=options, accelerator=accelerator))
    create_profile(cloud)
    cleaner.repair()
    owner = Guest.boot(cloud, specs := GPU if model == "alias" else PROFILE)
    owner.do("os-stop")

    def hand_over():
        owner.do("jetbridge:release")
        wait_clean(cloud)
        return Guest.boot(cloud, specs)

    return owner, restore_after(cloud, tmp_path, hand_over)


@pytest.mark.slow
@pytest.mark.parametrize("model", ["alias", "accelerator"])
def test_an_adopted_owner_gets_its_gpu_back_clean(launch, cleaner, tmp_path, model):
    owner, other = restore_after_hand_over(launch, cleaner, tmp_path, model)
    cloud = owner.cloud
    refusal = cloud.client.post(f"/servers/{owner.id}/action", json={"os-start": None})
    assert "has changed since the backup" in refusal.text
    assert run(["adopt", "--yes", "--url", cloud.url]) == 0
    assert (owner.attempt("os-start"), other.wait_stable()) == ("SHUTOFF", "ACTIVE")
    assert cleaner.calls == [ADDRESS]  # the adoption has restarted the other server
    delete(cloud, cloud.show(other.id))
    wait_clean(cloud)
    assert (owner.attempt("os-start"), cleaner.calls) == ("ACTIVE", [ADDRESS] * 2)


@pytest.mark.slow
@pytest.mark.parametrize("model", ["alias", "accelerator"])
def test_a_gpu_that_changed_hands_after_the_backup_is_cleaned_before_its_owner_starts(launch, cleaner, tmp_path, model):
    owner, other = restore_after_hand_over(launch, cleaner, tmp_path, model)
    cloud = owner.cloud
    end_holds(cloud)
    assert (owner.attempt("os-start"), cleaner.calls) == ("SHUTOFF", [])
    cloud.hypervisor("h1").destroy_domain(domain_of(cloud, other))
    (tmp_path / "works").unlink()
    assert (owner.attempt("os-start"), cleaner.calls) == ("SHUTOFF", [ADDRESS])
    assert "exit code 1" in cloud.sql("SELECT reason FROM builds ORDER BY id DESC LIMIT 1")[0][0]
    cleaner.repair()
    assert (owner.attempt("os-start"), cleaner.calls) == ("ACTIVE", [ADDRESS] * 2)
    assert (owner.attempt("reboot", {"type": "HARD"}), cleaner.calls) == ("ACTIVE", [ADDRESS] * 2)


@pytest.mark.slow
def test_a_restore_does_not_clean_what_its_owner_has_kept(launch, cleaner, tmp_path):
    options = {"device_spec": [T4, NVME], "alias": [T4_ALIAS, {"name": "DRIVE", **NVME}], "cleaner": cleaner.command}
    cloud = launch(fleet(host("h1", [gpu(1), DRIVE]), pci=options))
    running, stopped = Guest.boot(cloud, GPU), Guest.boot(cloud, {"pci_passthrough:alias": "DRIVE:1"})
    stopped.do("os-stop")
    restore_after(cloud, tmp_path, lambda: None)
    assert (running.attempt("reboot", {"type": "HARD"}), stopped.attempt("os-start")) == ("ACTIVE", "ACTIVE")
    assert cleaner.calls == []


@pytest.mark.slow
@pytest.mark.parametrize("owner_is", ["kept", "deleted"])
def test_a_drive_that_changed_hands_after_the_backup_waits_for_an_admin(launch, cleaner, tmp_path, owner_is):
    options = {"device_spec": [NVME], "alias": [{"name": "DRIVE", **NVME}], "cleaner": cleaner.command}
    cloud, address = launch(fleet(host("h1", [DRIVE]), pci=options)), DRIVE["address"]
    cleaner.repair()
    owner = Guest.boot(cloud, specs := {"pci_passthrough:alias": "DRIVE:1"})

    def hand_over():
        owner.resize({})
        owner.do("confirmResize")
        wait_clean(cloud)
        return Guest.boot(cloud, specs)

    name = domain_of(cloud, restore_after(cloud, tmp_path, hand_over))
    cloud.hypervisor("h1").destroy_domain(name)
    cloud.hypervisor("h1").undefine_domain(name)
    if owner_is == "deleted":
        end_holds(cloud)
        delete(cloud, cloud.show(owner.id))
    cloud.update_resources("h1")
    assert "may hold a guest's data" in str(unhealthy_devices(cloud)[address])
    assert cleaner.calls == []
    assert request_cleaning(cloud, address, by_hand=True).status_code == 200
    assert address not in unhealthy_devices(cloud)


@pytest.mark.slow
def test_a_restore_cleans_the_card_of_a_stopped_server_s_virtual_function(launch, cleaner, tmp_path):
    vf = {"name": "VF", "vendor_id": "15b3", "product_id": VF_CARD["pf"]["vf_product_id"], "device_type": "type-VF"}
    options = {"device_spec": [{"vendor_id": "15b3"}], "alias": [vf], "cleaner": cleaner.command}
    cloud = launch(fleet(host("h1", [VF_CARD]), pci=options))
    cleaner.repair()
    owner = Guest.boot(cloud, {"pci_passthrough:alias": "VF:1"})
    owner.do("os-stop")
    restore_after(cloud, tmp_path, lambda: None)
    assert owner.attempt("os-start") == "ACTIVE"
    assert VF_CARD["address"] in cleaner.calls
    wait_clean(cloud, left=cloud.owned_addresses(owner.id))


@pytest.mark.slow
def test_a_restore_cleans_an_accelerator_that_the_backup_had_only_bound(launch, cleaner, tmp_path):
    cloud = launch(fleet(accelerator_host("h1", gpu(1)), pci={"cleaner": cleaner.command}))
    create_profile(cloud)
    cloud.stop()
    cloud.start(observe=(gates := Gates()))
    with gates.holding("claim", lambda: cloud.boot(cloud.flavor("f", PROFILE))):
        write_backup(tmp_path / "backup.tar.gz", cloud.state, {}, None, print, None)
    [(server,)] = cloud.sql("SELECT uuid FROM instances")
    delete(cloud, cloud.wait(server, "ACTIVE"))
    cloud.erase_deleted()  # its kept disk would hold the restored server until an adoption
    cloud.stop()
    restore_backup(tmp_path / "backup.tar.gz", cloud.state, print)
    cloud.start()
    cloud.delete(server)
    cloud.wait_gone(server)
    cloud.update_resources("h1")
    wait_failed(cloud, ADDRESS)
    assert boot(cloud, PROFILE)["status"] == "ERROR"


def test_an_accelerator_that_is_withheld_only_during_one_report_is_offered_after_the_next(launch):
    """A quick cleaner does this: the report reads the host once before the release, and again during the cleaning."""
    cloud = launch(fleet(accelerator_host("h1", gpu(1))))
    [(node, card)], main = cloud.sql("SELECT compute_node_id, id FROM accelerators"), threading.current_thread()

    def offer(enabled):
        def write(conn):
            compute_nodes.lock(conn, node)
            accelerators.set_enabled(conn, card, enabled)

        cloud.service.database.write(write)

    class Events(list):
        withholds = False

        def append(self, event):
            if self.withholds and event.seam is HopKind.REST and threading.current_thread() is main:
                self.withholds = False
                offer(False)

    cloud.stop()
    cloud.events = Events()
    cloud.start()
    create_profile(cloud)
    boot(cloud, {})  # so that the next report has something to compare
    cloud.events.withholds = True
    cloud.agent("h1").providers.run()
    offer(True)
    cloud.update_resources("h1")
    assert boot(cloud, PROFILE)["status"] == "ACTIVE"


@pytest.mark.slow
def test_a_cleaning_that_waits_for_a_preemptible_server_does_not_prevent_its_preemption(launch, cleaner, tmp_path):
    """After a restore, the free GPU counts as used, and shares its IOMMU group with the running guest's."""
    devices = [gpu(1, iommu_group=7), gpu(2, iommu_group=7)]
    cloud = launch(fleet(host("h1", devices), pci={"cleaner": cleaner.command}))
    cleaner.repair()
    preemptible = Guest.boot(cloud, GPU | PREEMPTIBLE)
    restore_after(cloud, tmp_path, lambda: None)
    assert boot(cloud, GPU)["status"] == "ACTIVE"
    assert cloud.show(preemptible.id)["status"] == "SHUTOFF"
