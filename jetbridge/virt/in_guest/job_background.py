"""Runs in a guest, with its Python 3.6 or later. Runs a job's command, and waits for the work that it leaves behind.

This process adopts the command's orphans, so it learns their exit codes. What is left is judged by its use of the CPU,
files and a GPU, over one interval at a time. Work is awaited, and idle helpers are left to the unit's stop. What is
neither, such as a slow download, a model server without requests or a script that pauses before its next run, is
awaited for a while, and then interrupts the job.

The arguments are the file that marks such an interruption, the interval in seconds, and the command.
"""

import ctypes
import os
import re
import signal
import subprocess
import sys
import time
from collections import deque, namedtuple
from contextlib import suppress
from typing import NamedTuple

PR_SET_CHILD_SUBREAPER = 36
TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")
WORKING, UNCLEAR, IDLE = "working", "unclear", "idle"
WORKING_CPUS, WORKING_BYTES_PER_SECOND = 0.25, 1000000
IDLE_CPUS, IDLE_BYTES_PER_SECOND = 0.05, 100000
MAX_UNCLEAR_INTERVALS = 20
FOLLOW_SECONDS = 2  # a pipe's reader or a library's service ends this soon after its program
RECENT_SECONDS = 10
STOP_CODES = {128 + number for number in (signal.SIGHUP, signal.SIGINT, signal.SIGKILL, signal.SIGPIPE, signal.SIGTERM)}
# A program that computes maps these. A monitor such as nvidia-smi only opens its device.
GPU_MAPPING = re.compile(r" /dev/(nvidia-uvm|kfd|dri/|accel/)|i915\.gem")
# A daemon starts these for the command, so they are not its descendants.
DETACHED_GROUP = re.compile(r"/docker[-/]|/libpod-|/run-[\w-]+\.service")
HOW_TO_WAIT = "To wait for a process and its exit code, leave out the `&`, or end the script with `wait $!`."

Process = namedtuple("Process", "parent name is_alive is_daemon is_window started cpu_seconds group")
Usage = namedtuple("Usage", "cpu_seconds bytes")


class Ending(NamedTuple):
    name: str
    code: int
    started: float
    ended: float


def read(path: str) -> str:
    """Return nothing for a process that has ended, or for a private file of another user's process."""
    with suppress(OSError), open(f"/proc/{path}", encoding="utf-8", errors="replace") as file:
        return file.read()
    return ""


def now() -> float:
    return float(read("uptime").split()[0])


def tell(text: str) -> None:
    with suppress(OSError):  # the disk may be full
        os.write(sys.stdout.fileno(), f"\njetbridge: {text}\n".encode())


def read_process(pid: int) -> "Process | None":
    name, _, rest = read(f"{pid}/stat").partition("(")[2].rpartition(") ")
    if not rest:
        return None
    fields = rest.split()
    leads_session, has_terminal = int(fields[3]) == pid, fields[4] != "0"
    return Process(
        parent=int(fields[1]),
        name=name,
        is_alive=fields[0] != "Z",
        is_daemon=leads_session and not has_terminal,
        is_window=leads_session and has_terminal,
        started=int(fields[19]) / TICKS_PER_SECOND,
        cpu_seconds=sum(map(int, fields[11:15])) / TICKS_PER_SECOND,  # with its ended children
        group=read(f"{pid}/cgroup"),
    )


def read_processes() -> "dict[int, Process]":
    processes = {int(name): read_process(int(name)) for name in os.listdir("/proc") if name.isdigit()}
    return {pid: process for pid, process in processes.items() if process}


def detached_groups(processes: "dict[int, Process]") -> "set[str]":
    """Return the control groups of the containers and transient units that have started since the job did."""
    began = processes[os.getpid()].started
    older = {process.group for process in processes.values() if process.started <= began}
    return {process.group for process in processes.values() if DETACHED_GROUP.search(process.group)} - older


def new_children_of_daemons(processes: "dict[int, Process]") -> "dict[int, Process]":
    began = processes[os.getpid()].started
    daemons = {pid for pid, process in processes.items() if process.is_daemon and process.started <= began} - {1}
    since = max(began, now() - RECENT_SECONDS)
    return {pid: process for pid, process in processes.items() if process.parent in daemons and process.started > since}


def detached_terminals(processes: "dict[int, Process]") -> "set[tuple[int, float]]":
    """Return the ID and start of each window that an older daemon, such as a tmux server, has only just opened."""
    children = new_children_of_daemons(processes)
    if any(child.name == processes[child.parent].name for child in children.values()):
        time.sleep(1)  # a fresh fork may be about to open its terminal
        children = new_children_of_daemons(read_processes())
    return {(pid, child.started) for pid, child in children.items() if child.is_window}


def left_behind(groups: "set[str]", terminals: "set[tuple[int, float]]") -> "dict[int, Process]":
    processes = read_processes()
    members = {
        pid for pid, process in processes.items() if process.group in groups or (pid, process.started) in terminals
    }
    parents = {os.getpid(), *members}
    while parents:
        parents = {pid for pid, process in processes.items() if process.parent in parents}
        members |= parents
    return {pid: processes[pid] for pid in members}


def names_of(processes: "dict[int, Process]") -> str:
    return ", ".join(sorted({process.name for process in processes.values() if process.is_alive})[:10])


def read_usage(processes: "dict[int, Process]") -> "dict[int, Usage]":
    times = os.times()
    usage = {os.getpid(): Usage(times.children_user + times.children_system, 0)}
    for pid, process in processes.items():
        counts = re.findall(r"(?m)^[rw]char: (\d+)", read(f"{pid}/io"))
        usage[pid] = Usage(process.cpu_seconds, sum(map(int, counts)))
    return usage


def is_timer(pid: int) -> bool:
    """A monitor also sleeps, but has written something."""
    return "nanosleep" in read(f"{pid}/wchan") and "wchar: 0\n" in read(f"{pid}/io")


def precedes_work(timer: Process, script: Process, command_ended: float) -> bool:
    """Tell a delayed start, or a pause between two runs, from the loop of a monitor."""
    if script.started > command_ended - RECENT_SECONDS and timer.started < command_ended + RECENT_SECONDS:
        return True
    cpus: float = script.cpu_seconds / max(timer.started - script.started, RECENT_SECONDS)
    return cpus >= WORKING_CPUS


def has_paused_script(processes: "dict[int, Process]", command_ended: float) -> bool:
    timers = [process for pid, process in processes.items() if process.parent in processes and is_timer(pid)]
    return any(precedes_work(timer, processes[timer.parent], command_ended) for timer in timers)


def judge(before: "dict[int, Usage]", after: "dict[int, Usage]", seconds: float, holds_gpu: bool) -> str:
    pairs = [(before.get(pid, Usage(0, 0)), usage) for pid, usage in after.items()]
    cpus = sum(max(0, new.cpu_seconds - old.cpu_seconds) for old, new in pairs) / seconds
    bytes_per_second = sum(max(0, new.bytes - old.bytes) for old, new in pairs) / seconds
    if cpus >= WORKING_CPUS or bytes_per_second >= WORKING_BYTES_PER_SECOND:
        return WORKING
    if cpus >= IDLE_CPUS or bytes_per_second >= IDLE_BYTES_PER_SECOND or holds_gpu:
        return UNCLEAR
    return IDLE


def is_failure(ending: Ending, command_ended: float) -> bool:
    """A helper that the script has killed, or that has only followed its program, has not failed."""
    delay = ending.ended - command_ended
    was_just_started = ending.started > command_ended - RECENT_SECONDS
    if ending.code == 128 + signal.SIGKILL and was_just_started:  # memory can run out within seconds
        return delay > FOLLOW_SECONDS
    if ending.code == 0 or (ending.code in STOP_CODES and delay < RECENT_SECONDS):
        return False
    return delay > FOLLOW_SECONDS or (was_just_started and delay > -FOLLOW_SECONDS)


def reap(options: int = 0) -> "tuple[int, Ending] | None":
    child = os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOWAIT | options)
    if child is None:
        return None
    process = read_process(child.si_pid)
    os.waitpid(child.si_pid, 0)
    code = child.si_status if child.si_code == os.CLD_EXITED else 128 + child.si_status
    name, started = (process.name, process.started) if process else ("a process", 0)  # /proc may hide root's
    return child.si_pid, Ending(name, code, started, now())


class Job:
    def __init__(self, command: "list[str]") -> None:
        ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
        with open("/proc/self/environ", "rb") as file:  # Python has added a locale to os.environ
            variables = [variable.partition(b"=") for variable in file.read().split(b"\0") if variable]
        environment = {name: value for name, _, value in variables}
        # In its own session, a script's `kill 0` does not reach this process.
        self.command = subprocess.Popen(command, env=environment, start_new_session=True)
        self.failed: deque[Ending] = deque(maxlen=1000)
        self.groups: set[str] = set()
        self.terminals: set[tuple[int, float]] = set()

    def note(self, ending: Ending) -> None:
        if ending.code:
            self.failed.append(ending)

    def wait_for_command(self) -> Ending:
        while True:
            reaped = reap()
            assert reaped is not None
            pid, ending = reaped
            if pid == self.command.pid:
                processes = read_processes()
                self.groups, self.terminals = detached_groups(processes), detached_terminals(processes)
                return ending
            self.note(ending)

    def wait_for_rest(self, seconds: float) -> "dict[int, Process]":
        """Return the processes that are left after this time, or none as soon as all have ended."""
        began = now()
        while True:
            with suppress(ChildProcessError):
                for _, ending in iter(lambda: reap(os.WNOHANG), None):
                    self.note(ending)
            processes, waited = left_behind(self.groups, self.terminals), now() - began
            if not processes or waited >= seconds:
                return processes
            time.sleep(min(0.05 + waited / 10, 1))

    def wait_for_work(self, processes: "dict[int, Process]", interval: float, command_ended: float) -> bool:
        """Return whether only idle processes are left, or none."""
        unclear_intervals = 0
        while unclear_intervals < MAX_UNCLEAR_INTERVALS:
            before, began = read_usage(processes), now()
            was_paused = has_paused_script(processes, command_ended)
            processes = self.wait_for_rest(interval)
            if not processes:
                return True
            holds_gpu = any(GPU_MAPPING.search(read(f"{pid}/maps")) for pid in processes)
            state = judge(before, read_usage(processes), now() - began, holds_gpu)
            if state == IDLE and (was_paused or has_paused_script(processes, command_ended)):
                state = UNCLEAR
            if state == IDLE:
                tell(f"These were idle for {interval:g} seconds, and are ended: {names_of(processes)}. {HOW_TO_WAIT}")
                return True
            unclear_intervals = unclear_intervals + 1 if state == UNCLEAR else 0
        tell(f"These neither work steadily nor are idle, and are ended: {names_of(processes)}. {HOW_TO_WAIT}")
        return False


def run(marker: str, interval: float, command: "list[str]") -> int:
    job = Job(command)
    result = job.wait_for_command()
    processes = job.wait_for_rest(FOLLOW_SECONDS)
    if result.code:  # the ranks of a crashed training can spin for ever
        if processes:
            tell(f"The command has failed, so its background processes are ended: {names_of(processes)}.")
        return result.code
    if processes:
        tell(f"The command has ended. The job waits for its background processes: {names_of(processes)}.")
        if not job.wait_for_work(processes, interval, result.ended):
            open(marker, "w").close()
            return 0  # only then does systemd run the stop that lets them save
    for ending in job.failed:
        if is_failure(ending, result.ended):
            tell(f"The background process {ending.name} has failed with exit code {ending.code}.")
            return ending.code
    return 0


if __name__ == "__main__":
    sys.exit(run(sys.argv[1], float(sys.argv[2]), sys.argv[3:]))
