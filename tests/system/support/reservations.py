"""Helpers for tests of reservations."""

from dataclasses import replace
from datetime import datetime, timedelta

from jetbridge.cli.main import run
from jetbridge.db.clock import utcnow
from tests.system.support.queues import Queue
from tests.system.support.teams import with_users

PATH = "/jetbridge/v1/reservations"


def in_hours(hours):
    return f"{utcnow() + timedelta(hours=hours):%Y-%m-%dT%H:%M:%SZ}"


def parse_time(text):
    return datetime.fromisoformat(text).replace(tzinfo=None)


class ReservationClient(Queue):
    """Sends reservation requests as a user, and moves reservations in time."""

    def post_reservation(self, flavor, user="ana", **fields):
        return self.send("POST", PATH, {"reservation": {"flavor": flavor, "duration": "2h", **fields}}, user)

    def reserve(self, *arguments, **fields):
        response = self.post_reservation(*arguments, **fields)
        assert response.status_code == 201, response.text
        return response.json()["reservation"]

    def refused(self, status, *arguments, **fields):
        response = self.post_reservation(*arguments, **fields)
        assert response.status_code == status, response.text
        return response.json()["error"]

    def shown(self, reservation, user="ana"):
        return self.ok("GET", f"{PATH}/{reservation['id']}", user=user)["reservation"]

    def servers_in(self, reservation):
        return {each["id"] for each in self.shown(reservation, "admin")["servers"]}

    def change(self, reservation, user="ana", **fields):
        return self.send("PATCH", f"{PATH}/{reservation['id']}", {"reservation": fields}, user)

    def cancel(self, reservation):
        self.ok("DELETE", f"{PATH}/{reservation['id']}")

    def set_times(self, reservation, **times):
        """Change a reservation's times, as if time had passed."""
        for column, time in {**times, "updated_at": utcnow()}.items():
            statement = f"UPDATE reservations SET {column} = :time WHERE uuid = :id"
            self.cloud.execute_sql(statement, time=f"{time:%Y-%m-%d %H:%M:%S.%f}", id=reservation["id"])

    def wait_released(self, server):
        assert self.cloud.wait(server, "SHUTOFF")["jetbridge:footprint"] == "disks_only"

    def set_device(self, host_name, bus, action):
        self.ok("POST", f"/jetbridge/v1/hosts/{host_name}/devices/0000:{bus:02x}:00.0/{action}", {})

    def command(self, *words, user="ana"):
        return self.command_line("reservation", *words, user=user)

    def command_line(self, *words, user="admin"):
        return run([*words, "--url", self.cloud.url, "--user", user, "--password", "secret"])

    def set_service(self, host_name, **body):
        [service] = self.ok("GET", f"/os-services?binary=nova-compute&host={host_name}")["services"]
        self.ok("PUT", f"/os-services/{service['id']}", body)

    def clear(self):
        self.delete_all()
        for reservation in self.ok("GET", PATH)["reservations"]:
            self.cancel(reservation)
        self.cloud.execute_sql("DELETE FROM quotas")


def reservation_settings(folder):
    return replace(with_users(folder), reservations_enabled=True)
