"""Have Nova's API, conductor, scheduler and libvirt driver build nova_cloud.yaml in real databases.

Runs in Nova's environment, on the functional test kit and fake libvirt of its package:
``nova_fill.py API_DB CELL0_DB CELL_DB PLACEMENT_URL RESULT_FILE``. The result has the filter that Nova's log names
for each refused server.
"""

import nova.tests.functional  # noqa: F401, I001  (selects the concurrency backend, so it must come first)

import json
import os
import re
import sys
import time
import unittest
import uuid
from pathlib import Path
from unittest import mock

import fixtures
import yaml
from nova import conf, context, objects

objects.register_all()

from nova.db import migration  # noqa: E402
from nova.db.api import api as api_database  # noqa: E402
from nova.db.main import api as cell_database  # noqa: E402
from nova.tests.fixtures import libvirt  # noqa: E402
from nova.tests.functional.fixtures import PlacementFixture  # noqa: E402
from nova.tests.functional.libvirt import base  # noqa: E402

API_DB, CELL0_DB, CELL_DB, PLACEMENT_URL, RESULT_FILE = sys.argv[1:]
CLOUD = yaml.safe_load(Path(__file__).with_name("nova_cloud.yaml").read_text())


class RunningPlacement(PlacementFixture):
    def __init__(self):
        os.environ["OS_PLACEMENT_DATABASE__CONNECTION"] = "sqlite://"  # required, but never opened
        super().__init__(db=False, use_intercept=False)
        self.endpoint = PLACEMENT_URL


class Cloud(base.ServersTestBase):
    ADMIN_API = True
    CAST_AS_CALL = False
    microversion = "2.95"

    def _setup_cells(self):
        self.flags(my_ip="127.0.0.1", service_down_time=86400)
        self.flags(group="wsgi", api_paste_config=f"{sys.prefix}/etc/nova/api-paste.ini")
        self.flags(group="filter_scheduler", enabled_filters=CLOUD["filters"])
        self.flags(group="pci", alias=list(map(json.dumps, CLOUD["aliases"])))
        self.flags(group="quota", driver="nova.quota.NoopQuotaDriver")
        for group, url, module in (("api_database", API_DB, api_database), ("database", CELL_DB, cell_database)):
            self.flags(group=group, connection=url)
            module.configure(conf.CONF)
        migration.db_sync(database="api")
        admin = context.get_admin_context()
        self.cell_mappings = {}
        for number, url in enumerate((CELL0_DB, CELL_DB)):
            name, identity = f"cell{number}", str(uuid.UUID(int=number))
            cell = objects.CellMapping(admin, uuid=identity, name=name, transport_url="fake:/", database_connection=url)
            cell.create()
            self.cell_mappings[name] = cell
            with context.target_cell(admin, cell) as targeted:
                migration.db_sync(context=targeted)

    def add_host(self, name, host):
        devices = libvirt.HostPCIDevicesInfo(num_pfs=0, num_vfs=0)
        for bus, node in enumerate(host.get("gpus", ()), start=1):
            devices.add_device("PCI", bus, 0, 0, bus, node, vend_id="10de", prod_id="1eb8")
        line = json.dumps({"vendor_id": "10de", "product_id": host.get("product", "1eb8")})
        self.flags(group="pci", device_spec=[line], report_in_placement=host.get("report", False))
        self.flags(group="compute", cpu_dedicated_set=host.get("dedicated"), cpu_shared_set=host.get("shared", "0-7"))
        self.start_compute(name, pci_info=devices)
        aggregate = self.api.post_aggregate({"aggregate": {"name": name, "availability_zone": name}})["id"]
        self.api.add_host_to_aggregate(aggregate, name)
        self.api.post_aggregate_action(aggregate, {"set_metadata": {"metadata": host.get("metadata", {})}})
        if "service" in host:
            self.api.put_service(self.api.get_services(host=name, binary="nova-compute")[0]["id"], host["service"])

    def boot(self, name, case):
        """Return the server and the log of its boot."""
        specs = {**case.get("specs", {}), **({"pci_passthrough:alias": case["alias"]} if "alias" in case else {})}
        flavor = self._create_flavor(name=name, extra_spec=specs, **case.get("size", {}))
        image = {"status": "active", "disk_format": "raw", "container_format": "bare", "min_ram": 0, "min_disk": 0}
        image = self.glance.create(None, {**image, "id": str(uuid.uuid4()), "properties": case.get("image", {})})
        server = {"name": name, "flavorRef": flavor, "imageRef": image["id"], "networks": "none"}
        if "port" in case:
            neutron = self.useFixture(base.LibvirtNeutronFixture(self))
            server["networks"] = [{"port": neutron.create_port({"port": neutron.network_4_port_1})["port"]["id"]}]
        if "zone" in case:
            server["availability_zone"] = case["zone"]
        hints = {"group": self.group} if "group" in case else {case["hint"]: [self.running]} if "hint" in case else {}
        for group, values in case.get("options", {}).items():
            self.flags(group=group, **values)
        logged = len(self.stdlog.logger.output)
        created = self.api.post_server({"server": server, "os:scheduler_hints": hints})
        while (server := self.api.get_server(created["id"]))["status"] == "BUILD":
            time.sleep(0.2)
        for group, values in case.get("options", {}).items():
            self.flags(group=group, **dict.fromkeys(values, False))
        return server, self.stdlog.logger.output[logged:]

    def runTest(self):
        self.group = self.api.post_server_groups({"name": "apart", "policy": "anti-affinity"})["id"]
        for name, host in CLOUD["hosts"].items():
            self.add_host(name, host)
            if name == CLOUD["running"]["zone"]:  # all hosts share one configuration, which is now this host's
                server, log = self.boot("running", CLOUD["running"])
                assert server["status"] == "ACTIVE", log
                self.running = server["id"]
        result = {}
        for name, case in CLOUD["refused"].items():
            server, log = self.boot(name, case)
            named = re.search(r"Filter (\w+) returned 0 hosts", log)
            result[name] = named[1] if named else "Placement" if "Got no allocation candidates" in log else log[-2000:]
        Path(RESULT_FILE).write_text(json.dumps(result))
        os._exit(0)  # keeps the rows, which the kit's clean-up deletes


with (
    mock.patch.multiple(
        "nova.tests.fixtures", Database=lambda **_: fixtures.Fixture(), WarningsFixture=fixtures.Fixture
    ),
    mock.patch.object(base.integrated_helpers, "func_fixtures", mock.Mock(PlacementFixture=RunningPlacement)),
):
    unittest.main(argv=["nova_fill", "Cloud.runTest"])
