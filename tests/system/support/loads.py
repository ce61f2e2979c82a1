"""Acts for the simulated guests and their reporters while minutes pass."""

from jetbridge.scheduler.queue.service import REVIEW_INTERVAL
from tests.system.support import clock
from tests.system.support.queues import Queue

REPORTS = {"jetbridge:report_load": "true"}
IDLE_LIMIT = {"jetbridge:idle_limit": "20m"}
IDLE, BUSY = "gpu 0 0 0\n", "gpu 80 100 100\n"
STEP_MINUTES = 10
UNTIL_WARNED, UNTIL_DUE = 4, 2
"""In steps. The first sample only reads the counters, and the idle period begins at the second."""


def state_line(*gpus, ids="10de:1eb8"):
    """Return the reporter's line for GPUs that are given as "DRIVER,CONDITION"."""
    return "gpus" + "".join(f" 0000:{5 + number:02x}:00.0,{ids},{gpu}" for number, gpu in enumerate(gpus)) + "\n"


class Loads(Queue):
    def guest(self, server):
        """Return the simulator's side of a server, and the server's domain."""
        shown = self.cloud.show(server)
        return self.cloud.hypervisor(shown["OS-EXT-SRV-ATTR:host"]).load, shown["OS-EXT-SRV-ATTR:instance_name"]

    def live(self, steps, reports, *, minutes=STEP_MINUTES, work=None):
        """Let passes go by. Each server sends its text in ``reports`` every minute, and does its ``work`` every second."""
        for _ in range(steps):
            for server, text in reports.items():
                simulator, domain = self.guest(server)
                simulator.send(domain, text * minutes)
            for server, amounts in (work or {}).items():
                simulator, domain = self.guest(server)
                simulator.work(domain, **{name: amount * minutes * 60 for name, amount in amounts.items()})
            self.cloud.advance(minutes=minutes)
            clock.finish_tasks(self.cloud.service)
        self.cloud.advance(
            seconds=REVIEW_INTERVAL.total_seconds()
        )  # the queue's last pass may have preceded the sample
        clock.finish_queue_pass(self.cloud.service)

    def load(self, server, user="admin", **query):
        return self.ok("GET", f"/jetbridge/v1/servers/{server}/load", user=user, params=query)

    def shown(self, server, user="ana"):
        return self.ok("GET", f"/jetbridge/v1/servers/{server}", user=user)["server"]

    def is_warned(self, server):
        return self.load(server)["idle"]["release_at"] is not None

    def postpone(self, server, duration, user="admin"):
        return self.send("POST", f"/jetbridge/v1/servers/{server}/load", {"postpone": duration}, user)

    def idle_actions(self, server):
        found = self.ok("GET", f"/servers/{server}/os-instance-actions")["instanceActions"]
        return [each["action"] for each in reversed(found) if each["user_id"] == "idle-limit"]

    def wait_released(self, server):
        self.cloud.until(lambda: self.cloud.show(server).get("jetbridge:footprint") == "disks_only", "it is released")
        self.cloud.wait(server, "SHUTOFF")
