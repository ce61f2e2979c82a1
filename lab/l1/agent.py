"""Runs in L1 and executes shell commands that arrive on a virtio port, concurrently.

A request is one JSON line, {"id", "command", "timeout"}, and so is a response, {"id", "code", "output"}. The output
combines standard output and standard error. Code -1 means that the command timed out.
"""

import contextlib
import json
import os
import signal
import subprocess
import threading
import time
from typing import Any

PORT = "/dev/virtio-ports/lab"

writing = threading.Lock()


def serve(port: int) -> None:
    pending = b""
    while True:
        data = os.read(port, 65536)
        if not data:  # no client is connected, so reads return immediately
            pending = b""
            time.sleep(0.2)
            continue
        *lines, pending = (pending + data).split(b"\n")
        for line in lines:
            threading.Thread(target=work, args=(port, json.loads(line)), daemon=True).start()


def work(port: int, request: dict[str, Any]) -> None:
    process = subprocess.Popen(
        ["/bin/sh", "-c", request["command"]],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        start_new_session=True,
    )
    try:
        output, _ = process.communicate(timeout=request["timeout"])
        code = process.returncode
    except subprocess.TimeoutExpired:
        os.killpg(process.pid, signal.SIGKILL)
        output, _ = process.communicate()
        code = -1
    response = {"id": request["id"], "code": code, "output": output.decode(errors="replace")}
    data = json.dumps(response).encode() + b"\n"
    with writing, contextlib.suppress(OSError):  # the client may have disconnected
        while data:  # the port takes 32 KiB at a time
            data = data[os.write(port, data) :]


serve(os.open(PORT, os.O_RDWR))
