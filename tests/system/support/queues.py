"""Helpers for tests of the queue."""

from __future__ import annotations

from tests.system.support.cloud import T4, fleet, gpu, host
from tests.system.support.moves import KINDS, V100
from tests.system.support.teams import Teams

QUEUE = "/jetbridge/v1/queue"
WAIT = {"jetbridge:wait": "1d"}
PREEMPTIBLE = {"jetbridge:preemptible": "true"}
RELEASE = {"jetbridge:release_on_stop": "true"}
MODELS = {
    "alias": KINDS["pci"],
    "placement": KINDS["pci"],
    "vgpu": KINDS["vgpu"],
    "accelerator": KINDS["accelerator"],
}


def gpus(count):
    return {"pci_passthrough:alias": f"GPU:{count}"}


def limit(duration):
    return {"jetbridge:time_limit": duration}


def one_gpu_per_model(*, in_placement):
    """Return a fleet with one GPU for aliases, one vGPU and one accelerator."""
    card = gpu(3, product_id="1db6", driver="nvidia", mdev_types={"nvidia-222": {"available": 1}})
    return fleet(
        host("h1", [gpu(1), gpu(2, **V100), card]),
        pci={"device_spec": [T4], "report_in_placement": in_placement},
        filter_scheduler={"pci_in_placement": in_placement},
        devices={"enabled_mdev_types": ["nvidia-222"]},
        accelerator={"device_spec": [{**V100, "type": "GPU"}]},
    )


class Queue(Teams):
    """A client for queue tests. Its methods take and return server IDs."""

    def flavor(self, specs, **size):
        number = len(self.ok("GET", "/flavors")["flavors"])
        return self.cloud.flavor(f"f{number}", specs, **size)

    def request(self, flavor, user="ana", **more):
        response = self.create(flavor, user, **more)
        assert response.status_code == 202, response.text
        return response.json()["server"]["id"]

    def run(self, flavor, user="ana", **more):
        """Boot a server that must become ACTIVE."""
        server = self.boot(flavor, user, **more)
        assert server["status"] == "ACTIVE", server.get("fault")
        return server["id"]

    def refusal(self, flavor, user="ana", **more):
        server = self.boot(flavor, user, **more)
        assert server["status"] == "ERROR"
        return server["fault"].get("details") or server["fault"]["message"]

    def join(self, flavor, user="ana", **more):
        """Request a server, and wait until it is in the queue."""
        server = self.request(flavor, user, **more)
        self.wait_queued(server)
        return server

    def listed(self, user="admin"):
        return {each["server_id"]: each for each in self.ok("GET", QUEUE, user=user)["queue"]}

    def wait_queued(self, server):
        """Wait until the server's operation is in the step ``wait``, and return its row of the queue."""

        def row():
            query = "SELECT 1 FROM builds WHERE instance_uuid = :uuid AND state = 'waiting' AND step = 'wait'"
            found = self.cloud.sql(query, uuid=server) and self.listed().get(server)
            return found if found and found["state"] == "waiting" else None

        return self.cloud.until(row, f"server {server} waits", lambda: self.cloud.show(server))

    def act(self, server, action, argument=None):
        self.cloud.act(server, action, argument)

    def remove(self, server):
        self.delete({"id": server})

    def status(self, server):
        return self.cloud.show(server)["status"]

    def active(self, server):
        shown = self.cloud.wait(server, "ACTIVE", "ERROR")
        assert shown["status"] == "ACTIVE", shown.get("fault")
        return shown

    def audit(self):
        """Check that all operations end, and that the database, Placement and the hypervisors then agree."""
        unfinished = "SELECT 1 FROM builds WHERE state NOT IN ('done', 'failed')"
        self.cloud.until(lambda: not self.cloud.sql(unfinished), "all operations have ended")
        assert [each for each in self.ok("GET", "/jetbridge/v1/audit")["findings"] if not each.get("notice")] == []
