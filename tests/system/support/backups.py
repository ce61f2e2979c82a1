"""A simulated cloud with nightly backups to a real restic repository."""

import base64
import hashlib
import json
import os
import shutil
import subprocess
from datetime import datetime, timedelta
from pathlib import Path

import pytest
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from cryptography.hazmat.primitives.poly1305 import Poly1305

from jetbridge.cli.machine.backups.restic import Repository
from jetbridge.cli.main import run as jetbridge
from jetbridge.cli.shared.failures import UNREACHABLE
from jetbridge.install.backup_timer import BackupTimer
from lab.restic import VERSIONS, restic_folder
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import Guest, flavor
from tests.system.support.teams import Teams, with_users
from tests.system.support.volumes import Volume

BACKUPS = "/jetbridge/v1/backups"
HOSTS = fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]))


@pytest.fixture
def nightly(tmp_path, capsys):
    with running(tmp_path, HOSTS, with_users(tmp_path)) as cloud:
        yield Nightly(cloud, capsys)


@pytest.fixture(params=VERSIONS)
def each_restic(request, monkeypatch):
    monkeypatch.setenv("PATH", f"{restic_folder(request.param)}:{os.environ['PATH']}")
    return request.param


class Nightly:
    """Runs `jetbridge backups` on the controller. ``root`` stands for the controller's /."""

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
        login = ("--user", "admin", "--password", "secret") if verb == "restore" else ()
        state = ("--state-dir", self.cloud.state) if verb in ("setup", "restore", "disable") else ()
        return self.jetbridge("backups", verb, *words, "--root", self.root, *login, *state, code=code)

    def client(self, *words, user="admin", code=0):
        return self.jetbridge(*words, "--url", self.cloud.url, "--user", user, "--password", "secret", code=code)

    def set_up(self, *words):
        (password := self.cloud.folder / "repository-password").write_text("the repository's password")
        output = self("setup", self.location, "--password-file", password, "--same-disk", *words)
        self._weaken_key()
        return output

    def _weaken_key(self):
        """Store the master key as restic's design document describes, with a cheaper scrypt. That saves 0.5 s a command."""
        master, salt, nonce = self.restic("cat", "masterkey", "--quiet"), os.urandom(64), os.urandom(16)
        key = hashlib.scrypt(self.repository.password.encode(), salt=salt, n=2, r=1, p=1, dklen=64)
        encrypted = Cipher(algorithms.AES(key[:32]), modes.CTR(nonce)).encryptor().update(master)
        mask = Cipher(algorithms.AES(key[32:48]), modes.ECB()).encryptor().update(nonce)
        data = nonce + encrypted + Poly1305.generate_tag(key[48:] + mask, encrypted)
        fields = {
            "N": 2,
            "r": 1,
            "p": 1,
            "salt": base64.b64encode(salt).decode(),
            "data": base64.b64encode(data).decode(),
        }
        (old,) = (self.location / "keys").iterdir()
        text = json.dumps(json.loads(old.read_text()) | fields).encode()
        old.unlink()
        old.with_name(hashlib.sha256(text).hexdigest()).write_bytes(text)

    def plant(self, key, days_ago, data=b"x", tags=None):
        """Add an old snapshot of the server ``key``."""
        tags = (
            tags
            or f"jetbridge,kind=server,size={len(data)},installation={self.teams.ok('GET', BACKUPS)['installation']}"
        )
        time = f"{datetime.now() - timedelta(days=days_ago):%Y-%m-%d %H:%M:%S}"
        options = ("--stdin-filename=export.tar", f"--host={key}", f"--tag={tags}", f"--time={time}")
        self.restic("backup", "--stdin", *options, stdin=data)

    def redate(self, snapshot, days_ahead):
        """Replace a server's snapshot by the one that a wrong clock would have made."""
        (listed,) = json.loads(self.restic("snapshots", "--json", snapshot.id))
        data = self.restic("dump", "--quiet", snapshot.id, "/export.tar")
        self.restic("forget", snapshot.id)
        self.plant(snapshot.subject, -days_ahead, data, ",".join(listed["tags"]))

    def snapshots(self, guest):
        return [each for each in self.repository.snapshots() if each.subject == guest.id]

    def packs(self):
        return {each for each in Path(self.location, "data").rglob("*") if each.is_file()}

    def restored(self, guest, *words):
        """Restore a server, and return what the copy has on its disk."""
        return Guest(self.cloud, self("restore", guest.id, "--json", *words)["id"]).read()

    def metrics(self):
        return self.cloud.client.get(f"{self.cloud.url}/metrics").text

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

    def replace_machine(self, hosts):
        """Lose everything, and leave the night's database on new ``hosts``. Return the options that name the repository.

        The tests' service has no unit, so the command cannot start it, and must be repeated.
        """
        source = ("--repository", self.location, "--password-file", self.lose_everything())
        self.cloud.write_fleet(hosts)
        self.start()
        self.cloud.stop()
        assert "repeat this command" in self("restore", "--all", "--yes", *source, code=UNREACHABLE)
        self.cloud.write_fleet(hosts)  # the fleet file is part of the restored configuration
        self.start()
        return source
