"""One machine with 64 GiB, one GPU and the flavor that Jetbridge generates for it."""

import pytest

from jetbridge.cli.main import run
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.queues import Queue
from tests.system.support.reservations import reservation_settings

ONE_MACHINE = fleet(host("h1", [gpu(1)], vcpus=16, memory_mb=65536))


class Machine(Queue):
    """``generated`` is the flavor's id. ``capsys`` is that of the running test."""

    def __init__(self, cloud):
        super().__init__(cloud)
        [flavor] = self.ok("POST", "/jetbridge/v1/flavor-proposals")["flavors"]
        [self.generated] = [
            each["id"] for each in self.ok("GET", "/flavors")["flavors"] if each["name"] == flavor["name"]
        ]
        self.capsys = None

    def command(self, *words, user="ana", code=0):
        """Run a command, and return its output."""
        self.capsys.readouterr()
        result = run([*words, "--url", self.cloud.url, "--user", user, "--password", "secret"])
        output = "".join(self.capsys.readouterr())
        assert result == code, output
        return output

    def ask(self, server, action, argument=None, user="ana"):
        return self.send("POST", f"/servers/{server}/action", {action: argument}, user)

    def stop(self, server, user="ana"):
        self.ask(server, "os-stop", user=user).raise_for_status()
        self.cloud.wait(server, "SHUTOFF")
        return server

    def shelve(self, server, user="ana"):
        self.ask(server, "shelve", user=user).raise_for_status()
        self.cloud.wait(server, "SHELVED_OFFLOADED")
        return server

    def running(self, server):
        return self.cloud.wait(server, "ACTIVE")

    def offers(self, server, user="ana"):
        return self.ok("GET", f"/jetbridge/v1/servers/{server}/allowed-actions", user=user)

    def set_rules(self, flavor=None, **body):
        return self.ok("PATCH", f"/jetbridge/v1/flavors/{flavor or self.generated}/rules", body)

    def reset(self):
        for server in self.listed():
            self.remove(server)
        self.delete_all()
        self.set_rules(wait=None, time_limit=None, idle_limit=None)


@pytest.fixture(scope="module")
def shared_machine(tmp_path_factory):
    folder = tmp_path_factory.mktemp("turns")
    with running(folder, ONE_MACHINE, reservation_settings(folder)) as cloud:
        yield Machine(cloud)


@pytest.fixture
def machine(shared_machine, capsys):
    shared_machine.capsys = capsys
    yield shared_machine
    shared_machine.reset()
