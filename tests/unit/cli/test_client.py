"""How the command line finds its service and reports its errors."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from jetbridge.cli.main import run
from jetbridge.cli.shared import completion
from jetbridge.cli.shared.failures import FAILURE, NOT_FOUND, UNREACHABLE, USAGE, CliError
from jetbridge.client.api import Client
from jetbridge.client.connection import connect
from jetbridge.client.session import DEFAULT_URL, installed_service_advice, segment
from jetbridge.pci.device import Condition, Status
from tests.unit.cli.fixed_server import fixed_response_server


@pytest.mark.parametrize(
    ("status", "body", "code", "words"),
    [
        (
            404,
            {"error": {"code": "ServerNotFound", "message": "Server x could not be found."}},
            NOT_FOUND,
            "`jetbridge list` lists",
        ),
        (
            404,
            {"error": {"code": "HostNotFound", "message": "Compute host h could not be found."}},
            NOT_FOUND,
            "found. `jetbridge hosts` lists",
        ),
        (404, {"detail": "Not Found"}, UNREACHABLE, "there is no Jetbridge at http://127.0.0.1:"),
        (404, {"errors": [{"status": 404}]}, UNREACHABLE, "there is no Jetbridge at"),
        (403, {"error": {"code": "Forbidden", "message": "needs the role admin"}}, FAILURE, "role admin"),
        (409, {"conflictingRequest": {"code": 409, "message": "two of them"}}, FAILURE, "two of them"),
        (400, {"message": "marker is wrong", "code": "400 Bad Request", "title": "Bad Request"}, FAILURE, "marker"),
        (401, {"error": {"message": "who?"}}, FAILURE, "JETBRIDGE_USER"),
        (500, {}, FAILURE, "answered 500"),
        (200, b"<html>", UNREACHABLE, "there is no Jetbridge at"),
        (502, b"bad gateway", UNREACHABLE, "502"),
    ],
)
def test_error_responses_become_messages_and_exit_codes(status: int, body: Any, code: int, words: str) -> None:
    with fixed_response_server(status, body if isinstance(body, bytes) else json.dumps(body).encode()) as (url, _):
        with pytest.raises(CliError) as failure:
            Client(url).get("/jetbridge/v1/x")
        assert failure.value.code == code
        assert words in failure.value.message


def test_a_refused_connection_names_the_service_to_start() -> None:
    with fixed_response_server(200, b"{}") as (url, _):
        pass
    with pytest.raises(CliError, match=r"nothing listens at .* `jetbridge up` \(.*: `jetbridge api`\)") as failure:
        Client(url).get("/")
    assert failure.value.code == UNREACHABLE


def test_a_default_state_folder_without_a_service_is_named(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    client = connect(None, None)
    assert client.base == DEFAULT_URL
    client.base = "http://127.0.0.1:1"
    with pytest.raises(CliError) as failure:
        client.get("/")
    assert failure.value.message == (
        f"nothing listens at http://127.0.0.1:1 (the default: {tmp_path}/jetbridge/clouds.yaml does not exist): "
        "start it with `jetbridge up` (with separate services: `jetbridge api`), or give the --state-dir of the"
        " running service"
    )
    assert failure.value.headline == "You are not logged in. If you have an invitation, run `jetbridge login`."


@pytest.mark.parametrize("url", ["ftp://x", "127.0.0.1:8774", "http://", "://", "http://[", "http://a b"])
def test_a_malformed_url_is_a_usage_or_connection_error(url: str) -> None:
    with pytest.raises(CliError) as failure:
        Client(url).get("/")
    assert failure.value.code in (USAGE, UNREACHABLE)


def test_user_and_password_are_sent_and_loopback_uses_no_proxy(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HTTP_PROXY", "http://127.0.0.1:1")
    monkeypatch.setenv("ALL_PROXY", "http://127.0.0.1:1")
    with fixed_response_server(200, b"{}") as (url, received):
        assert Client(url, "ann", "pw").get("/x", host="a b", status=None) == {}
    assert received[0]["authorization"] == "Basic YW5uOnB3"
    assert received[0]["path"] in ("/x?host=a+b", "/x?host=a%20b")


def test_names_with_slashes_stay_one_part_of_the_path() -> None:
    assert segment("a/../b?c#d") == "a%2F..%2Fb%3Fc%23d"


def write_clouds_file(folder: Path, **cloud: Any) -> None:
    (folder / "clouds.yaml").write_text(json.dumps({"clouds": {"jetbridge": cloud}}))


def test_service_is_found_by_the_clouds_file_of_the_state_folder(tmp_path: Path) -> None:
    write_clouds_file(tmp_path, auth_type="none", compute_endpoint_override="http://127.0.0.1:9999/compute/v2.1")
    assert connect(None, tmp_path).base == "http://127.0.0.1:9999"
    assert connect("http://other:1/", tmp_path).base == "http://other:1"
    assert connect("http://other:1/", tmp_path / "nowhere").base == "http://other:1"


def test_a_script_connects_by_the_commands_variables(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    write_clouds_file(tmp_path, auth_type="none", compute_endpoint_override="http://compute:1/compute/v2.1")
    monkeypatch.setenv("JETBRIDGE_STATE_DIR", str(tmp_path))
    assert connect().base == "http://compute:1"
    for name, value in {"URL": "http://other:1", "USER": "ann", "PASSWORD": "pw"}.items():
        monkeypatch.setenv(f"JETBRIDGE_{name}", value)
    client = connect()
    assert (client.base, client.user, client.password) == ("http://other:1", "ann", "pw")
    assert connect("http://given:1").base == "http://given:1"


@pytest.mark.parametrize("cloud", ["jetbridge", "lab"])
def test_os_cloud_and_os_client_config_file_select_a_remote_service(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, cloud: str
) -> None:
    """The cloud is the example for a remote client in docs/how-to/authentication.md."""
    auth = {"auth_url": "http://192.0.2.10:8774/identity/v3", "username": "alice", "password": "correct horse"}
    (tmp_path / "clouds.yaml").write_text(json.dumps({"clouds": {cloud: {"auth": auth}}}))
    monkeypatch.setenv("OS_CLIENT_CONFIG_FILE", str(tmp_path / "clouds.yaml"))
    monkeypatch.setenv("OS_CLOUD", cloud)
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "usual"))
    assert (connect(None, None).base, connect(None, None).user) == ("http://192.0.2.10:8774", "alice")
    monkeypatch.setenv("OS_CLOUD", "typo")
    with pytest.raises(CliError, match="does not define the cloud 'typo'"):
        connect(None, None)


def test_a_missing_os_client_config_file_does_not_fall_back_to_the_default_address(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("OS_CLIENT_CONFIG_FILE", str(tmp_path / "clouds.yaml"))
    monkeypatch.setenv("OS_CLOUD", "jetbridge")
    with pytest.raises(CliError, match=rf"{tmp_path}/clouds\.yaml does not exist: .* OS_CLIENT_CONFIG_FILE names"):
        connect(None, None)


def test_a_named_state_folder_without_a_service_does_not_fall_back_to_the_default_address(tmp_path: Path) -> None:
    with pytest.raises(CliError, match=rf"{tmp_path}/typo/clouds\.yaml does not exist: .* or give --url") as failure:
        connect(None, tmp_path / "typo")
    assert failure.value.code == UNREACHABLE


def test_passwords_of_another_cloud_are_not_sent_to_a_service_that_asks_for_none(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("OS_USERNAME", "ann")
    monkeypatch.setenv("OS_PASSWORD", "secret")
    write_clouds_file(tmp_path, auth_type="none", compute_endpoint_override="http://h:1/compute/v2.1")
    assert (connect(None, tmp_path).user, connect("http://h:1", tmp_path).password) == (None, None)
    write_clouds_file(tmp_path, auth_type="http_basic", compute_endpoint_override="http://h:1/compute/v2.1")
    assert (connect(None, tmp_path).user, connect(None, tmp_path).password) == ("ann", "secret")
    assert connect(None, tmp_path, "bob", "pw").user == "bob"


def test_completion_queries_the_service_of_the_state_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("JETBRIDGE_URL", raising=False)
    monkeypatch.setenv("JETBRIDGE_STATE_DIR", str(tmp_path))
    assert completion.hosts("") == []
    with fixed_response_server(200, json.dumps({"hosts": [{"host": "gpu1"}, {"host": "nic1"}]}).encode()) as (url, _):
        write_clouds_file(tmp_path, auth_type="none", compute_endpoint_override=f"{url}/compute/v2.1")
        assert completion.hosts("g") == ["gpu1"]
    assert completion.statuses("o") == ["ok"]
    assert completion.statuses("un") == ["unclaimable", "unavailable", "unknown", "unusable"]


def test_completion_offers_every_status_and_condition() -> None:
    assert set(completion.STATUSES) == set(Status)
    assert set(completion.CONDITIONS) == set(Condition)


def test_device_counts_are_shown_in_lifecycle_order(capsys: pytest.CaptureFixture[str]) -> None:
    host = {
        **dict.fromkeys(("host", "state", "status", "servers", "volumes", "probe_error", "link_problem", "space")),
        **dict.fromkeys(("vcpus_used", "vcpus", "memory_mb_used", "memory_mb", "disk_gb_used", "disk_gb"), 0),
        "forced_down": True,
        "drain_failed": False,
        "disabled_reason": "fan",
        "reported": False,
        "report_error": "no answer",
        "other_devices": {},
        "devices": {"unavailable": 2, "strange": 1, "available": 34, "allocated": 6},
    }
    with fixed_response_server(200, json.dumps({"hosts": [host]}).encode()) as (url, _):
        assert run(["hosts", "--url", url]) == 0
    shown = capsys.readouterr().out
    assert "available=34, allocated=6, unavailable=2, strange=1" in shown
    assert "not reported to Placement yet: no answer; forced down; fan" in " ".join(shown.split())


def test_pools_show_configured_tags_but_not_the_default_one(capsys: pytest.CaptureFixture[str]) -> None:
    pool = dict.fromkeys(("host", "vendor_id", "product_id", "dev_type", "numa_node", "address", "count"))
    pool |= {"count": 1, "product_name": None, "tags": {"remote_managed": "false", "physical_network": "net1"}}
    with fixed_response_server(200, json.dumps({"pools": [pool]}).encode()) as (url, _):
        assert run(["pools", "--url", url]) == 0
    shown = capsys.readouterr().out
    assert "physical_network=net1" in shown
    assert "remote_managed" not in shown


def test_pools_that_differ_only_in_their_address_share_a_row(capsys: pytest.CaptureFixture[str]) -> None:
    t4 = {"host": "h1", "vendor_id": "10de", "product_id": "1eb8", "dev_type": "type-PCI", "numa_node": 0, "tags": {}}
    t4["product_name"] = "Tesla T4"
    differences = [{}, {}, {}, {"numa_node": 1}, {"host": "h2"}, {"tags": {"label": "a"}}]
    pools = [{**t4, "address": f"0000:0{bus}:00.0", "count": 1, **each} for bus, each in enumerate(differences)]
    with fixed_response_server(200, json.dumps({"pools": pools}).encode()) as (url, _):
        assert run(["pools", "--url", url]) == 0
        _, merged, *others = capsys.readouterr().out.splitlines()
        assert run(["pools", "--url", url, "--json"]) == 0
    assert "0000:00:00.0, 0000:01:00.0 and 1 more  3" in merged
    assert len(others) == 3
    assert json.loads(capsys.readouterr().out) == pools


@pytest.mark.parametrize("text", ["", "[]", "clouds: 5", "clouds: {jetbridge: }", "{", "clouds: {other: {}}"])
def test_an_invalid_clouds_file_is_named_in_the_error(tmp_path: Path, text: str) -> None:
    (tmp_path / "clouds.yaml").write_text(text)
    with pytest.raises(CliError, match=r"clouds\.yaml"):
        connect(None, tmp_path)


@pytest.mark.parametrize(
    ("unit", "words"),
    [
        ("jetbridge", "`systemctl status jetbridge`"),
        ("jetbridge-api", "`systemctl status jetbridge-api`"),
        ("jetbridge-compute", "on the controller"),
    ],
)
def test_an_installed_machine_is_not_told_to_start_a_second_service(tmp_path, unit, words):
    assert installed_service_advice(DEFAULT_URL, tmp_path) is None
    (units := tmp_path / "etc/systemd/system").mkdir(parents=True)
    (units / f"{unit}.service").touch()
    assert words in installed_service_advice(DEFAULT_URL, tmp_path)
    assert installed_service_advice("http://127.0.0.1:9000", tmp_path) is None
