"""Real guests on a real Open vSwitch, in a private network namespace. The helper runs os-vif inside it."""

import base64
import sys

import httpx
import pytest

from jetbridge.service.allinone import AllInOne
from jetbridge.virt.helper import SOCKET_VARIABLE
from lab.private_host import private_host
from lab.small_linux import COMMAND_LINE, small_linux
from tests.openstack.services import wait_for
from tests.openstack.users import declare_switch, network, ports_of, settings_for, token, unique, upload
from tests.system.support.cloud import Cloud

HOST = unique("real")
START_SWITCH = """
mkdir -p /run/openvswitch
ovsdb-tool create switch.db
ovsdb-server switch.db --remote=punix:/run/openvswitch/db.sock --detach --no-chdir
ovs-vsctl --no-wait init
ovs-vswitchd --disable-system --detach --pidfile
"""
GUEST_SCRIPT = r"""
ip address add $(sed 's/.*"ip_address": "\([^"]*\)".*/\1/' /config/openstack/latest/network_data.json)/24 dev eth0
until ping -c 1 -W 2 {peer} >/dev/null; do :; done
echo "reached {peer} with MTU $(cat /sys/class/net/eth0/mtu)"
"""


@pytest.fixture
def host(openstack, monkeypatch):
    with private_host() as host:
        host.run(START_SWITCH)
        socket, log = host.folder / "helper.sock", host.folder / "helper.log"
        (host.folder / "jetbridge.conf").write_text(f"[neutron]\nendpoint_override = {openstack.url('neutron')}\n")
        helper = f"{sys.executable} -m jetbridge.cli.main helper --config-file jetbridge.conf --state-dir state"
        host.run(f"{helper} --socket {socket} >{log} 2>&1 &")
        wait_for(socket.exists, log, 120)
        monkeypatch.setenv(SOCKET_VARIABLE, str(socket))
        yield host


@pytest.fixture
def cloud(openstack, host):
    cloud = Cloud(host.folder, settings_for(openstack, host=HOST, connection_uri=host.uri, virt_type="qemu"))
    cloud.service, cloud.deadline = AllInOne(cloud.settings, None, cloud.state, port=0), 300
    cloud.url = cloud.service.start()
    cloud.client = httpx.Client(base_url=f"{cloud.url}/compute/v2.1", headers=token(openstack, "admin"), timeout=120)
    yield cloud
    cloud.stop()


def test_guests_on_a_plain_and_a_hybrid_port_exchange_packets(openstack, host, cloud):
    linux, flavor = small_linux(), cloud.flavor("small", {}, ram=256)
    cloud.client.headers.update(token(openstack, "alice"))
    files = {
        name: upload(openstack, "alice", path.read_bytes())
        for name, path in (("kernel_id", linux.kernel), ("ramdisk_id", linux.initrd))
    }
    image, own = upload(openstack, "alice", os_command_line=COMMAND_LINE, **files), network(openstack, "alice")
    peers = {}
    for hybrid, address, peer in ((False, "192.0.2.11", "192.0.2.12"), (True, "192.0.2.12", "192.0.2.11")):
        # The user-space datapath needs no kernel module.
        declare_switch(openstack, HOST, datapath_type="netdev", ovs_hybrid_plug=hybrid)
        script = base64.b64encode(GUEST_SCRIPT.format(peer=peer).encode()).decode()
        body = {
            "name": "ping",
            "flavorRef": flavor,
            "imageRef": image,
            "user_data": script,
            "networks": [{"uuid": own, "fixed_ip": address}],
        }
        server = cloud.client.post("/servers", json={"server": body}).raise_for_status().json()["server"]["id"]
        assert cloud.wait(server, "ACTIVE", "ERROR").get("fault") is None, cloud.log()[-3000:]
        (port,) = ports_of(openstack, server)
        found = host.run(f"ovs-vsctl --bare --columns=name find Interface external_ids:iface-id={port['id']}")
        assert found.strip() == f"{'qvo' if hybrid else 'tap'}{port['id'][:11]}"
        peers[server] = peer

    for log, peer in zip(sorted(cloud.state.glob("instances/*/console.log")), peers.values(), strict=True):
        wait_for(lambda log=log, peer=peer: f"reached {peer} with MTU 1450" in log.read_text(), log, 240)
    for server in peers:
        cloud.delete(server)
        cloud.wait_gone(server)
        assert ports_of(openstack, server) == []
    assert host.run("ovs-vsctl list-ports br-int; ls /sys/class/net | grep -E '^(tap|qbr|qv)' || true") == ""
