"""Tunnels to simulated guests, which echo on port 7. tests/guest has those to real guests."""

import asyncio
import os
import random
import shlex
import signal
import socket
import struct
import subprocess
import sys
import threading
import time
from contextlib import ExitStack, contextmanager
from dataclasses import replace

import pytest
from websockets.exceptions import ConnectionClosedError
from websockets.sync.client import connect

from jetbridge import limits
from jetbridge.cli.main import run
from jetbridge.cli.shared.failures import CliError
from jetbridge.client.api import Client
from jetbridge.client.tunnel import Tunnel
from jetbridge.db import servers
from jetbridge.errors import Conflict
from jetbridge.network.tunnels import tunnel_nics
from jetbridge.pci.port import VnicType
from jetbridge.virt.guest import parse_domain
from jetbridge.virt.relay import copy_both_ways
from tests.system.conftest import on_both_deployments
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.teams import Teams, with_users

DATA = random.Random(0).randbytes(3_000_000)
COMMAND = [sys.executable, "-m", "jetbridge.cli.main"]


@pytest.fixture(scope="module")
def teams(tmp_path_factory):
    folder = tmp_path_factory.mktemp("tunnels")
    with running(folder, fleet(host("h1", [gpu(1)])), replace(with_users(folder), max_tunnels_per_server=4)) as cloud:
        teams = Teams(cloud)
        teams.flavor = cloud.flavor("small", {})
        teams.vm = teams.boot(teams.flavor, name="vm", networks="auto")["id"]
        yield teams


@contextmanager
def tunnel(teams, server="vm", port=7, user="ana"):
    client = Client(teams.cloud.url, user, "secret")
    try:
        yield Tunnel(client, server, port)
    finally:
        client.close()


def refusal(teams, *arguments, **more):
    with pytest.raises(CliError) as error, tunnel(teams, *arguments, **more) as found:
        asyncio.run(found.open())
    return error.value.message


def login(teams):
    return ["--url", teams.cloud.url, "--user", "ana", "--password", "secret"]


@contextmanager
def forwarded(teams):
    command = [*COMMAND, "forward", "vm", "7", "--local-port", "0", *login(teams)]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        try:
            yield int(process.stdout.readline().split()[0].removeprefix("127.0.0.1:")), process
        finally:
            process.terminate()


def test_forward_carries_connections_and_passes_on_their_half_close(teams):
    with forwarded(teams) as (port, _):
        for _ in range(2):
            teams.cloud.execute_sql("delete from console_tickets")  # as if the ticket had expired
            with socket.create_connection(("127.0.0.1", port)) as local, local.makefile("rb") as output:
                threading.Thread(target=lambda: (local.sendall(DATA), local.shutdown(socket.SHUT_WR))).start()
                assert output.read() == DATA


def test_standard_input_and_output_can_be_files(teams, tmp_path):
    (tmp_path / "in").write_bytes(DATA)
    with (tmp_path / "in").open("rb") as source, (tmp_path / "out").open("wb") as target:
        subprocess.run(
            [*COMMAND, "forward", "vm", "7", "--stdio", *login(teams)], stdin=source, stdout=target, check=True
        )
        assert os.get_blocking(source.fileno())
    assert (tmp_path / "out").read_bytes() == DATA


def test_the_printed_proxy_command_carries_standard_input_and_output(teams, capsys):
    assert run(["ssh", "--config", *login(teams)]) == 0
    lines = capsys.readouterr().out
    assert "Host *.jetbridge" in lines
    assert "secret" not in lines
    command = shlex.split(lines.partition("ProxyCommand")[2].replace("%n", "vm.jetbridge").replace("%p", "7"))
    done = subprocess.run(command, input=DATA, capture_output=True, env={**os.environ, "JETBRIDGE_PASSWORD": "secret"})
    assert (done.returncode, done.stderr, done.stdout == DATA) == (0, b"", True)


def test_the_proxy_command_names_the_chosen_cloud_and_its_file(monkeypatch, tmp_path, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("OS_CLOUD", "lab")
    monkeypatch.setenv("OS_CLIENT_CONFIG_FILE", "mine.yaml")
    assert run(["ssh", "--config"]) == 0
    assert f"ProxyCommand env OS_CLOUD=lab OS_CLIENT_CONFIG_FILE={tmp_path}/mine.yaml " in capsys.readouterr().out


@pytest.mark.parametrize("pause", [1, pytest.param(45, marks=pytest.mark.long_only)])
def test_a_tunnel_outlasts_a_receiver_that_pauses(teams, pause):
    """All buffers fill in both directions. uvicorn's default ends a WebSocket after 40 seconds without a pong."""
    count = 30
    with forwarded(teams) as (port, _), socket.create_connection(("127.0.0.1", port), 120) as local:
        threading.Thread(target=lambda: [local.sendall(DATA) for _ in range(count)], daemon=True).start()
        time.sleep(pause)
        with local.makefile("rb") as output:
            assert all(output.read(len(DATA)) == DATA for _ in range(count))


def test_ctrl_c_ends_forward_with_an_open_connection(teams):
    with forwarded(teams) as (port, process), socket.create_connection(("127.0.0.1", port), 60) as local:
        local.sendall(b"x")
        assert local.recv(1) == b"x"
        process.send_signal(signal.SIGINT)
        assert process.wait(60) == 130
        assert "Traceback" not in process.stderr.read()
        assert local.recv(1) == b""


def test_a_message_is_limited(teams):
    with tunnel(teams) as found, connect(found.url, proxy=None) as remote, pytest.raises(ConnectionClosedError):  # noqa: PT012
        remote.send(DATA[: limits.WEBSOCKET_BYTES.maximum + 1])
        remote.recv(60)


def test_a_refusal_is_logged_with_its_reason_and_not_as_an_error(teams):
    refusal(teams, port=9)
    teams.ok("GET", "/jetbridge/v1")  # the event loop has finished the refused request
    assert "Refused a console or tunnel: Nothing listens on port 9" in teams.cloud.log()
    assert "ERROR uvicorn" not in teams.cloud.log()


@pytest.mark.slow
def test_ssh_gets_the_login_the_options_and_the_tunnel(teams):
    def ssh(server, *arguments):
        command = [*COMMAND, "ssh", server, *login(teams), "--", "-F", "/dev/null", *arguments]
        return subprocess.run(command, input="", capture_output=True, text=True)

    change = [{"op": "add", "path": "/os_admin_user", "value": "debian"}]
    headers = {"Content-Type": "application/openstack-images-v2.1-json-patch"}
    teams.ok("PATCH", f"/image/v2/images/{teams.image}", change, headers=headers)
    settings = ssh("vm", "-G").stdout
    assert {"user debian", f"hostname {teams.vm}.jetbridge"} <= set(settings.splitlines())
    assert "secret" not in settings
    assert "user root" in ssh("root@vm", "-G").stdout.splitlines()
    refused = ssh("vm", "true")
    assert refused.returncode == 255
    assert "A simulated guest has no shell." in refused.stderr


@on_both_deployments
def test_each_deployment_carries_a_tunnel(launch, deployment):
    cloud = launch(fleet(host("h1", [gpu(1)])))
    server = cloud.wait(cloud.boot(cloud.flavor("small", {}), networks="auto"), "ACTIVE")["id"]
    client = Client(cloud.url)
    with connect(Tunnel(client, server, 7).url, proxy=None) as remote:
        remote.send(b"x")
        assert remote.recv(60) == b"x"
    client.close()


def test_only_members_of_the_project_get_a_tunnel(teams):
    assert "could not be found" in refusal(teams, teams.vm, user="bo")
    assert "servers:tunnel to be performed. The server is in another" in refusal(teams, teams.vm, user="admin")


def test_a_host_without_an_agent_is_explained(teams):
    teams.cloud.execute_sql("update instances set host = 'gone' where display_name = 'vm'")
    try:
        assert "host is not connected" in refusal(teams)
    finally:
        teams.cloud.execute_sql("update instances set host = 'h1' where display_name = 'vm'")


@pytest.mark.parametrize("body", [{"port": 0}, {"port": 65536}, {"port": "22"}, {"port": 7, "address": "192.0.2.1"}])
def test_a_request_names_only_a_port(teams, body):
    assert teams.send("POST", "/jetbridge/v1/servers/vm/tunnels", body, "ana").status_code == 400


def test_a_closed_port_a_stopped_server_and_one_without_a_port_are_named(teams):
    assert "Nothing listens on port 8" in refusal(teams, port=8)
    assert "has no port" in refusal(teams, teams.boot(teams.flavor)["id"])
    stopped = teams.boot(teams.flavor, networks="auto")["id"]
    teams.cloud.act(stopped, "os-stop")
    teams.cloud.wait(stopped, "SHUTOFF")
    assert "needs a running server" in refusal(teams, stopped)


def test_neutron_and_sriov_ports_are_refused_by_name(teams):
    with teams.cloud.agent("h1").host.database.read() as conn:
        server = servers.get(conn, teams.vm)
    (normal,) = server.networks
    direct = replace(normal, vnic_type=VnicType.DIRECT)
    with pytest.raises(Conflict, match="Neutron"):
        tunnel_nics(server, neutron=True)
    with pytest.raises(Conflict, match=r"SR-IOV ports \(direct\)"):
        tunnel_nics(replace(server, networks=(direct,)), neutron=False)
    assert tunnel_nics(replace(server, networks=(direct, normal)), neutron=False) == [normal]


def test_connections_are_limited(teams):
    with tunnel(teams, teams.boot(teams.flavor, networks="auto")["id"]) as found, ExitStack() as stack:
        for _ in range(4):
            stack.enter_context(connect(found.url, proxy=None))
        assert "max_tunnels_per_server" in refusal(teams, found.server)


def test_removing_the_user_ends_an_open_tunnel(teams):
    path = teams.cloud.settings.http_basic_auth_user_file
    with tunnel(teams, user="ali") as found, connect(found.url, proxy=None) as remote:
        path.write_text("\n".join(line for line in path.read_text().splitlines() if not line.startswith("ali:")))
        with pytest.raises(ConnectionClosedError, match="no longer has access"):
            remote.recv(60)
        with pytest.raises(CliError):
            asyncio.run(found.open())


def test_a_reset_ends_the_relay_although_the_guest_neither_reads_nor_closes():
    with socket.create_server(("127.0.0.1", 0)) as listener, socket.create_connection(listener.getsockname()) as api:
        near, guest = socket.socketpair()
        with listener.accept()[0] as accepted, near, guest:
            relay = threading.Thread(target=copy_both_ways, args=(accepted, near), daemon=True)
            relay.start()
            api.setblocking(False)
            api.send(DATA)
            api.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            api.close()
            relay.join(30)
            assert not relay.is_alive()


class TestAntiSpoofing:
    @pytest.fixture
    def guest(self, teams):
        server = teams.boot(teams.flavor, networks="auto")["id"]
        (port,) = teams.ok("GET", f"/network/v2.0/ports?device_id={server}")["ports"]
        return server, port

    def allowed_address(self, teams, server, *, reboot=True):
        if reboot:
            teams.cloud.act(server, "reboot", {"type": "HARD"})
            teams.cloud.wait(server, "ACTIVE")
        (nic,) = parse_domain(teams.ok("GET", f"/jetbridge/v1/servers/{server}/xml")["xml"]).interfaces
        return nic.filter_address

    def test_a_new_guest_is_restricted_to_its_address_until_an_admin_disables_port_security(self, teams, guest):
        server, port = guest
        assert port["port_security_enabled"]
        assert self.allowed_address(teams, server, reboot=False) == port["fixed_ips"][0]["ip_address"]
        path, body = f"/network/v2.0/ports/{port['id']}", {"port": {"port_security_enabled": False}}
        assert teams.send("PUT", path, body, "ana").status_code == 403
        new = {"port": {**body["port"], "network_id": port["network_id"]}}
        assert teams.send("POST", "/network/v2.0/ports", new, "ana").status_code == 403
        assert not teams.ok("PUT", path, body)["port"]["port_security_enabled"]
        assert self.allowed_address(teams, server) is None

    def test_the_filter_follows_an_address_that_the_host_had_to_change(self, teams, guest):
        server, port = guest
        teams.cloud.act(server, "os-stop")
        teams.cloud.wait(server, "SHUTOFF")
        old, dhcp = port["fixed_ips"][0]["ip_address"], teams.cloud.hypervisor("h1").dhcp
        dhcp.release("default", port["mac_address"])
        dhcp.reserve("default", "52:54:00:00:00:01", old)
        teams.cloud.update_resources("h1")
        teams.cloud.act(server, "os-start")
        (new,) = teams.cloud.wait(server, "ACTIVE")["addresses"]["default"]
        assert self.allowed_address(teams, server, reboot=False) == new["addr"] != old

    def test_a_guest_from_before_the_filter_gets_none(self, teams, guest):
        server, port = guest
        teams.cloud.execute_sql("update ports set port_security = null where id = :id", id=port["id"])
        assert self.allowed_address(teams, server) is None
        assert not teams.ok("GET", f"/network/v2.0/ports/{port['id']}")["port"]["port_security_enabled"]


def test_status_counts_the_ssh_sessions_that_a_restart_would_end(teams, capsys):
    def wait_for(count):
        teams.cloud.until(lambda: teams.ok("GET", "/jetbridge/v1/status")["ssh_sessions"] == count, f"{count} are open")

    def opened(port):
        path = teams.ok("POST", "/jetbridge/v1/servers/vm/tunnels", {"port": port}, "ana")["tunnel"]["path"]
        return connect(teams.cloud.url.replace("http", "ws") + path)

    teams.cloud.execute_sql("INSERT INTO ssh_sessions VALUES ('a killed API', 5, '2020-01-01 00:00:00.000000')")
    wait_for(0)
    with opened(7), opened(22):
        with opened(22):
            wait_for(2)
            assert run(["status", "--url", teams.cloud.url, "--user", "admin", "--password", "secret"]) == 0
            assert "a restart would end 2 SSH sessions" in capsys.readouterr().out
        wait_for(1)
    wait_for(0)
