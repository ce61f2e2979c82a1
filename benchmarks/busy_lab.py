"""A lab of a given size on `jetbridge up`, filled through the API by its members.

For each 40 servers it has 2 hosts of 8 GPUs, 12 members in 3 projects, 2 reservations, 8 running jobs, 4 other running
servers, 12 waiting requests and 16 stopped servers, each of which has had a turn on each of the last 90 days.
"""

from __future__ import annotations

import sys
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime, timedelta
from functools import cached_property
from pathlib import Path
from random import Random
from typing import Any

import bcrypt
import httpx

from benchmarks.running import GPUS, Service, all_in_one
from tests.system.support.history import repeat_history

UNIT = 40
ADMIN, MEMBER, PASSWORD = "admin", "member0", "benchmark"
OURS, COMPUTE = "/jetbridge/v1", "/compute/v2.1"
HISTORY_DAYS = 90
FLAVOR_GPUS = (1, 2, 4, 8)
RULES = {"jetbridge:time_limit": "2d", "jetbridge:release_on_stop": "true", "jetbridge:report_load": "true"}


class Lab:
    """Sends requests as the lab's users. The first server of each kind belongs to ``MEMBER``."""

    def __init__(self, service: Service, folder: Path, units: int) -> None:
        self.service = service
        self.folder = folder
        self.units = units
        headers = {"OpenStack-API-Version": "compute 2.96"}
        self._http = httpx.Client(base_url=service.url, headers=headers, timeout=600)
        self._random = Random(units)

    def close(self) -> None:
        self._http.close()

    def send(self, method: str, path: str, body: object = None, user: str = ADMIN) -> Any:
        response = self._http.request(method, path, json=body, auth=(user, PASSWORD))
        if response.is_error:
            raise SystemExit(f"{method} {path} as {user}: {response.status_code} {response.text}")
        return response.json() if response.content else None

    def server_id(self, name: str) -> str:
        return str(self.send("GET", f"{COMPUTE}/servers?name=^{name}$&all_tenants=1")["servers"][0]["id"])

    def fill(self) -> None:
        self._wait(lambda: not self.send("GET", f"{OURS}/status")["hosts"]["not_reported"])
        for gpus in FLAVOR_GPUS:
            self._add_flavor(gpus)
        self._add_stopped_servers()
        for number in range(4 * self.units):
            self._create("notebook", number, gpus=2)
        self._wait_for_states(ACTIVE=4 * self.units)
        for number in range(8 * self.units):
            self._create("job", number, gpus=1, runs_job=True)
        self._wait_for_states(ACTIVE=12 * self.units)
        for number in range(2 * self.units):
            self._reserve(number)
        for number in range(12 * self.units):
            gpus = self._random.choices(FLAVOR_GPUS, weights=(8, 4, 2, 1))[0]
            self._create("waiting", number, gpus=gpus, runs_job=number % 2 == 1)
        self._wait(lambda: len(self.send("GET", f"{OURS}/queue")["queue"]) == 12 * self.units)

    def _add_flavor(self, gpus: int) -> None:
        flavor = {"id": f"gpu{gpus}", "name": f"gpu{gpus}", "vcpus": 4 * gpus, "ram": 16384 * gpus, "disk": 1}
        self.send("POST", f"{COMPUTE}/flavors", {"flavor": flavor})
        extra_specs = {"pci_passthrough:alias": f"gpu:{gpus}", **RULES}
        self.send("POST", f"{COMPUTE}/flavors/gpu{gpus}/os-extra_specs", {"extra_specs": extra_specs})

    def _add_stopped_servers(self) -> None:
        count = 2 * GPUS * self.units
        servers = [self._create("stopped", number, gpus=1) for number in range(count)]
        self._wait_for_states(ACTIVE=count)
        for server, user in servers:
            self.send("POST", f"{COMPUTE}/servers/{server}/action", {"os-stop": None}, user)
        self._wait_for_states(SHUTOFF=count)
        repeat_history(self.folder / "state/jetbridge.sqlite3", HISTORY_DAYS)

    @cached_property
    def _image(self) -> str:
        return str(self.send("GET", "/image/v2/images")["images"][0]["id"])

    def _member(self, number: int) -> str:
        return f"member{self._random.randrange(12 * self.units)}" if number else MEMBER

    def _create(self, kind: str, number: int, *, gpus: int, runs_job: bool = False) -> tuple[str, str]:
        """Return the new server's ID and its owner."""
        server = {"name": f"{kind}{number}", "flavorRef": f"gpu{gpus}", "imageRef": self._image, "networks": "none"}
        body: dict[str, object] = {"server": server}
        if kind == "waiting":
            body["os:scheduler_hints"] = {"wait": "7d"}
        if runs_job:
            body["jetbridge:job"] = {"command": ["sleep", "infinity"]}
        user = self._member(number)
        return self.send("POST", f"{COMPUTE}/servers", body, user)["server"]["id"], user

    def _reserve(self, number: int) -> None:
        start = datetime.now(UTC) + timedelta(days=3, hours=self._random.randrange(96))
        reservation = {"flavor": "gpu2", "start": f"{start:%Y-%m-%dT%H:00:00Z}", "duration": "4h"}
        self.send("POST", f"{OURS}/reservations", {"reservation": reservation}, self._member(number))

    def _wait_for_states(self, **wanted: int) -> None:
        def are_reached() -> bool:
            servers = self.send("GET", f"{COMPUTE}/servers/detail?all_tenants=1")["servers"]
            states = Counter(each["status"] for each in servers if each["OS-EXT-STS:task_state"] is None)
            if states["ERROR"]:
                raise SystemExit(f"A server has failed: see {self.folder}/state/jetbridge.log")
            return all(states[state] == count for state, count in wanted.items())

        self._wait(are_reached)
        print(f"lab of {UNIT * self.units} servers: {wanted}", file=sys.stderr)

    def _wait(self, condition: Callable[[], bool]) -> None:
        while not condition():
            time.sleep(1 + self.units / 3)


def write_config(folder: Path, units: int) -> Path:
    hashed = bcrypt.hashpw(PASSWORD.encode(), bcrypt.gensalt(4)).decode()
    members = [f"member{number}:{hashed}:project{number // 4}:member" for number in range(12 * units)]
    (folder / "users").write_text("\n".join([f"{ADMIN}:{hashed}:admin:admin", *members, ""]))
    path = folder / "jetbridge.conf"
    api = f"[api]\nauth_strategy = http_basic\nhttp_basic_auth_user_file = {folder / 'users'}\n"
    path.write_text(f"{api}[reservations]\nenabled = true\n")
    return path


@contextmanager
def running_lab(folder: Path, servers: int, source: Path) -> Iterator[Lab]:
    """Run the lab in ``folder``, and fill it if it is new. It stays as it is for two days, when its time limits end."""
    units, is_new = servers // UNIT, not folder.exists()
    folder.mkdir(parents=True, exist_ok=True)
    config = write_config(folder, units) if is_new else folder / "jetbridge.conf"
    with (
        all_in_one(2 * units, "alias", kept=folder, config_file=config, source=source) as service,
        closing(Lab(service, folder, units)) as lab,
    ):
        if is_new:
            lab.fill()
        yield lab
