"""Joined hosts on two conductors, with PostgreSQL and RabbitMQ. h1 and h2 join, and h3 uses the database."""

import os
from contextlib import ExitStack

import pytest
import yaml

from jetbridge.cli.main import run
from jetbridge.config.settings import Settings
from jetbridge.service.host_process import link_state_path
from tests.servers.ports import free_port
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.forked_services import ForkedService
from tests.system.support.moves import KINDS, Guest, check_agreement, delete_all, post
from tests.system.support.separate import SeparateCloud

CONDUCTORS = ("conductor", "conductor-2")


class TwoConductors(SeparateCloud):
    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.addresses = {role: f"127.0.0.1:{free_port()}" for role in CONDUCTORS}
        self.hosts = ExitStack()

    def start_service(self, role, arguments):
        if role in self.addresses:
            own = self.folder / f"jetbridge-{role}.conf"
            own.write_text("[hosts]\nlisten = {}\nport = {}\n".format(*self.addresses[role].split(":")))
            arguments = ["conductor", "--config-file", str(own)]
        super().start_service(role, arguments)

    def join(self, name, *conductors):
        """Join a host that knows these conductors, start its agent, and return the conductor that it has chosen."""
        body, state = {"addresses": [self.addresses[each] for each in conductors]}, self.folder / name
        token = post(self, f"/jetbridge/v1/hosts/{name}/token", body)["token"]
        self.until(lambda: self.log().count("Accepting joined hosts") == 2, "both conductors listen")
        assert run(["join", token, "--credential-only", "--state-dir", str(state)]) == 0
        (state / "sim").symlink_to(self.state / "sim")  # where the invariants read the hypervisors
        (machine := self.folder / f"{name}.yaml").write_text(yaml.safe_dump(fleet(host(name, [gpu(1)]))))
        words = ["compute", "--fleet", str(machine), "--state-dir", str(state)]
        agent = ForkedService(words, os.environ, self.folder, self.folder / f"{name}.stderr")
        for end in (agent.stdout.close, agent.wait, agent.kill):
            self.hosts.callback(end)
        return self.until(lambda: self.conductor_of(name), f"{name} is connected", lambda: self.link_state(name))

    def link_state(self, name):
        path = link_state_path(self.folder / name, name)
        return path.read_text() if path.exists() else ""

    def conductor_of(self, name):
        state = self.link_state(name)
        return next((role for role, address in self.addresses.items() if state == f"connected to {address}"), None)


@pytest.fixture(scope="module")
def cloud(tmp_path_factory, rabbit, database_server):
    settings = Settings(database_connection=database_server("postgresql").new_database())
    cloud = TwoConductors(tmp_path_factory.mktemp("conductors"), rabbit, settings)
    cloud.write_fleet(fleet(host("h3", [gpu(1)])))
    cloud.make_schema()
    try:
        cloud.start()
        cloud.join("h1", *{*CONDUCTORS} - {cloud.join("h2", *CONDUCTORS)})
        cloud.wait_hosts_reported()
        yield cloud
    finally:
        cloud.hosts.close()
        cloud.stop()
        rabbit.forget("compute.h1", "compute.h2")


def move(guest, target):
    assert (guest.do("migrate", {"host": target}), guest.do("confirmResize")) == ("VERIFY_RESIZE", "ACTIVE")
    assert (guest.host, guest.read()) == (target, guest.id)


def test_a_server_moves_between_conductors_and_to_and_from_an_agent_that_uses_the_database(cloud, capsys):
    assert {cloud.conductor_of("h1"), cloud.conductor_of("h2")} == set(CONDUCTORS)
    guest = Guest.boot(cloud, KINDS["pci"], on="h1")
    for target in ("h2", "h3", "h1"):
        move(guest, target)
    check_agreement(cloud)
    delete_all(cloud)
    run(["status", "--url", cloud.url])
    assert "2 joined, 1 on the database" in capsys.readouterr().out


def test_a_host_goes_to_the_other_conductor_when_its_own_dies_during_a_move(cloud):
    guest, dead = Guest.boot(cloud, KINDS["pci"], on="h2"), cloud.conductor_of("h2")
    assert guest.do("migrate", {"host": "h1"}) == "VERIFY_RESIZE"
    cloud.kill(dead)
    cloud.act(guest.id, "revertResize")
    assert (guest.wait_stable(), guest.running_on, guest.read()) == ("ACTIVE", ["h2"], guest.id), guest.message
    assert cloud.conductor_of("h2") == cloud.conductor_of("h1") != dead
    check_agreement(cloud)
    delete_all(cloud)


def test_a_revoked_host_loses_its_session_and_keeps_its_guest(cloud):
    guest = Guest.boot(cloud, KINDS["pci"], on="h1")
    assert run(["hosts", "revoke", "h1", "--url", cloud.url]) == 0
    cloud.until(lambda: "hosts token" in cloud.link_state("h1"), "h1 is refused", lambda: cloud.link_state("h1"))
    assert guest.running_on == ["h1"]
    assert Guest.boot(cloud, KINDS["pci"], on="h2").running_on == ["h2"]
