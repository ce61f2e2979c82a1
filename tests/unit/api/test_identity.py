"""The embedded Identity API: tokens, the catalog, users and projects."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from jetbridge.api.identity import routes as identity
from jetbridge.api.image import routes as image
from jetbridge.model.context import ADMIN_ID
from tests.unit.api.app import URL, Api, PasswordFile, open_api

TOKENS = "/identity/v3/auth/tokens"


@pytest.fixture
def api(tmp_path: Path) -> Iterator[Api]:
    accounts = PasswordFile(tmp_path / "users")
    accounts.add("root", "pw", "admin", "admin")
    accounts.add("ann", "pw2", "physics", "member")
    with open_api(tmp_path, [identity.router, image.router], settings=accounts.settings) as api:
        yield api


def password_auth_body(user: dict[str, Any], scope: Any = None) -> dict[str, Any]:
    auth: dict[str, Any] = {"identity": {"methods": ["password"], "password": {"user": user}}}
    return {"auth": auth if scope is None else {**auth, "scope": scope}}


ANN = {"name": "ann", "domain": {"name": "Default"}, "password": "pw2"}
PHYSICS = {"project": {"name": "physics", "domain": {"id": "default"}}}


def token_of(api: Api, user: dict[str, Any] = ANN) -> str:
    response = api.post(TOKENS, json=password_auth_body(user))
    assert response.status_code == 201, response.text
    return str(response.headers["x-subject-token"])


def test_discovery_needs_no_password(api: Api) -> None:
    assert api.get("/identity").status_code == 300
    version = api.get("/identity/v3").json()["version"]
    assert (version["id"], version["status"]) == ("v3.14", "stable")
    assert version["links"][0]["href"] == f"{URL}/identity/v3/"


def test_a_token_has_user_project_roles_and_catalog(api: Api) -> None:
    response = api.post(TOKENS, json=password_auth_body(ANN, PHYSICS))
    assert response.status_code == 201
    token = response.json()["token"]
    assert (token["user"]["name"], token["project"]["name"]) == ("ann", "physics")
    assert [role["name"] for role in token["roles"]] == ["member", "reader"]
    urls = {entry["type"]: entry["endpoints"][0]["url"] for entry in token["catalog"]}
    assert urls == {
        "compute": f"{URL}/compute/v2.1",
        "image": f"{URL}/image",
        "identity": f"{URL}/identity/v3",
        "network": f"{URL}/network",
        "block-storage": f"{URL}/volume/v3",
        "volumev3": f"{URL}/volume/v3",
        "accelerator": f"{URL}/accelerator/v2",
    }
    headers = {"X-Auth-Token": response.headers["x-subject-token"]}
    assert api.get("/image/v2/images", headers=headers).status_code == 200


def test_login_works_by_user_id_and_by_token(api: Api) -> None:
    token = token_of(api)
    user_id = api.get(TOKENS, headers={"X-Auth-Token": token, "X-Subject-Token": token}).json()["token"]["user"]["id"]
    assert api.post(TOKENS, json=password_auth_body({"id": user_id, "password": "pw2"})).status_code == 201
    again = {"auth": {"identity": {"methods": ["token"], "token": {"id": token}}, "scope": PHYSICS}}
    assert api.post(TOKENS, json=again).json()["token"]["user"]["id"] == user_id


@pytest.mark.parametrize(
    ("body", "status"),
    [
        pytest.param(password_auth_body({**ANN, "password": "pw"}), 401, id="wrong password"),
        pytest.param(password_auth_body({"name": "eve", "password": "pw2"}), 401, id="unknown user"),
        pytest.param(password_auth_body({"id": "eve", "password": "pw2"}), 401, id="unknown id"),
        pytest.param(password_auth_body({"id": None, "password": "pw2"}), 400, id="no user"),
        pytest.param(password_auth_body({"name": "ann"}), 400, id="no password"),
        pytest.param(password_auth_body({"name": ["ann"], "password": "pw2"}), 400, id="a list as name"),
        pytest.param(password_auth_body(ANN, {"project": {"name": "admin"}}), 401, id="somebody else's project"),
        pytest.param(password_auth_body(ANN, {"system": {"all": True}}), 401, id="system scope"),
        pytest.param(password_auth_body(ANN, {"project": "physics"}), 401, id="scope of another shape"),
        pytest.param({"auth": {"identity": {"methods": ["totp"]}}}, 401, id="unknown method"),
        pytest.param({"auth": {"identity": {"methods": ["token"], "token": {"id": "x"}}}}, 401, id="made-up token"),
        pytest.param({"auth": {"identity": {"methods": ["token"], "token": {}}}}, 400, id="no token"),
        pytest.param({"auth": {"identity": None}}, 400, id="null"),
        pytest.param({"auth": []}, 400, id="a list"),
        pytest.param({}, 400, id="empty"),
        pytest.param([], 400, id="no object"),
    ],
)
def test_a_refused_login_has_keystones_error_format(api: Api, body: Any, status: int) -> None:
    response = api.post(TOKENS, json=body)
    assert response.status_code == status
    assert response.json()["error"]["code"] == status
    assert "x-subject-token" not in response.headers


def test_a_revoked_token_gets_401(api: Api) -> None:
    token = token_of(api)
    other = token_of(api)
    headers = {"X-Auth-Token": token, "X-Subject-Token": token}
    assert api.delete(TOKENS, headers=headers).status_code == 204
    assert api.get("/image/v2/images", headers={"X-Auth-Token": token}).status_code == 401
    assert api.get("/image/v2/images", headers={"X-Auth-Token": other}).status_code == 200


def test_only_admins_validate_or_revoke_other_users_tokens(api: Api) -> None:
    root, ann = token_of(api, {"name": "root", "password": "pw"}), token_of(api)
    assert api.get(TOKENS, headers={"X-Auth-Token": ann, "X-Subject-Token": root}).status_code == 403
    assert api.delete(TOKENS, headers={"X-Auth-Token": ann, "X-Subject-Token": root}).status_code == 403
    assert api.get(TOKENS, headers={"X-Auth-Token": root, "X-Subject-Token": ann}).status_code == 200
    assert api.get(TOKENS, headers={"X-Auth-Token": root, "X-Subject-Token": "x"}).status_code == 404
    assert api.get(TOKENS, headers={"X-Auth-Token": root}).status_code == 400


def names(api: Api, path: str, key: str, token: str) -> list[str]:
    response = api.get(f"/identity/v3/{path}", headers={"X-Auth-Token": token})
    assert response.status_code == 200, response.text
    return [each["name"] for each in response.json()[key]]


def test_admins_see_all_users_and_others_only_themselves(api: Api) -> None:
    root, ann = token_of(api, {"name": "root", "password": "pw"}), token_of(api)
    assert names(api, "users", "users", root) == ["root", "ann"]
    assert names(api, "users", "users", ann) == ["ann"]
    assert names(api, "users?name=ann", "users", root) == ["ann"]
    assert names(api, "projects", "projects", root) == ["admin", "physics"]
    assert names(api, "projects", "projects", ann) == ["physics"]
    assert names(api, "projects?name=nope", "projects", root) == []
    assert names(api, "auth/projects", "projects", root) == ["admin"]
    assert api.get(f"/identity/v3/projects/{ADMIN_ID}", headers={"X-Auth-Token": ann}).status_code == 404
    assert api.get(f"/identity/v3/projects/{ADMIN_ID}", headers={"X-Auth-Token": root}).status_code == 200


@pytest.mark.parametrize(
    "path",
    ["auth/catalog", "services", "endpoints", "regions", "domains", "domains/default", "roles", "users", "projects"],
)
def test_identity_lists_need_authentication(api: Api, path: str) -> None:
    assert api.get(f"/identity/v3/{path}").status_code == 401
    assert api.get(f"/identity/v3/{path}", headers={"X-Auth-Token": token_of(api)}).status_code == 200


def test_without_authentication_any_password_gives_an_admins_token(tmp_path: Path) -> None:
    with open_api(tmp_path, [identity.router]) as api:
        response = api.post(
            TOKENS, json=password_auth_body({"name": "who", "password": "ever"}, {"project": {"name": "any"}})
        )
        assert response.status_code == 201
        assert response.json()["token"]["project"]["id"] == ADMIN_ID
        assert names(api, "projects", "projects", "whatever") == ["admin"]
