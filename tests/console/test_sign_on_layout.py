"""The pages of single sign-on fit a phone and a desktop, and are accessible."""

from datetime import timedelta

from playwright.sync_api import expect

from jetbridge.db.clock import utcnow
from tests.console.conftest import cloud_with_users
from tests.console.providers import SIGN_ON, oidc_provider
from tests.console.steps import button, check_layout, row, sign_in, submit
from tests.system.support.cloud import fleet, host


def test_each_page_of_single_sign_on(page, tmp_path):
    with (
        oidc_provider(tmp_path) as provider,
        cloud_with_users(tmp_path, fleet(host("h1", [])), **provider.options) as cloud,
    ):
        provider.register(f"{cloud.url}/ui/")
        invited = cloud.client.post(f"{cloud.url}/jetbridge/v1/users", json={"name": "guest"}).json()
        page.goto(invited["invitation"]["url"])
        expect(button(page, "Accept invitation")).to_be_visible()
        check_layout(page, "invitation-with-sign-on")

        page.goto(f"{cloud.url}/ui/#/account")
        with provider.having(is_down=True):
            expect(button(page, "Sign in")).to_be_visible()
            page.get_by_role("button", name="Continue with").click()
            expect(page.get_by_text("is down or misconfigured")).to_be_visible()
        check_layout(page, "provider-down")

        rule = {"rule": "groups=cs101", "expires_at": f"{utcnow() + timedelta(days=3):%Y-%m-%d}"}
        cloud.client.post(f"{cloud.url}{SIGN_ON}/rules", json=rule).raise_for_status()
        page.get_by_role("button", name="Continue with").click()
        provider.log_in(page, provider.add("ada", "cs101"))
        button(page, "Create login key").click()
        submit(page, "Create", {"Computer": "laptop"})
        expect(page.locator("dialog pre")).to_have_count(2)
        check_layout(page, "login-key")
        cloud.until(lambda: cloud.sql("SELECT 1 FROM notices WHERE kind = 'access_ending'"), "the warning has come")
        page.reload()
        expect(page.get_by_text("The access of ada ends soon")).to_be_visible()
        check_layout(page, "account-with-sign-on")

        button(page, "Sign out").click()
        expect(button(page, "Sign in")).to_be_visible()
        sign_in(page, cloud, "admin", "users")
        expect(row(page, "groups=cs101")).to_be_visible()
        check_layout(page, "users-with-sign-on")
        button(page, "Add rule").click()
        check_layout(page, "add-rule")
