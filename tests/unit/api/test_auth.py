"""Passwords, tokens and the options of authentication."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import bcrypt
import pytest
from fastapi import APIRouter
from hypothesis import example, given
from hypothesis import strategies as st

from jetbridge.api.call import ContextOf
from jetbridge.api.identity import routes as identity
from jetbridge.api.middleware.auth import basic_credentials
from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration, Unauthorized
from jetbridge.identity.authenticator import TOKEN_SECONDS, Authenticator
from jetbridge.identity.users import read_password_file
from jetbridge.model.context import ADMIN_ID
from tests.unit.api.app import Api, PasswordFile, basic, open_api

HASH = "$2b$04$" + "a" * 53


whoami = APIRouter()


@whoami.get("/jetbridge/v1/me")
def me(context: ContextOf) -> Any:
    return context.to_message()


@pytest.fixture
def accounts(tmp_path: Path) -> PasswordFile:
    return PasswordFile(tmp_path / "users")


@pytest.fixture
def api(tmp_path: Path, accounts: PasswordFile) -> Iterator[Api]:
    accounts.add("root", "s3cret", "admin", "admin")
    accounts.add("ann", "päss:word", "physics", "member")
    with open_api(tmp_path, [whoami, identity.router], settings=accounts.settings) as api:
        yield api


ANN = basic("ann", "päss:word")


def test_without_authentication_every_caller_is_an_admin_with_fixed_ids(tmp_path: Path) -> None:
    with open_api(tmp_path, [whoami]) as api:
        for headers in ({}, {"X-Auth-Token": "anything"}, basic("who", "ever"), {"Authorization": "Bearer x"}):
            me = api.get("/jetbridge/v1/me", headers=headers).json()
            assert (me["user"], me["project"]) == (ADMIN_ID, ADMIN_ID)
            assert me["roles"] == ["admin", "member", "reader", "service"]


def test_context_has_the_users_ids_roles_and_the_responses_request_id(api: Api) -> None:
    first, again = (api.get("/jetbridge/v1/me", headers=ANN) for _ in range(2))
    me = first.json()
    assert me["roles"] == ["member", "reader"]
    assert len(me["user"]) == len(me["project"]) == 32
    assert me["user"] != me["project"]
    assert first.headers["x-openstack-request-id"] == me["request_id"]
    assert {**again.json(), "request_id": None} == {**me, "request_id": None}


@pytest.mark.parametrize(
    "headers",
    [
        pytest.param({}, id="nothing"),
        pytest.param(basic("ann", "wrong"), id="wrong password"),
        pytest.param(basic("ann", ""), id="empty password"),
        pytest.param(basic("nobody", "s3cret"), id="unknown user"),
        pytest.param(basic("root", "päss:word"), id="somebody else's password"),
        pytest.param({"Authorization": "Bearer abc"}, id="another scheme"),
        pytest.param({"Authorization": "Basic ???"}, id="not base64"),
        pytest.param({"Authorization": "Basic YW5u"}, id="no colon"),
        pytest.param({"Authorization": "Basic"}, id="scheme only"),
        pytest.param({"X-Auth-Token": "abc"}, id="made-up token"),
        pytest.param({"X-Auth-Token": ""}, id="empty token"),
        pytest.param({"X-Auth-Token": "WyJyb290Iiw5ZTk5XQ==.00"}, id="forged token"),
    ],
)
def test_invalid_credentials_get_401_with_a_basic_challenge(api: Api, headers: dict[str, str]) -> None:
    response = api.get("/jetbridge/v1/me", headers=headers)
    assert response.status_code == 401
    assert response.headers["www-authenticate"].startswith("Basic ")
    assert response.json()["error"]["message"]


def test_a_wrong_password_is_refused_after_the_right_one_was_cached(api: Api) -> None:
    assert api.get("/jetbridge/v1/me", headers=ANN).status_code == 200
    assert api.get("/jetbridge/v1/me", headers=basic("ann", "päss:wor")).status_code == 401
    assert api.get("/jetbridge/v1/me", headers=basic("root", "päss:word")).status_code == 401
    assert api.get("/jetbridge/v1/me", headers=ANN).status_code == 200


def test_correct_passwords_are_cached_but_not_in_plain_text(accounts: PasswordFile) -> None:
    accounts.add("ann", "hunter22", "p", "member")
    authenticator = Authenticator.from_settings(accounts.settings)
    assert authenticator.cached_principal("ann", "hunter22") is None
    principal = authenticator.check_password("ann", "hunter22")
    assert authenticator.cached_principal("ann", "hunter22") == principal
    assert b"hunter22" not in b"".join(authenticator._password_cache)


def test_a_password_that_bcrypt_would_truncate_is_refused(accounts: PasswordFile) -> None:
    accounts.add("ann", "x" * 72, "p", "member")
    authenticator = Authenticator.from_settings(accounts.settings)
    assert authenticator.check_password("ann", "x" * 72).user_name == "ann"
    with pytest.raises(Unauthorized):
        authenticator.check_password("ann", "x" * 72 + "y")


def test_tokens_expire(accounts: PasswordFile) -> None:
    accounts.add("ann", "pw", "p", "member")
    now = [1000.0]
    authenticator = Authenticator(read_password_file(accounts.path), clock=lambda: now[0])
    token, ends = authenticator.issue_token(authenticator.check_password("ann", "pw"))
    assert authenticator.check_token(token)[0].user_name == "ann"
    now[0] = ends
    assert ends == 1000.0 + TOKEN_SECONDS
    with pytest.raises(Unauthorized, match="expired"):
        authenticator.check_token(token)


def test_a_token_of_another_installation_is_refused(accounts: PasswordFile) -> None:
    accounts.add("ann", "pw", "p", "member")
    one, other = Authenticator.from_settings(accounts.settings), Authenticator.from_settings(accounts.settings)
    token, _ = one.issue_token(one.check_password("ann", "pw"))
    with pytest.raises(Unauthorized):
        other.check_token(token)


@given(st.text())
def test_arbitrary_text_is_not_a_valid_token(text: str) -> None:
    authenticator = _AUTHENTICATOR
    with pytest.raises(Unauthorized):
        authenticator.check_token(text)


@pytest.mark.parametrize("user", ["ann", "nobody", "\ud800"])
@pytest.mark.parametrize("password", ["\ud800", "\x00", "p" * 100_000])
def test_a_surrogate_nul_or_huge_password_gets_400_or_401(api: Api, user: str, password: str) -> None:
    user_of = {"name": user, "password": password, "domain": {"id": "default"}}
    body = {"auth": {"identity": {"methods": ["password"], "password": {"user": user_of}}}}
    response = api.post(
        "/identity/v3/auth/tokens", content=json.dumps(body), headers={"Content-Type": "application/json"}
    )
    assert response.status_code in (400, 401)


@given(st.text(st.characters(codec="latin-1")) | st.text(st.characters(codec="latin-1")).map("Basic {}".format))
@example("Basic YW5uOnB3\xff")
def test_any_authorization_header_is_parsed_or_refused(header: str) -> None:
    try:
        user, password = basic_credentials(header)
    except Unauthorized:
        return
    assert header.lower().startswith("basic ")
    assert isinstance(user, str)
    assert isinstance(password, str)


_AUTHENTICATOR = Authenticator(users={})


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("ann:secret:p:member", ["line 3", "bcrypt", "htpasswd"]),
        (f"ann:{HASH}:p", ["line 3", "3 fields", "user:bcrypt:project:roles"]),
        (f"ann:{HASH}:p:member:more", ["line 3", "5 fields"]),
        (f":{HASH}:p:member", ["line 3", "empty"]),
        (f"ann:{HASH}::member", ["line 3", "empty"]),
        (f"ann:{HASH}:p:", ["line 3", "no role"]),
        (f"ann:{HASH}:p:Member!", ["line 3", "'Member!'"]),
        (f"root:{HASH}:p:member", ["line 3", "line 2"]),
    ],
)
def test_a_bad_line_stops_the_start_naming_file_and_line(accounts: PasswordFile, line: str, words: list[str]) -> None:
    accounts.path.write_text(f"# people\nroot:{HASH}:admin:admin\n{line}\n")
    with pytest.raises(InvalidConfiguration) as refusal:
        read_password_file(accounts.path)
    assert [word for word in [str(accounts.path), *words] if word not in refusal.value.message] == []


@pytest.mark.parametrize(
    ("settings", "words"),
    [
        (Settings(auth_strategy="keystone"), ["auth_strategy=keystone", "http_basic"]),
        (Settings(auth_strategy="http_basic"), ["http_basic_auth_user_file"]),
        (Settings(auth_strategy="http_basic", http_basic_auth_user_file=Path("/nowhere/users")), ["/nowhere/users"]),
    ],
)
def test_invalid_auth_settings_are_refused_at_start(settings: Settings, words: list[str]) -> None:
    with pytest.raises(InvalidConfiguration) as refusal:
        Authenticator.from_settings(settings)
    assert [word for word in words if word not in refusal.value.message] == []


def test_a_hash_from_htpasswd_is_accepted(accounts: PasswordFile) -> None:
    hashed = bcrypt.hashpw(b"pw", bcrypt.gensalt(4)).decode().replace("$2b$", "$2y$")
    accounts.path.write_text(f"ann:{hashed}:p:admin , member\n\n")
    authenticator = Authenticator.from_settings(accounts.settings)
    assert authenticator.check_password("ann", "pw").roles == {"admin", "member", "reader"}


def test_the_admin_project_keeps_its_id_when_authentication_is_enabled(accounts: PasswordFile) -> None:
    accounts.add("admin", "pw", "admin", "admin")
    accounts.add("other", "pw", "other", "member")
    entries = read_password_file(accounts.path)
    assert entries["admin"].principal.project_id == ADMIN_ID
    assert entries["other"].principal.project_id != ADMIN_ID


def test_token_requests_and_basic_auth_share_two_bcrypt_threads(api, monkeypatch):
    running, seen = [], []

    def slow_check(password, hashed):
        running.append(password)
        seen.append(len(running))
        time.sleep(0.1)
        running.pop()
        return False

    def log_in(number):
        if number % 2:
            return api.get("/jetbridge/v1/me", headers=basic("ann", "wrong")).status_code
        user = {"name": "ann", "password": "wrong", "domain": {"id": "default"}}
        body = {"auth": {"identity": {"methods": ["password"], "password": {"user": user}}}}
        return api.post("/identity/v3/auth/tokens", json=body).status_code

    monkeypatch.setattr(bcrypt, "checkpw", slow_check)
    with ThreadPoolExecutor(8) as pool:
        assert list(pool.map(log_in, range(8))) == [401] * 8
    assert len(seen) == 8
    assert max(seen) <= 2
