"""Members at their laptops, who type commands against simulated hosts with a generated flavor."""

import io
import sys
from typing import NamedTuple

from jetbridge.cli.main import run
from tests.system.support.reservations import ReservationClient


class Output(NamedTuple):
    out: str
    err: str


class Terminal(io.StringIO):
    """``meanwhile`` is called while the user thinks about an answer."""

    def __init__(self, answers, meanwhile=lambda: None):
        super().__init__(answers)
        self.meanwhile = meanwhile

    def readline(self, *size):
        self.meanwhile()
        return super().readline(*size)

    def isatty(self):
        return True


class Site(ReservationClient):
    """``flavors`` has the generated flavors' ids by name. ``capsys`` and ``monkeypatch`` are the running test's."""

    def __init__(self, cloud):
        super().__init__(cloud)
        self.ok("POST", "/jetbridge/v1/flavor-proposals")
        self.flavors = {each["name"]: each["id"] for each in self.ok("GET", "/flavors")["flavors"]}
        self.image = self.add_image("debian-13")

    def add_image(self, name, user="admin", **fields):
        record = {"name": name, "disk_format": "raw", "container_format": "bare", "visibility": "public", **fields}
        image = self.ok("POST", "/image/v2/images", record, user)["id"]
        headers = {"Content-Type": "application/octet-stream"}
        self.ok("PUT", f"/image/v2/images/{image}/file", None, user, content=bytes(512), headers=headers)
        return image

    def words(self, *words, user="ana"):
        return [words[0], "--url", self.cloud.url, "--user", user, "--password", "secret", *map(str, words[1:])]

    def type(self, *words, user="ana", code=0, answers=None, **terminal):
        """Run a command. With ``answers``, it has a terminal on which they are typed."""
        self.monkeypatch.setattr(sys, "stdin", io.StringIO() if answers is None else Terminal(answers, **terminal))
        self.capsys.readouterr()
        result = run(self.words(*words, user=user))
        output = Output(*self.capsys.readouterr())
        assert result == code, output
        return output

    def launch(self, name, *options, user="ana"):
        """Launch a server without waiting for its guest, and return its id."""
        self.type("launch", name, "--until-running", *options, user=user)
        return self.view(name, user)["id"]

    def view(self, key, user="ana"):
        return self.ok("GET", f"/jetbridge/v1/servers/{key}", user=user)["server"]

    def names(self):
        return sorted(each["name"] for each in self.ok("GET", "/jetbridge/v1/servers")["servers"])

    def key_pairs(self, user="ana"):
        pairs = (each["keypair"] for each in self.ok("GET", "/os-keypairs", user=user)["keypairs"])
        return {each["name"]: each["public_key"] for each in pairs}

    def reset(self):
        for server in self.listed():
            self.remove(server)
        self.delete_all()
        for each in self.ok("GET", "/jetbridge/v1/reservations")["reservations"]:
            self.cancel(each)
        for each in self.ok("GET", "/flavors")["flavors"]:
            if each["name"] not in self.flavors:
                self.ok("DELETE", f"/flavors/{each['id']}")
        for flavor in self.flavors.values():
            self.ok("PATCH", f"/jetbridge/v1/flavors/{flavor}/rules", {"wait": None, "time_limit": None})
        for each in self.ok("GET", "/image/v2/images")["images"]:
            if each["name"] not in ("tiny", "debian-13"):
                self.ok("DELETE", f"/image/v2/images/{each['id']}")
        self.cloud.execute_sql("DELETE FROM key_pairs")


def properties(site, name):
    return site.cloud.show(site.view(name)["id"])["metadata"]
