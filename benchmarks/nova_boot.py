"""Measures Nova's CPU for a boot and its delete. Runs in the .peer environment: ``nova_boot.py HOSTS BOOTS MODE``.

Nova's functional test harness runs its API, conductor, scheduler, compute services and Placement in one process, on
SQLite and a fake libvirt.
"""

import nova.tests.functional  # noqa: F401, I001 - must be first, because it selects the concurrency backend

import json
import logging
import os
import statistics
import sys
import time
import unittest

from nova import objects

objects.register_all()

from nova.tests.fixtures import libvirt  # noqa: E402
from nova.tests.functional.libvirt.test_pci_in_placement import PlacementPCIReportingTests  # noqa: E402

HOSTS, BOOTS, IN_PLACEMENT = int(sys.argv[1]), int(sys.argv[2]), sys.argv[3] == "placement"
WARM_UP = 2


class BootAndDelete(PlacementPCIReportingTests):
    def _setup_services(self) -> None:
        self.flags(group="wsgi", api_paste_config=f"{sys.prefix}/etc/nova/api-paste.ini")
        self.flags(service_down_time=3600)
        super()._setup_services()

    def runTest(self) -> None:
        logging.disable(logging.DEBUG)  # the harness formats debug messages, which production does not
        gpu = {"vendor_id": libvirt.PCI_VEND_ID, "product_id": libvirt.PCI_PROD_ID}
        self.flags(group="pci", device_spec=[json.dumps(gpu)], report_in_placement=IN_PLACEMENT)
        self.flags(group="filter_scheduler", pci_in_placement=IN_PLACEMENT)
        for number in range(HOSTS):
            self.start_compute(f"node{number}", pci_info=libvirt.HostPCIDevicesInfo(num_pci=8, num_pfs=0, num_vfs=0))
        flavor = self._create_flavor(extra_spec={"pci_passthrough:alias": "a-pci-dev:1"})
        seconds = []
        for _ in range(WARM_UP + BOOTS):
            start = time.process_time()
            self._delete_server(self._create_server(flavor_id=flavor, networks=[]))
            seconds.append(time.process_time() - start)
        cpu_ms = round(1000 * statistics.mean(seconds[WARM_UP:]), 1)
        print(json.dumps({"cpu_ms": cpu_ms}), file=sys.__stdout__, flush=True)


if __name__ == "__main__":
    os._exit(not unittest.TextTestRunner().run(BootAndDelete()).wasSuccessful())  # Nova's threads would delay the exit
