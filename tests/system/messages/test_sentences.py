"""Every refusal, wait and stop that a member meets begins with one plain sentence."""

import threading
from datetime import timedelta

import pytest
import sqlalchemy as sa

from jetbridge.db.clock import utcnow
from jetbridge.model.time_limit import MAX_KEY
from tests.plain_words import jargon
from tests.system.support.bad_cards import failing
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.queues import MODELS, PREEMPTIBLE, RELEASE, Queue, gpus, limit, one_gpu_per_model
from tests.system.support.reservations import ReservationClient, in_hours, parse_time, reservation_settings
from tests.system.support.turns import ONE_MACHINE, Machine

pytestmark = pytest.mark.all_in_one


class Reader(Machine, ReservationClient):
    """Reads sentences as a member, and checks the words of each."""

    def about(self, server, user="ana"):
        shown = self.ok("GET", f"/jetbridge/v1/servers/{server}", user=user)["server"]["sentence"]
        [listed] = [
            each for each in self.ok("GET", "/jetbridge/v1/servers", user=user)["servers"] if each["id"] == server
        ]
        assert (listed["sentence"] or {}).get("code") == (shown or {}).get("code")
        return plain(shown)

    def dry_run(self, flavor, user="ana", **query):
        result = self.ok("GET", "/jetbridge/v1/dry-run", user=user, params={"flavor": flavor, **query})["dry_run"]
        plain(result["sentence"])
        return result

    def refused_action(self, server, action, argument=None, user="ana"):
        return of_refusal(self.ask(server, action, argument, user))

    def released(self, flavor, user="ana", **more):
        server = self.stop(self.run(flavor, user, **more), user)
        if "jetbridge:footprint" not in self.cloud.show(server):
            self.ask(server, "jetbridge:release", user=user).raise_for_status()
        return self.at_rest(server)

    def at_rest(self, server):
        unfinished = "SELECT 1 FROM builds WHERE instance_uuid = :uuid AND state NOT IN ('done', 'failed')"
        self.cloud.until(lambda: not self.cloud.sql(unfinished, uuid=server), "its operation has ended")
        return server

    def last_action(self, server):
        return self.ok("GET", f"/servers/{server}/os-instance-actions", user="ana")["instanceActions"][0]

    def follow(self, sentence):
        self.command(*sentence["command"].split()[1:], "--no-wait", "--yes")


def plain(sentence):
    assert not jargon(sentence["text"] if sentence else "")
    return sentence


def of_refusal(response):
    assert response.status_code >= 400, response.text
    [error] = response.json().values()
    return plain(error.get("jetbridge:sentence") or error["sentence"])


@pytest.fixture(scope="module")
def shared_reader(tmp_path_factory):
    folder = tmp_path_factory.mktemp("sentences")
    with running(folder, ONE_MACHINE, reservation_settings(folder)) as cloud:
        yield Reader(cloud)


@pytest.fixture
def machine(shared_reader, capsys):
    shared_reader.capsys = capsys
    yield shared_reader
    shared_reader.reset()
    shared_reader.clear()


def test_the_only_gpu_is_named_although_memory_ran_out_first(machine):
    machine.set_rules(time_limit="4h")
    machine.run(machine.generated, "bo", name="secret-project")
    result = machine.dry_run(machine.generated)
    sentence = result["sentence"]
    assert "memory" in str(result["findings"])
    assert sentence["parts"][0] == "The Tesla T4 is in use until about "
    assert abs(parse_time(sentence["parts"][1]["time"]) - utcnow() - timedelta(hours=4)) < timedelta(minutes=10)
    assert sentence["advice"] == "You can join the queue."
    assert result["max_wait_seconds"] > 0
    assert "secret" not in str(sentence)
    output = machine.command("explain", "--flavor", machine.generated, code=1)
    assert output.startswith("The Tesla T4 is in use until about ")
    assert " UTC" in output.splitlines()[0]


def test_the_dry_run_of_a_flavor_that_waits_says_so(machine):
    machine.set_rules(wait="2h")
    assert machine.dry_run(machine.generated)["sentence"] is None
    machine.run(machine.generated, "bo")
    result = machine.dry_run(machine.generated)
    assert result["waits"]
    assert (
        result["sentence"]["text"] == "The Tesla T4 is in use, and no end is known. The server will wait in the queue."
    )


def test_a_refused_start_leads_into_the_queue_and_out_of_it(machine):
    server = machine.released(machine.generated, name="train")
    assert machine.about(server) is None
    machine.run(machine.generated, "bo")
    sentence = machine.refused_action(server, "os-start")
    assert sentence["command"] == "jetbridge start train --queue 7d"
    assert machine.offers(server)["sentences"]["start"] == sentence
    machine.follow(sentence)
    entry = machine.wait_queued(server)
    expected = "The server is number 1 in the queue: the Tesla T4 is in use, and no end is known. It starts by itself."
    assert entry["sentence"]["text"] == expected
    assert machine.about(server)["text"] == expected
    assert machine.command("explain", "train").startswith(expected)
    busy = machine.refused_action(server, "shelve")
    assert (busy["code"], busy["command"]) == ("refused.waiting", "jetbridge queue --cancel train")
    machine.command("queue", "--cancel", "train")
    assert machine.about(machine.at_rest(server))["code"] == "queue.cancelled"


def test_a_command_shows_the_sentence_and_then_the_detail(machine):
    machine.released(machine.generated, name="train")
    machine.run(machine.generated, "bo")
    first, second = machine.command("start", "train", code=1).splitlines()[:2]
    assert first == (
        "error: The Tesla T4 is in use, and no end is known. You can join the queue: `jetbridge start train --queue 7d`"
    )
    assert second.startswith("detail: Cannot 'start' instance ")


def test_a_stopped_server_of_the_same_project_is_offered_for_release(machine):
    flavor = machine.flavor(gpus(1))
    server = machine.released(flavor)
    holder = machine.stop(machine.run(flavor, "ali", name="old"), "ali")
    sentence = machine.refused_action(server, "os-start")
    assert sentence["command"] == "jetbridge stop old"
    assert "Your project" not in machine.ask(server, "os-start", user="admin").text
    machine.follow(sentence)
    machine.at_rest(holder)
    machine.ask(server, "os-start").raise_for_status()
    machine.running(server)


def test_a_refused_create_is_to_be_deleted_first(machine):
    holder = machine.run(machine.generated, "bo")
    server = machine.boot(machine.generated, name="train")["id"]
    sentence = machine.about(server)
    assert sentence["text"] == (
        "The Tesla T4 is in use, and no end is known."
        " This server cannot be used: delete it, and then launch a new one that joins the queue."
    )
    assert sentence["command"] == "jetbridge delete train"
    assert machine.refused_action(server, "os-start")["remedy"] == "delete"
    assert "note: train: The Tesla T4 is in use" in machine.command("servers")
    machine.remove(holder)
    sentence = machine.about(server)
    assert (sentence["code"], sentence["remedy"]) == ("failed.no_room", "recreate")


def test_an_expired_wait_is_told_beforehand_and_afterwards(machine):
    server = machine.released(machine.generated)
    machine.run(machine.flavor(gpus(1) | limit("4h")), "bo")
    too_long = machine.refused_action(server, "jetbridge:start", {"wait": "30d"})
    assert too_long["text"] == "A request of this flavor can wait for at most 7d. Ask for a shorter time."
    machine.ask(server, "jetbridge:start", {"wait": "10m"}).raise_for_status()
    machine.wait_queued(server)
    assert ", but it waits only until " in machine.about(server)["text"]
    assert machine.about(server)["advice"] is None
    machine.cloud.advance(minutes=11)
    sentence = machine.about(machine.at_rest(server))
    assert (sentence["code"], sentence["remedy"]) == ("queue.expired", "start")


@pytest.mark.parametrize(
    ("specs", "size", "said"),
    [
        (gpus(2), {}, "The server needs 2 of the Tesla T4, and no host for it has more than 1."),
        (gpus(1), {"ram": 2**20}, "No host with the Tesla T4 has enough memory, CPUs and disk space for this flavor."),
        ({}, {"vcpus": 64}, "No host has enough memory, CPUs and disk space for this flavor."),
        ({"resources:VGPU": "1"}, {}, "No vGPU is offered here."),
    ],
)
def test_a_request_that_never_fits_is_not_sent_to_the_queue(machine, specs, size, said):
    flavor = machine.flavor(specs, **size)
    result = machine.dry_run(flavor)
    assert result["sentence"]["text"] == f"{said} Choose another flavor, or ask an administrator."
    assert result["max_wait_seconds"] == 0
    assert machine.about(machine.boot(flavor)["id"])["advice"].endswith("with another flavor.")


def test_a_free_gpu_on_a_full_host_is_not_called_busy(machine):
    machine.run(machine.flavor({}, ram=48 * 1024), "bo")
    assert machine.dry_run(machine.generated)["sentence"]["text"].startswith("The Tesla T4 is free, but the memory")


def test_a_start_without_gpus_is_judged_in_its_smallest_size(machine):
    server = machine.released(machine.generated)
    machine.set_service("h1", status="disabled")
    sentence = machine.refused_action(server, "jetbridge:startWithoutGpus")
    machine.set_service("h1", status="enabled")
    assert sentence["parts"] == ["The host that the server needs is closed for maintenance."]


def test_a_refused_extension_says_how_much_is_possible(machine):
    server = machine.run(machine.flavor(gpus(1) | limit("1h") | {MAX_KEY: "3h"}))
    response = machine.send("POST", f"/jetbridge/v1/servers/{server}/deadline", {"extend": "5h"}, "ana")
    assert of_refusal(response)["text"] == "The time limit can be extended by at most 2h. Ask an administrator."


def test_only_some_of_several_servers_fit(machine):
    assert machine.dry_run(machine.generated, count=3)["sentence"]["parts"] == [
        "Only 1 of the 3 servers would fit now."
    ]


def test_a_reserved_gpu_is_reserved_until_the_reservation_ends(machine):
    machine.reserve(machine.generated, "bo", start=in_hours(1), name="secret")
    sentence = machine.dry_run(machine.generated)["sentence"]
    assert sentence["parts"][0] == "The Tesla T4 is reserved until about "
    assert "secret" not in str(sentence)
    refused = of_refusal(machine.post_reservation(machine.generated, start=in_hours(1)))
    assert refused["parts"][0] == "These servers cannot be reserved for that time, but they can from "


def test_a_card_or_host_that_is_out_of_service_is_not_called_busy(machine):
    server = machine.released(machine.generated)
    machine.set_device("h1", 1, "disable")
    card = machine.dry_run(machine.generated)["sentence"]
    machine.set_device("h1", 1, "enable")
    machine.set_service("h1", status="disabled")
    drained = machine.dry_run(machine.generated)["sentence"]
    machine.set_service("h1", status="enabled", forced_down=True)
    down = machine.dry_run(machine.generated)["sentence"]
    own = machine.about(server), machine.refused_action(server, "os-start")
    machine.set_service("h1", forced_down=False)
    assert card["parts"] == ["The Tesla T4 is out of service, until an administrator returns it."]
    assert drained["parts"] == ["The host with the Tesla T4 is closed for maintenance."]
    assert down["parts"] == ["The host with the Tesla T4 is down."]
    assert [each["text"] for each in own] == ["The server's host is down. Ask an administrator."] * 2


def test_a_quota_names_the_model(machine):
    machine.limit(CUSTOM_PCI_10DE_1EB8=1, instances=1)
    machine.run(machine.generated)
    sentence = of_refusal(machine.create(machine.generated))
    assert sentence["parts"] == [
        "The project's quota for Tesla T4 is 1, with 1 in use, and this needs 1 more."
        " A request cannot wait for quota, and taking turns by fair share needs no quota."
    ]
    result = machine.dry_run(machine.generated)
    assert (result["sentence"], result["max_wait_seconds"]) == (sentence, 0)


def test_admission_advises_only_what_the_caller_may_do(machine):
    server = machine.run(machine.generated, name="train")
    assert machine.refused_action(server, "os-start")["text"] == "The server is already running."
    assert machine.refused_action(server, "jetbridge:release")["command"] == "jetbridge stop train"
    assert machine.refused_action(server, "os-resetState", {"state": "error"})["code"] == "refused.policy"
    machine.ask(server, "lock").raise_for_status()
    assert machine.refused_action(server, "os-stop")["text"] == "The server is locked. You can unlock it."
    machine.ask(server, "lock", user="admin").raise_for_status()
    locked = machine.refused_action(server, "os-stop")
    assert locked["text"] == "An administrator has locked the server. Ask an administrator."
    machine.stop(server, "admin")
    assert (machine.about(server)["code"], machine.about(server)["advice"]) == ("stopped.admin", None)
    assert machine.about(server, "admin")["remedy"] == "start"
    for sentence in machine.offers(server)["sentences"].values():
        plain(sentence)


@pytest.mark.parametrize(("specs", "status"), [(RELEASE, "SHUTOFF"), ({}, "SHELVED_OFFLOADED")])
def test_a_time_limit_is_the_cause_of_its_stop_until_the_server_runs_again(machine, specs, status):
    server = machine.run(machine.flavor(gpus(1) | limit("1h") | specs), name="train")
    machine.cloud.advance(minutes=61)
    machine.cloud.wait(server, status)
    sentence = machine.about(machine.at_rest(server))
    assert sentence["parts"][2] == ", because its time limit was reached."
    assert sentence["command"] == "jetbridge start train"
    action = machine.last_action(server)
    assert action["jetbridge:sentence"]["parts"] == sentence["parts"]
    assert "jetbridge:failed" not in action
    machine.follow(sentence)
    machine.running(server)
    assert machine.about(server) is None


def test_a_server_whose_release_has_failed_after_its_time_limit_is_not_told_to_start(launch, tmp_path):
    cloud = launch(ONE_MACHINE, reservation_settings(tmp_path))
    machine = Reader(cloud)
    server = machine.run(machine.flavor(gpus(1) | limit("1h") | RELEASE))
    broken = {"fail": {"define_domain": {"error": "libvirtd is restarting"}}}
    cloud.reload(fleet(host("h1", [gpu(1)], vcpus=16, memory_mb=65536, simulate=broken)))
    cloud.advance(minutes=61)
    cloud.wait(server, "SHUTOFF")
    assert machine.refused_action(machine.at_rest(server), "os-start")["code"] == "refused.turn_over"
    sentence = machine.about(server)
    assert (sentence["code"], sentence["command"]) == ("failed.host", None)


def test_a_preempted_server_says_why_it_waits(machine):
    server = machine.run(machine.flavor(gpus(1) | PREEMPTIBLE))
    machine.run(machine.flavor(gpus(1)), "bo")
    machine.wait_queued(server)
    assert machine.about(server)["text"].startswith("The server gave way to a request with priority, and is number 1 ")


def test_a_stop_by_a_colleague_or_by_the_guest_is_told_apart(machine):
    flavors = machine.flavor({}), machine.flavor(RELEASE), machine.flavor({})
    kept, released, by_colleague = (machine.run(flavor) for flavor in flavors)
    for server in (kept, released):
        machine.cloud.hypervisor("h1").guest_poweroff(machine.cloud.show(server)["OS-EXT-SRV-ATTR:instance_name"])
        machine.cloud.wait(server, "SHUTOFF")
    machine.stop(by_colleague, "ali")
    codes = [machine.about(machine.at_rest(server))["code"] for server in (kept, released, by_colleague)]
    assert codes == ["stopped.unasked", "stopped.guest", "stopped.colleague"]


@pytest.mark.slow
def test_a_list_costs_no_statement_for_each_server(machine):
    def statements():
        seen = []

        def note(conn, cursor, statement, *_):
            if threading.current_thread().name.startswith("AnyIO"):
                seen.append(statement)

        sa.event.listen(sa.Engine, "before_cursor_execute", note)
        machine.ok("GET", "/jetbridge/v1/servers", user="ana")
        sa.event.remove(sa.Engine, "before_cursor_execute", note)
        return len(seen)

    def add_servers():
        machine.at_rest(machine.stop(small.pop(), "admin"))
        machine.at_rest(machine.boot(machine.generated)["id"])
        machine.join(machine.generated, hints={"wait": "1h"})

    flavor = machine.flavor({})
    small = [machine.run(flavor) for _ in range(3)]
    machine.run(machine.generated, "bo")
    add_servers()
    add_servers()
    few = statements()
    add_servers()
    assert 0 < statements() <= few


@pytest.mark.slow
def test_a_failed_start_or_reboot_names_its_cause_and_ends_the_wait_of_a_client(launch, tmp_path):
    cloud = launch(ONE_MACHINE, reservation_settings(tmp_path))
    machine = Reader(cloud)
    released, stopped = machine.released(machine.generated), machine.stop(machine.run(machine.flavor({})))
    cloud.reload(fleet(host("h1", [gpu(1)], vcpus=16, memory_mb=65536, simulate=failing())))
    for server in (released, stopped):
        machine.ask(server, "os-start").raise_for_status()
        sentence = machine.about(machine.at_rest(server))
        assert sentence["parts"][::2] == ["The server could not be started at ", ", because of a fault on its host."]
        assert machine.last_action(server)["jetbridge:failed"]
        machine.ask(server, "reboot", {"type": "HARD"}).raise_for_status()
        assert machine.status(machine.at_rest(server)) == "ERROR"
        assert machine.about(server)["remedy"] == "reboot"
    assert cloud.show(released)["jetbridge:footprint"] == "disks_only"
    assert machine.used()["cores"] == cloud.show(stopped)["flavor"]["vcpus"]
    cloud.reload(ONE_MACHINE)
    machine.ask(released, "reboot", {"type": "HARD"}).raise_for_status()
    assert machine.status(machine.at_rest(released)) == "ACTIVE"
    machine.ask(stopped, "os-stop").raise_for_status()
    assert machine.status(machine.at_rest(stopped)) == "SHUTOFF"
    machine.audit()


@pytest.mark.parametrize("in_placement", [False, True])
def test_every_kind_of_gpu_is_named_by_its_model(launch, tmp_path, in_placement):
    machine = Queue(launch(one_gpu_per_model(in_placement=in_placement), reservation_settings(tmp_path)))
    machine.ok("POST", "/accelerator/v2/device_profiles", [{"name": "gpu", "groups": [{"resources:PGPU": "1"}]}])
    said = []
    for model in ("alias", "vgpu", "accelerator"):
        flavor = machine.flavor(MODELS[model])
        machine.run(flavor, "bo")
        result = machine.ok("GET", "/jetbridge/v1/dry-run", user="ana", params={"flavor": flavor})["dry_run"]
        said.append(plain(result["sentence"])["text"].partition(" is in use")[0])
    assert said[:2] == ["The Tesla T4", "The nvidia-222"]
    assert said[2].startswith(("The Tesla V100", "The 10de:"))  # the second without the system's pci.ids


def test_busy_gpus_on_several_hosts_give_the_earliest_end(launch, tmp_path):
    hosts = (host(name, [gpu(1)], vcpus=16, memory_mb=65536) for name in ("h1", "h2"))
    machine = Reader(launch(fleet(*hosts), reservation_settings(tmp_path)))
    for duration in ("8h", "2h"):
        machine.run(machine.flavor(gpus(1) | limit(duration), ram=50_000), "bo")
    said, until, _ = machine.dry_run(machine.generated)["sentence"]["parts"]
    assert said == "Every Tesla T4 is in use until about "
    assert parse_time(until["time"]) < utcnow() + timedelta(hours=3)
