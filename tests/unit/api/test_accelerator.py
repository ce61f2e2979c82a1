"""The Accelerator API: response formats, versions, errors and permissions."""

from __future__ import annotations

import json
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from httpx import Response

from jetbridge.api.accelerator import routes as accelerator
from tests.unit.api.app import Api, PasswordFile, open_api

API = "/accelerator/v2"
GROUPS = [{"resources:PGPU": "1", "trait:CUSTOM_A": "required"}]


@pytest.fixture
def api(tmp_path: Path) -> Iterator[Api]:
    with open_api(tmp_path, [accelerator.router]) as opened:
        yield opened


def error_message(response: Response, status: int) -> str:
    assert response.status_code == status, response.text
    return str(response.json()["error_message"]["faultstring"])


def profile(api: Api, name: str = "infer", **more: Any) -> Any:
    response = api.post(f"{API}/device_profiles", json=[{"name": name, "groups": GROUPS, "description": None}], **more)
    assert response.status_code == 201, response.text
    return response.json()


def arq(api: Api, name: str = "infer", **more: Any) -> str:
    response = api.post(f"{API}/accelerator_requests", json={"device_profile_name": name}, **more)
    assert response.status_code == 201, response.text
    return str(response.json()["arqs"][0]["uuid"])


def patches(op: str = "add", **values: str) -> list[dict[str, str]]:
    return [
        {"op": op, "path": f"/{name}", **({"value": value} if op == "add" else {})} for name, value in values.items()
    ]


def binding(**more: str) -> list[dict[str, str]]:
    wanted = {"hostname": "gpu1", "device_rp_uuid": str(uuid.uuid4()), "instance_uuid": str(uuid.uuid4())}
    return patches(**{**wanted, **more})


def test_versions_are_negotiated(api: Api) -> None:
    document = api.get(API).json()
    assert (document["id"], document["min_version"], document["max_version"]) == ("v2", "2.0", "2.3")
    assert api.get("/accelerator").json()["versions"] == [document]
    response = api.get(f"{API}/devices", headers={"OpenStack-API-Version": "compute 2.1, accelerator 2.2"})
    assert response.headers["OpenStack-API-Version"] == "accelerator 2.2"
    for version in ("2.4", "3.0", "x"):
        response = api.get(f"{API}/devices", headers={"OpenStack-API-Version": f"accelerator {version}"})
        assert version in error_message(response, 406)


def test_profiles_are_created_listed_and_deleted(api: Api) -> None:
    created = profile(api)
    assert (created["name"], created["groups"], created["description"]) == ("infer", GROUPS, None)
    for key in ("infer", created["uuid"]):
        assert api.get(f"{API}/device_profiles/{key}").json() == {"device_profile": created}
    assert api.get(f"{API}/device_profiles", params={"name": "infer"}).json() == {"device_profiles": [created]}
    assert api.get(f"{API}/device_profiles", params={"name": "other"}).json() == {"device_profiles": []}
    taken = error_message(api.post(f"{API}/device_profiles", json=[{"name": "infer", "groups": GROUPS}]), 409)
    assert "A device profile with name 'infer' already exists: choose another name" in taken
    assert "UUID" not in taken
    assert api.delete(f"{API}/device_profiles", params={"value": "infer"}).status_code == 204
    assert "infer" in error_message(api.delete(f"{API}/device_profiles/infer"), 404)


@pytest.mark.parametrize(
    ("body", "named"),
    [
        ([], "at least 1"),
        ([{"groups": GROUPS}], "name"),
        ([{"name": "a", "groups": [{"resources:PGPU": "x"}]}], "resources:PGPU"),
        ([{"name": "a", "groups": GROUPS, "color": "red"}], "color"),
        ({"name": "a", "groups": GROUPS}, "list"),
        ([{"name": "a", "groups": [{"resources:PGPU": ["1"]}]}], "groups"),
        ([{"name": "a", "groups": [{"resources:PGPU": True}]}], "resources:PGPU"),
        ([{"name": "a", "groups": [{**GROUPS[0], "accel:x": "\ud800"}]}], "lone surrogate"),
    ],
)
def test_a_wrong_profile_is_refused_by_field(api: Api, body: Any, named: str) -> None:
    text, headers = json.dumps(body), {"Content-Type": "application/json"}
    assert named in error_message(api.post(f"{API}/device_profiles", content=text, headers=headers), 400)
    assert api.get(f"{API}/device_profiles").json() == {"device_profiles": []}


def test_requests_are_created_bound_and_deleted(api: Api) -> None:
    profile(api)
    uuid_ = arq(api)
    shown = api.get(f"{API}/accelerator_requests/{uuid_}").json()
    assert (shown["state"], shown["device_profile_name"], shown["device_profile_group_id"]) == ("Initial", "infer", 0)
    assert [each["uuid"] for each in api.get(f"{API}/accelerator_requests").json()["arqs"]] == [uuid_]
    body = binding()
    server = body[2]["value"]
    assert api.patch(f"{API}/accelerator_requests", json={uuid_: body}).status_code == 202
    query = {"instance": server, "bind_state": "resolved"}
    (found,) = api.get(f"{API}/accelerator_requests", params=query).json()["arqs"]
    assert (found["state"], found["hostname"]) == ("BindFailed", "gpu1")  # there is no such provider
    removal = patches("remove", hostname="", device_rp_uuid="", instance_uuid="")
    assert api.patch(f"{API}/accelerator_requests/{uuid_}", json={uuid_: removal}).json()["state"] == "Unbound"
    assert api.delete(f"{API}/accelerator_requests", params={"instance": server}).status_code == 204
    assert api.delete(f"{API}/accelerator_requests", params={"arqs": uuid_}).status_code == 204
    assert uuid_ in error_message(api.delete(f"{API}/accelerator_requests/{uuid_}"), 404)


def test_a_wrong_patch_is_refused_by_field(api: Api) -> None:
    profile(api)
    uuid_ = arq(api)
    refused = {
        "hostname": {uuid_: patches(device_rp_uuid=str(uuid.uuid4()), instance_uuid=str(uuid.uuid4()))},
        "not a UUID": {uuid_: binding(instance_uuid="x")},
        "every op": {uuid_: [*binding()[:2], *patches("remove", instance_uuid="")]},
        "Write /hostname": {uuid_: patches(color="red")},
        "not": {"x": binding()},
        "at least 1": {},
    }
    for words, body in refused.items():
        assert words in error_message(api.patch(f"{API}/accelerator_requests", json=body), 400)
    missing = str(uuid.uuid4())
    assert missing in error_message(api.patch(f"{API}/accelerator_requests", json={missing: binding()}), 404)
    assert "arqs=" in error_message(api.delete(f"{API}/accelerator_requests"), 400)
    assert api.get(f"{API}/accelerator_requests/x").status_code == 404


def test_projects_see_only_their_requests_and_only_a_service_binds_them(tmp_path: Path) -> None:
    accounts = PasswordFile(tmp_path / "users")
    root = accounts.add("root", "pw", "admin", "admin")
    ann, bob = accounts.add("ann", "pw", "physics", "member"), accounts.add("bob", "pw", "biology", "member")
    eve, cyborg = accounts.add("eve", "pw", "physics", "reader"), accounts.add("nova", "pw", "services", "service")
    with open_api(tmp_path, [accelerator.router], settings=accounts.settings) as api:
        profile(api, headers=root)
        response = api.post(f"{API}/device_profiles", json=[{"name": "b", "groups": GROUPS}], headers=ann)
        assert "role admin" in error_message(response, 403)
        mine, theirs = arq(api, headers=ann), arq(api, headers=bob)
        assert "role member" in error_message(
            api.post(f"{API}/accelerator_requests", json={"device_profile_name": "infer"}, headers=eve), 403
        )
        visible = api.get(f"{API}/accelerator_requests", headers=ann).json()["arqs"]
        assert [each["uuid"] for each in visible] == [mine]
        assert api.get(f"{API}/accelerator_requests/{theirs}", headers=ann).status_code == 404
        assert api.delete(f"{API}/accelerator_requests/{theirs}", headers=ann).status_code == 404
        for caller in (ann, root):
            response = api.patch(f"{API}/accelerator_requests", json={mine: binding()}, headers=caller)
            assert "role service" in error_message(response, 403)
        response = api.patch(f"{API}/accelerator_requests", json={mine: binding()}, headers=cyborg)
        assert response.status_code == 202
        assert "role service" in error_message(api.delete(f"{API}/accelerator_requests/{mine}", headers=ann), 403)
        assert api.get(API).status_code == 200
        assert api.get(f"{API}/devices").status_code == 401
