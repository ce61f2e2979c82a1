"""An admin manages users through the API, and users change their own passwords. The password file is never written."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from jetbridge.identity import editing
from jetbridge.model.user import stable_id
from tests.system.support.cloud import fleet, host, running
from tests.unit.api.app import PasswordFile

pytestmark = pytest.mark.all_in_one

ROOT = ("root", "pw")


class Service:
    def __init__(self, cloud, accounts):
        self.cloud, self.accounts = cloud, accounts

    def send(self, request, body=None, auth=ROOT):
        method, path = request.split()
        return self.cloud.client.request(method, f"{self.cloud.url}/jetbridge/v1{path}", json=body, auth=auth)

    def invite(self, name, **more):
        return self.send("POST /users", {"name": name, **more}).json()["invitation"]["url"].rpartition("/")[2]

    def redeem(self, secret, password):
        return self.send("POST /invitations/redeem", {"secret": secret, "password": password}, auth=None).status_code

    def accepts(self, *auth):
        return self.cloud.client.get("/flavors", auth=auth).status_code == 200

    def user(self, name):
        return next((each for each in self.send("GET /users").json()["users"] if each["name"] == name), None)

    def change_password(self, name, old, new, auth):
        url = f"{self.cloud.url}/identity/v3/users/{stable_id('user', name)}/password"
        return self.cloud.client.post(url, json={"user": {"original_password": old, "password": new}}, auth=auth)


@pytest.fixture(scope="module")
def service(tmp_path_factory):
    folder = tmp_path_factory.mktemp("users")
    accounts = PasswordFile(folder / "users")
    accounts.add(*ROOT, "ops", "admin")
    accounts.add("reader", "pw", "lab", "reader")
    accounts.add("filed", "pw", "lab", "member")
    accounts.add("leaver", "pw", "lab", "service")
    with running(folder, fleet(host("h", [])), accounts.settings) as cloud:
        yield Service(cloud, accounts)


def test_an_invitation_works_once(service):
    before = service.accounts.path.read_bytes()
    secret = service.invite("ann", project="research")
    assert (service.user("ann")["status"], service.accepts("ann", "")) == ("invited", False)
    assert service.redeem(secret, "7 chars") == 400
    passwords = ("8 chars.", "another one")
    with ThreadPoolExecutor(2) as pool:
        results = dict(zip(pool.map(service.redeem, [secret] * 2, passwords), passwords, strict=True))
    assert sorted(results) == [200, 404]
    assert (service.accepts("ann", results[200]), service.accepts("ann", results[404])) == (True, False)
    assert (service.user("ann")["project"], service.user("ann")["status"]) == ("research", "active")
    assert service.accounts.path.read_bytes() == before


def test_an_invitation_ends_when_it_expires_is_replaced_or_its_user_is_removed(service):
    first = service.invite("ben", hours=1)
    assert secret_is_not_stored(service, first)
    service.cloud.execute_sql("UPDATE users SET invitation_expires = invitation_expires - 3600 WHERE name = 'ben'")
    assert service.redeem(first, "long enough") == 404
    second, third = (service.send("POST /users/ben/invitation").json()["invitation"]["url"][-40:] for _ in range(2))
    assert service.redeem(second, "long enough") == 404
    assert service.send("DELETE /users/ben").status_code == 204
    assert service.redeem(third, "long enough") == 404


def secret_is_not_stored(service, secret):
    return secret not in str(service.cloud.sql("SELECT * FROM users")) + service.cloud.log()


def test_a_reader_of_the_password_file_changes_the_own_password(service):
    assert service.change_password("reader", "wrong", "new password", ("reader", "pw")).status_code == 401
    assert service.change_password("reader", "pw", "7 chars", ("reader", "pw")).status_code == 400
    assert service.send("PATCH /users/reader", {"password": "7 chars"}).status_code == 400
    assert service.change_password("reader", "pw", "new password", ("reader", "pw")).status_code == 204
    assert (service.accepts("reader", "new password"), service.accepts("reader", "pw")) == (True, False)


def test_an_edit_of_the_password_file_overrides_only_the_part_that_it_changes(service):
    path = service.accounts.path
    service.send("PATCH /users/filed", {"password": "new password", "roles": ["reader"]})
    path.write_text(path.read_text().replace(":lab:member", ":sales:member"))
    assert (service.user("filed")["roles"], service.accepts("filed", "new password")) == (["member", "reader"], True)
    service.send("PATCH /users/filed", {"project": "moved"})
    editing.set_password(path, "filed", "reset")
    assert (service.user("filed")["project"], service.accepts("filed", "reset")) == ("moved", True)
    editing.remove_user(path, "filed")
    assert service.user("filed") is None


def test_a_removed_user_of_the_password_file_is_also_refused_on_placements_own_port(service):
    providers, auth = f"{service.cloud.placement_url}/resource_providers", ("leaver", "pw")
    assert service.cloud.client.get(providers, auth=auth).status_code == 200
    assert service.send("DELETE /users/leaver").status_code == 204
    assert (service.accepts(*auth), service.cloud.client.get(providers, auth=auth).status_code) == (False, 401)
    assert service.send("POST /users", {"name": "leaver", "password": "back again"}).status_code == 201
    assert (service.accepts(*auth), service.user("leaver")["roles"]) == (False, ["member", "reader"])


def test_the_last_admin_who_can_log_in_stays(service):
    service.invite("future-admin", roles=["admin"])
    for response in (service.send("DELETE /users/root"), service.send("PATCH /users/root", {"roles": ["member"]})):
        assert response.status_code == 409
        assert "last user with the role admin" in response.text


@pytest.mark.parametrize(
    ("body", "status", "text"),
    [
        ({"name": "root"}, 409, "already exists"),
        ({"name": "a:b"}, 400, "colons"),
        ({"name": "x", "roles": []}, 400, "no role"),
        ({"name": "x", "roles": ["memebr"]}, 400, "did you mean member"),
        ({"name": "x", "roles": ["member"] * 33}, 400, "at most 32"),
        ({"name": "x", "password": "p" * 73}, 400, "1 to 72 bytes"),
        ({"name": "x", "password": "7 chars"}, 400, "at least 8 characters"),
        ({"name": "x", "hours": 721}, 400, "hours"),
    ],
)
def test_an_invalid_user_is_refused(service, body, status, text):
    response = service.send("POST /users", body)
    assert response.status_code == status
    assert text in response.text
    assert service.user("x") is None
