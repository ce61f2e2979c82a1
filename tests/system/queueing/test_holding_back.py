"""On default settings, the queue holds back only what could delay someone, and the sentence names the rule that decided."""

import pytest

from tests import plug_in_page
from tests.plain_words import jargon
from tests.system.support.cloud import T4, T4_ALIAS, fleet, gpu, host, running
from tests.system.support.moves import V100
from tests.system.support.notices import Notices
from tests.system.support.queues import RELEASE, WAIT, gpus
from tests.system.support.teams import with_users

pytestmark = pytest.mark.all_in_one

A100 = {"vendor_id": "10de", "product_id": "20b0"}
VGPU_CARD = gpu(8, product_id="1db6", driver="nvidia", mdev_types={"nvidia-222": {"available": 4}})
QUEUE = {"wait": "2h"}


def two_models(**filters):
    pci = {"device_spec": [T4, A100], "alias": [T4_ALIAS, {"name": "A100", **A100, "device_type": "type-PCI"}]}
    return fleet(host("h1", [gpu(1), gpu(2, **A100)]), pci=pci, filter_scheduler=filters)


def every_model():
    return fleet(
        host("h1", [gpu(1), gpu(2), gpu(3, **V100), VGPU_CARD]),
        filter_scheduler={
            "enabled_filters": "ComputeFilter,PciPassthroughFilter,NumInstancesFilter",
            "max_instances_per_host": 4,
        },
        devices={"enabled_mdev_types": ["nvidia-222"]},
        accelerator={"device_spec": [{**V100, "type": "GPU"}]},
    )


class Site(Notices):
    def generated(self):
        """Return the IDs of the generated flavors by name."""
        self.ok("POST", "/jetbridge/v1/flavor-proposals")
        return {each["name"]: each["id"] for each in self.ok("GET", "/flavors")["flavors"]}

    def sentence(self, server, user="ana"):
        return plain(self.ok("GET", f"/jetbridge/v1/servers/{server}", user=user)["server"]["sentence"])

    def refused(self, flavor, **more):
        """Return the sentence of a create that fails at once."""
        server = self.boot(flavor, **more)
        assert server["status"] == "ERROR"
        return self.sentence(server["id"])


def plain(sentence):
    assert not jargon(sentence["text"])
    return sentence


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("holding-back")
    with running(folder, every_model(), with_users(folder)) as cloud:
        site = Site(cloud)
        site.ok("POST", "/accelerator/v2/device_profiles", [{"name": "gpu", "groups": [{"resources:PGPU": "1"}]}])
        yield site


@pytest.fixture
def site(shared):
    yield shared
    for server in shared.listed():
        shared.remove(server)
    shared.delete_all()


@pytest.mark.slow
def test_a_waiting_request_leaves_another_model_and_the_fetching_of_results_alone(launch, tmp_path):
    site = Site(launch(two_models(), with_users(tmp_path)))
    flavors = site.generated()
    results = site.run(flavors["gpu.A100"], "ana")
    site.act(results, "os-stop")
    site.cloud.wait(results, "SHUTOFF")
    holder = site.run(flavors["gpu.A100"], "ali")
    waiting = [site.join(flavors["gpu.A100"], "bo", hints=QUEUE) for _ in range(3)]
    site.active(site.request(flavors["gpu.GPU"], "ana", hints=QUEUE))
    site.act(results, "jetbridge:startWithoutGpus")
    site.cloud.wait(results, "ACTIVE")
    site.check_faults()
    assert site.codes("admin") == []
    site.remove(holder)
    site.active(waiting[0])


@pytest.mark.slow
@pytest.mark.parametrize("specs", [{"resources:VGPU": "1"}, {"accel:device_profile": "gpu"}, {}], ids=str)
def test_every_device_model_passes_a_request_that_it_cannot_delay(site, specs):
    site.run(site.flavor(gpus(2), ram=100 * 1024), "bo")
    site.join(site.flavor(gpus(2) | WAIT, ram=100 * 1024), "ali")
    site.run(site.flavor(specs, ram=100 * 1024))


@pytest.mark.slow
def test_kept_gpus_are_told_to_those_who_wait_and_to_the_admins(site):
    one = site.flavor(gpus(1) | WAIT)
    holder = site.run(one, "bo", name="forgotten")
    large = site.join(site.flavor(gpus(2) | WAIT), "ali", name="large")
    small = site.join(one, "ali")
    assert (
        "fewer than 2 of the Tesla T4 are free, and no end is known. What becomes free is kept for this server."
        in site.sentence(large)["text"]
    )
    assert "kept free for a request ahead in the queue" in site.sentence(small)["text"]
    assert "forgotten" not in str(site.listed("ana")) + str(site.sentence(small))
    site.check_faults()
    [notice] = site.notices("admin", current=True)
    assert notice["title"] == "Host h1 keeps free devices idle for the queue"
    assert f"a server without a time limit: forgotten ({holder})" in notice["sentence"]["text"]
    assert site.notices("ana", project=True) == []
    site.remove(holder)
    site.active(large)
    site.check_faults()
    assert site.cloud.sql("SELECT what FROM spans WHERE what LIKE '%forecast%'") == []
    assert site.notices("admin", current=True) == []


@pytest.mark.slow
def test_the_admins_notice_follows_the_servers_that_are_in_the_way(launch, tmp_path):
    site = Site(launch(fleet(host("h1", [gpu(number) for number in range(1, 6)])), with_users(tmp_path)))
    one, five = site.flavor(gpus(1)), site.flavor(gpus(5) | WAIT)
    first = site.run(site.flavor(gpus(2)), "bo", name="first")
    second, third = site.run(one, "ana", name="second"), site.run(one, "ana", name="third")
    large = site.join(five, "ali")

    def told():
        site.pass_time(minutes=2)
        [notice] = site.notices("admin", current=True)
        return notice["sentence"]["text"], len(site.notices("admin"))

    text, count = told()
    assert f"first ({first}) of user bo" in text
    assert second in text
    assert third in text
    assert count == 1
    site.remove(third)
    text, count = told()
    assert second in text
    assert third not in text
    assert count == 1
    site.remove(first)
    text, count = told()
    assert first not in text
    assert f"a server without a time limit: second ({second})" in text
    assert count == 2
    site.remove(large)
    another = site.join(five, "bo")
    text, count = told()
    assert large not in text
    assert f"--cancel {another}" in text
    assert count == 3


@pytest.mark.slow
def test_a_request_that_lacks_memory_is_not_passed_by_servers_without_gpus(site):
    half = site.flavor({}, ram=100 * 1024)
    holder = site.run(half, "bo")
    large = site.join(site.flavor(gpus(1) | WAIT, ram=200 * 1024))  # a colleague with less use could go first
    assert site.refused(half)["code"] == "busy.kept"
    site.remove(holder)
    site.active(large)


@pytest.mark.slow
def test_the_limit_of_servers_is_not_blamed_on_memory(site):
    small = site.flavor({})
    for _ in range(4):
        site.run(small, "bo")
    assert site.refused(site.flavor(gpus(1)))["code"] == "busy.server_limit"


@pytest.mark.slow
def test_a_disk_that_stopped_servers_fill_is_not_blamed_on_memory(site):
    flavor = site.flavor(gpus(1) | RELEASE, disk=600)
    stopped = site.run(flavor, "bo")
    site.act(stopped, "os-stop")
    site.cloud.wait(stopped, "SHUTOFF")
    said = "Tesla T4 is free, but its host has too little free disk space. Stopping a server frees none."
    assert said in site.refused(flavor)["text"]
    waiting = site.join(flavor, hints=QUEUE)
    assert said in site.sentence(waiting)["text"]
    site.remove(stopped)
    site.active(waiting)


def test_an_anti_affinity_group_is_named(site):
    body = {"server_group": {"name": "replicas", "policy": "anti-affinity"}}
    hints, small = {"group": site.ok("POST", "/os-server-groups", body, "ana")["server_group"]["id"]}, site.flavor({})
    site.run(small, hints=hints)
    text = site.refused(small, hints=hints)["text"]
    assert text.startswith("The group replicas keeps its servers on separate hosts")
    assert "flavor" not in text


@pytest.mark.parametrize(
    ("specs", "code"),
    [
        ({"resources1:VGPU": "1", "resources2:VGPU": "1", "group_policy": "isolate"}, "never.too_few_cards"),
        ({"resources:CUSTOM_MISSPELT": "1"}, "never.other"),
    ],
)
def test_a_request_that_no_empty_host_could_take_does_not_wait(site, specs, code):
    assert site.refused(site.flavor(specs | WAIT))["code"] == code
    assert site.listed() == {}


@pytest.mark.slow
def test_a_vgpu_request_does_not_wait_where_no_host_has_vgpus_but_does_for_a_disabled_host(launch, tmp_path):
    site = Site(launch(two_models(), with_users(tmp_path)))
    assert site.refused(site.flavor({"resources:VGPU": "1"} | WAIT))["code"] == "never.no_gpu"
    site.set_service("h1", status="disabled")
    site.join(site.flavor(gpus(1) | WAIT))


@pytest.mark.slow
def test_a_plug_ins_rule_is_named_and_nothing_else_is_claimed(launch, tmp_path, monkeypatch):
    package = tmp_path / "power-1.dist-info"
    package.mkdir()
    (package / "METADATA").write_text("Metadata-Version: 2.1\nName: power\nVersion: 1\n")
    (package / "entry_points.txt").write_text("[jetbridge.filters]\nPowerCapFilter = power_cap:PowerCapFilter\n")
    (tmp_path / "power_cap.py").write_text(plug_in_page.EXAMPLE)
    monkeypatch.syspath_prepend(tmp_path)
    filters = "ComputeFilter,PciPassthroughFilter,PowerCapFilter"
    site = Site(launch(two_models(enabled_filters=filters), with_users(tmp_path)))
    never = site.refused(site.flavor(gpus(1) | WAIT, vcpus=16))
    assert never["text"].startswith("The rule power.cap does not allow the server on any host")
    site.run(site.flavor({}))
    assert site.refused(site.flavor(gpus(1)))["text"].startswith("The rule power.cap does not allow the server now.")
