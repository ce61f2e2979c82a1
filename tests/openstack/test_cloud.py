"""Jetbridge's separate services, on RabbitMQ and MariaDB, as the compute service of a released OpenStack."""

import signal
import time

import pytest
import yaml

from jetbridge.cli.main import run
from jetbridge.errors import NetworkServiceFailed
from jetbridge.identity.limits import UnifiedLimits
from jetbridge.model.networks.network import Binding
from jetbridge.network.neutron import NeutronPorts
from tests.connections import connected
from tests.openstack.services import PASSWORD
from tests.openstack.users import GPU, declare_switch, gpu_fleet, network, ports_of, settings_for, token, unique, upload
from tests.system.support.separate import SeparateCloud

HOST = unique("gpu")


@pytest.fixture(scope="module")
def endpoint(openstack):
    keystone = openstack.api("admin", "keystone")
    (reader,) = keystone.get("/roles?name=reader").json()["roles"]
    keystone.put(f"/system/users/{openstack.session('nova').get_user_id()}/roles/{reader['id']}")
    return next(each for each in keystone.get("/endpoints").json()["endpoints"] if each["url"] == openstack.url("nova"))


@pytest.fixture(scope="module")
def cloud(openstack, endpoint, tmp_path_factory, rabbit, database_server):
    settings = settings_for(
        openstack,
        "cyborg",
        database_connection=database_server("mariadb").new_database(),
        oslo_limit_endpoint_id=endpoint["id"],
        update_resources_interval=10,
    )
    cloud = SeparateCloud(tmp_path_factory.mktemp("cloud"), rabbit, settings, in_pairs=False)
    cloud.port, cloud.deadline = openstack.ports["nova"], 180
    cloud.write_fleet(gpu_fleet(openstack, HOST))
    cloud.make_schema()
    cloud.start()
    cloud.client.headers.update(token(openstack, "admin"))
    cloud.flavor("gpu", GPU, id="gpu")
    cloud.client.headers.update(token(openstack, "alice"))
    yield cloud
    cloud.stop()


@pytest.fixture(scope="module")
def image(openstack):
    return upload(openstack, "alice")


@pytest.fixture(scope="module")
def vlan(openstack):
    """A provider network that an RBAC rule shares with Alice's project only."""
    created = network(openstack, "admin", **{"provider:network_type": "vlan", "provider:physical_network": "n1"})
    rule = {
        "object_type": "network",
        "object_id": created,
        "action": "access_as_shared",
        "target_tenant": openstack.session("alice").get_project_id(),
    }
    openstack.api("admin", "neutron").post("/rbac-policies", json={"rbac_policy": rule})
    return created


@pytest.fixture
def direct_port(openstack, vlan):
    return openstack.create("alice", "neutron", "port", network_id=vlan, **{"binding:vnic_type": "direct"})["id"]


def allocations(openstack, server):
    return openstack.api("admin", "placement").get(f"/allocations/{server}").json()["allocations"]


@pytest.fixture
def boot(cloud, openstack, image):
    """Request a server. Afterwards, delete it and check that nothing of it is left."""
    created = []

    def request(user="alice", refused=None, **fields):
        body = {"server": {"name": "train", "flavorRef": "gpu", "imageRef": image, "networks": "none", **fields}}
        response = cloud.client.post("/servers", json=body, headers=token(openstack, user))
        if response.is_success:
            created.append(response.json()["server"]["id"])
        assert response.status_code == (refused or 202), response.text
        return response.text if refused else created[-1]

    yield request
    admin = token(openstack, "admin")
    for server in created:
        cloud.client.delete(f"/servers/{server}", headers=admin)
    cloud.until(lambda: not cloud.sql("SELECT id FROM instances WHERE deleted = 0"), "the servers are deleted")
    cloud.until(
        lambda: not any(ports_of(openstack, each) or allocations(openstack, each) for each in created),
        "all is released",
    )
    assert (set(cloud.statuses()), cloud.domains(HOST)) == ({"available"}, {})


def wait_active(cloud, server):
    shown = cloud.wait(server, "ACTIVE", "ERROR")
    assert shown["status"] == "ACTIVE", shown["fault"]
    return shown


def snapshots(openstack, user, server):
    return openstack.api(user, "glance").get("/images", params={"instance_uuid": server}).json()["images"]


def test_a_member_boots_shelves_and_unshelves_with_a_gpu_and_a_direct_port(cloud, openstack, boot, direct_port):
    server, alice = boot(networks=[{"port": direct_port}]), openstack.session("alice")
    shown = wait_active(cloud, server)
    assert (shown["user_id"], shown["tenant_id"]) == (alice.get_user_id(), alice.get_project_id())
    assert cloud.client.get(f"/servers/{server}", headers=token(openstack, "bob")).status_code == 404
    assert cloud.client.get("/servers", headers=token(openstack, "bob")).json()["servers"] == []

    cloud.act(server, "shelve")
    cloud.wait(server, "SHELVED_OFFLOADED")
    assert [each["owner"] for each in snapshots(openstack, "alice", server)] == [alice.get_project_id()]
    assert snapshots(openstack, "bob", server) == []
    assert [bool(port["binding:host_id"]) for port in ports_of(openstack, server)] == [False]
    assert (cloud.owned_addresses(server), allocations(openstack, server)) == ([], {})

    cloud.act(server, "unshelve")
    assert wait_active(cloud, server)["addresses"] == shown["addresses"]
    _, function = cloud.owned_addresses(server)
    assert [port["binding:profile"]["pci_slot"] for port in ports_of(openstack, server)] == [function]
    cloud.delete(server)
    cloud.until(lambda: not snapshots(openstack, "admin", server), "the shelved image is deleted")


def test_deleting_a_shelved_server_removes_its_image_and_port_but_keeps_a_snapshot(cloud, openstack, boot, vlan):
    server = wait_active(cloud, boot(networks=[{"uuid": vlan}]))["id"]
    cloud.act(server, "createImage", {"name": "kept"})
    wait_active(cloud, server)
    cloud.act(server, "shelve")
    cloud.wait(server, "SHELVED_OFFLOADED")
    cloud.delete(server)
    cloud.until(
        lambda: [each["name"] for each in snapshots(openstack, "alice", server)] == ["kept"],
        "only the snapshot is left",
    )
    wait_active(cloud, boot(imageRef=snapshots(openstack, "alice", server)[0]["id"]))


def test_another_project_cannot_use_a_members_image_network_port_or_group(openstack, boot, image, vlan, direct_port):
    own = upload(openstack, "bob")
    group = openstack.create("alice", "neutron", "security_group", name=unique("web"))["id"]
    for fields in (
        {"imageRef": image},
        {"imageRef": upload(openstack, "bob", ramdisk_id=image)},
        {"imageRef": own, "networks": [{"uuid": vlan}]},
        {"imageRef": own, "networks": [{"port": direct_port}]},
        {"imageRef": own, "security_groups": [{"name": group}]},
    ):
        assert "could not be found" in boot("bob", refused=400, **fields)
    assert "only the owner" in boot(refused=403, networks=[{"uuid": vlan, "fixed_ip": "192.0.2.1"}])


def test_an_image_shared_in_glance_boots(cloud, openstack, boot):
    shared, member = upload(openstack, "bob"), {"member": openstack.session("alice").get_project_id()}
    openstack.api("bob", "glance").post(f"/images/{shared}/members", json=member)
    wait_active(cloud, boot(imageRef=shared))


def test_image_data_that_does_not_match_its_checksum_is_refused(cloud, openstack, boot):
    damaged = upload(openstack, "alice")
    (openstack.folder / "local" / damaged).write_bytes(b"x" * 4096)
    assert "checksum" in cloud.wait(boot(imageRef=damaged), "ERROR")["fault"]["message"]


def test_a_security_group_without_a_network_is_refused(openstack, boot):
    group = openstack.create("alice", "neutron", "security_group", name=unique("web"))["name"]
    assert "would have no effect" in boot(refused=400, networks="none", security_groups=[{"name": group}])


def test_a_server_shows_the_address_port_state_mtu_and_security_groups_from_neutron(cloud, openstack, boot):
    group = openstack.create("alice", "neutron", "security_group", name=unique("web"))
    server = boot(networks=[{"uuid": network(openstack, "alice")}], security_groups=[{"name": group["name"]}])
    assert wait_active(cloud, server)["security_groups"] == [{"name": group["name"]}]
    (port,) = ports_of(openstack, server)
    (nic,) = cloud.client.get(f"/servers/{server}/os-interface").json()["interfaceAttachments"]
    assert (nic["port_state"], nic["fixed_ips"], port["security_groups"]) == ("DOWN", port["fixed_ips"], [group["id"]])
    assert port["fixed_ips"][0]["ip_address"] in str(cloud.show(server)["addresses"])
    (domain,) = cloud.domains(HOST).values()
    assert '<mtu size="1450"' in domain["xml"].replace("'", '"')

    cloud.act(server, "addSecurityGroup", {"name": "default"})
    cloud.act(server, "removeSecurityGroup", {"name": group["id"]})
    listed = cloud.client.get(f"/servers/{server}/os-security-groups").json()["security_groups"]
    assert [each["name"] for each in listed] == ["default"]
    openstack.api("alice", "neutron").put(
        f"/ports/{port['id']}", json={"port": {"fixed_ips": [{"ip_address": "192.0.2.254"}]}}
    )
    cloud.until(lambda: "192.0.2.254" in str(cloud.show(server)["addresses"]), "network-changed is applied")


def test_a_port_has_its_servers_name_while_it_is_attached(cloud, openstack, boot, vlan, direct_port):
    def name_of(port):
        return openstack.api("alice", "neutron").get(f"/ports/{port}").json()["port"]["dns_name"]

    named = openstack.create("alice", "neutron", "port", network_id=vlan, dns_name="mine")["id"]
    server = boot(name="Web1", networks=[{"uuid": vlan}, {"port": named}])
    wait_active(cloud, server)
    attachment = {"interfaceAttachment": {"port_id": direct_port}}
    assert cloud.client.post(f"/servers/{server}/os-interface", json=attachment).is_success
    assert sorted(port["dns_name"] for port in ports_of(openstack, server)) == ["mine", "web1", "web1"]
    cloud.delete(server)
    cloud.until(lambda: not ports_of(openstack, server), "the ports are released")
    assert name_of(direct_port) == ""
    assert name_of(named) == "mine"


def test_a_host_name_that_neutron_refuses_does_not_fail_the_boot(cloud, openstack, boot, vlan):
    server = boot(hostname="web.42", networks=[{"uuid": vlan}])
    wait_active(cloud, server)
    assert [port["dns_name"] for port in ports_of(openstack, server)] == [""]


def test_a_network_with_a_minimum_bandwidth_refuses_only_new_ports(cloud, openstack, boot):
    neutron = openstack.api("admin", "neutron")
    policy = neutron.post("/qos/policies", json={"policy": {"name": unique("qos")}}).json()["policy"]["id"]
    neutron.post(f"/qos/policies/{policy}/bandwidth_limit_rules", json={"bandwidth_limit_rule": {"max_kbps": 9000}})
    provider = {"provider:network_type": "vlan", "provider:physical_network": "n1"}
    project = openstack.session("alice").get_project_id()
    limited = network(openstack, "admin", project_id=project, qos_policy_id=policy, **provider)
    server = boot(networks=[{"uuid": limited}])
    wait_active(cloud, server)
    cloud.client.post(f"/servers/{server}/action", json={"shelve": None})
    cloud.wait(server, "SHELVED_OFFLOADED")
    minimum = neutron.post("/qos/policies", json={"policy": {"name": unique("qos")}}).json()["policy"]["id"]
    neutron.post(f"/qos/policies/{minimum}/minimum_bandwidth_rules", json={"minimum_bandwidth_rule": {"min_kbps": 10}})
    neutron.put(f"/networks/{limited}", json={"network": {"qos_policy_id": minimum}})

    assert "minimum bandwidth" in boot(refused=400, networks=[{"uuid": limited}])
    assert cloud.client.post(f"/servers/{server}/action", json={"unshelve": None}).is_success
    wait_active(cloud, server)
    attach = cloud.client.post(f"/servers/{server}/os-interface", json={"interfaceAttachment": {"net_id": limited}})
    assert attach.status_code == 400
    assert "minimum bandwidth" in attach.text


def test_a_port_deleted_in_neutron_is_detached_and_its_function_freed(cloud, openstack, boot, direct_port):
    server = wait_active(cloud, boot(networks=[{"port": direct_port}]))["id"]
    openstack.api("admin", "neutron").delete(f"/ports/{direct_port}")
    cloud.until(lambda: len(cloud.owned_addresses(server)) == 1, "only the GPU is left")
    (domain,) = cloud.domains(HOST).values()
    assert "<interface" not in domain["live_xml"]
    assert cloud.show(server)["addresses"] == {}


def test_a_vhostuser_binding_is_refused(cloud, openstack, boot, vlan, request):
    request.addfinalizer(lambda: declare_switch(openstack, HOST))
    capabilities = {"iface_types": ["dpdkvhostuserclient"]}
    declare_switch(openstack, HOST, datapath_type="netdev", vhostuser_socket_dir="/run", ovs_capabilities=capabilities)
    assert "vhostuser is not supported" in cloud.wait(boot(networks=[{"uuid": vlan}]), "ERROR")["fault"]["message"]


def test_the_error_names_the_role_that_the_service_user_lacks(openstack, vlan, direct_port):
    with pytest.raises(NetworkServiceFailed, match="lacks the role admin"):
        NeutronPorts(connected(settings_for(openstack), neutron={"username": "only-service"})).network(vlan)
    with pytest.raises(NetworkServiceFailed, match="lacks the role service"):
        NeutronPorts(connected(settings_for(openstack), neutron={"username": "only-admin"})).bind(
            direct_port, Binding("s", HOST, {"pci_slot": "0000:a1:00.1"})
        )


def test_only_valid_project_tokens_are_accepted(cloud, openstack):
    user = {"name": "alice", "password": PASSWORD, "domain": {"name": "Default"}}
    auth = {"identity": {"methods": ["password"], "password": {"user": user}}}
    scope = {"scope": {"project": {"name": "research", "domain": {"name": "Default"}}}}
    unscoped, scoped = (
        cloud.client.post(f"{cloud.url}/identity/v3/auth/tokens", json={"auth": body}).headers["X-Subject-Token"]
        for body in (auth, auth | scope)
    )
    for headers, status in (
        ({"X-Auth-Token": scoped}, 200),
        ({"X-Auth-Token": unscoped}, 403),
        ({"X-Auth-Token": "invalid"}, 401),
        ({"X-Service-Token": openstack.session("nova").get_token()}, 200),
        ({"X-Service-Token": openstack.session("bob").get_token()}, 401),
    ):
        assert cloud.client.get("/servers", headers=headers).status_code == status
    assert cloud.client.get("/os-hypervisors", headers={"X-Roles": "admin"}).status_code == 403


def test_the_cli_logs_in_with_a_cloud_or_with_variables(cloud, openstack, tmp_path, monkeypatch, capsys):
    credentials = openstack.credentials("admin")
    (tmp_path / "clouds.yaml").write_text(yaml.safe_dump({"clouds": {"lab": {"auth": credentials}}}))
    variables = {f"OS_{name.upper()}": credentials[name] for name in ("username", "password", "project_name")}
    for environment, options in (
        ({"OS_CLOUD": "lab", "OS_CLIENT_CONFIG_FILE": str(tmp_path / "clouds.yaml")}, []),
        (variables, ["--url", cloud.url]),
        (variables, ["--state-dir", str(cloud.state)]),
    ):
        with monkeypatch.context() as patch:
            for name, value in environment.items():
                patch.setenv(name, value)
            run(["hosts", *options])
        output = capsys.readouterr()
        assert HOST in output.out, output.err


def test_device_quotas_come_from_unified_limits(cloud, openstack, endpoint, boot, request):
    keystone, project = openstack.api("admin", "keystone"), openstack.session("bob").get_project_id()
    resource = {
        "service_id": endpoint["service_id"],
        "region_id": "RegionOne",
        "resource_name": "class:CUSTOM_PCI_10DE_1EB8",
    }
    for kind, fields in (
        ("registered_limits", {"default_limit": 2}),
        ("limits", {"project_id": project, "resource_limit": 1}),
    ):
        (created,) = keystone.post(f"/{kind}", json={kind: [resource | fields]}).json()[kind]
        request.addfinalizer(lambda path=f"/{kind}/{created['id']}": keystone.delete(path))
    own = upload(openstack, "bob")
    assert "CUSTOM_PCI_10DE_1EB8" in boot("bob", refused=403, imageRef=own, min_count=2)
    boot("bob", imageRef=own)


def test_unified_limits_are_read_after_the_clock_is_set_back(openstack, endpoint, request, monkeypatch):
    keystone, project = openstack.api("admin", "keystone"), openstack.session("bob").get_project_id()
    resource = {"service_id": endpoint["service_id"], "region_id": "RegionOne", "resource_name": "class:VGPU"}
    for kind, fields in (
        ("registered_limits", {"default_limit": 2}),
        ("limits", {"project_id": project, "resource_limit": 1}),
    ):
        (created,) = keystone.post(f"/{kind}", json={kind: [resource | fields]}).json()[kind]
        request.addfinalizer(lambda path=f"/{kind}/{created['id']}": keystone.delete(path))
    limits, real = UnifiedLimits(settings_for(openstack, oslo_limit_endpoint_id=endpoint["id"])), time.time
    assert limits(project) == {"VGPU": 1}
    other = openstack.session("alice").get_project_id()
    # Restore the clock before the clean-up: keystoneauth makes the test's own client wait for its time of creation.
    with monkeypatch.context() as patch:
        patch.setattr(time, "time", lambda: real() - 3600)
        assert limits(other) == {"VGPU": 2}


@pytest.mark.parametrize(
    ("service", "named"),
    [("glance", "Image service"), ("neutron", "Network service"), ("placement", "Placement"), ("keystone", "Keystone")],
)
def test_a_boot_during_a_service_outage_names_the_service_and_leaks_nothing(
    cloud, openstack, boot, vlan, service, named
):
    conductor, alice = cloud.processes["conductor"], openstack.session("alice")
    conductor.send_signal(signal.SIGSTOP)
    try:
        server = boot(networks=[{"uuid": vlan}])
        alice.invalidate()
        uncached_token = token(openstack, "alice")
        with openstack.stopped(service):
            conductor.send_signal(signal.SIGCONT)
            ended = "SELECT id FROM instances WHERE uuid = :uuid AND vm_state IN ('active', 'error')"
            cloud.until(lambda: cloud.sql(ended, uuid=server), "the build ends")
            if service != "placement":
                assert named in boot(refused=503, networks=[{"uuid": vlan}])
    finally:
        conductor.send_signal(signal.SIGCONT)
    shown = cloud.client.get(f"/servers/{server}", headers=uncached_token).json()["server"]
    # An accepted build needs Keystone only if another service's token cache has expired.
    assert (service, shown["status"]) == ("keystone", "ACTIVE") or named in shown["fault"]["message"]
