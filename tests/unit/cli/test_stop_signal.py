"""A stop signal can arrive at any instruction."""

from __future__ import annotations

import subprocess
import sys

STEPS = 25

SIGNAL_AT_EVERY_STEP = f"""
import os, signal, sys, threading
from jetbridge.cli.machine.stop_signal import StopSignal

def send():
    global sent
    if not sent:
        sent = True
        os.kill(os.getpid(), signal.SIGTERM)

for after in range({STEPS}):
    stop, left, sent = StopSignal(), after, False
    def trace(frame, event, argument):
        global left
        left -= 1
        if left < 0:
            send()
        return trace
    late = threading.Timer(0.1, send)
    late.start()
    sys.settrace(trace)
    stop.wait()
    sys.settrace(None)
    late.join()
print("stopped each time")
"""
SIGNAL_TWICE = """
import os, signal
from jetbridge.cli.machine.stop_signal import StopSignal
stop = StopSignal()
for _ in range(2):
    os.kill(os.getpid(), signal.SIGINT)
"""

EXIT_WITH_BLOCKED_THREAD = """
import sys, threading
from concurrent.futures import ThreadPoolExecutor
from jetbridge.cli.machine.stop_signal import maybe_force_exit
ThreadPoolExecutor(1).submit(threading.Event().wait)
print("stopped")
maybe_force_exit(at_once=True)
"""


def run_script(script: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([sys.executable, "-c", script], capture_output=True, text=True, timeout=60, check=False)


def test_a_signal_at_any_step_of_the_wait_ends_it() -> None:
    assert run_script(SIGNAL_AT_EVERY_STEP).stdout == "stopped each time\n"


def test_a_second_signal_raises_keyboard_interrupt() -> None:
    assert "KeyboardInterrupt" in run_script(SIGNAL_TWICE).stderr


def test_a_blocked_thread_does_not_prevent_the_exit() -> None:
    done = run_script(EXIT_WITH_BLOCKED_THREAD)
    assert (done.returncode, done.stdout) == (0, "stopped\n")
