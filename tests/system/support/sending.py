"""Helpers for tests that send notices."""

from tests.system.support.notices import Notices
from tests.system.support.queues import RELEASE, gpus, limit

CHANNELS, EMAIL = "/jetbridge/v1/channels", "/jetbridge/v1/email"
SHORT_TURN = gpus(1) | RELEASE | limit("4m") | {"jetbridge:time_limit_max": "1d"}
"""Its warning comes at the start."""


def stop_polling(service):
    """Make sure that a kill comes before the outbox's next pass."""
    service.ticker.remove("outbox")


def address_of(user):
    return f"{user}@example.org"


class Sending(Notices):
    def add_mail(self, mail, *users):
        self.ok("PUT", f"{CHANNELS}/mail", mail.channel())
        for user in users:
            self.ok("PUT", EMAIL, {"address": address_of(user)}, user)
            self.ok("POST", f"{EMAIL}/confirm", {"code": mail.code(address_of(user))}, user)
        mail.messages.clear()

    def add_chat(self, webhook, name="chat", projects=("vision",), **more):
        self.ok("PUT", f"{CHANNELS}/{name}", {"url": webhook.url, "projects": list(projects), **more})
        webhook.messages.clear()
        webhook.requests.clear()

    def channel(self, name="mail"):
        return next(each for each in self.ok("GET", CHANNELS)["channels"] if each["name"] == name)

    def warned(self, name, user="ana"):
        """Boot a server whose stop is announced at once."""
        return self.run(self.flavor(SHORT_TURN), user, name=name)

    def until_sent(self, check, what):
        """Let the outbox run, without waiting for its interval, until ``check`` holds."""

        def poll():
            self.cloud.advance(milliseconds=500)
            return check()

        return self.cloud.until(poll, what, lambda: self.ok("GET", CHANNELS), back_off=True)

    def settle(self):
        """Wait until every notice is sent or dropped."""
        unsent = "SELECT 1 FROM notices WHERE NOT dispatched UNION SELECT 1 FROM deliveries WHERE state = 'waiting'"
        self.until_sent(lambda: not self.cloud.sql(unsent), "no notice waits")

    def wait_failing(self, name="mail"):
        return self.until_sent(lambda: self.channel(name)["error"], f"channel {name} fails")

    def forget_sending(self):
        self.clear()
        for each in self.ok("GET", CHANNELS)["channels"]:
            self.ok("DELETE", f"{CHANNELS}/{each['name']}")
        for table in ("notices", "mailboxes"):
            self.cloud.execute_sql(f"DELETE FROM {table}")
