"""Nothing that takes more of a host gets what is promised to a reservation or to the queue."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from jetbridge.model.context import RequestContext
from jetbridge.model.workflow import GROW_DISK, WORKFLOWS, kinds_with
from jetbridge.steps import gate
from tests.system.support.bad_cards import card, failing, spare_cards
from tests.system.support.cloud import T4, T4_ALIAS, VF_CARD, VF_SPEC, fleet, gpu, running
from tests.system.support.moves import KINDS, Guest, new_port, post, prepare
from tests.system.support.queues import RELEASE, WAIT, gpus
from tests.system.support.reservations import ReservationClient, in_hours, reservation_settings
from tests.system.support.usage import Usage
from tests.system.support.volumes import Volume, new

pytestmark = pytest.mark.all_in_one

VOLUMES = "/volume/v3/volumes"
VF_ALIAS = {"name": "VF", "vendor_id": "15b3", "product_id": "101e", "device_type": "type-VF"}
RESERVED = "promised to a reservation"


class Team(ReservationClient):
    """h1 has 100 GiB, a GPU and two VFs. h2 has only 80 GiB, so a blank volume has no host until it is attached."""

    def on(self, host, specs=None, **size):
        return self.run(self.flavor(specs or {}, **size), "admin", availability_zone=f"nova:{host}")

    def reserve_disk(self, size_gb=60):
        return self.reserve(self.flavor(gpus(1), disk=size_gb), start=in_hours(1))

    def post_volume(self, size, near=None, user="admin"):
        body = {"volume": {"size": size}, "OS-SCH-HNT:scheduler_hints": {"local_to_instance": near} if near else {}}
        return self.send("POST", self.cloud.url + VOLUMES, body, user)

    def volume(self, size, near=None):
        return Volume(self.cloud, self.post_volume(size, near).raise_for_status().json()["volume"]["id"]).wait(
            "available"
        )

    def released(self, specs=None, **size):
        server = self.on("h1", RELEASE | (specs or {}), **size)
        self.act(server, "os-stop")
        self.wait_released(server)
        return server

    def grow_disk(self, server, size_gb):
        return self.send("PUT", f"/jetbridge/v1/servers/{server}/root-disk", {"size_gb": size_gb})

    def change_flavor(self, server, flavor):
        return self.send("POST", f"/servers/{server}/action", {"jetbridge:changeFlavor": {"flavorRef": flavor}})

    def clear(self):
        for server in self.listed():
            self.remove(server)
        super().clear()
        for path in f"{self.cloud.url}/volume/v3/snapshots", self.cloud.url + VOLUMES:
            (listed,) = self.ok("GET", f"{path}?all_tenants=1").values()
            for each in listed:
                self.send("DELETE", f"{path}/{each['id']}")
            self.cloud.until(lambda: not self.cloud.sql("SELECT 1 FROM volumes WHERE status = 'deleting'"), "deleted")
        for host in "h1", "h2":
            self.cloud.update_resources(host)


@pytest.fixture(scope="module")
def client(tmp_path_factory):
    folder = tmp_path_factory.mktemp("gate")
    hosts = {"name": "h1", "devices": [gpu(1), VF_CARD], "disk_gb": 100}, {"name": "h2", "disk_gb": 80}
    content = fleet(*hosts, pci={"device_spec": [T4, *VF_SPEC], "alias": [T4_ALIAS, VF_ALIAS]})
    with running(folder, content, reservation_settings(folder)) as cloud:
        team = Team(cloud)
        prepare(cloud)
        yield team


@pytest.fixture
def team(client):
    yield client
    client.clear()


# --- for each workflow that declares what it takes: a function that returns a request for more of h1 ---


def create_a_volume(team):
    server = team.on("h1")
    return lambda: team.post_volume(50, near=server)


def extend_a_volume(team):
    volume = team.volume(1, near=team.on("h1"))
    return lambda: team.send("POST", f"{volume.url}/action", {"os-extend": {"new_size": 50}})


def attach_a_blank_volume(team):
    guest, volume = Guest(team.cloud, team.on("h1")), team.volume(50)
    return lambda: volume.attach(guest)


def attach_a_volume_of_another_host(team):
    guest, volume = Guest(team.cloud, team.on("h1")), team.volume(50, near=team.on("h2"))
    return lambda: volume.attach(guest)


def grow_a_disk(team):
    server = team.on("h1")
    return lambda: team.grow_disk(server, 50)


def change_a_flavor(team):
    server, larger = (
        team.released({"pci_passthrough:alias": "VF:1"}),
        team.flavor({"pci_passthrough:alias": "VF:1"}, disk=50),
    )
    team.ok("POST", f"/servers/{server}/metadata", {"metadata": {"jetbridge:stay_on_host": "true"}})
    return lambda: team.change_flavor(server, larger)


def attach_a_port(team):
    path, body = f"/servers/{team.on('h1')}/os-interface", {"interfaceAttachment": {"port_id": new_port(team.cloud)}}
    return lambda: team.send("POST", path, body)


def undelete_a_server(team):
    server = team.on("h1", disk=50)
    team.remove(server)
    return lambda: team.send("POST", f"/jetbridge/v1/deleted-servers/{server}/undelete", {})


GROWTH = {
    "volume-create": create_a_volume,
    "volume-extend": extend_a_volume,
    "attach-volume": attach_a_blank_volume,
    "volume-move": attach_a_volume_of_another_host,
    "grow-disk": grow_a_disk,
    "change-flavor": change_a_flavor,
    "attach": attach_a_port,
    "undelete": undelete_a_server,
}


@pytest.mark.parametrize("kind", kinds_with(lambda workflow: workflow.takes is not None))
def test_a_workflow_that_takes_more_of_a_host_leaves_what_is_reserved(team, kind):
    send, usage = GROWTH[kind](team), Usage(team.cloud)
    reservation = team.reserve(team.flavor({"pci_passthrough:alias": "VF:2"}, disk=60), start=in_hours(1))
    refused = send()
    assert refused.status_code == 409
    assert RESERVED in refused.text
    assert not team.shown(reservation)["at_risk"]

    team.cancel(reservation)
    usage.check()
    assert (accepted := send()).is_success, accepted.text
    team.audit()
    usage.check()


def test_a_workflow_that_takes_more_without_declaring_it_is_found(team):
    server = team.on("h1")
    usage = Usage(team.cloud, {**WORKFLOWS, GROW_DISK: replace(WORKFLOWS[GROW_DISK], takes=None)})
    usage.check()
    team.grow_disk(server, 2).raise_for_status()
    with pytest.raises(AssertionError, match="took more disk without the gate"):
        usage.check()


def test_the_gate_refuses_code_that_bypasses_it_or_the_table(team):
    database, context = team.cloud.service.database, RequestContext("u", "p", frozenset(), "req-1")

    def take_disk(conn):
        gate.require_disk(conn, "h1", 1)

    with pytest.raises(RuntimeError, match="takes more of a host, so run it with"):
        database.write(take_disk)
    with pytest.raises(RuntimeError, match="change-cd must declare"):
        gate.write(database, team.cloud.service.bus, context, "change-cd", take_disk)


def test_concurrent_volumes_get_exactly_the_space_that_is_not_reserved(team):
    server, reservation = team.on("h1", disk=10), team.reserve_disk()
    with ThreadPoolExecutor(6) as pool:
        responses = list(pool.map(lambda _: team.post_volume(10, near=server), range(6)))
    assert sorted(each.status_code for each in responses) == [202] * 3 + [409] * 3
    assert "the host has 0 GiB to spare" in team.post_volume(1, near=server).text
    assert not team.shown(reservation)["at_risk"]
    team.audit()


def test_a_snapshot_leaves_the_disk_of_a_reservation(team):
    volume = team.volume(30, near=team.on("h1"))
    team.reserve_disk()
    refused = team.send("POST", f"{team.cloud.url}/volume/v3/snapshots", {"snapshot": {"volume_id": volume.id}})
    assert RESERVED in refused.text


def test_a_volume_with_data_goes_to_a_host_that_can_spare_the_space(team):
    team.reserve_disk()
    assert Volume.create(team.cloud, size=50, imageRef=team.image).host == "h2"


def test_a_volume_leaves_the_disk_that_a_waiting_request_needs(team):
    holder = team.on("h1", gpus(1))
    waiting = team.join(team.flavor(gpus(1) | WAIT, disk=60))
    assert "promised to requests in the queue" in team.post_volume(50, near=holder).text
    team.remove(holder)
    team.active(waiting)


def test_a_waiting_create_holds_the_quota_of_its_volumes(team):
    holder, flavor = team.on("h1", gpus(1)), team.flavor(gpus(1) | WAIT)
    volumes = {"block_device_mapping_v2": [new("blank", volume_size=5, boot_index=-1)]}
    team.limit(gigabytes=8)
    waiting = team.join(flavor, **volumes)
    assert team.used()["gigabytes"] == 5
    assert "gigabytes" in team.post_volume(4, user="ana").text
    assert "gigabytes" in team.create(flavor, **volumes).text

    team.limit(gigabytes=1)
    team.remove(holder)
    team.active(waiting)
    assert team.used()["gigabytes"] == 5


# --- a reservation for one server ---


def test_a_reservation_follows_the_flavor_of_its_server(team):
    server, larger = team.released(gpus(1)), team.flavor(gpus(1) | RELEASE, ram=4096)
    reservation = team.reserve(None, "admin", server=server)
    team.change_flavor(server, larger).raise_for_status()
    assert team.shown(reservation, "admin")["flavor"]["id"] == larger
    team.act(server, "os-start")
    team.active(server)
    assert team.servers_in(reservation) == {server}


def test_a_flavor_that_the_reservation_cannot_follow_is_refused(team):
    server, other_model = team.released(gpus(1)), team.flavor({"pci_passthrough:alias": "VF:2"})
    reservation = team.reserve(None, "admin", server=server, name="tonight")
    holder = team.on("h1", {"pci_passthrough:alias": "VF:1"})
    assert "no host would have room for reservation tonight" in team.change_flavor(server, other_model).text

    team.remove(holder)
    team.change_flavor(server, other_model).raise_for_status()
    team.run(team.flavor(gpus(1)), "bo")
    assert not team.shown(reservation, "admin")["at_risk"]


def test_a_server_starts_before_its_own_reservation_on_the_reserved_card(team):
    server = team.released(gpus(1))
    reservation = team.reserve(None, "admin", server=server, start=in_hours(1))
    team.act(server, "os-start")
    team.active(server)
    assert not team.shown(reservation, "admin")["at_risk"]
    team.act(server, "os-stop")
    team.wait_released(server)
    assert RESERVED in team.refusal(team.flavor(gpus(1)), "bo")


# --- the exchange of cards after a failed start ---


@pytest.mark.parametrize(
    "kind", ["pci", pytest.param("accelerator", marks=pytest.mark.slow), pytest.param("vgpu", marks=pytest.mark.slow)]
)
def test_a_failed_start_takes_no_card_that_a_reservation_needs(tmp_path, kind):
    content = spare_cards(h1=failing(card(kind)))
    with running(tmp_path, content, reservation_settings(tmp_path)) as cloud:
        team = ReservationClient(cloud)
        post(cloud, "/accelerator/v2/device_profiles", [{"name": "gpu", "groups": [{"resources:PGPU": "1"}]}])
        team.set_service("h2", status="disabled")
        flavor, places = team.flavor(KINDS[kind]), 7 if kind == "vgpu" else 3
        reservation = team.reserve(flavor, count=places, start=in_hours(1))
        assert team.boot(flavor, "bo")["status"] == "ERROR"
        assert not team.shown(reservation)["at_risk"]
        team.cancel(reservation)
        team.run(flavor, "bo")
