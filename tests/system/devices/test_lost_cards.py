"""A lost card does not hold a host, whichever kind of device it provided, and everyone reads the truth about it."""

from collections import Counter

import pytest

from jetbridge.config.fleet import load_fleet
from jetbridge.db import inventory
from jetbridge.db.clock import utcnow
from jetbridge.virt.simulated import open_fleet_host
from tests.system.support.cloud import T4, fleet, gpu, host
from tests.system.support.moves import V100, Guest, check_agreement, prepare
from tests.system.support.notices import Notices
from tests.system.support.queues import MODELS, RELEASE, WAIT
from tests.system.support.restores import forgotten
from tests.system.support.teams import with_users

CARDS = {
    "alias": {},
    "placement": {},
    "vgpu": {"product_id": "1db6", "driver": "nvidia", "mdev_types": {"nvidia-222": {"available": 1}}},
    "accelerator": V100,
}
CHIPSET = {"address": "0000:00:1f.3", "vendor_id": "8086", "product_id": "a1f0"}
HALF = {"ram": 131072}
"""Two of these exceed the host's memory by what it reserves."""
LOST, FAULT = "unavailable.lost_card", "fault.card_lost"

in_every_model = pytest.mark.parametrize(
    "site", ["alias", *(pytest.param(each, marks=pytest.mark.slow) for each in list(CARDS)[1:])], indirect=True
)


class Site(Notices):
    """One host, whose cards are given by their bus."""

    def __init__(self, launch, folder, model):
        self.model, self.resumes = model, True
        super().__init__(launch(self.hardware(1), with_users(folder)))
        prepare(self.cloud)

    def hardware(self, *buses, **card):
        in_placement = self.model == "placement"
        return fleet(
            host("h1", [*(gpu(bus, **CARDS[self.model] | card) for bus in buses), CHIPSET]),
            DEFAULT={"resume_guests_state_on_host_boot": self.resumes},
            pci={"device_spec": [T4], "report_in_placement": in_placement},
            filter_scheduler={"pci_in_placement": in_placement},
            devices={"enabled_mdev_types": ["nvidia-222"]},
            accelerator={"device_spec": [{**V100, "type": "GPU"}]},
        )

    def guest(self, specs=RELEASE):
        self.gpu_flavor = self.flavor(MODELS[self.model] | specs, **HALF)
        guest = Guest(self.cloud, self.run(self.gpu_flavor))
        guest.write("data")
        return guest

    def power_cycle(self, *buses, **card):
        self.cloud.stop()
        open_fleet_host(load_fleet(self.cloud.fleet_file).hosts[0], self.cloud.state / "sim")[0].reboot_host()
        self.cloud.write_fleet(self.hardware(*buses, **card))
        self.cloud.start()
        self.cloud.client.auth = ("admin", "secret")
        self.cloud.wait_hosts_reported()

    def change(self, *buses, **card):
        self.cloud.reload(self.hardware(*buses, **card))
        self.cloud.update_resources("h1")

    def view(self, guest):
        return self.ok("GET", f"/jetbridge/v1/servers/{guest.id}", user="ana")["server"]

    def who(self):
        return [each["state"] for each in self.ok("GET", "/jetbridge/v1/holders")["holders"]]

    def audit(self):
        self.cloud.update_resources("h1")  # it removes the record of a vGPU that was given back
        check_agreement(self.cloud)

    def told_admins(self):
        return [each["sentence"]["text"] for each in self.notices("admin") if each["kind"] == "card_lost"]


@pytest.fixture
def site(launch, tmp_path, request):
    return Site(launch, tmp_path, getattr(request, "param", "alias"))


@in_every_model
@pytest.mark.all_in_one
def test_a_server_that_ran_at_the_shutdown_runs_on_its_card_at_the_new_address(site):
    guest = site.guest()
    site.power_cycle(2)
    assert (guest.wait_stable(), guest.read()) == ("ACTIVE", "data"), guest.message
    assert (site.who(), site.view(guest)["sentence"]) == (["held"], None)
    assert site.codes() == ["changed.lost_card", "started.host"]
    [told] = site.told_admins()
    assert "0000:01:00.0" in told
    assert "equal card has appeared at 0000:02:00.0" in told
    assert site.codes(current=True) == ["started.host"]
    site.audit()
    site.check_faults()
    assert site.codes("admin", current=True) == []


@pytest.mark.slow
@in_every_model
def test_a_server_without_an_equal_card_gives_everything_back_and_says_why(site):
    guest = site.guest()
    site.power_cycle()
    assert guest.wait_stable() == "SHUTOFF"
    view = site.view(guest)
    assert (view["footprint"], view["sentence"]["code"], site.who()) == ("disks_only", "failed.lost_card", [])
    assert site.codes() == ["changed.lost_card", "failed.lost_card"]
    assert len(site.told_admins()) == 1
    assert "memory" not in site.capacity(site.gpu_flavor)["reason"]
    site.run(site.flavor({}, **HALF), "bo")


@pytest.mark.slow
@in_every_model
def test_a_server_that_is_not_resumed_gives_way_to_a_waiter(site):
    site.resumes = False
    guest = site.guest(RELEASE | WAIT)
    waiter = site.join(site.gpu_flavor, "bo")
    site.power_cycle(2)
    site.cloud.update_resources("h1")
    site.active(waiter)
    site.wait_for_notice("stopped.lost_card")  # the waiter can start before the release has ended
    assert site.view(guest)["sentence"]["code"] == "stopped.lost_card"
    site.remove(waiter)
    assert (guest.do("os-start"), guest.read()) == ("ACTIVE", "data")
    site.audit()


@in_every_model
@pytest.mark.all_in_one
def test_a_guest_whose_card_falls_off_the_bus_runs_on_and_everyone_is_told(site, capsys):
    guest = site.guest()
    for _ in range(2):
        site.change(1, off_bus=True)
    sentence = site.view(guest)["sentence"]
    assert (guest.wait_stable(), sentence["code"], sentence["command"]) == ("ACTIVE", LOST, "jetbridge stop s")
    assert (site.who(), site.codes(), site.codes(current=True)) == (["lost"], [LOST], [LOST])
    assert "out of service" in site.capacity(site.gpu_flavor)["reason"]
    [told] = site.told_admins()
    assert "Power-cycle the host" in told
    assert site.command_line("list", user="ana") == 0
    assert "lost GPU" in capsys.readouterr().out
    with site.cloud.service.database.read() as conn:
        [counted] = inventory.by_host(conn, utcnow(), 60)
    assert {group.state for group in +Counter(counted.devices)} == {"faulty"}

    site.change(1)
    assert (site.view(guest)["sentence"], site.who(), site.codes(current=True)) == (None, ["held"], [])


@pytest.mark.slow
@in_every_model
@pytest.mark.parametrize("kind", ["SOFT", "HARD"])
@pytest.mark.all_in_one
def test_a_reboot_exchanges_a_card_that_has_fallen_off_the_bus(site, kind):
    guest = site.guest()
    content = site.hardware(1, 2)
    content["hosts"][0]["devices"][0]["off_bus"] = True
    site.cloud.reload(content)
    assert (guest.do("reboot", {"type": kind}), guest.read()) == ("ACTIVE", "data")
    assert (site.view(guest)["sentence"], site.who()) == (None, ["held"])
    assert "changed.lost_card" in set(site.codes()) - set(site.codes(current=True))
    site.check_faults()
    assert site.codes("admin", current=True) == [FAULT]  # the host still lacks its card
    site.audit()


@pytest.mark.slow
@in_every_model
def test_a_server_that_keeps_its_devices_gets_advice_that_works(site):
    guest = site.guest({})
    site.power_cycle(2)
    guest.wait_stable()
    site.cloud.update_resources("h1")
    assert site.who() == ["free", "lost"]
    assert [each["sentence"]["command"] for each in site.notices()] == [None, "jetbridge stop s"]
    assert site.view(guest)["sentence"]["command"] == "jetbridge stop s"
    assert site.command_line("stop", "s", user="ana") == site.command_line("start", "s", user="ana") == 0
    assert (guest.wait_stable(), guest.read()) == ("ACTIVE", "data")
    site.audit()


@pytest.mark.slow
@in_every_model
def test_a_card_of_another_model_at_the_address_is_not_the_servers(site):
    guest = site.guest()
    site.power_cycle(1, product_id="2204", mdev_types={})
    assert (guest.wait_stable(), site.view(guest)["footprint"]) == ("SHUTOFF", "disks_only")
    assert (len(site.told_admins()), site.ok("GET", "/jetbridge/v1/device-health")["devices"]) == (1, [])


@pytest.mark.slow
@in_every_model
def test_admins_are_told_once_of_a_free_card_that_is_gone(site):
    for buses in (1, 2), (2,), (2, 3):
        site.change(*buses)
    [told] = site.told_admins()
    assert "0000:01:00.0" in told
    assert "appeared" not in told


@pytest.mark.slow
@in_every_model
@pytest.mark.parametrize("loss", ["missing", "off the bus"])
@pytest.mark.all_in_one
def test_the_admins_notice_ends_when_the_card_has_returned(site, loss):
    for _ in range(2):  # a card that flaps is one fault
        site.change(1)
        site.change(*([] if loss == "missing" else [1]), off_bus=True)
    site.check_faults()
    assert site.codes("admin", current=True) == [FAULT]
    site.change(1)
    site.check_faults()
    assert site.codes("admin", current=True) == []
    site.pass_time(minutes=30)
    site.change()
    assert site.codes("admin") == [FAULT, "resolved.card_lost", FAULT]


@pytest.mark.slow
@pytest.mark.all_in_one
def test_a_card_that_was_removed_for_good_is_never_called_resolved(site):
    site.change()
    site.pass_time(days=3, minutes=1)
    site.pass_time(minutes=31)
    assert (site.codes("admin"), site.codes("admin", current=True)) == ([FAULT], [])
    assert site.cloud.sql("SELECT id FROM notices WHERE ended_at IS NULL") == []


@pytest.mark.slow
def test_a_card_that_is_only_taken_out_of_the_configuration_is_not_lost(site):
    guest = site.guest()
    content = site.hardware(1)
    content["hosts"][0]["config"] = {"pci": {"device_spec": [{"vendor_id": "15b3"}]}}
    site.cloud.reload(content)
    site.cloud.update_resources("h1")
    assert (site.view(guest)["sentence"], site.told_admins(), site.codes()) == (None, [], [])


@in_every_model
@pytest.mark.parametrize("size", [HALF, pytest.param({}, marks=pytest.mark.slow)], ids=["large", "small"])
def test_a_refusal_names_the_lost_card_and_neither_memory_nor_its_server(site, capsys, size):
    guest = site.guest()
    site.change()
    refused = Guest(site.cloud, site.request(site.flavor(MODELS[site.model], **size), "ana"))
    assert refused.wait_stable() == "ERROR"
    capsys.readouterr()
    assert site.command_line("explain", refused.id, user="admin") == 0
    for text in (site.fault(refused.id), " ".join(capsys.readouterr().out.split())):
        assert "is missing or does not respond" in text
        assert [each for each in ("memory", "is using", "allocated") if each in text] == []
    assert "administrator" not in str(site.view(guest)["guest_warnings"])  # a stop is enough


@pytest.mark.slow
@in_every_model
def test_a_card_that_has_moved_under_its_server_counts_once_for_the_flavors(site):
    site.guest()
    site.change(2)
    assert site.ok("GET", "/jetbridge/v1/status")["flavor_problems"] == []


@pytest.mark.slow
@in_every_model
@pytest.mark.parametrize("loss", ["missing", "off the bus"])
@pytest.mark.parametrize("change", ["created", "started"])
def test_an_adoption_leaves_a_guest_running_that_has_lost_its_card(site, capsys, change, loss):
    if change == "started":
        guest = site.guest()
        site.act(guest.id, "os-stop")
        guest.wait_stable()
    with forgotten(site.cloud):
        if change == "started":
            guest.do("os-start")
        else:
            guest = site.guest()
    site.cloud.client.auth = ("admin", "secret")
    site.change(*([] if loss == "missing" else [1]), off_bus=True)
    capsys.readouterr()
    assert site.command_line("adopt", "--dry-run", user="admin") == 0
    assert "will not be adopted. The guest keeps running, because its card" in " ".join(capsys.readouterr().err.split())
    assert site.command_line("adopt", "--yes", user="admin") == 1
    assert guest.running_on == ["h1"]
    if change == "started":
        assert "changed.card_in_restore" in site.codes(current=True)
    else:
        assert site.command_line("disks", "recover", "--all", "--yes", user="admin") == 1
        assert guest.running_on == ["h1"]

    site.power_cycle(1)
    site.cloud.update_resources("h1")
    assert site.command_line("adopt", "--yes", user="admin") == 0
    assert (guest.do("os-start"), guest.read()) == ("ACTIVE", "data")
    assert "changed.card_in_restore" not in site.codes(current=True)
