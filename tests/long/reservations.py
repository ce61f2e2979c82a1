"""The simulated team's reservations. The owner of one that is not at risk must be able to start."""

from __future__ import annotations

import random
from collections import Counter
from datetime import timedelta

import httpx

from jetbridge.db.clock import utcnow
from tests.long.admin import Admin
from tests.long.cloud import USERS, TeamCloud
from tests.long.facts import RESERVATIONS, Facts, Server, parse_time
from tests.long.fleet import ADMIN, FLAVORS
from tests.long.members import Members
from tests.long.operations import Reserve, UseReservation
from tests.long.properties import HAND_OVER, Properties

MAX_RESERVATIONS = 4
"""More would leave no device to anybody else."""
MAX_SPARE_DEVICES = 8
MEMBERS_ADVANCE = timedelta(days=30)
MARGIN = timedelta(minutes=10)
"""Time also passes during each operation."""


class Reservations:
    """A reservation is named after what it was made for: flavor or server."""

    def __init__(
        self, cloud: TeamCloud, admin: Admin, members: Members, properties: Properties, counts: Counter[str]
    ) -> None:
        self._admin = admin
        self._last_released: str | None = None
        self._cloud, self._members, self._properties, self._counts = cloud, members, properties, counts
        self._servers: dict[str, str] = {}  # by the reservation that was made for it

    def reserve(self, reserve: Reserve) -> None:
        rng, facts, user = random.Random(reserve.die), Facts(self._cloud), reserve.user
        if len(facts.reservations) >= MAX_RESERVATIONS:
            self._change(facts.reservations[0], "delete")
        start = f"{facts.now + timedelta(hours=reserve.in_hours):%Y-%m-%dT%H:%M:%SZ}" if reserve.in_hours else "now"
        flavor = "one" if FLAVORS[reserve.flavor].preemptible else reserve.flavor
        fields = {"name": "flavor", "flavor": flavor, "count": reserve.count}
        released = [each for each in facts.servers.values() if each.released and not each.flavor.preemptible]
        if reserve.what == "server" and released:
            server = rng.choice(released)
            user, fields = server.owner, {"name": "server", "server": server.uuid}
        elif reserve.what == "adjoining" and facts.reservations:
            earlier = rng.choice(facts.reservations)
            user = USERS[earlier["project_id"]] if rng.random() < 0.7 else user
            start, fields = earlier["end"], {**fields, "flavor": earlier["flavor"]["id"], "count": 1}
        fields["duration"] = f"{reserve.hours}h"
        response = self._post(user, {**fields, "start": start})
        earliest = response.json().get("error", {}).get("earliest")
        if earliest and user != ADMIN and parse_time(earliest) > utcnow() + MEMBERS_ADVANCE:
            assert "Only an admin can reserve that far ahead" in response.text
        elif earliest and self._properties.calm and parse_time(earliest) > facts.now + MARGIN:
            again = self._post(user, {**fields, "start": earliest})
            later = again.json().get("error", {}).get("earliest")  # a promise to a request moves with the present
            is_close = later and abs(parse_time(later) - parse_time(earliest)) < MARGIN and facts.waiting
            assert again.status_code != 409 or is_close, f"{response.text}\nbut: {again.text}"
            self._counts["suggestions followed"] += 1

    def _post(self, user: str, fields: dict) -> httpx.Response:
        response = self._cloud.send(user, "POST", RESERVATIONS, {"reservation": fields})
        self._count("create", response)
        if response.is_success and "server" in fields:
            self._servers[response.json()["reservation"]["id"]] = fields["server"]
        is_expected = response.status_code in (201, 409) or self._members.is_over_quota(user, response)
        assert is_expected or self._properties.hurried, response.text
        return response

    def use(self, use: UseReservation) -> None:
        rng = random.Random(use.die)
        if use.what in ("release", "spoil"):
            self._release(rng, break_cleaner=use.what == "spoil")
            return
        if use.what == "change":
            self._change_server(use.die, rng)
            return
        if use.what != "start":
            if found := Facts(self._cloud).reservations:
                self._change(rng.choice(found), use.what)
            return
        facts = self._members.make_room()
        self._check_owners(facts)
        if usable := [each for each in facts.reservations if _has_free_place(each, facts)]:
            is_last = [each["id"] == self._last_released for each in usable]
            self._start_in(usable[is_last.index(True)] if any(is_last) else rng.choice(usable), facts, rng)
        self._last_released = None

    def _check_owners(self, facts: Facts) -> None:
        """No other server runs in a reservation that was made for a server which still exists."""
        for reservation in facts.reservations:
            if (owner := self._servers.get(reservation["id"])) in facts.servers:
                others = [each for each in reservation["servers"] if each["id"] != owner]
                assert not others, f"{others} took the place of server {owner} in {reservation}"

    def _change_server(self, die: int, rng: random.Random) -> None:
        """Send any action to a server that runs in a reservation, or for which one was made."""
        reservations = Facts(self._cloud).reservations
        servers = {member["id"] for each in reservations for member in each["servers"]}
        servers |= {self._servers[each["id"]] for each in reservations if each["id"] in self._servers}
        self._counts["reserved servers changed"] += bool(servers)
        self._members.act(die, rng.choice(self._cloud.site.flavors), among=servers)

    def _release(self, rng: random.Random, *, break_cleaner: bool) -> None:
        """Release a server that runs in a reservation. The next start uses that reservation.

        A cleaner breaks under the newest reservation, which was made for that.
        """
        facts = Facts(self._cloud)
        members = [
            (each["id"], facts.servers.get(member["id"])) for each in facts.reservations for member in each["servers"]
        ]
        if running := [(name, each) for name, each in members if each and each.vm_state == "active"]:
            self._last_released, server = running[-1] if break_cleaner else rng.choice(running)
            if break_cleaner:
                self._take_spare_devices(server.flavorid)
                self._admin.cause(server.host, "broken cleaner")
            self._members.perform(ADMIN, server, "stop")
            if not (server.flavor.releases or self._properties.hurried):
                self._properties.quiet()
                self._members.perform(ADMIN, server, "release")

    def _take_spare_devices(self, flavor: str) -> None:
        """Leave the reservation no device to move to. Otherwise its owner could start in any case."""
        for _ in range(MAX_SPARE_DEVICES if self._properties.calm else 0):
            uuid = self._members.create(ADMIN, flavor)
            if uuid is None or self._properties.quiet().servers[uuid].vm_state != "active":
                return

    def _change(self, reservation: dict, what: str) -> None:
        user, path = USERS[reservation["project_id"]], f"{RESERVATIONS}/{reservation['id']}"
        if what == "delete":
            response = self._cloud.send(user, "DELETE", path)
            assert response.is_success, response.text
        else:
            end = parse_time(reservation["end"]) + timedelta(minutes=120 if what == "extend" else -30)
            response = self._cloud.send(user, "PATCH", path, {"reservation": {"end": f"{end:%Y-%m-%dT%H:%M:%SZ}"}})
            is_over = end < max(Facts(self._cloud).now, parse_time(reservation["start"])) + MARGIN
            assert response.is_success or what == "extend" or is_over, response.text
        self._count(what, response)

    def _start_in(self, reservation: dict, facts: Facts, rng: random.Random) -> None:
        user, why = USERS[reservation["project_id"]], f"its project has the reservation {reservation}"
        if own := self._released_servers(reservation, facts):
            server = rng.choice(own)
            response = self._members.perform(ADMIN if server.locked else user, server, "start")
            if not self._properties.calm or self._members.is_over_quota(user, response):
                return
            assert response.is_success, f"{server} cannot start, although {why}: {response.text}"
            uuid = server.uuid
        elif reservation["name"] == "server" or not (uuid := self._members.create(user, reservation["flavor"]["id"])):
            return
        if self._properties.calm:
            self._counts["reserved starts demanded"] += 1
            self._properties.must_run(uuid, why, HAND_OVER)

    def _released_servers(self, reservation: dict, facts: Facts) -> list[Server]:
        """A place has disk for a new server, unless the project has a released one of that flavor on its host."""
        wanted = reservation["project_id"], reservation["flavor"]["id"], "stopped", None
        return [
            each
            for each in facts.servers.values()
            if each.released and (each.project_id, each.flavorid, each.vm_state, each.task_state) == wanted
            if each.uuid == self._servers.get(reservation["id"])
            or (reservation["name"] == "flavor" and each.host in reservation["hosts"])
        ]

    def next_event(self) -> timedelta | None:
        """Return the time until a reservation next begins or ends."""
        facts = Facts(self._cloud)
        times = [parse_time(each[edge]) - facts.now for each in facts.reservations for edge in ("start", "end")]
        return min((each for each in times if each > timedelta(0)), default=None)

    def _count(self, what: str, response: httpx.Response) -> None:
        self._counts[f"sent reservation {what}"] += 1
        self._counts[f"accepted reservation {what}"] += response.is_success


def _has_free_place(reservation: dict, facts: Facts) -> bool:
    is_active = parse_time(reservation["start"]) <= facts.now < parse_time(reservation["end"]) - MARGIN
    return is_active and not reservation["at_risk"] and len(reservation["servers"]) < reservation["count"]
