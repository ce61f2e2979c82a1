"""A server shows its owner whether its GPUs work."""

import pytest

from jetbridge.cli.main import run
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.loads import BUSY, IDLE, REPORTS, Loads, state_line
from tests.system.support.moves import V100, Guest
from tests.system.support.queues import MODELS, gpus, one_gpu_per_model
from tests.system.support.teams import with_users

pytestmark = pytest.mark.all_in_one
READY, NO_DRIVER, UNMAPPED = "nvidia,ok", "-,ok", "-,unmapped"


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("gpu-state")
    with running(folder, fleet(host("h1", [gpu(1), gpu(2)])), with_users(folder)) as cloud:
        yield Loads(cloud)


@pytest.fixture
def loads(shared):
    yield shared
    shared.delete_all()


@pytest.fixture
def jetbridge(loads, monkeypatch, capsys):
    """Runs a command as a member."""
    for name, value in {"URL": loads.cloud.url, "USER": "ana", "PASSWORD": "secret"}.items():
        monkeypatch.setenv(f"JETBRIDGE_{name}", value)

    def output(*arguments):
        assert run(list(arguments)) == 0
        return capsys.readouterr()

    return output


def codes(loads, server, sent=None):
    """Return the code of each GPU, after a pass in which the guest has sent this."""
    if sent is not None:
        loads.live(1, {server: sent}, minutes=1)
    return [each["code"] for each in loads.shown(server)["gpu_state"]["gpus"]]


def test_a_member_follows_a_generated_flavors_gpu_from_unknown_to_ready(loads, jetbridge):
    proposed, _ = loads.ok("POST", "/jetbridge/v1/flavor-proposals")["flavors"]
    server = loads.run(loads.flavor(proposed["extra_specs"]), name="train")
    listed = jetbridge("servers")
    assert listed.out.rstrip().endswith("unknown")
    assert "jetbridge explain" in listed.err
    assert "a minute or two" in jetbridge("explain", "train").out

    assert codes(loads, server, state_line(NO_DRIVER)) == ["no-driver"]
    listed = jetbridge("servers")
    assert listed.out.rstrip().endswith("no driver")
    assert "server train: GPU: no driver. No driver runs the GPU. Install NVIDIA's driver" in listed.err

    assert codes(loads, server, state_line(READY) + IDLE) == ["ready"]
    assert jetbridge("servers").err == ""
    assert "T4 at 0000:05:00.0 in the guest: ready" in jetbridge("explain", "train").out

    guest = Guest(loads.cloud, server)
    guest.do("os-stop")
    assert loads.shown(server)["gpu_state"] is None  # it is released
    guest.do("os-start")
    assert codes(loads, server) == ["no-report"]


@pytest.mark.slow
def test_the_worst_gpu_gives_the_state_and_no_report_costs_a_card(loads, jetbridge):
    flavor = loads.flavor(gpus(2) | REPORTS)
    server = loads.run(flavor, name="big")
    devices = loads.ok("GET", "/jetbridge/v1/devices")
    for sent, state, expected in (
        ([READY, "nouveau,ok"], "no_driver", ["ready", "wrong-driver"]),
        ([READY, "nvidia,overheated"], "unknown", ["ready", "unknown-condition"]),
        (["nvidia,driver-failed", "nvidia,no-response"], "unusable", ["driver-failed", "no-response"]),
        ([READY], "unusable", ["ready", "missing"]),
        ([NO_DRIVER, UNMAPPED], "unusable", ["no-driver", "unmapped"]),
    ):
        assert codes(loads, server, state_line(*sent)) == expected
        assert loads.shown(server)["gpu_state"]["state"] == state
    assert "1 of 2 GPUs: unusable" in jetbridge("servers").err
    assert f"jetbridge upgrade-hardware {server} --firmware uefi" in jetbridge("explain", "big").out
    assert loads.ok("GET", "/jetbridge/v1/devices") == devices
    loads.remove(server)
    loads.run(flavor)


@pytest.mark.slow
def test_silence_and_a_stop_make_the_state_unknown(loads):
    server = loads.run(loads.flavor(gpus(1) | REPORTS))
    assert codes(loads, server, state_line(READY)) == ["ready"]
    loads.live(1, {})
    assert codes(loads, server) == ["no-report"]
    assert codes(loads, server, state_line(READY)) == ["ready"]
    Guest(loads.cloud, server).do("os-stop")
    assert codes(loads, server) == ["not-running"]


@pytest.mark.parametrize(("count", "expected"), [(1, ["ready"]), (2, ["old-reporter"] * 2)])
def test_an_earlier_reporters_load_counts_and_vouches_for_a_single_gpu(loads, count, expected):
    server = loads.run(loads.flavor(gpus(count) | REPORTS))
    loads.live(2, {server: BUSY})
    assert loads.load(server)["load"]["gpu"] == 80
    assert codes(loads, server) == expected


def test_a_server_without_gpus_has_no_state_and_one_without_a_reporter_says_so(loads):
    assert loads.shown(loads.run(loads.flavor({})))["gpu_state"] is None
    assert codes(loads, loads.run(loads.flavor(gpus(1)))) == ["no-reporter"]


@pytest.mark.slow
def test_vgpus_and_accelerators_have_a_state_too(launch, tmp_path):
    loads = Loads(launch(one_gpu_per_model(in_placement=False), with_users(tmp_path)))
    loads.ok("POST", "/accelerator/v2/device_profiles", [{"name": "gpu", "groups": [{"resources:PGPU": "1"}]}])
    for model in ("vgpu", "accelerator"):
        server = loads.run(loads.flavor(MODELS[model] | REPORTS))
        assert codes(loads, server) == ["no-report"]
        assert codes(loads, server, state_line(READY, ids=f"10de:{V100['product_id']}")) == ["ready"]
        (shown,) = loads.shown(server)["gpu_state"]["gpus"]
        assert ("nvidia-222" if model == "vgpu" else "V100") in shown["product_name"]
