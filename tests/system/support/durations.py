"""Helpers for tests of stated durations."""

from datetime import timedelta

from jetbridge.db.clock import utcnow
from tests.system.support.jobs import Jobs
from tests.system.support.queues import RELEASE, gpus
from tests.system.support.reservations import parse_time

WAIT = {"wait": "7d"}


class Durations(Jobs):
    """A site with two GPUs on one host. ``one`` and ``two`` are flavors without any rule, like generated ones."""

    def __init__(self, cloud):
        super().__init__(cloud)
        self.one, self.two = (self.flavor(gpus(count) | RELEASE) for count in (1, 2))

    def keep_a_gpu(self):
        """Leave one GPU free, and kept for a request that waits for a server without an end. Return both servers.

        The request's project uses no GPU, so fair share lets nobody go ahead of it.
        """
        return self.run(self.one, "bo"), self.join(self.two, "admin", hints=WAIT)

    def launch_for(self, duration, flavor=None, hints=None):
        server = {"name": "s", "flavorRef": flavor or self.one, "imageRef": self.image, "networks": "none"}
        body = {"server": server, "os:scheduler_hints": hints, "jetbridge:duration": duration}
        return self.send("POST", "/servers", body, "ana")

    def run_for(self, duration, flavor=None, hints=None):
        return self.active(self.launch_for(duration, flavor, hints).json()["server"]["id"])["id"]

    def ask(self, server, action="jetbridge:start", **argument):
        return self.send("POST", f"/servers/{server}/action", {action: argument}, "ana")

    def state(self, server, duration, user="ana"):
        return self.send("PUT", f"/jetbridge/v1/servers/{server}/duration", {"duration": duration}, user)

    def extend(self, server, duration, user="ana"):
        return self.send("POST", f"/jetbridge/v1/servers/{server}/deadline", {"extend": duration}, user)

    def set_limit(self, server, duration):
        self.ok("PUT", f"/jetbridge/v1/servers/{server}/deadline", {"limit": duration})

    def deadline(self, server):
        return self.ok("GET", f"/jetbridge/v1/servers/{server}/deadline")

    def minutes_left(self, server):
        deadline = self.deadline(server)["deadline"]
        return deadline and round((parse_time(deadline) - utcnow()) / timedelta(minutes=1))

    def clear(self):
        for server in self.listed():
            self.remove(server)
        super().clear()
        self.cloud.execute_sql("DELETE FROM notices")


def error_of(response):
    """Return the status, the message and the sentence of a refusal."""
    body = response.json()
    sentence = body.pop("jetbridge:sentence", None)
    [error] = body.values()
    return response.status_code, error["message"], sentence or error.get("sentence") or error.get("jetbridge:sentence")
