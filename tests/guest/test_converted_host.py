"""A machine that ran `jetbridge up` joins a new controller under its name, while its Linux guest runs."""

import json

import pytest

from lab.cache import PROJECT, LabError
from lab.private_host import private_host
from tests.guest import joining
from tests.guest.joining import STATE, act, assert_reachable, follow, host_of, join, new_host, next_boot

pytestmark = pytest.mark.timeout(2400)

GUIDE = PROJECT / "docs/how-to/rename-or-replace-a-host.md"

# The agent's first periodic pass adds .in-service, whether or not the host joins.
PRINT_GUEST_STATE = f"""cat /run/libvirt/qemu/*.pid; virsh dumpxml $(virsh list --name)
find {STATE}/instances/instance-* ! -name .in-service -printf '%p %i\\n' | sort"""


@pytest.fixture
def machines(host):
    controller = joining.new_controller(host)
    with private_host() as first, private_host() as second:
        machines = controller, new_host(controller, first, 1), new_host(controller, second, 2)
        yield machines
        joining.print_logs(*machines)


def old_credentials(machine):
    findings = json.loads(machine.shell("jetbridge doctor --json || true"))["findings"]
    return [each["location"] for each in findings if each["code"] == "host.old-credential"]


def test_the_guest_runs_on_and_can_then_move_to_another_host(machines):
    controller, old, other = machines
    old.shell(f"jetbridge init --yes; {joining.EMULATED}; systemctl enable --now jetbridge")
    guest = joining.boot_linux(old)
    before = guest.show(), old.shell(PRINT_GUEST_STATE)
    with pytest.raises(LabError, match="an installation of its own"):
        join(controller, old, "gpubox")

    follow(old, "old-machine", guide=GUIDE)
    controller.shell(f"cp {old.host.folder}/machine.tar.gz .")
    follow(controller, "take-over", guide=GUIDE)
    with pytest.raises(LabError, match="has guests as host gpubox"):
        join(controller, old, "another")
    join(controller, old, "gpubox")
    guest.machine = controller
    assert guest.show() == before[0]
    assert old.shell(PRINT_GUEST_STATE) == before[1]
    assert_reachable(controller, guest)

    listed = old_credentials(old)
    assert {"/etc/jetbridge/users", "/etc/jetbridge/clouds.yaml", f"{STATE}/jetbridge.sqlite3"} <= set(listed)
    old.shell(f"rm {' '.join(listed)}")
    joining.emulate(old)
    assert old_credentials(old) == []

    next_boot(act(guest, "reboot", {"type": "HARD"}))
    other.shell(f"mkdir -p {STATE}/instances")  # as after unpacking the folders of a machine that it replaces
    with pytest.raises(LabError, match=f"chown -R jetbridge: {STATE}"):
        join(controller, other, "gpu2")
    other.shell(f"chown -R jetbridge: {STATE}")
    join(controller, other, "gpu2")
    joining.emulate(other)
    assert host_of(next_boot(act(guest, "migrate", status="VERIFY_RESIZE"))) == "gpu2"
    act(guest, "confirmResize")
    assert "agree" in controller.shell("jetbridge audit 2>&1")
