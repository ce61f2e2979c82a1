"""A stop lets a job save. tests/guest/test_real_programs.py has the real programs that these imitate."""

import os
import signal
import time
from contextlib import suppress
from pathlib import Path

import pytest

from tests.unit.virt.job_guest import JobGuest

# Its child must live until the end of the save. It is like a DataLoader's worker, named only in a rank.
TRAIN = """import os, signal, sys, time
signals = []
signal.signal(signal.SIGTERM, lambda *_: signals.append(1))
ready, told = os.pipe()
if not (worker := os.fork()):
    signal.signal(signal.SIGTERM, lambda *_: os._exit(1))
    if sys.argv[1:]:
        with open("/proc/self/comm", "w") as name:
            name.write("pt_data_worker")
    os.write(told, b"x")
    time.sleep(60)
os.read(ready, 1)
open(f"ready-{os.getpid()}", "w").close()
while not signals:
    time.sleep(0.01)
if sys.argv[1:] != ["1"]:
    time.sleep(0.5)
    print(f"saved after {len(signals)} signal, worker ended: {os.waitpid(worker, os.WNOHANG)[0]}", flush=True)
os.kill(worker, signal.SIGKILL)
sys.exit(1)
"""
# torchrun signals each rank's process group when it gets SIGTERM, and when a rank fails. It then waits for all.
TORCHRUN = """import os, signal, subprocess, sys
signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
os.environ["TORCHELASTIC_RUN_ID"] = "none"
ranks = [subprocess.Popen([sys.executable, "train.py", rank], start_new_session=True) for rank in "01"]
try:
    ranks[1].wait()
finally:
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    if ranks[0].poll() is None:
        os.killpg(ranks[0].pid, signal.SIGTERM)
    for rank in ranks:
        rank.wait()
"""
FORWARD = """import signal, subprocess, sys
signal.signal(signal.SIGTERM, lambda *_: child.terminate())
child = subprocess.Popen([sys.executable, "train.py"])
child.wait()
"""
SPAWN = """import multiprocessing, runpy, signal
signal.signal(signal.SIGTERM, lambda *_: None)
if __name__ == "__main__":
    multiprocessing.get_context("spawn").Process(target=runpy.run_path, args=["train.py"]).start()
"""


def processes_in(folder):
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with suppress(OSError):
            if Path(f"/proc/{pid}/cwd").readlink() == folder:
                yield int(pid)


def stop(guest, line, programs):
    """Run the line until that many programs are ready, and stop it. The kernel would keep the list of processes."""
    for name, text in {"train": TRAIN, "torchrun": TORCHRUN, "forward": FORWARD, "spawn": SPAWN}.items():
        folder = guest.write(f"work/{name}.py", text).parent
    guest.start("bash", "-c", line)
    group = "sys/fs/cgroup/system.slice/jetbridge-job.service"

    def list_processes():
        listed = guest.write(f"{group}/new", "".join(f"{pid}\n" for pid in processes_in(folder)))
        listed.rename(listed.with_name("cgroup.procs"))

    with guest.spawn("ExecStart", HOME=str(folder)) as job:
        try:
            while len(list(folder.glob("ready-*"))) < programs:
                assert job.poll() is None
                time.sleep(0.05)
            list_processes()
            stopping = guest.spawn("ExecStop", MAINPID="7")
            while stopping.poll() is None:
                time.sleep(0.1)
                list_processes()
            assert list(processes_in(folder)) == []
        finally:
            for pid in processes_in(folder):
                os.kill(pid, signal.SIGKILL)
            guest.write(f"{group}/cgroup.procs", "")
    guest.execute("ExecStopPost")
    assert guest.result.state == "interrupted"
    return guest.result.log.decode()


@pytest.mark.parametrize(
    ("line", "programs"),
    [
        ("python3 train.py | tee log", 1),
        ("trap : TERM; timeout 1h python3 torchrun.py 2>&1 | cat", 2),
        ("python3 forward.py", 1),
        ("python3 spawn.py", 1),
        ("python3 train.py; echo next", 1),
    ],
)
def test_a_program_saves_undisturbed(tmp_path, line, programs):
    log = stop(JobGuest(tmp_path), line, programs)
    assert log.removesuffix("Terminated\n") == "saved after 1 signal, worker ended: 0\n"


def test_a_trap_can_pass_the_stop_on_as_another_signal(tmp_path):
    guest = JobGuest(tmp_path)
    guest.write("work/slurm.py", TRAIN.replace("SIGTERM", "SIGUSR1", 1))
    line = "trap 'kill -USR1 $pid; wait $pid' TERM; python3 slurm.py & pid=$!; wait $pid"
    assert stop(guest, line, 1) == "saved after 1 signal, worker ended: 0\n"


@pytest.mark.parametrize("line", ["TRAP; PROGRAM", "TRAP; PROGRAM & sleep 60", "TRAP; PROGRAM & wait"])
def test_a_program_that_handles_sigusr1_does_not_hold_up_a_trap_that_never_sends_it(tmp_path, line):
    program = (
        "import signal, time; signal.signal(signal.SIGUSR1, print); open('ready-1', 'w'); time.sleep(60); print(0)"
    )
    line = line.replace("TRAP", "trap 'echo saved' TERM").replace("PROGRAM", f'python3 -c "{program}"')
    assert stop(JobGuest(tmp_path), line, 1).replace("Terminated\n", "") == "saved\n"


def test_a_scripts_trap_runs_although_its_program_has_no_handler(tmp_path):
    line = "trap 'sleep 0.3; echo saved' TERM; sh -c 'touch ready-1; exec sleep 60'"
    assert stop(JobGuest(tmp_path), line, 1).endswith("saved\n")


def test_a_trap_can_print_through_tee(tmp_path):
    line = "exec > >(tee log); trap 'sleep 0.3; echo saving; echo saved' TERM; sh -c 'touch ready-1; exec sleep 60'"
    assert stop(JobGuest(tmp_path), line, 1).endswith("saving\nsaved\n")


def test_the_log_has_what_a_filter_has_buffered(tmp_path):
    line = "sh -c 'echo loss 1; sleep 0.3; touch ready-1; exec sleep 60' | tee log | grep loss"
    assert stop(JobGuest(tmp_path), line, 1) == "loss 1\n"
