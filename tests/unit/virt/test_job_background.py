"""A job's result covers the work that its command leaves behind. tests/guest/test_job_background.py adds systemd."""

import os
import shutil
import signal
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import pytest

from jetbridge.virt.in_guest import job_background
from jetbridge.virt.in_guest.job_background import GPU_MAPPING, Ending, Process, Usage, is_failure, judge, precedes_work
from tests.unit.virt.job_guest import JobGuest


def run(folder, line):
    """Return the exit code and the log of a line, with an interval of a second."""
    command = [sys.executable, "-I", job_background.__file__, "left-work", "1", "sh", "-c", f"echo $$ >group; {line}"]
    with (folder / "log").open("w") as log:
        code = subprocess.run(command, cwd=folder, stdout=log, stderr=log, env={"PATH": os.defpath}).returncode
    with suppress(ProcessLookupError):
        os.killpg(int((folder / "group").read_text()), signal.SIGKILL)
    return code, (folder / "log").read_text()


@pytest.mark.parametrize(
    ("line", "code", "text"),
    [
        ("setsid sh -c 'sleep 0.3; echo trained' &", 0, "trained\n"),
        ("(sleep 0.3; exit 3) &", 3, "The background process sh has failed with exit code 3.\n"),
        ("nohup pyhton train.py &", 127, "has failed with exit code 127.\n"),
        ("sleep 99 & kill $!", 0, ""),
        ("trap '' TERM; kill 0; echo went on", 0, "went on\n"),
        ("kill -KILL $$", 137, ""),
    ],
)
def test_the_result_is_that_of_the_command_and_its_background(tmp_path, line, code, text):
    result, log = run(tmp_path, line)
    assert (result, log.endswith(text), (tmp_path / "left-work").exists()) == (code, True, False), log


@pytest.mark.skipif(not shutil.which("tmux"), reason="needs tmux")
def test_a_new_window_of_an_older_tmux_is_awaited(tmp_path):
    tmux = ["tmux", "-f", "/dev/null", "-S", "socket"]
    subprocess.run([*tmux, "new", "-d", "sleep 99"], cwd=tmp_path, check=True)
    try:
        assert run(tmp_path, "tmux -S socket new -d 'sleep 1; touch trained'")[0] == 0
        assert (tmp_path / "trained").exists()
    finally:
        subprocess.run([*tmux, "kill-server"], cwd=tmp_path, check=True)


def test_an_idle_helper_is_named_and_does_not_fail_the_job(tmp_path):
    code, log = run(tmp_path, "sleep 99 &")
    assert (code, "idle for 1 seconds, and are ended: sleep." in log) == (0, True)


def test_a_delayed_start_is_awaited(tmp_path):
    code, log = run(tmp_path, "(sleep 4; echo trained; exit 3) &")
    assert (code, "trained" in log) == (3, True)


def test_the_advised_wait_gives_the_exit_code(tmp_path):
    advice = job_background.HOW_TO_WAIT.split("`")[-2]
    assert run(tmp_path, f"sh -c 'exit 3' & {advice}")[0] == 3


@pytest.mark.parametrize(
    ("script_started", "cpu_seconds", "timer_started", "is_awaited"),
    [
        pytest.param(999, 0, 999, True, id="a delayed start"),
        pytest.param(999, 580, 1600, True, id="a sweep pauses between runs"),
        pytest.param(999, 0.1, 1060, False, id="a monitor has gone round"),
        pytest.param(0, 9, 998, False, id="a loop has copied checkpoints beside the command"),
    ],
)
def test_which_pauses_are_awaited_after_a_command_that_has_ended_at_1000(
    script_started, cpu_seconds, timer_started, is_awaited
):
    script = Process(1, "sh", True, False, False, script_started, cpu_seconds, "")
    assert precedes_work(script._replace(started=timer_started, cpu_seconds=0), script, 1000) == is_awaited


def test_a_failed_command_waits_for_nothing(tmp_path):
    assert run(tmp_path, "sleep 99 & exit 3") == (
        3,
        "\njetbridge: The command has failed, so its background processes are ended: sleep.\n",
    )


def test_the_command_gets_no_variable_from_python(tmp_path):
    assert "LC_CTYPE" not in run(tmp_path, "env")[1]


def test_a_script_that_kills_every_python_spares_the_watcher(tmp_path):
    guest = JobGuest(tmp_path)
    guest.start("sh", "-c", "cat /proc/$PPID/comm; tr '\\0' '\\n' </proc/$PPID/cmdline | sed 's,.*/,,'")
    name, *arguments = guest.finish().log.decode().split()
    assert (name, [word for word in arguments if "py" in word]) == ("watch", [])


@pytest.mark.parametrize(
    ("cpu_seconds", "megabytes", "holds_gpu", "state"),
    [
        pytest.param(0.3, 0.2, False, "idle", id="a dashboard"),
        pytest.param(29, 0, True, "working", id="a training"),
        pytest.param(0.3, 900, False, "working", id="an upload"),
        pytest.param(0.1, 9, False, "unclear", id="a slow download"),
        pytest.param(3, 0, False, "unclear", id="a loop that polls"),
        pytest.param(0, 0, True, "unclear", id="a training that waits for its peer"),
    ],
)
def test_half_a_minute_of_use_tells_work_from_a_helper(cpu_seconds, megabytes, holds_gpu, state):
    before = {7: Usage(500, 10**9), 8: Usage(900, 10**10)}  # the second has ended since
    assert judge(before, {7: Usage(500 + cpu_seconds, 10**9 + megabytes * 10**6)}, 30, holds_gpu) == state


@pytest.mark.parametrize(
    ("code", "started", "ended", "has_failed"),
    [
        pytest.param(1, 999, 1000.1, True, id="an import fails"),
        pytest.param(137, 999, 5000, True, id="memory runs out"),
        pytest.param(137, 999, 1006, True, id="memory runs out while a model loads"),
        pytest.param(1, 0, 1100, True, id="a training outlives the script"),
        pytest.param(137, 0, 1005, False, id="the script kills a large server"),
        pytest.param(1, 0, 1000.2, False, id="a tracker's service follows its program"),
        pytest.param(1, 0, 3, False, id="a helper has failed long before"),
    ],
)
def test_which_endings_fail_a_command_that_has_ended_at_1000(code, started, ended, has_failed):
    assert is_failure(Ending("python", code, started, ended), 1000) == has_failed


def test_only_a_mapped_device_counts_as_a_gpu():
    assert GPU_MAPPING.search("205000000-205200000 rw-s 205000000 00:05 712    /dev/nvidia-uvm\n")
    assert not GPU_MAPPING.search(Path("/proc/self/maps").read_text())
