"""Helpers for tests of notices."""

from tests.system.support import clock
from tests.system.support.loads import Loads
from tests.system.support.reservations import ReservationClient

NOTICES = "/jetbridge/v1/notices"


class Notices(Loads, ReservationClient):
    def notices(self, user="ana", **query):
        """Return the user's notices, the oldest first."""
        return self.ok("GET", NOTICES, user=user, params=query)["notices"][::-1]

    def owner(self, server):
        return self.ok("GET", f"/jetbridge/v1/servers/{server}")["server"]["user"]

    def act(self, server, action, argument=None):
        """Act as the server's owner, who then gets no notice."""
        self.ok("POST", f"/servers/{server}/action", {action: argument}, self.owner(server))

    def remove(self, server):
        """Delete the server as its owner, who then gets no notice. The admin deletes one that the owner may not."""
        if not self.send("DELETE", f"/servers/{server}", user=self.owner(server)).is_success:
            self.cloud.delete(server)
        self.cloud.wait_gone(server)

    def codes(self, user="ana", **query):
        return [each["sentence"]["code"] for each in self.notices(user, **query)]

    def wait_for_notice(self, code, user="ana"):
        def newest():
            return next((each for each in reversed(self.notices(user)) if each["sentence"]["code"] == code), None)

        return self.cloud.until(newest, f"{user} has the notice {code}", lambda: self.codes(user))

    def pass_time(self, **period):
        """Advance the clock, and let each periodic task that becomes due run once."""
        self.cloud.advance(**period)
        clock.finish_tasks(self.cloud.service)

    def check_faults(self):
        """Let the watch run twice, which a host must be down for."""
        for _ in range(2):
            self.pass_time(minutes=5)
