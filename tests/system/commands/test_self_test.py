"""jetbridge self-test on simulated hosts. Their guests run no script, so the test writes the guest's answers.

tests/lab/test_self_test.py and tests/stock/test_package.py run it with real guests.
"""

import json
import threading

import pytest

from jetbridge.cli.main import run
from jetbridge.cli.shared.failures import NOT_FOUND, USAGE
from jetbridge.model.guests.prepared_image import Prepared
from tests.system.support import moves
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.firmware import add_image
from tests.system.support.self_test_guest import ALL_BARS, NO_BAR, SMALL_BAR, guest_output, with_gpu_report

GOOD_BOOTS = (guest_output(1), guest_output(2))


@pytest.fixture
def start(launch, monkeypatch):
    def start(content):
        cloud = launch(content)
        monkeypatch.setenv("JETBRIDGE_STATE_DIR", str(cloud.state))
        return cloud

    return start


@pytest.fixture
def cloud(start):
    return start(fleet(host("secret-host", [gpu(0x3B, bar_mb=256)])))


def self_test(cloud, capsys, *flags, boots=(), image="tiny"):
    def answer():
        for action, output in zip(("create", "reboot"), boots, strict=False):
            ended = f"SELECT 1 FROM instance_actions WHERE action = '{action}' AND finish_time IS NOT NULL"
            cloud.until(lambda ended=ended: cloud.sql(ended), f"the {action} ends")
            (log,) = cloud.state.rglob("console.log")
            devices, mark, recipe = output.partition("jetbridge-recipes:")
            with log.open("a", buffering=1) as file:
                if recipe:  # first, because the host does not wait for a simulated guest's recipes
                    file.write(mark + recipe)
                    cloud.update_resources("secret-host")
                file.write(devices)

    guest = threading.Thread(target=answer)
    guest.start()
    status = run(["self-test", image, "--timeout", "60", *flags])
    guest.join()
    printed = capsys.readouterr()
    assert cloud.sql("SELECT 1 FROM instances WHERE deleted = 0 AND display_name LIKE 'self-test%'") == []
    assert cloud.sql("SELECT 1 FROM flavors WHERE name LIKE 'self-test%'") == []
    assert "secret" not in printed.out
    return status, *printed


def recipe_output(code, compute=""):
    return f"\r\njetbridge-recipes: boot=done gpu-driver={code}{compute and ' compute=' + compute};\r\n"


def test_a_guest_that_can_use_the_device_twice_passes(cloud, capsys):
    status, report, _ = self_test(cloud, capsys, boots=GOOD_BOOTS)
    assert status == 0, report
    assert report.split()[-2:] == ["Result:", "passed"]
    assert "10de:1eb8 Tesla T4" in report
    assert "After a reset:  present, driver nouveau" in report
    assert "1: 256 MiB of memory" in report
    assert "Reset:        flr bus" in report
    assert "<hostdev" in report
    assert cloud.statuses() == ["available"]


@pytest.mark.slow
def test_the_guests_links_are_reported_and_a_wrong_result_of_pytorch_fails_the_test(cloud, capsys):
    links = ("nodes 0000:05:00.0 on node 1", "peers GPU0  X     OK", "torch 2 of 2 matrix products are right")
    wrong = "the copy from cuda:0 to cuda:1 gives a wrong result"
    boots = (with_gpu_report(1, *links), with_gpu_report(2, *links, f"fault {wrong}"))
    status, report, _ = self_test(cloud, capsys, boots=boots)
    assert status == 1
    assert "Peer access:    GPU0  X     OK" in report
    assert "PyTorch check:  2 of 2 matrix products are right" in report
    assert [line for line in report.splitlines() if "Problem" in line] == [f"Problem:        after a reset, {wrong}"]


@pytest.mark.slow
def test_it_copies_the_flavor_of_the_free_device_without_its_queueing(cloud, capsys):
    specs = {"pci_passthrough:alias": "GPU:1", "hw:cpu_sockets": "2"}
    cloud.flavor("secret", {**specs, "jetbridge:wait": "1h", "owner:team": "secret"}, vcpus=2, ram=6144)
    status, output, _ = self_test(cloud, capsys, "--json", boots=GOOD_BOOTS)
    report = json.loads(output)
    assert status == 0, output
    assert report["flavor"] == {"vcpus": 2, "ram": 6144, "extra_specs": specs}
    (device,) = report["devices"]
    assert device.keys() > {"address", "product_name", "dev_type", "numa_node", "iommu_group"}
    assert (device["ids"], device["seen"], device["guest_driver"]) == ("10de:1eb8", True, "nouveau")
    assert report["guest"]["kernel"] == "6.1.0"


@pytest.mark.parametrize(
    ("flags", "boots", "problem"),
    [
        ((), [guest_output(1, bars=(SMALL_BAR, NO_BAR))], "the guest has no address for BAR 1 (256 MiB) of 10de:1eb8"),
        pytest.param(
            (),
            [guest_output(1), guest_output(2, "1af4:1041")],
            "after a reset, the guest does not see 10de:1eb8",
            marks=pytest.mark.slow,
        ),
        pytest.param(("--timeout", "1"), (), "did not answer within 1 s", marks=pytest.mark.slow),
        pytest.param(("--ram", "16000000"), (), "the server is ERROR: No valid host", marks=pytest.mark.slow),
    ],
)
def test_a_failure_is_reported_and_leaves_nothing(cloud, capsys, flags, boots, problem):
    status, output, _ = self_test(cloud, capsys, "--json", *flags, boots=boots)
    report = json.loads(output)
    assert status == 1
    assert not report["passed"]
    assert problem in report["problems"][0]
    assert [each["ids"] for each in report["host_devices"]] == ["10de:1eb8"]
    assert cloud.statuses() == ["available"]


def test_it_takes_no_device_from_a_preemptible_server_and_does_not_name_it(cloud, capsys):
    flavor = cloud.flavor("spot", {"pci_passthrough:alias": "GPU:1", "jetbridge:preemptible": "true"})
    cloud.wait(server := cloud.boot(flavor, name="secret"), "ACTIVE")
    status, report, errors = self_test(cloud, capsys)
    assert status == 1
    assert "no device is free" in errors
    assert "no device is free" in report
    assert "On the host:    0000:3b:00.0 10de:1eb8" in report
    status, report, _ = self_test(cloud, capsys, "--flavor", "spot")
    assert status == 1
    assert "Other servers hold such resources" in report
    assert cloud.show(server)["status"] == "ACTIVE"


@pytest.mark.slow
def test_a_refused_request_keeps_its_exit_code_and_has_a_report(cloud, capsys):
    for flags, image in ((("--flavor", "none"), "tiny"), ((), "none")):
        status, output, _ = self_test(cloud, capsys, "--json", *flags, image=image)
        assert status == NOT_FOUND
        assert "IOMMU" in json.loads(output)["host"]
    assert self_test(cloud, capsys, "--flavor", "a", "--alias", "b")[0] == USAGE


def test_a_host_that_could_not_be_examined_is_not_reported_as_free_of_findings(cloud, capsys):
    status, report, _ = self_test(cloud, capsys, "--host", "none")
    assert status == NOT_FOUND
    assert "Findings:       not checked" in report


@pytest.mark.slow
def test_a_flavor_without_a_device_does_not_pass(cloud, capsys):
    cloud.flavor("plain", {})
    status, report, _ = self_test(cloud, capsys, "--flavor", "plain")
    assert status == 1
    assert "gives the server no device" in report


@pytest.mark.slow
def test_a_failed_start_is_reported_without_the_guest_that_holds_the_device(start, capsys):
    error = "Requested operation is not valid: PCI device 0000:3b:00.0 is in use by driver QEMU, domain secret"
    cloud = start(fleet(host("secret-host", [gpu(0x3B)], simulate={"fail": {"start_domain": {"error": error}}})))
    status, report, _ = self_test(cloud, capsys)
    assert status == 1
    assert "is in use by driver QEMU, another domain" in report
    assert "On the host:    0000:3b:00.0" in report


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "dev_type"), [("vgpu", "vGPU"), ("accelerator", "accelerator")])
def test_a_flavor_can_name_another_kind_of_device(start, capsys, kind, dev_type):
    moves.prepare(cloud := start(moves.every_kind()))
    cloud.flavor(kind, moves.KINDS[kind])
    boots = [guest_output(boot, "10de:1db4", ALL_BARS) for boot in (1, 2)]
    status, output, _ = self_test(cloud, capsys, "--json", "--flavor", kind, boots=boots)
    assert status == 0, output
    assert [each["dev_type"] for each in json.loads(output)["devices"]] == [dev_type]


@pytest.mark.slow
def test_a_card_that_the_host_had_to_exchange_fails_the_test(start, capsys):
    failure = {"error": "Failed to set iommu for container", "devices": ["0000:3b:00.0"]}
    cloud = start(fleet(host("secret-host", [gpu(0x3B), gpu(0x3C)], simulate={"fail": {"start_domain": failure}})))
    boots = [guest_output(boot, bars=ALL_BARS) for boot in (1, 2)]
    status, output, _ = self_test(cloud, capsys, "--json", boots=boots)
    (problem,) = json.loads(output)["problems"]
    assert status == 1
    assert "failed with 0000:3b:00.0" in problem
    assert "Failed to set iommu for container" in problem


COMPUTES = recipe_output("done", "cuda-13.2-sm75")


@pytest.mark.slow
def test_it_goes_on_to_cuda_with_the_recipe_which_may_reboot_the_guest(cloud, capsys):
    boots = [guest_output(1) + guest_output(2, driver="nvidia") + COMPUTES, guest_output(3, driver="nvidia") + COMPUTES]
    status, report, _ = self_test(cloud, capsys, "--accept-licence", boots=boots)
    assert status == 0, report
    assert "Computes:       in both boots, with CUDA 13.2" in report
    assert "install torch" in report


@pytest.mark.slow
@pytest.mark.parametrize(
    ("results", "problem"),
    [
        ([COMPUTES, recipe_output("cuda-failed")], "after a reset, the GPU does not compute (cuda-failed)"),
        ([recipe_output("licence-needed")], "Add --accept-licence"),
        ([recipe_output("done")], "has not checked that a GPU computes"),
    ],
)
def test_a_guest_that_does_not_compute_in_both_boots_fails(cloud, capsys, results, problem):
    boots = [guest_output(number) + each for number, each in enumerate(results)]
    status, output, _ = self_test(cloud, capsys, "--cuda", "--json", boots=boots)
    assert status == 1
    assert problem in json.loads(output)["problems"][0]


@pytest.mark.slow
def test_a_prepared_image_goes_on_to_cuda_unasked_and_gets_no_network(cloud, capsys):
    record = Prepared("base", "10de:1eb8", "595.45.04", "open").properties()
    add_image(cloud, name="ready", visibility="public", **record)
    status, output, _ = self_test(
        cloud, capsys, "--json", image="ready", boots=[each + COMPUTES for each in GOOD_BOOTS]
    )
    assert status == 0, output
    assert [each["version"] for each in json.loads(output)["cuda"]] == ["13.2", "13.2"]
    assert "<interface" not in json.loads(output)["domain"]
