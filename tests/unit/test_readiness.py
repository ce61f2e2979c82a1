"""What the host reads from a guest's console, and the readiness and login name that follow."""

from dataclasses import replace
from datetime import datetime, timedelta

import pytest

from jetbridge.model.flavor import Flavor
from jetbridge.model.guests import login_name
from jetbridge.model.guests.cuda import Generation, compute_of, generation_of
from jetbridge.model.guests.gpu_state import GpuStatus, HeldGpu, State
from jetbridge.model.guests.readiness import (
    CODES,
    compute,
    driver_warnings,
    guest_faults,
    readiness,
    recipe_statuses,
    with_driver_recipe,
)
from jetbridge.model.guests.recipe_report import RecipeReport, after_reading
from jetbridge.model.guests.recipes import RECIPES_KEY
from jetbridge.model.server import PowerState, Server, VmState

START = datetime(2027, 1, 1)
STARTED = RecipeReport(START, ("gpu-driver",))
NO_SPACE = b"[   21.400000] cloud-init[402]: OSError: [Errno 28] No space left on device\r\n"
NO_DRIVER = GpuStatus(State.NO_DRIVER, "no-driver", "Install NVIDIA's driver.", HeldGpu("A100", None))


def read(console, report=STARTED):
    return after_reading(report, console, START)


def server(results=None, name="train"):
    report = read(f"jetbridge-recipes: {results};".encode()) if results else STARTED
    flavor = Flavor(id=1, flavorid="f", name="f", vcpus=1, memory_mb=512, root_gb=1)
    running = Server(1, "an-id", name, "p", "u", VmState.ACTIVE, None, PowerState.RUNNING, flavor, None, START)
    return replace(running, metadata={RECIPES_KEY: "gpu-driver"}, recipe_report=report)


def shown(server, minutes=0, gpu=None):
    now = START + timedelta(minutes=minutes)
    recipes = recipe_statuses(server, "p", now)
    faults = guest_faults(server, "p", has_panicked=False)
    return readiness(server, recipes, gpu and with_driver_recipe(server, gpu, recipes, now), now, faults)


def test_the_last_whole_line_counts():
    console = (
        b"jetbridge-recipes: boot=waiting;\r\njetbridge-recipes: boot=done;\r\njetbridge-recipes: boot=[  9.1] usb"
    )
    assert read(console).results == {"boot": "done"}


def test_results_outlast_the_rotation_of_the_log():
    report = read(b"jetbridge-recipes: boot=done login=ada;")
    assert read(b"train login: ", report) == report


@pytest.mark.parametrize("login", ["-oProxyCommand", "a b", "$(x)", "x" * 33])
def test_a_guest_can_report_only_a_plain_login_name(login):
    assert read(f"jetbridge-recipes: boot=done login={login};".encode()).login_name is None


def test_a_report_survives_json():
    report = read(b"jetbridge-recipes: boot=done gpu-driver=done login=ada;")
    assert RecipeReport.from_json(report.to_json()) == report


@pytest.mark.parametrize(
    ("results", "minutes", "expected"),
    [
        (None, 19, ("starting", "booting")),
        (None, 21, ("unknown", "no-report")),
        ("boot=waiting gpu-driver=waiting", 61, ("failed", "boot-stalled")),
        ("boot=done gpu-driver=rebooting", 1, ("installing", "rebooting")),
        ("boot=done gpu-driver=running", 61, ("failed", "stalled")),
        ("boot=done gpu-driver=no-gpu", 0, ("ready", "ready")),
        ("boot=done gpu-driver=nonsense", 0, ("failed", "install-failed")),
    ],
)
def test_no_wait_is_endless(results, minutes, expected):
    assert shown(server(results), minutes)[:2] == expected


@pytest.mark.parametrize(
    ("results", "code"),
    [
        ("boot=failed disk=full gpu-driver=disk-full", "disk-full"),
        ("boot=failed gpu-driver=disk-full", "boot-failed"),
        ("boot=done user-data=failed gpu-driver=running", "running"),
        ("boot=done user-data=failed gpu-driver=no-packages", "no-packages"),
        ("boot=done user-data=failed gpu-driver=done", "user-data-failed"),
    ],
)
def test_a_full_disk_is_named_first_and_failed_user_data_last(results, code):
    assert shown(replace(server(results), user_data="IyE=")).code == code


@pytest.mark.parametrize("earlier_boot", [b"", b"jetbridge-recipes: boot=done;\r\n"])
def test_a_full_disk_is_named_even_if_cloud_init_dies_before_the_boot_hook(earlier_boot):
    console = earlier_boot + b"[    0.000000] Linux version 6.1.0\r\n" + NO_SPACE
    assert not read(console).has_failed  # the hook may still run
    report = read(console + b"train login: ")
    assert shown(replace(server(), recipe_report=report)).code == "disk-full"
    assert read(console + b"[  OK  ] Reached target cloud-init.target - Cloud-init target.") == report
    assert not report.is_silent  # that would refuse the server's next job
    assert not read(console + b"train login: jetbridge-recipes: boot=waiting;", report).has_failed


def test_user_data_that_lacks_space_somewhere_does_not_fail_the_boot():
    assert not read(b"jetbridge-recipes: boot=waiting;\r\n" + NO_SPACE + b"train login: ").has_failed


def test_a_console_log_that_is_one_long_line_can_be_read():
    assert not read(b"cloud-init[402]: 5%\r" * 200_000 + b"\n[Errno 28] train login: ").has_failed


def test_a_gpu_report_from_before_the_driver_is_no_failure():
    done = server("boot=done gpu-driver=done")
    assert shown(done, 0, NO_DRIVER).state == "ready"
    assert shown(done, 2, NO_DRIVER).code == "no-driver"


def test_an_unmapped_gpu_is_named_before_the_recipe_that_it_breaks():
    unmapped = NO_DRIVER._replace(state=State.UNUSABLE, code="unmapped")
    assert shown(server("boot=done gpu-driver=driver-failed"), gpu=unmapped).code == "unmapped"


def test_advice_names_a_server_by_id_if_a_shell_would_misread_its_name():
    assert "`jetbridge ssh an-id -- sudo reboot`" in shown(server("gpu-driver=reboot-needed", "a; b")).message


def test_advice_names_another_projects_server_by_id():
    (status,) = recipe_statuses(server("gpu-driver=reboot-needed"), "admin", START).values()
    assert "`jetbridge ssh an-id -- sudo reboot`" in status.message


@pytest.mark.parametrize(
    ("name", "account"),
    [
        ("debian-13-generic-amd64", "debian"),
        ("Debian12", "debian"),
        ("noble-server-cloudimg-amd64", "ubuntu"),
        ("Rocky-9-GenericCloud-Base.latest.x86_64", "rocky"),
        ("CentOS-Stream-GenericCloud-9", "cloud-user"),
        ("research-aarch64", None),
        ("ubuntu-to-debian", None),
    ],
)
def test_a_stock_images_name_gives_its_account(name, account):
    assert login_name.of_name(name) == account


@pytest.mark.parametrize("code", sorted(CODES))
def test_every_message_is_filled_in(code):
    assert "{" not in recipe_statuses(server(f"boot=done gpu-driver={code}"), "p", START)["gpu-driver"].message


@pytest.mark.parametrize(
    ("product", "generation"),
    [
        ("102d", "LEGACY"),
        ("13f2", "MAXWELL"),
        ("1db4", "MAXWELL"),
        ("1eb8", "TURING"),
        ("28e0", "TURING"),
        ("2b85", "BLACKWELL"),
    ],
)
def test_the_generation_follows_from_the_product_id(product, generation):
    assert generation_of(product) is Generation[generation]


@pytest.mark.parametrize(
    ("result", "ending"),
    [
        ("cuda-13.0-sm75", "install torch"),
        ("cuda-13.2-sm120", "install torch"),
        ("cuda-13.0-sm70", "/cu126"),
        ("cuda-12.2-sm80", "/cu126"),
        ("cuda-12.8-sm120", "/cu128"),
        ("cuda-11.4-sm75", "/cu118"),
        ("rocm", "/rocm7.2"),
    ],
)
def test_the_pytorch_build_suits_the_driver_and_the_oldest_card(result, ending):
    assert compute_of(result).pytorch_install.endswith(ending)


@pytest.mark.parametrize("result", [None, "cuda-11.4-sm37", "cuda-13", "cuda-13.0-sm80-x"])
def test_no_pytorch_is_advised_for_an_old_card_or_an_unknown_result(result):
    assert compute_of(result).pytorch_install is None


@pytest.mark.parametrize(
    ("findings", "has_pip_line", "warning"),
    [
        ("compute=rocm targets=100301", False, "no kernels for this GPU (gfx1031)"),
        ("compute=rocm targets=100100.110000", False, "(gfx1010)"),
        ("compute=rocm targets=100300.90010.120001", True, None),
        ("compute=rocm", True, None),
        ("compute=cuda-13.0-sm80 targets=100301", True, None),
        ("compute=cuda-11.4-sm37", False, "too old for PyTorch's wheels"),
        ("compute=cuda-12.8-sm86 licence=missing", True, "had no licence"),
    ],
)
def test_a_ready_server_promises_no_pytorch_that_cannot_run(findings, has_pip_line, warning):
    checked = server(f"boot=done gpu-driver=done {findings}")
    recipes = recipe_statuses(checked, "p", START)
    assert shown(checked).state == "ready"
    assert bool(compute(checked, recipes, None).pytorch_install) is has_pip_line
    said = [each.message for each in driver_warnings(checked, "p", recipes)]
    assert [warning in each for each in said] == ([True] if warning else [])


def test_cuda_is_claimed_only_while_nothing_contradicts_the_check():
    def version(results, gpu=None):
        checked = server(f"boot=done {results}")
        return compute(checked, recipe_statuses(checked, "p", START), gpu).cuda_version

    assert version("gpu-driver=done compute=cuda-13.2-sm80") == "13.2"
    assert version("gpu-driver=done") is None
    assert version("gpu-driver=running compute=cuda-13.2-sm80") is None
    assert version("gpu-driver=done compute=cuda-13.2-sm80", NO_DRIVER) is None
