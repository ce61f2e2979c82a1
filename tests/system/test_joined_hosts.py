"""Hosts that hold only their own credential, and serve the control plane over one outbound connection."""

import subprocess
import sys
import threading
from pathlib import Path

import pytest
import yaml

from jetbridge.cli.main import run
from jetbridge.config.settings import Settings
from jetbridge.errors import Forbidden, ServiceUnavailable
from jetbridge.hostlink.wire import Message
from jetbridge.virt.connection import DomainInfo, HypervisorEvent
from tests.system.cloud import fleet, gpu, host
from tests.system.joined import JoinedCloud
from tests.system.moves import EVERYTHING, Guest, check_agreement, delete_all, every_kind, flavor, prepare

pytestmark = pytest.mark.all_in_one


@pytest.fixture(scope="module")
def cloud(tmp_path_factory):
    cloud = JoinedCloud(tmp_path_factory.mktemp("state"))
    cloud.write_fleet(every_kind())
    try:
        cloud.start()
        prepare(cloud)
        yield cloud
    finally:
        cloud.stop()


def test_a_server_with_every_kind_of_device_boots_moves_shelves_and_exports(cloud, tmp_path):
    guest = Guest.boot(cloud, EVERYTHING, "port")
    assert (guest.do("migrate"), guest.do("confirmResize"), guest.host) == ("VERIFY_RESIZE", "ACTIVE", "h2")
    assert (guest.do("shelve"), guest.do("unshelve", {"host": "h1"})) == ("SHELVED_OFFLOADED", "ACTIVE")
    assert (guest.read(), len(guest.devices)) == (guest.id, 4)
    assert run(["export", guest.id, str(tmp_path / "vm.tar"), "--url", cloud.url]) == 0
    assert guest.id.encode() + b"\0" in (tmp_path / "vm.tar").read_bytes()
    check_agreement(cloud)
    delete_all(cloud)


def test_a_guest_keeps_running_while_its_link_is_down(cloud):
    guest = Guest.boot(cloud, EVERYTHING)
    cloud.stop_host("h1")
    assert guest.running_on == ["h1"]
    cloud.start_host("h1")
    cloud.connected("h1")
    assert guest.do("os-stop") == "SHUTOFF"
    delete_all(cloud)


def test_used_expired_and_revoked_tokens_fail(cloud):
    cloud.join(used := cloud.token("new1"))
    expired, revoked = cloud.token("new2"), cloud.token("new3")
    cloud.change("UPDATE host_credentials SET token_expires_at = '2020-01-01 00:00:00.000000' WHERE host = 'new2'")
    assert run(["hosts", "revoke", "new3", "--url", cloud.url]) == 0
    for token in (used, expired, revoked):
        with pytest.raises(Forbidden, match="expired, was used or was revoked"):
            cloud.join(token)


def test_a_host_sends_nothing_to_a_controller_with_another_certificate(cloud):
    token = cloud.token("new4")
    with pytest.raises(ServiceUnavailable, match="another certificate"):
        cloud.join(token.model_copy(update={"fingerprint": "0" * 64}))
    cloud.join(token)


@pytest.fixture
def scripted(cloud):
    """Restart the agent of h2 with a change, and restore it afterwards."""

    def restart(change):
        cloud.stop_host("h2")
        cloud.start_host("h2", change)
        return cloud.agents["h2"]

    yield restart
    restart(lambda agent: None)
    cloud.connected("h2")
    delete_all(cloud)


def with_hello(**changes):
    def change(agent):
        agent._hello = agent._hello.model_copy(update={key: value(agent._hello) for key, value in changes.items()})

    return change


def test_an_older_agent_serves_everything_but_the_call_that_it_lacks(cloud, scripted):
    scripted(with_hello(calls=lambda hello: hello.calls - {"connection.pause_domain"}, version=lambda hello: "0.1"))
    cloud.connected("h2")
    guest = Guest.boot(cloud, {}, on="h2")
    assert guest.attempt("pause") == "ACTIVE"
    assert "agent on host h2 is too old" in cloud.sql("SELECT reason FROM builds WHERE kind = 'pause'")[0][0]
    assert guest.do("os-stop") == "SHUTOFF"
    links = cloud.client.get(f"{cloud.url}/jetbridge/v1/status").json()["links"]
    assert (links["other_versions"], links["on_database"]) == ({"0.1": ["h2"]}, 0)


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ({"pci": {"cleaner": "/bin/sh"}}, "[pci]cleaner is not an option"),
        ({"pci": {"device_spec": [{"address": {"bus": "(?=(|)(|))"}}]}}, "RE2 syntax"),
    ],
)
def test_a_host_reports_only_its_own_options(cloud, scripted, options, reason):
    agent = scripted(with_hello(options=lambda hello: options))
    cloud.until(lambda: reason in agent.state, "the host is told why it is refused", lambda: agent.state)
    cloud.until(lambda: reason in cloud.client.get(f"{cloud.url}/jetbridge/v1/status").text, "status says so too")


@pytest.mark.slow
def test_a_host_that_stalls_and_floods_holds_up_no_other_host(cloud, scripted):
    answer, size = threading.Event(), flavor(cloud, {}, ram=16, disk=1)
    agent = scripted(lambda agent: None)
    cloud.connected("h2")
    create = (connection := agent._parts["connection"]).create_root_disk
    connection.create_root_disk = lambda disk: answer.wait(300) and create(disk)
    try:
        stalled = [cloud.boot(size, host="h2") for _ in range(cloud.settings.workers + 1)]
        for _ in range(300):
            agent.notify(HypervisorEvent("domain-stopped", "instance-00000001"))
        assert Guest.boot(cloud, {}, on="h1").settle() == "ACTIVE"
        assert "ACTIVE" not in {cloud.show(each)["status"] for each in stalled}
    finally:
        answer.set()


def test_a_host_that_lies_changes_no_other_hosts_records(cloud, scripted):
    victim = Guest.boot(cloud, EVERYTHING, on="h1")
    name = cloud.show(victim.id)["OS-EXT-SRV-ATTR:instance_name"]
    before = cloud.owned(victim.id), cloud.show(victim.id)
    lie = DomainInfo(name, victim.id, "shutoff")

    def claim_the_guest(agent):
        connection = agent._parts["connection"]
        connection.domains, connection.domain_by_uuid = lambda: [lie], lambda uuid: lie

    agent = scripted(claim_the_guest)
    cloud.connected("h2")
    agent.notify(HypervisorEvent("domain-stopped", name))
    cloud.update_resources("h2")
    assert (cloud.owned(victim.id), cloud.show(victim.id)) == before
    session = cloud.service.joined.sessions["h2"]
    agent._post(agent._session, Message("result", 10**9, body=b"[null]"))
    cloud.until(session.link.ended.is_set, "a reply that nobody awaits ends the session")


def test_revoking_a_host_ends_its_session(cloud, scripted, capsys):
    agent = cloud.agents["h2"]
    assert run(["hosts", "revoke", "h2", "--url", cloud.url]) == 0
    cloud.service.joined.tick()
    cloud.until(lambda: "Run `jetbridge hosts token" in agent.state, "the host is refused", lambda: agent.state)
    run(["status", "--url", cloud.url])
    assert "h2 is revoked" in capsys.readouterr().out
    del cloud.credentials["h2"]


@pytest.mark.slow
def test_a_token_is_all_that_another_process_needs_to_exchange_servers_with_the_controller(launch, tmp_path, capsys):
    cloud = launch(fleet(host("h1", [gpu(1)])), Settings(hosts_listen="127.0.0.1", hosts_port=0))
    assert cloud.service.joined.port == 0  # no port is open yet
    assert run(["hosts", "token", "h2", "--url", cloud.url]) == 0
    token, state = capsys.readouterr().out.strip(), tmp_path / "h2"
    assert run(["join", token, "--credential-only", "--state-dir", str(state)]) == 0
    assert run(["join", token, "--credential-only", "--state-dir", str(state)]) == 1
    (tmp_path / "h2.yaml").write_text(yaml.safe_dump(fleet(host("h2", [gpu(1)]))))
    command = [Path(sys.executable).with_name("jetbridge"), "compute", "--fleet", "h2.yaml", "--state-dir", state]
    with subprocess.Popen(command, cwd=tmp_path) as agent:
        try:
            cloud.until(lambda: ("h2", "0000:01:00.0") in cloud.devices(), "the host has reported its GPU")
            cloud.reported()
            guest = Guest.boot(cloud, {"pci_passthrough:alias": "GPU:1"})
            for target in ("h2", "h1"):
                assert (guest.do("migrate"), guest.do("confirmResize"), guest.host) == (
                    "VERIFY_RESIZE",
                    "ACTIVE",
                    target,
                )
            assert guest.read() == guest.id
            loaded = Path(f"/proc/{agent.pid}/maps").read_text()
            assert not any(name in loaded for name in ("sqlalchemy", "psycopg", "_sqlite3"))
        finally:
            agent.terminate()
    assert agent.returncode == 0
