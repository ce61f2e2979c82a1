"""A shell runs the recipe script after cloud-init has failed, or on a full disk."""

import json

import pytest

from jetbridge.model.jobs.job_report import read_report
from jetbridge.virt.in_guest.recipe_script import GuestJob
from tests.unit.virt.recipe_guest import A100, Guest

RESULT = "run/cloud-init/result.json"
FULL, WITHOUT_INODES, ROOMY = "3 4096 1000 900", "900000 4096 1000 0", "900000 4096 0 0"


@pytest.fixture
def guest(tmp_path):
    """The file ``space`` has the free blocks, their size, all inodes and the free ones. ``final`` is a unit's state."""
    guest = Guest(tmp_path, A100)
    guest.write("bin/stat", f'#!/bin/sh\n[ "$1" = -f ] || exec /usr/bin/stat "$@"\ncat {tmp_path}/space\n').chmod(0o755)
    guest.write("bin/sleep", "#!/bin/sh\n").chmod(0o755)
    guest.write("programs/systemctl", guest.read("programs/systemctl") + "case $* in *cloud-final*) cat final; esac\n")
    guest.write("space", ROOMY)
    return guest


def end_cloud_init(guest, *errors):
    guest.write(RESULT, json.dumps({"v1": {"datasource": "DataSourceConfigDrive", "errors": errors}}, indent=1))


def boot(guest, **options):
    for each in guest.root.glob("run/jetbridge-recipes.d/*"):
        each.unlink()
    return guest.run("boot", accepts_nvidia=True, **options).results


@pytest.mark.parametrize(("space", "state"), [(FULL, "failed"), (WITHOUT_INODES, "active"), (FULL, "activating")])
def test_a_full_disk_ends_the_wait_for_cloud_init_and_the_job(guest, space, state):
    (guest.root / RESULT).unlink()
    guest.write("space", space)
    guest.write("final", state)
    assert boot(guest, job=GuestJob("one", ["true"])) == {"boot": "failed", "disk": "full", "gpu-driver": "disk-full"}
    report = read_report(guest.read("dev/ttyS0").encode(), "one")
    assert (report.state, report.cause) == ("not_run", "disk-full")
    assert "apt-get" not in guest.read("calls")


def test_a_disk_on_which_only_root_can_write_is_named_and_the_boot_goes_on(guest):
    end_cloud_init(guest)
    guest.write("space", FULL)
    assert boot(guest, chosen=()) == {"boot": "done", "disk": "full"}


def test_the_watcher_reports_each_change_of_the_disk_once(guest):
    boot(guest, chosen=())
    guest.write("dev/ttyS0", "")
    guest.write("changes", "".join(f"{each}\n" for each in (ROOMY, FULL, FULL, ROOMY, ROOMY)))
    guest.write(
        "bin/sleep", f"#!/bin/sh\ncd {guest.root}; [ -s changes ] && head -1 changes >space && sed -i 1d changes\n"
    )
    assert guest.run("watch-disk").results == {"boot": "done"}
    assert ["disk=full" in line for line in guest.read("dev/ttyS0").splitlines() if line] == [True, True, False, False]


def test_failed_user_data_is_reported_across_the_drivers_reboot_and_until_the_next(guest):
    guest.insert(A100, "nouveau")
    guest.write("busy", "")
    end_cloud_init(guest, "('scripts-user', RuntimeError('Runparts: 1 failures (part-001) in 1 attempted commands'))")
    first = boot(guest)
    assert (first["user-data"], first["gpu-driver"]) == ("failed", "rebooting")
    end_cloud_init(guest)
    guest.insert(A100)
    assert boot(guest)["user-data"] == "failed"
    assert "user-data" not in boot(guest)


def test_the_recipes_run_although_cloud_init_has_died(guest):
    (guest.root / RESULT).unlink()
    guest.write("final", "failed")
    results = boot(guest)
    assert (results["user-data"], results["gpu-driver"]) == ("failed", "done")
