"""Measures Nova's CPU. Runs in the .peer environment: ``nova_boot.py boots|decisions MODE HOSTS COUNT``.

Nova's functional test harness runs its API, conductor, scheduler, compute services and Placement in one process, on
SQLite and a fake libvirt. For accelerators it has only a fake compute driver and a mocked Cyborg.
"""

import nova.tests.functional  # noqa: F401, I001 - must be first, because it selects the concurrency backend

import json
import logging
import os
import statistics
import sys
import time
import unittest
from contextlib import closing

from nova import context, objects

objects.register_all()

from nova.db.main import api as cell_database  # noqa: E402
from nova.scheduler.client import query, report  # noqa: E402
from nova.tests.fixtures import CyborgFixture, libvirt  # noqa: E402
from nova.tests.functional.integrated_helpers import ProviderUsageBaseTestCase  # noqa: E402
from nova.tests.functional.libvirt.test_pci_in_placement import PlacementPCIReportingTests  # noqa: E402
from nova.tests.functional.libvirt.test_vgpu import VGPUTestBase  # noqa: E402
from placement import db_api as placement_database  # noqa: E402

from benchmarks.copies import HOST, PLACEMENT, copy_host  # noqa: E402

WORK, MODE, HOSTS, COUNT = sys.argv[1], sys.argv[2], int(sys.argv[3]), int(sys.argv[4])
WARM_UP = 2
DEVICES = 8


class Measuring:
    """A mixin for Nova's test cases. Subclasses start hosts, and have the flavor's ``extra_specs``."""

    def _setup_services(self) -> None:
        self.flags(group="wsgi", api_paste_config=f"{sys.prefix}/etc/nova/api-paste.ini")
        self.flags(service_down_time=3600)
        super()._setup_services()

    def runTest(self) -> None:
        logging.disable(logging.DEBUG)  # the harness formats debug messages, which production does not
        self.flavor = self._create_flavor(extra_spec=self.extra_specs)
        figures = {"boots": self.boots, "decisions": self.decisions}[WORK]()
        print(json.dumps(figures), file=sys.__stdout__, flush=True)

    def boot(self) -> dict:
        return self._create_server(flavor_id=self.flavor, networks=[] if isinstance(self, Pci) else "none")

    def boots(self) -> dict:
        for number in range(HOSTS):
            self.start_host(f"node{number}")
        seconds = []
        for _ in range(WARM_UP + COUNT):
            start = time.process_time()
            self._delete_server(self.boot())
            seconds.append(time.process_time() - start)
        return {"cpu_ms": round(1000 * statistics.mean(seconds[WARM_UP:]), 1)}

    def decisions(self) -> dict:
        """Repeat the scheduler call of a real boot on copies of its host."""
        self.start_host(HOST)
        server, admin = self.boot(), context.get_admin_context()
        spec = objects.RequestSpec.get_by_instance_uuid(admin, server["id"])
        spec.requested_resources = self.request_groups()
        spec.generate_request_groups_from_pci_requests()
        self._delete_server(server)
        with context.target_cell(admin, self.cell_mappings["cell1"]) as cell:
            copy(cell_database.get_engine(context=cell), {"services": ("id",), "compute_nodes": ("id", "service_id")})
        copy(placement_database.get_placement_engine(), PLACEMENT)
        scheduler, placement, seconds = query.SchedulerQueryClient(), report.SchedulerReportClient(), []
        for _ in range(1 + COUNT):
            start = time.process_time()
            [selections] = scheduler.select_destinations(
                admin, spec, [server["id"]], return_objects=True, return_alternates=True
            )
            seconds.append(time.process_time() - start)
            assert len(selections) > 1, "the copies offer no alternate"
            placement.delete_allocation_for_instance(admin, server["id"], force=True)
        return {"cpu_ms": round(1000 * statistics.median(seconds[1:]), 1)}

    def request_groups(self) -> list:
        return []


def copy(engine, tables: dict) -> None:
    with closing(engine.raw_connection()) as conn:
        copy_host(conn, tables, HOSTS)


class Pci(Measuring, PlacementPCIReportingTests):
    @property
    def extra_specs(self) -> dict:
        return {"pci_passthrough:alias": "a-pci-dev:1", **({"hw:numa_nodes": "1"} if MODE == "numa" else {})}

    def start_host(self, name: str) -> None:
        gpu = {"vendor_id": libvirt.PCI_VEND_ID, "product_id": libvirt.PCI_PROD_ID}
        self.flags(group="pci", device_spec=[json.dumps(gpu)], report_in_placement=MODE == "placement")
        self.flags(group="filter_scheduler", pci_in_placement=MODE == "placement")
        self.start_compute(name, pci_info=libvirt.HostPCIDevicesInfo(num_pci=DEVICES, num_pfs=0, num_vfs=0))


class Vgpu(Measuring, VGPUTestBase):
    @property
    def extra_specs(self) -> dict:
        return {"resources:VGPU": "1"}

    def start_host(self, name: str) -> None:
        self.flags(group="devices", enabled_mdev_types=libvirt.NVIDIA_11_VGPU_TYPE)
        cards = libvirt.HostPCIDevicesInfo(num_pci=0, num_pfs=0, num_vfs=0, num_mdevcap=DEVICES)
        self.start_compute_with_vgpu(name, cards)


class Accelerator(Measuring, ProviderUsageBaseTestCase):
    compute_driver = "fake.SmallFakeDriver"

    @property
    def extra_specs(self) -> dict:
        return {"accel:device_profile": CyborgFixture.dp_name}

    def setUp(self) -> None:
        self.flags(group="wsgi", api_paste_config=f"{sys.prefix}/etc/nova/api-paste.ini")
        self.flags(service_down_time=3600)
        super().setUp()
        self.cyborg = self.useFixture(CyborgFixture())
        self._create_trait(self.cyborg.trait)

    def start_host(self, name: str) -> None:
        self._start_compute(name)
        for number in range(DEVICES):
            body = {"name": f"{name}_{number}", "parent_provider_uuid": self._get_provider_uuid_by_host(name)}
            device = self.placement.post("/resource_providers", body, version="1.20").body["uuid"]
            self._update_inventory(device, {"resource_provider_generation": 0, "inventories": {"FPGA": {"total": 1}}})
            self._set_provider_traits(device, [self.cyborg.trait])

    def boot(self) -> dict:
        self.cyborg.call_create_arq_count = 0  # the fixture has only a few ARQs
        return super().boot()

    def request_groups(self) -> list:
        group = {"resources": {"FPGA": 1}, "required_traits": {self.cyborg.trait}}
        return [objects.RequestGroup(requester_id="device_profile_0", **group)]


if __name__ == "__main__":
    case = {"vgpu": Vgpu, "accelerator": Accelerator}.get(MODE, Pci)()
    os._exit(not unittest.TextTestRunner().run(case).wasSuccessful())  # Nova's threads would delay the exit
