"""The command line against the running product, as people and scripts use it."""

from __future__ import annotations

import contextlib
import json
import os
import re
import signal
import subprocess
import sys
import uuid
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import httpx
import pytest
import yaml

from jetbridge.cli.main import run
from tests.system.conftest import Launch
from tests.system.support.allocations import placement_snapshot
from tests.system.support.cloud import T4_ALIAS, Cloud, fleet, gpu, host
from tests.system.support.forked_services import ForkedService

pytestmark = pytest.mark.slow

JETBRIDGE = [sys.executable, "-m", "jetbridge.cli.main"]
EXIT_SECONDS = 60


@pytest.fixture
def cloud(launch: Launch, monkeypatch: pytest.MonkeyPatch) -> Cloud:
    cloud = launch(fleet(host("h1", [gpu(0x3B, 0), gpu(0x3C, 1)]), host("h2", [gpu(0x3B)])))
    monkeypatch.setenv("JETBRIDGE_STATE_DIR", str(cloud.state))
    monkeypatch.delenv("JETBRIDGE_URL", raising=False)
    return cloud


def output_lines(capsys: pytest.CaptureFixture[str], *arguments: str) -> list[str]:
    assert run(list(arguments)) == 0
    return capsys.readouterr().out.splitlines()


def json_output(capsys: pytest.CaptureFixture[str], *arguments: str) -> Any:
    assert run([*arguments, "--json"]) == 0
    return json.loads(capsys.readouterr().out)


def test_every_inspection_command_shows_a_booted_server(cloud: Cloud, capsys: pytest.CaptureFixture[str]) -> None:
    server = cloud.boot(cloud.flavor("f", {"pci_passthrough:alias": "GPU:2"}), name="followed")
    cloud.wait(server, "ACTIVE")

    owned = json_output(capsys, "devices", "--server", "followed")
    assert [(each["host"], each["address"], each["status"]) for each in owned] == [
        ("h1", "0000:3b:00.0", "allocated"),
        ("h1", "0000:3c:00.0", "allocated"),
    ]
    assert len(json_output(capsys, "devices")) == 3
    assert all("Tesla T4" in output_lines(capsys, command)[1] for command in ("devices", "pools"))
    assert len(json_output(capsys, "devices", "--status", "available")) == 1
    assert [line.split()[0] for line in output_lines(capsys, "devices", "--host", "h2")] == ["HOST", "h2"]
    assert [(each["host"], each["count"]) for each in json_output(capsys, "pools")] == [("h2", 1)]
    assert json_output(capsys, "pools", "--host", "h1") == []
    hosts = {each["host"]: each for each in json_output(capsys, "hosts")}
    assert (hosts["h1"]["servers"], hosts["h1"]["devices"]) == (1, {"allocated": 2})
    (listed,) = json_output(capsys, "servers")
    assert (listed["id"], listed["host"], len(listed["devices"])) == (server, "h1", 2)
    document = "\n".join(output_lines(capsys, "xml", "followed"))
    assert document.count("<hostdev") == 2
    assert json_output(capsys, "xml", server)["domain"] == "instance-00000001"
    explained = json_output(capsys, "explain", "followed")
    assert {each["filter"]: each["hosts"] for each in explained["verdicts"]} == {
        None: ["h1"],
        "PciPassthroughFilter": ["h2"],
    }
    status = json_output(capsys, "status")
    assert (status["devices"], status["servers"]) == ({"allocated": 2, "available": 1}, {"active": 1})
    (row,) = json_output(capsys, "sql", f"SELECT spec FROM nova_api.request_specs WHERE instance_uuid='{server}'")
    assert json.loads(row["spec"])["pci_requests"]["requests"][0]["alias_name"] == "GPU"

    cloud.delete(server)
    cloud.wait_gone(server)
    assert sum(each["count"] for each in json_output(capsys, "pools")) == 3
    assert json_output(capsys, "explain", server)["vm_state"] == "deleted"


@pytest.mark.all_in_one  # a reload cannot reach a process that has no host left
def test_a_device_shows_that_its_server_was_deleted_while_the_host_is_down(
    cloud: Cloud, capsys: pytest.CaptureFixture[str]
) -> None:
    server = cloud.boot(cloud.flavor("f", {"pci_passthrough:alias": "GPU:2"}), name="left")
    cloud.wait(server, "ACTIVE")
    whole = yaml.safe_load(cloud.fleet_file.read_text())
    cloud.reload({**whole, "hosts": whole["hosts"][1:]})
    cloud.delete(server)
    cloud.wait_gone(server)
    shown = output_lines(capsys, "devices", "--host", "h1")
    assert sum("left (deleted)" in line for line in shown) == 2
    assert f"h1 0000:3b:00.0: its server {server} is deleted; it is freed when host h1 is back" in shown
    cloud.reload(whole)
    assert {each["status"] for each in json_output(capsys, "devices")} == {"available"}
    assert "deleted" not in " ".join(output_lines(capsys, "devices"))


READ_ONLY_CALLS = {
    "capabilities",
    "console_log",
    "domain_capabilities",
    "domain_xml",
    "domains",
    "networks",
    "node_devices",
    "version",
}
"""The read-only hypervisor calls."""


def test_read_only_commands_change_nothing(cloud: Cloud, capsys: pytest.CaptureFixture[str]) -> None:
    """Compare the database, Placement, and the hypervisors' state and calls."""
    server = cloud.boot(cloud.flavor("f", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server, "ACTIVE")
    refused = cloud.boot(cloud.flavor("many", {"pci_passthrough:alias": "GPU:9"}))
    cloud.wait(refused, "ERROR")
    journals = [cloud.state / "sim" / name / "journal.jsonl" for name in ("h1", "h2")]

    def libvirt_calls() -> list[list[str]]:
        return [[json.loads(line)["call"] for line in journal.read_text().splitlines()] for journal in journals]

    before, placed, calls = cloud.resource_snapshot(), placement_snapshot(cloud), libvirt_calls()
    for command in (
        ["scan", "--host", "h1"], ["pools"], ["devices"], ["hosts"], ["servers"], ["status"], ["explain", server],
        ["explain", refused], ["journey", server], ["xml", server], ["vgpu", "types"], ["vgpu", "list"], ["audit"],
        ["sql", "SELECT count(*) FROM pci_devices"], ["scan"], ["fleet", "templates"],
    ):  # fmt: skip
        assert run(command) == 0, capsys.readouterr().err
        capsys.readouterr()
    assert cloud.resource_snapshot() == before
    assert placement_snapshot(cloud) == placed
    since = {call for now, then in zip(libvirt_calls(), calls, strict=True) for call in now[len(then) :]}
    assert since <= READ_ONLY_CALLS
    assert "node_devices" in since


@pytest.mark.parametrize(
    ("arguments", "code", "words"),
    [
        (["xml", "nope"], 3, "Server nope could not be found"),
        (["explain", "nope"], 3, "Server nope could not be found"),
        (["devices", "--host", "nope"], 3, "host nope could not be found"),
        (["pools", "--host", "nope"], 3, "host nope could not be found"),
        (["scan", "--host", "nope"], 3, "host nope could not be found"),
        (["devices", "--server", "nope"], 3, "Server nope could not be found"),
        (["devices", "--status", "frei"], 1, "'frei': use available"),
        (["xml", "../../hosts"], 3, "../../hosts"),
    ],
)
def test_an_unknown_name_or_value_is_named_in_the_error(
    cloud: Cloud, arguments: Sequence[str], code: int, words: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(list(arguments)) == code
    captured = capsys.readouterr()
    assert captured.out == ""
    assert captured.err.startswith("error: ")
    assert words in captured.err


def test_an_ambiguous_name_is_answered_with_the_ids(cloud: Cloud, capsys: pytest.CaptureFixture[str]) -> None:
    flavor = cloud.flavor("f", {})
    ids = [cloud.boot(flavor, name="twin") for _ in range(2)]
    for server in ids:
        cloud.wait(server, "ACTIVE")
    assert run(["xml", "twin"]) == 1
    error = capsys.readouterr().err
    assert all(server in error for server in ids)


def test_a_server_that_no_host_took_has_no_xml_but_an_explanation(
    cloud: Cloud, capsys: pytest.CaptureFixture[str]
) -> None:
    server = cloud.boot(cloud.flavor("f", {"pci_passthrough:alias": "GPU:3"}), name="big")
    cloud.wait(server, "ERROR")
    assert run(["xml", "big"]) == 1
    assert "jetbridge explain" in capsys.readouterr().err
    output = "\n".join(output_lines(capsys, "explain", "big"))
    assert "refused by PciPassthroughFilter" in output
    assert "fault: " in output


def test_scan_of_a_host_prints_lines_that_work(cloud: Cloud, capsys: pytest.CaptureFixture[str]) -> None:
    printed = output_lines(capsys, "scan", "--host", "h1")
    specs = [line for line in printed if line.startswith("device_spec = ")]
    assert json.loads(specs[0].removeprefix("device_spec = "))["address"] == "0000:3b:00.0"
    (alias,) = [line for line in printed if line.startswith("alias = ")]
    assert json.loads(alias.removeprefix("alias = "))["product_id"] == "1eb8"
    scanned = {each["address"]: each for each in json_output(capsys, "scan", "--host", "h1")}
    assert scanned["0000:3c:00.0"]["numa_node"] == 1


@pytest.mark.direct_hosts("tests the fleet file")
def test_fleet_reload_brings_new_hardware(cloud: Cloud, capsys: pytest.CaptureFixture[str]) -> None:
    assert output_lines(capsys, "fleet", "reload") == ["nothing has changed"]
    cloud.write_fleet(fleet(host("h1", [gpu(0x3B, 0), gpu(0x3C, 1), gpu(0x3D, 1)]), host("h2", [gpu(0x3B)])))
    assert json_output(capsys, "fleet", "reload")["changed"] == ["h1"]
    assert len(json_output(capsys, "devices", "--host", "h1")) == 3


# --- up, as a process -----------------------------------------------------------------------------


STOPPED = "note: the web console is at {}/ui/\nnote: stopping\nnote: stopped\n"
"""The stderr of a service that stops with no work in progress."""


def clean_environment() -> dict[str, str]:
    """Return the environment without the JETBRIDGE_ variables."""
    return {key: value for key, value in os.environ.items() if not key.startswith("JETBRIDGE_")}


class UpProcess:
    """``jetbridge up`` in a forked process. test_stop.py and test_pages.py run it in a new interpreter."""

    def __init__(self, folder: Path, *arguments: str) -> None:
        self.state = folder / "state"
        folder.mkdir(exist_ok=True)
        self.errors = folder / f"{uuid.uuid4()}.stderr"
        words = ["up", "--state-dir", str(self.state), *arguments]
        self.process = ForkedService(words, clean_environment(), Path.cwd(), self.errors)

    def ready(self) -> tuple[str, str]:
        """Wait for startup, and return the export line and the URL."""
        export, ready = self.process.stdout.readline().rstrip(), self.process.stdout.readline().rstrip()
        assert ready.startswith("ready http://"), self.end()
        return export, ready.removeprefix("ready ")

    def stop(self, number: signal.Signals = signal.SIGTERM) -> tuple[int, str]:
        """Send the signal, and return the exit code and stderr."""
        self.process.send_signal(number)
        return self.end()

    def end(self) -> tuple[int, str]:
        code = self.process.wait(EXIT_SECONDS)
        return code, self.errors.read_text()


@pytest.fixture
def small_fleet(tmp_path: Path) -> Path:
    path = tmp_path / "fleet.yaml"
    path.write_text(yaml.safe_dump(fleet(host("h1", [gpu(0x3B)]))))
    return path


@pytest.fixture
def up_processes() -> Iterator[list[UpProcess]]:
    started: list[UpProcess] = []
    yield started
    for up in started:
        with contextlib.suppress(ProcessLookupError):
            up.process.kill()


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT])
def test_up_prints_its_address_keeps_its_state_and_stops_cleanly(
    tmp_path: Path,
    small_fleet: Path,
    up_processes: list[UpProcess],
    number: signal.Signals,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    first = UpProcess(tmp_path, "--fleet", str(small_fleet), "--port", "0")
    up_processes.append(first)
    export, url = first.ready()
    assert export == f"export OS_CLIENT_CONFIG_FILE={first.state / 'clouds.yaml'} OS_CLOUD=jetbridge"
    for variable in export.split()[1:]:
        monkeypatch.setenv(*variable.split("="))
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "of-another-service"))
    assert output_lines(capsys, "sql", "SELECT host FROM compute_nodes")[-1] == "h1"
    assert [each["host"] for each in json_output(capsys, "hosts")] == ["h1"]
    created = httpx.post(f"{url}/image/v2/images", json={"name": "kept", "disk_format": "raw"})
    assert created.status_code == 201
    assert first.stop(number) == (0, STOPPED.format(url))

    again = UpProcess(tmp_path, "--fleet", str(small_fleet), "--port", "0")
    up_processes.append(again)
    _, url = again.ready()
    names = [image["name"] for image in httpx.get(f"{url}/image/v2/images").json()["images"]]
    assert sorted(names) == ["kept", "tiny"]
    assert again.stop() == (0, STOPPED.format(url))


@pytest.mark.parametrize("overridden", [False, True])
def test_sql_finds_the_database_through_the_services_config_file(
    tmp_path: Path,
    small_fleet: Path,
    up_processes: list[UpProcess],
    capsys: pytest.CaptureFixture[str],
    overridden: bool,
) -> None:
    """If --database overrode the file, sql must not open the file's database, which has none of the data."""
    file = tmp_path / "jetbridge.conf"
    file.write_text(f"[database]\nconnection = sqlite:///{tmp_path}/elsewhere.sqlite3\n")
    other = ["--database", f"sqlite:///{tmp_path}/other.sqlite3"] if overridden else []
    up = UpProcess(tmp_path, "--fleet", str(small_fleet), "--port", "0", "--config-file", str(file), *other)
    up_processes.append(up)
    up.ready()
    code = run(["sql", "SELECT host FROM compute_nodes", "--state-dir", str(up.state)])
    printed = capsys.readouterr()
    if overridden:
        assert (code, printed.out) == (3, "")
        assert f"keeps its data in sqlite:///{tmp_path}/other.sqlite3" in printed.err
    else:
        assert (code, printed.out.splitlines()[-1]) == (0, "h1")


def test_two_services_do_not_share_a_state_folder(
    tmp_path: Path, small_fleet: Path, up_processes: list[UpProcess]
) -> None:
    first = UpProcess(tmp_path, "--fleet", str(small_fleet), "--port", "0")
    up_processes.append(first)
    _, url = first.ready()
    second = UpProcess(tmp_path, "--fleet", str(small_fleet), "--port", "0")
    up_processes.append(second)
    code, errors = second.end()
    assert code == 1
    assert errors.startswith("error: ")
    assert str(first.state) in errors
    port_taken = UpProcess(tmp_path / "other", "--fleet", str(small_fleet), "--port", url.rpartition(":")[2])
    up_processes.append(port_taken)
    code, errors = port_taken.end()
    assert code == 1
    assert "--port" in errors
    assert first.stop() == (0, STOPPED.format(url))


@pytest.mark.parametrize(
    ("arguments", "config", "words"),
    [
        pytest.param(["--listen", "0.0.0.0"], {}, ["0.0.0.0", "http_basic_auth_user_file"], id="open to all"),
        pytest.param(
            ["--listen", "0.0.0.0"],
            {"api": {"auth_strategy": "http_basic", "http_basic_auth_user_file": "users"}},
            ["0.0.0.0", "unencrypted", "public_endpoint"],
            id="passwords in clear",
        ),
        pytest.param(
            [],
            {"pci": {"alias": [T4_ALIAS, {**T4_ALIAS, "device_type": "type-PF"}]}},
            ["GPU", "type-PCI", "type-PF", "is set in", "fleet.yaml"],
            id="aliases that disagree",
        ),
        pytest.param(
            [],
            {"pci": {"device_spec": [{"vendor_id": "zz"}]}},
            ["device_spec", "zz", "is set in", "fleet.yaml"],
            id="bad device_spec",
        ),
        pytest.param(["--config-file", "/nowhere/nova.conf"], {}, ["/nowhere/nova.conf"], id="no configuration"),
        pytest.param(["--listen", "203.0.113.77"], {}, ["203.0.113.77"], id="not our address"),
        pytest.param(
            ["--port", "8778"],
            {},
            ["--port and --placement-port are both 8778", "different"],
            id="Placement's own port",
        ),
    ],
)
def test_up_refuses_to_start_with_one_line_that_says_why(
    tmp_path: Path, up_processes: list[UpProcess], arguments: list[str], config: dict[str, Any], words: list[str]
) -> None:
    path = tmp_path / "fleet.yaml"
    path.write_text(yaml.safe_dump(fleet(host("h1", [gpu(0x3B)]), **config)))
    up = UpProcess(tmp_path, "--fleet", str(path), "--port", "0", *arguments)
    up_processes.append(up)
    code, errors = up.end()
    assert code == 1
    assert errors.startswith("error: ")
    assert "Traceback" not in errors
    assert [word for word in words if word not in errors] == []


# --- demo -----------------------------------------------------------------------------------------


def demo(folder: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Run `jetbridge demo` in a forked process. One test below runs it in a new interpreter."""
    errors = folder / "demo.stderr"
    process = ForkedService(["demo", *arguments], clean_environment(), Path.cwd(), errors)
    out = process.stdout.read()
    code = process.wait(EXIT_SECONDS)
    return subprocess.CompletedProcess(arguments, code, out, errors.read_text())


def test_demo_traces_a_device_into_a_guest_and_back(tmp_path: Path) -> None:
    done = demo(tmp_path, "--json")
    assert done.returncode == 0, done.stderr
    results = json.loads(done.stdout)
    assert results["alias"]["name"] == "GPU"
    assert results["device"]["product_id"] == "1eb8"
    assert results["request"]["request_id"] == results["device"]["request_id"]
    assert f'bus="0x{results["device"]["address"][5:7]}"' in results["hostdev"]
    assert results["free"] == {"before": 4, "during": 3, "after": 4}
    assert results["statuses"] == ["available", "claimed", "allocated"]
    refused = {host: each["filter"] for each in results["verdicts"] if not each["passed"] for host in each["hosts"]}
    assert refused == {"a40-1": "PciPassthroughFilter", "h100-1": "PciPassthroughFilter"}
    assert results["refusal"]["alias"] == "GPU:5"
    assert not any(each["passed"] for each in results["refusal"]["verdicts"])
    slice_ = results["vgpu"]
    assert (slice_["wish"], slice_["vgpu"]["kind"], slice_["vgpu"]["state"]) == (
        {"resources:VGPU": "1"},
        "mdev",
        "ready",
    )
    assert (
        f'type="mdev" managed="no" model="vfio-pci">\n  <source>\n    <address uuid="{slice_["vgpu"]["uuid"]}"/>'
        in slice_["hostdev"]
    )
    accelerated = results["accelerators"]
    assert [entry["state"] for entry in accelerated["states"]] == ["Initial", "Bound"]
    assert f'bus="0x{accelerated["arq"]["attach_handle_info"]["bus"]}"' in accelerated["hostdev"]
    assert {event["seam"] for event in results["events"]} == {"CAST", "CALL", "REST", "LIBRARY"}
    request_spans = [(event["from"], event["to"]) for event in results["events"]]
    assert [pair for pair in request_spans if pair[0] in ("client", "api", "conductor")][:4] == [
        ("client", "api"),
        ("api", "conductor"),
        ("conductor", "scheduler"),
        ("conductor", f"compute:{results['host']}"),
    ]
    shown = results["placement"]
    assert shown["provider"]["name"].startswith(f"{results['host']}_0000:")
    assert shown["inventory"]["CUSTOM_PCI_10DE_1EB8"]["total"] == 1
    ((_, allocated),) = shown["allocations"]["during"].items()
    assert allocated == {"CUSTOM_PCI_10DE_1EB8": 1}
    assert shown["allocations"]["before"] == shown["allocations"]["after"] == {}


def test_piped_demo_output_is_plain_text() -> None:
    # It starts the service up to three times.
    done = subprocess.run([*JETBRIDGE, "demo"], capture_output=True, text=True, timeout=4 * EXIT_SECONDS)
    assert done.returncode == 0, done.stderr
    assert done.stderr == ""
    assert "\x1b" not in done.stdout
    rest = done.stdout
    for words in (
        "pci_passthrough:alias=GPU:1",
        "h100-1, by PciPassthroughFilter",
        "available",
        "claimed",
        "allocated",
        "<hostdev",
        "select_destinations",
        "start_domain",
        "4 free devices match GPU (10de:1eb8 type-PCI), 5 wanted",
        "the device is back",
        "PCI in Placement",
        "inventory CUSTOM_PCI_10DE_1EB8: total 1, reserved 0",
        "resources:VGPU=1",
        "one nvidia-566 on pci_0000_65_00_",
        '<hostdev mode="subsystem" type="mdev" managed="no" model="vfio-pci">',
        "its vGPU waits for the next one",
        "accel:device_profile=infer",
        "Initial after POST, then Bound",
        "the request is gone",
    ):
        assert words in rest
        rest = rest.partition(words)[2]
    table = done.stdout.partition("\nSummary: ")[2].split("\n\n")[1].splitlines()
    assert max(map(len, table)) <= 80
    assert [tuple(re.split(r"  +", row)[:2]) for row in table[1:]] == [
        ("Alias passthrough", "pci_passthrough:alias=GPU:1"),
        ("PCI in Placement", "pci_passthrough:alias=GPU:1"),
        ("vGPU", "resources:VGPU=1"),
        ("Cyborg", "accel:device_profile=infer"),
    ]


@pytest.mark.parametrize(
    "content",
    [
        pytest.param({"hosts": [host("h", [gpu(0x3B)])]}, id="neither alias nor device_spec"),
        pytest.param(
            {"hosts": [host("h", [gpu(0x3B)], config={"pci": {"device_spec": [{"product_id": "1eb8"}]}})]},
            id="no alias",
        ),
        pytest.param({"hosts": [{"name": "h", "hardware": ["a100x2-vf"]}]}, id="VFs"),
    ],
)
def test_demo_works_on_fleets_that_configure_nothing(tmp_path: Path, content: dict[str, Any]) -> None:
    path = tmp_path / "fleet.yaml"
    path.write_text(yaml.safe_dump(content))
    done = demo(tmp_path, "--fleet", str(path), "--json")
    assert done.returncode == 0, done.stderr
    free = json.loads(done.stdout)["free"]
    assert (free["before"] - 1, free["before"]) == (free["during"], free["after"])


@pytest.mark.parametrize(
    ("content", "words"),
    [
        pytest.param({"hosts": [{"name": "bare"}]}, "no device", id="no hardware"),
        pytest.param(
            fleet(host("h", [gpu(0x3B)]), pci={"alias": [{**T4_ALIAS, "product_id": "2330"}]}),
            "10de:1eb8",
            id="an alias for other hardware",
        ),
    ],
)
def test_demo_without_a_free_device_says_so_and_fails(tmp_path: Path, content: dict[str, Any], words: str) -> None:
    path = tmp_path / "fleet.yaml"
    path.write_text(yaml.safe_dump(content))
    done = demo(tmp_path, "--fleet", str(path))
    assert done.returncode == 1
    assert done.stderr.startswith(f"error: {path}: ")
    assert words in done.stderr
