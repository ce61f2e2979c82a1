"""Runs the released Nova's API, conductor, scheduler and two fake hosts, in Nova's environment: `nova_process PORT`.

SIGUSR1 stops the compute service of gpu1, and SIGUSR2 starts it. The file `gpu1.running` exists while it runs.
"""

# ruff: noqa: E402
import sys

port = int(sys.argv.pop())  # Nova parses the command line

from nova.wsgi.osapi_compute import application  # isort: skip (it selects the concurrency backend)

import io
import signal
import time
from pathlib import Path
from socketserver import ThreadingMixIn
from threading import Thread
from wsgiref.simple_server import WSGIServer, make_server

from nova.compute.rpcapi import RPC_TOPIC_ALT
from nova.image import glance
from nova.service import Service
from nova.virt.fake import MediumFakeDriver
from paste.urlmap import URLMap

RUNNING = Path("gpu1.running")


class Driver(MediumFakeDriver):
    """Nova's fake hypervisor, whose snapshots also get data."""

    def snapshot(self, context, instance, image_id, update_task_state):
        super().snapshot(context, instance, image_id, update_task_state)
        images = glance.API()
        metadata = {"name": images.get(context, image_id)["name"], "disk_format": "raw", "container_format": "bare"}
        images.update(context, image_id, metadata, io.BytesIO(instance.uuid.encode().ljust(1 << 20, b"\0")))


class Server(ThreadingMixIn, WSGIServer):
    daemon_threads = True


def start(binary, host):
    second_topic = RPC_TOPIC_ALT if binary == "nova-compute" else None
    services[host] = Service.create(host=host, binary=binary, topic_alt=second_topic)
    services[host].start()


def start_gpu1(*_):
    start("nova-compute", "gpu1")
    RUNNING.touch()


def stop_gpu1(*_):
    """End its listeners and timers. ``Service.stop`` would also end the thread pools of the other services."""
    service = services["gpu1"]
    service.rpcserver.stop()
    service.rpcserver_alt.stop()
    service.tg.stop_timers()
    RUNNING.unlink()


sys.modules["nova.virt.with_snapshots"] = sys.modules[__name__]  # an outside driver must be below nova.virt
services = {}
start("nova-conductor", "conductor")
start("nova-scheduler", "scheduler")
start("nova-compute", "gpu2")
start_gpu1()
signal.signal(signal.SIGUSR1, stop_gpu1)
signal.signal(signal.SIGUSR2, start_gpu1)
paths = URLMap()
paths["/compute"] = application
Thread(target=make_server("127.0.0.1", port, paths, Server).serve_forever, daemon=True).start()
while True:
    time.sleep(0.2)
