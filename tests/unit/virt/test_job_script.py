"""A shell runs the job's part of the recipe script, and the host reads its console. The test takes systemd's place."""

import getpass
import random
import re
import subprocess

import pytest

from jetbridge.model.job_report import JobReport, explain, log_text, read_report, report_lines, without_job_log
from jetbridge.virt.in_guest.recipe_script import GuestJob, job_on, recipe_script
from tests.unit.virt.recipe_guest import A100, Guest

ODD_WORDS = ("", "a b", "$HOME", "%n", "it's", '"', "\\n", "x\ny\n", "*", "~", ";", "`id`", "é", "--")


class JobGuest(Guest):
    def __init__(self, root):
        super().__init__(root)
        self.write("etc/passwd", f"{getpass.getuser()}:x:1000:1000::/home:/bin/bash\n")

    def start(self, *command, job_id="one", chosen=(), accepts_nvidia=True):
        """Boot, and return whether the job's unit was started."""
        subprocess.run("rm -rf run/jetbridge*", shell=True, cwd=self.root, check=True)
        for stage in ("hook", "boot"):
            self.run(stage, chosen=chosen, job=GuestJob(job_id, command), accepts_nvidia=accepts_nvidia)
        return "start --no-block jetbridge-job" in self.read("calls")

    def execute(self, setting, **variables):
        line = re.search(rf"^{setting}=\+?(.*)", self.read("run/systemd/system/jetbridge-job.service"), re.M)[1]
        return subprocess.run(line.split(), env={"HOME": str(self.root), **variables}).returncode

    def finish(self):
        status = self.execute("ExecStart")
        self.execute("ExecStop")
        self.execute("ExecStopPost", EXIT_CODE="exited", EXIT_STATUS=str(status))
        return self.result

    @property
    def result(self):
        return read_report(self.read("dev/ttyS0").encode(), "one")


@pytest.fixture
def guest(tmp_path):
    return JobGuest(tmp_path)


def test_arguments_arrive_as_typed(guest):
    assert guest.start("printf", "<%s>", *ODD_WORDS)
    assert guest.result == JobReport("running")
    assert guest.finish() == JobReport("exited", 0, log="".join(f"<{word}>" for word in ODD_WORDS).encode())


def test_the_job_has_the_profiles_variables(guest):
    guest.write(".profile", "export RATE=3\n")
    guest.start("sh", "-c", "echo failed >&2; exit $RATE")
    assert guest.finish() == JobReport("exited", 3, log=b"failed\n")


def test_a_profile_that_ends_the_shell_is_no_success(guest):
    guest.write(".profile", "exit 0\n")
    guest.start("true")
    assert guest.finish() == JobReport("not_run", cause="login-shell")


def test_the_end_of_a_long_log_survives_other_output(guest):
    data = random.Random(1).randbytes(50_000)
    (guest.root / "data").write_bytes(data)
    guest.start("cat", f"{guest.root}/data")
    guest.finish()
    guest.write("dev/ttyS0", guest.read("dev/ttyS0").replace(" log 7 ", " log 7 [ 9.1] eth0: up\n", 1))
    assert guest.result.log == data[-16384:]
    assert (guest.root / "var/log/jetbridge-job.log").read_bytes() == data
    assert b" log " not in without_job_log(guest.read("dev/ttyS0").encode())


def test_a_killed_job_has_a_shells_exit_code(guest):
    guest.start("true")
    guest.execute("ExecStart")
    guest.execute("ExecStopPost", EXIT_CODE="killed", EXIT_STATUS="KILL")
    assert guest.result == JobReport("exited", 137)


def test_a_job_that_ends_well_after_sigterm_is_still_interrupted(guest):
    guest.start("echo", "saved")
    guest.execute("ExecStop", MAINPID="7")
    assert guest.finish() == JobReport("interrupted", log=b"saved\n")


def test_a_boot_after_a_crash_reports_the_job_and_runs_only_a_new_one(guest):
    guest.start("echo", "begun")
    guest.execute("ExecStart")
    assert not guest.start("echo", "begun")
    assert guest.result == JobReport("interrupted", log=b"begun\n")
    assert guest.start("true", job_id="two")


def test_the_job_waits_for_the_drivers_reboot(guest):
    guest.insert(A100, "nouveau")
    busy = guest.write("busy", "")
    assert not guest.start("true", chosen=["gpu-driver"])
    assert guest.result is None
    busy.unlink()
    assert guest.start("true", chosen=["gpu-driver"])


def test_a_failed_recipe_ends_the_job_for_good(guest):
    guest.insert(A100)
    assert not guest.start("true", chosen=["gpu-driver"], accepts_nvidia=False)
    assert guest.result[:3] == ("not_run", None, "gpu-driver.licence-needed")
    assert "GPU driver" in explain(guest.result.cause)
    assert not guest.start("true", chosen=["gpu-driver"])


def test_a_job_without_a_marker_is_not_run(guest):
    guest.write("var/lib/jetbridge-jobs", "no folder can be made here")
    assert not guest.start("true")
    assert guest.result == JobReport("not_run", cause="disk-full")


def test_a_simulated_guest_reads_and_reports_the_same():
    job, report = GuestJob("one", ODD_WORDS), JobReport("exited", 3, log=b"x" * 1000)
    assert job_on(recipe_script([], job=job)) == job
    assert job_on(recipe_script([])) is None
    assert read_report(report_lines("one", report), "one") == report
    assert read_report(report_lines("one", report), "two") is None


def test_a_report_is_bounded():
    lines = [*(f"log {number} {'A' * 256}" for number in range(500)), "log 3 A", "exited 999", "exited 0"]
    console = "".join(f"jetbridge-job: one {line};\n" for line in lines).encode()
    assert read_report(console, "one") == JobReport("exited", 255, log=bytes(16384))


def test_a_log_is_shown_as_text():
    log = b"\x1b[31mred\x1b[0m\r\n 1%\r99%\n\x1b]0;title\x07a\tb\x00\x1b\xc2\x9b\xff"
    assert log_text(log) == "red\n99%\na\tb   \ufffd"


def test_a_stop_signals_each_process_and_waits_for_the_last(guest):
    guest.start("true")
    group = guest.write("sys/fs/cgroup/system.slice/jetbridge-job.service/cgroup.procs", "")
    saving = f"sleep 0.2; echo saved >>var/log/jetbridge-job.log; : >{group}; exit"
    worker = f"trap '{saving}' TERM; echo $$ >{group}; echo; for _ in $(seq 300); do sleep 0.1; done"
    with subprocess.Popen(["sh", "-c", worker], cwd=guest.root, stdout=subprocess.PIPE) as process:
        process.stdout.readline()
        guest.execute("ExecStop", MAINPID="7")
        guest.execute("ExecStopPost")
    assert guest.result == JobReport("interrupted", log=b"saved\n")
