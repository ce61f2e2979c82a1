"""A member turns mail on and off on the account's page."""

from playwright.sync_api import expect

from tests.console.steps import button, sign_in
from tests.servers.mail import MailServer


def test_a_member_confirms_an_address_and_turns_mail_off(page, cloud):
    channel = f"{cloud.url}/jetbridge/v1/channels/mail"
    sign_in(page, cloud, "member", "account")
    expect(page.get_by_text("This service sends no mail")).to_be_visible()
    with MailServer() as mail:
        cloud.client.put(channel, json=mail.channel()).raise_for_status()
        try:
            page.reload()
            page.get_by_label("E-mail address").fill("member@example.org")
            button(page, "Send code").click()
            page.get_by_label("Code", exact=True).fill("1")
            button(page, "Confirm").click()
            expect(page.get_by_text("The code is wrong")).to_be_visible()
            page.get_by_label("Code", exact=True).fill(mail.code("member@example.org"))
            button(page, "Confirm").click()
            expect(page.get_by_text("Mail is on")).to_be_visible()
            button(page, "Turn mail off").click()
            expect(page.get_by_text("Mail is off")).to_be_visible()
            button(page, "Remove: member@example.org").click()
            button(page, "Remove").click()
            expect(button(page, "Send code")).to_be_visible()
        finally:
            cloud.client.delete(channel)
