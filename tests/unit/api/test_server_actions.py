"""The Compute API's server actions, metadata and tags."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path
from typing import Any

import pytest

from jetbridge.db import actions, operations, servers
from jetbridge.model.context import ADMIN_ID
from jetbridge.model.flavor import Flavor
from jetbridge.model.server import TaskState, VmState
from tests.contract.db.rows import server as server_row
from tests.unit.api.app import PasswordFile
from tests.unit.api.clouds import IMAGE, Cloud, message, open_cloud


def post_action(cloud: Cloud, server_id: str, body: Any, **more: Any) -> Any:
    return cloud.request("POST", f"/servers/{server_id}/action", body, **more)


@pytest.fixture
def running(cloud: Cloud) -> str:
    cloud.flavor()
    server_id = cloud.booted()
    cloud.active(server_id)
    return server_id


@pytest.mark.parametrize(
    ("body", "before", "kind", "task", "step"),
    [
        ({"os-stop": None}, VmState.ACTIVE, "stop", "powering-off", "power-off"),
        ({"os-stop": {}}, VmState.ERROR, "stop", "powering-off", "power-off"),
        ({"os-start": None}, VmState.STOPPED, "start", "powering-on", "power-on"),
        ({"reboot": {"type": "SOFT"}}, VmState.ACTIVE, "reboot", "rebooting", "reboot"),
        ({"reboot": {"type": "hard"}}, VmState.ACTIVE, "hard-reboot", "rebooting_hard", "power-cycle"),
        ({"reboot": {"type": "HARD"}}, VmState.STOPPED, "hard-reboot", "rebooting_hard", "power-cycle"),
    ],
)
def test_an_action_sets_the_task_and_is_cast_to_the_host(
    cloud: Cloud, running: str, body: Any, before: VmState, kind: str, task: str, step: str
) -> None:
    cloud.update_server(running, vm_state=before)
    response = post_action(cloud, running, body)
    assert (response.status_code, response.content) == (202, b"")
    assert cloud.sent_steps(kind) == [("gpu001", running, step)]
    assert cloud.get(f"/servers/{running}").json()["server"]["OS-EXT-STS:task_state"] == task
    history = cloud.get(f"/servers/{running}/os-instance-actions").json()["instanceActions"]
    assert history[0]["request_id"] == response.headers["x-openstack-request-id"]


@pytest.mark.parametrize(
    ("body", "vm_state", "task_state", "expected"),
    [
        ({"os-start": None}, VmState.ACTIVE, None, "Cannot 'start' server ID while it is in vm_state active"),
        ({"os-stop": None}, VmState.STOPPED, None, "Cannot 'stop' server ID while it is in vm_state stopped"),
        (
            {"os-stop": None},
            VmState.PAUSED,
            None,
            "Cannot 'stop' server ID while it is in vm_state paused. You can unpause it.",
        ),
        (
            {"os-start": None},
            VmState.SHELVED_OFFLOADED,
            None,
            "vm_state shelved_offloaded. You can start it again: `jetbridge start ID`",
        ),
        ({"os-stop": None}, VmState.RESIZED, None, "must be confirmed or reverted"),
        ({"os-stop": None}, VmState.BUILDING, TaskState.SPAWNING, "vm_state building"),
        ({"os-stop": None}, VmState.ACTIVE, TaskState.POWERING_OFF, "task_state powering-off"),
        ({"os-stop": None}, VmState.ACTIVE, TaskState.DELETING, "task_state deleting"),
        ({"reboot": {"type": "SOFT"}}, VmState.STOPPED, None, "Cannot 'reboot'"),
        ({"reboot": {"type": "SOFT"}}, VmState.ACTIVE, TaskState.REBOOTING, "task_state rebooting"),
    ],
)
def test_an_action_in_the_wrong_state_is_409(
    cloud: Cloud, running: str, body: Any, vm_state: VmState, task_state: TaskState | None, expected: str
) -> None:
    cloud.update_server(running, vm_state=vm_state, task_state=task_state)
    if vm_state is VmState.SHELVED_OFFLOADED:
        cloud.update_server(running, launched_at=datetime(2026, 1, 1), shelved_image="its-disk")
    response = post_action(cloud, running, body)
    assert response.status_code == 409
    assert "conflictingRequest" in response.json()
    assert expected.replace("ID", running) in message(response)


def test_a_hard_reboot_is_allowed_during_a_soft_reboot(cloud: Cloud, running: str) -> None:
    assert post_action(cloud, running, {"reboot": {"type": "SOFT"}}).status_code == 202
    assert post_action(cloud, running, {"reboot": {"type": "HARD"}}).status_code == 202
    assert cloud.get(f"/servers/{running}").json()["server"]["status"] == "HARD_REBOOT"
    with cloud.database.read() as conn:
        assert [each.kind for each in operations.unfinished(conn)] == ["hard-reboot"]


def test_a_server_that_never_had_a_host_can_only_be_deleted(cloud: Cloud) -> None:
    cloud.flavor()
    server_id = cloud.booted()
    cloud.update_server(server_id, vm_state=VmState.ERROR, task_state=None)
    for body in ({"os-stop": None}, {"reboot": {"type": "HARD"}}):
        assert post_action(cloud, server_id, body).status_code == 409
    assert post_action(cloud, server_id, {"os-getConsoleOutput": {}}).status_code == 409
    assert cloud.request("DELETE", f"/servers/{server_id}").status_code == 204


def test_an_action_on_an_unreachable_host_is_503_and_leaves_no_task(
    cloud: Cloud, running: str, caplog: pytest.LogCaptureFixture
) -> None:
    cloud.services.bus.withdraw("compute", server="gpu001")
    response = post_action(cloud, running, {"os-stop": None})
    assert response.status_code == 503
    assert "See `jetbridge status`" in message(response)
    assert "Traceback" not in caplog.text
    assert "gpu001" in message(response)
    assert cloud.get(f"/servers/{running}").json()["server"]["OS-EXT-STS:task_state"] is None
    with cloud.database.read() as conn:
        assert actions.of_server(conn, running)[0].message.startswith("Error: ")


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ({}, "0 actions"),
        ({"os-stop": None, "os-start": None}, "2 actions"),
        ({"grow": {"flavorRef": "1"}}, "'grow'"),
        ({"suspend": None}, "Use pause"),
        ({"jetbridge:release": {"force": True}}, "jetbridge:release"),
        ({"reboot": None}, "'type' is a required property"),
        ({"reboot": {"type": "WARM"}}, "'WARM'"),
        ({"reboot": {"type": "SOFT", "when": "now"}}, "'when'"),
        ({"reboot": "SOFT"}, "reboot"),
        ({"os-getConsoleOutput": {"length": -2}}, "length"),
        ({"os-getConsoleOutput": {"length": "many"}}, "length"),
    ],
)
def test_an_unknown_or_malformed_action_is_400_with_the_cause(
    cloud: Cloud, running: str, body: Any, expected: str
) -> None:
    response = post_action(cloud, running, body)
    assert response.status_code == 400
    assert expected in message(response)
    assert len(cloud.handled_messages()) == 1  # only the message of the boot


@pytest.mark.parametrize(
    ("requested", "length"),
    [({}, None), (None, None), ({"length": 5}, 5), ({"length": "5"}, 5), ({"length": -1}, None)],
)
def test_console_output_is_fetched_from_the_host(
    cloud: Cloud, running: str, requested: Any, length: int | None
) -> None:
    response = post_action(cloud, running, {"os-getConsoleOutput": requested})
    assert response.json() == {"output": "booted\n"}
    assert response.status_code == 200
    assert cloud.inbox.wait("console_output") == [{"server_uuid": running, "length": length}]


def test_a_locked_server_refuses_its_owners_actions(tmp_path: Path) -> None:
    users = PasswordFile(tmp_path / "passwords")
    admin, alice = users.add("admin", "a", "admin", "admin"), users.add("alice", "a", "red", "member")
    with open_cloud(tmp_path, settings=users.settings) as cloud:
        flavor = {"name": "small", "id": "small", "ram": 512, "vcpus": 1, "disk": 1}
        cloud.request("POST", "/flavors", {"flavor": flavor}, headers=admin)
        body = {"name": "web", "imageRef": IMAGE, "flavorRef": "small", "networks": "none"}
        created = cloud.request("POST", "/servers", {"server": body}, version="2.96", headers=alice)
        server_id = created.json()["server"]["id"]
        cloud.active(server_id)

        reason = {"lock": {"locked_reason": "audit"}}
        assert post_action(cloud, server_id, reason, version="2.72", headers=alice).status_code == 400
        assert post_action(cloud, server_id, reason, version="2.73", headers=alice).status_code == 202
        shown = cloud.get(f"/servers/{server_id}", version="2.73", headers=alice).json()["server"]
        assert (shown["locked"], shown["locked_reason"]) == (True, "audit")
        for refused in (
            post_action(cloud, server_id, {"os-stop": None}, headers=alice),
            cloud.request("DELETE", f"/servers/{server_id}", headers=alice),
            cloud.request("POST", f"/servers/{server_id}/metadata", {"metadata": {}}, headers=alice),
        ):
            assert refused.status_code == 409
            assert "locked" in message(refused)
        assert post_action(cloud, server_id, {"os-stop": None}, headers=admin).status_code == 202
        assert post_action(cloud, server_id, {"unlock": None}, headers=alice).status_code == 202
        assert cloud.request("DELETE", f"/servers/{server_id}", headers=alice).status_code == 204


def test_action_history_fields_follow_the_microversion(cloud: Cloud, running: str) -> None:
    request = post_action(cloud, running, {"os-stop": None}).headers["x-openstack-request-id"]
    cloud.database.write(lambda conn: actions.finish_events(conn, running, request, failed=True, details="why"))
    path = f"/servers/{running}/os-instance-actions"

    def event(version: str) -> dict[str, Any]:
        action = cloud.get(f"{path}/{request}", version=version).json()["instanceAction"]
        found: dict[str, Any] = action["events"][0]
        return found

    assert event("2.51")["result"] == "Error"
    assert "host" not in event("2.61")
    assert event("2.62")["host"] == "gpu001"
    assert len(event("2.62")["hostId"]) == 56
    assert "details" not in event("2.83")
    assert event("2.84")["details"] == "why"

    first = cloud.get(f"{path}?limit=1", version="2.58").json()
    assert [action["action"] for action in first["instanceActions"]] == ["stop"]
    assert f"marker={request}" in first["links"][0]["href"]
    rest = cloud.get(f"{path}?limit=1&marker={request}", version="2.58").json()
    assert [action["action"] for action in rest["instanceActions"]] == ["create"]
    assert "updated_at" not in cloud.get(path, version="2.57").json()["instanceActions"][0]
    assert cloud.get(f"{path}?marker=nope", version="2.58").status_code == 400
    assert cloud.get(f"{path}/req-nope").status_code == 404


def test_metadata_is_set_replaced_and_deleted(cloud: Cloud, running: str) -> None:
    path = f"/servers/{running}/metadata"
    assert cloud.request("POST", path, {"metadata": {"a": "1"}}).json() == {"metadata": {"a": "1"}}
    assert cloud.request("POST", path, {"metadata": {"b": "2"}}).json() == {"metadata": {"a": "1", "b": "2"}}
    assert cloud.request("PUT", f"{path}/a", {"meta": {"a": "3"}}).json() == {"meta": {"a": "3"}}
    assert cloud.get(f"{path}/a").json() == {"meta": {"a": "3"}}
    assert cloud.request("PUT", path, {"metadata": {"c": "4"}}).json() == {"metadata": {"c": "4"}}
    assert cloud.request("DELETE", f"{path}/c").status_code == 204
    assert cloud.get(path).json() == {"metadata": {}}
    assert cloud.get(f"{path}/c").status_code == cloud.request("DELETE", f"{path}/c").status_code == 404
    for body in ({"meta": {"other": "x"}}, {"meta": {}}, {"meta": {"a": "1", "b": "2"}}, {"meta": {"a": 1}}):
        assert cloud.request("PUT", f"{path}/a", body).status_code == 400, body


def test_tags_are_added_replaced_and_deleted(cloud: Cloud, running: str) -> None:
    path, version = f"/servers/{running}/tags", "2.26"
    assert cloud.get(path, version="2.25").status_code == 404
    assert cloud.request("PUT", path, {"tags": ["b", "a"]}, version=version).json() == {"tags": ["a", "b"]}
    assert cloud.request("PUT", f"{path}/c", version=version).status_code == 201
    assert cloud.request("PUT", f"{path}/c", version=version).status_code == 204
    assert cloud.get(f"{path}/c", version=version).status_code == 204
    assert cloud.request("DELETE", f"{path}/c", version=version).status_code == 204
    assert cloud.get(f"{path}/c", version=version).status_code == 404
    assert cloud.request("DELETE", f"{path}/c", version=version).status_code == 404
    assert cloud.request("PUT", f"{path}/{'x' * 61}", version=version).status_code == 400
    cloud.request("PUT", path, {"tags": [str(number) for number in range(50)]}, version=version)
    assert cloud.request("PUT", f"{path}/one-more", version=version).status_code == 400
    assert cloud.request("DELETE", path, version=version).status_code == 204
    assert cloud.get(path, version=version).json() == {"tags": []}


@pytest.mark.parametrize(
    ("path", "response"),
    [
        ("os-volume_attachments", {"volumeAttachments": []}),
        ("os-security-groups", {"security_groups": []}),
        ("ips", {"addresses": {}}),
    ],
)
def test_lists_that_are_always_empty(cloud: Cloud, running: str, path: str, response: Any) -> None:
    assert cloud.get(f"/servers/{running}/{path}").json() == response
    assert cloud.get(f"/servers/nope/{path}").status_code == 404


@pytest.mark.parametrize("action", ["suspend", "os-migrateLive"])
def test_an_unsupported_action_names_an_alternative_and_the_device_profile(cloud: Cloud, action: str) -> None:
    cloud.flavor("plain")
    server = cloud.booted("plain")
    assert ". Use " in message(cloud.request("POST", f"/servers/{server}/action", {action: None}))
    flavor = Flavor(0, "f", "f", 1, 512, 1, extra_specs={"accel:device_profile": "infer"})
    with_one = server_row("s", flavor=flavor, project_id=ADMIN_ID)
    cloud.database.write(lambda conn: servers.create(conn, with_one))
    response = cloud.request("POST", f"/servers/{with_one.uuid}/action", {action: None})
    assert response.status_code == 400
    for words in (action, with_one.uuid, "'infer'"):
        assert words in message(response)
