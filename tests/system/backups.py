"""A simulated cloud with nightly backups to a real restic repository."""

import json
import shutil
import subprocess

from jetbridge.cli.backups.restic import Repository
from jetbridge.cli.main import run as jetbridge
from jetbridge.install.backup_timer import BackupTimer
from tests.system.moves import Guest, flavor
from tests.system.teams import Teams
from tests.system.volumes import Volume

BACKUPS = "/jetbridge/v1/backups"


class Nightly:
    """Runs `jetbridge backups` as the admin. ``root`` stands for the controller's /."""

    def __init__(self, cloud, capsys):
        self.cloud, self.teams, self._capsys = cloud, Teams(cloud), capsys
        self.root, self.location = cloud.folder / "root", cloud.folder / "repository"
        self.timer = BackupTimer(self.root)

    def jetbridge(self, *words, code=0):
        result = jetbridge(list(map(str, words)))
        out, err = self._capsys.readouterr()
        assert result == code, out + err
        return json.loads(out) if "--json" in words and out else out + err

    def __call__(self, verb, *words, code=0):
        login = () if verb == "list" else ("--user", "admin", "--password", "secret")
        state = () if verb in ("list", "run") else ("--state-dir", self.cloud.state)
        return self.jetbridge("backups", verb, *words, "--root", self.root, *login, *state, code=code)

    def client(self, *words, user="admin", code=0):
        return self.jetbridge(*words, "--url", self.cloud.url, "--user", user, "--password", "secret", code=code)

    def set_up(self, *words):
        return self("setup", self.location, *words)

    def night(self, code=0):
        """Return the error for each server and volume, by ID, and under None for the control plane."""
        results = self("run", "--retry-after", "0", "--json", code=code)["results"]
        return {None if each["kind"] == "control-plane" else each["id"]: each["error"] for each in results}

    @property
    def repository(self):
        return Repository(str(self.location), self.timer.password_file.read_text().strip(), self.timer.cache)

    def restic(self, *words, stdin=b""):
        options = ("--repo", self.location, "--password-file", self.timer.password_file, "--no-cache")
        return subprocess.run(["restic", *words, *options], input=stdin, check=True, capture_output=True).stdout

    def boot(self, name, user="ana", specs=None, **fields):
        """Return a server of ``user`` that has its name on its disk."""
        server = self.teams.boot(flavor(self.cloud, specs or {}, **fields.pop("size", {})), user, name=name, **fields)
        guest = Guest(self.cloud, server["id"])
        guest.write(name)
        return guest

    def volume(self, name, guest, user="ana"):
        """Return a volume of ``user`` that is attached to the guest, and holds its name."""
        created = self.teams.ok(
            "POST", f"{self.cloud.url}/volume/v3/volumes", {"volume": {"size": 1, "name": name}}, user
        )
        volume = Volume(self.cloud, created["volume"]["id"]).wait("available")
        volume.attach(guest).raise_for_status()
        volume.wait("in-use").write(name)
        return volume

    def start(self):
        self.cloud.start()
        self.teams = Teams(self.cloud)

    def lose_everything(self):
        """Leave only the repository, and return a copy of its password."""
        self.cloud.stop()
        password = shutil.copy(self.timer.password_file, self.cloud.folder / "password")
        for folder in (self.cloud.state, self.root):
            shutil.rmtree(folder)
        return password
