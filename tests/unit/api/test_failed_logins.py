"""Wrong passwords slow their address, and never lock an account."""

from dataclasses import replace

import pytest
from fastapi.testclient import TestClient

from jetbridge.api.identity import routes as identity
from jetbridge.errors import TooManyLogins
from jetbridge.identity.throttle import FORGET_SECONDS, LoginThrottle
from tests.unit.api.app import URL, PasswordFile, basic, open_api


@pytest.fixture
def clients(tmp_path, request):
    """Two addresses. Three failures slow an address by the number of seconds in the fixture's parameter."""
    users = PasswordFile(tmp_path / "users")
    for name in ("ann", "bob"):
        users.add(name, "right", "lab", "member")
    settings = replace(users.settings, failed_login_burst=3, failed_login_delay=getattr(request, "param", 3600))
    with open_api(tmp_path, [identity.router], settings=settings) as api:
        yield [TestClient(api.client.app, base_url=URL, client=(f"192.0.2.{n}", 1)) for n in (1, 2)]


def basic_auth_login(client, user, password):
    return client.get("/identity/v3/auth/projects", headers=basic(user, password))


def token_login(client, user, password):
    auth = {"identity": {"methods": ["password"], "password": {"user": {"name": user, "password": password}}}}
    return client.post("/identity/v3/auth/tokens", json={"auth": auth})


@pytest.mark.parametrize("login", [basic_auth_login, token_login])
def test_wrong_passwords_slow_only_their_own_address(clients, login):
    guesser, other = clients
    token = token_login(other, "ann", "right").headers["x-subject-token"]
    assert [login(guesser, user, "wrong").status_code for user in ("ann", "bob", "eve", "ann")] == [401, 401, 401, 429]
    unchecked = login(guesser, "ann", "right")  # a cached password must not answer either
    assert (unchecked.status_code, int(unchecked.headers["retry-after"]) > 0) == (429, True)
    assert login(other, "ann", "right").is_success
    assert guesser.get("/identity/v3/auth/projects", headers={"X-Auth-Token": token}).is_success


def test_a_user_of_a_shared_address_is_not_slowed_by_another_users_failures(clients):
    shared = clients[0]
    assert basic_auth_login(shared, "bob", "right").is_success
    assert [basic_auth_login(shared, "ann", "wrong").status_code for _ in range(4)][-1] == 429
    assert basic_auth_login(shared, "bob", "right").is_success
    assert basic_auth_login(shared, "ann", "wrong").status_code == 429
    assert [basic_auth_login(shared, "bob", "wrong").status_code for _ in range(4)] == [401, 401, 401, 429]


@pytest.mark.parametrize("clients", [1], indirect=True)
def test_the_right_password_works_after_a_short_wait(clients):
    assert {token_login(clients[0], "ann", "wrong").status_code for _ in range(3)} == {401}
    assert token_login(clients[0], "ann", "right").status_code == 201


def test_an_ipv6_network_counts_as_one_address_and_failures_expire():
    now = [0.0]
    throttle = LoginThrottle(2, 5, lambda: now[0])
    for address in ("2001:db8::1", "2001:db8::2"):
        throttle.failed(address)
    with pytest.raises(TooManyLogins, match="Retry in 5 s"):
        throttle.admit("2001:db8::3")
    throttle.admit("2001:db8:1::1")
    now[0] = FORGET_SECONDS + 6
    throttle.failed("2001:db8::1")
    throttle.admit("2001:db8::1")
