"""Runs the released Cinder's API, scheduler and volume service in one process, with its own environment's Python."""

# ruff: noqa: E402
# isort: off
import os

os.environ["EVENTLET_THREADPOOL_SIZE"] = "0"  # an upload to Glance uses eventlet's pool, which hangs in native threads

from cinder import monkey_patch

monkey_patch.patch(backend="threading")
# isort: on

import sys
from importlib import import_module

port = int(sys.argv.pop())
sys.path.append("/usr/lib/python3/dist-packages")  # Ceph's Python modules exist only as Debian packages
application = import_module("cinder.wsgi.api").application
services = import_module("cinder.service").Service
services.create(binary="cinder-scheduler", coordination=True).start()
services.create(host="cinder@ceph", service_name="ceph", binary="cinder-volume", coordination=True).start()
import_module("werkzeug").run_simple("127.0.0.1", port, application, threaded=True)
