"""Single sign-on against Debian's Glewlwyd, which shares no code with the first provider."""

import pytest
from playwright.sync_api import expect

from jetbridge.errors import ProviderFailed
from jetbridge.identity.provider import Provider
from tests.console.conftest import cloud_with_users
from tests.console.providers import CLIENT_ID, SECRET, SIGN_ON, glewlwyd
from tests.system.support.cloud import fleet, host


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("glewlwyd")
    with glewlwyd(folder) as provider, cloud_with_users(folder, fleet(host("h1", [])), **provider.options) as cloud:
        provider.register(f"{cloud.url}/ui/")
        for rule in ("groups=cs101", "domain=example.org"):
            cloud.client.post(f"{cloud.url}{SIGN_ON}/rules", json={"rule": rule}).raise_for_status()
        yield cloud, provider


def sign_on(page, site, name):
    cloud, provider = site
    page.goto(f"{cloud.url}/ui/#/account")
    page.get_by_role("button", name="Continue with").click()
    provider.log_in(page, name)


def test_the_check_tells_a_right_secret_from_a_wrong_one(site):
    cloud, provider = site
    Provider(provider.issuer, CLIENT_ID, SECRET, f"{cloud.url}/ui/").check()
    with pytest.raises(ProviderFailed, match="refuses the client"):
        Provider(provider.issuer, CLIENT_ID, "wrong", f"{cloud.url}/ui/").check()


def test_a_group_is_admitted_and_its_code_works_once(page, site):
    cloud, provider = site
    with page.expect_request("**/sign-on/finish") as finish:
        sign_on(page, site, provider.add("ada", "cs101", "choir"))
    expect(page.get_by_text("ada in project ada.")).to_be_visible()
    assert "refused its code" in cloud.client.post(finish.value.url, json=finish.value.post_data_json).text


def test_a_known_address_that_the_provider_has_not_verified_admits_nobody(page, site):
    sign_on(page, site, site[1].add("eve", "choir", email="ada@example.org"))
    expect(page.get_by_text("no rule admits you")).to_be_visible()
