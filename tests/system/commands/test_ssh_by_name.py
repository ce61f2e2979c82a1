"""Real OpenSSH and rsync reach servers by name. A simulated guest has no shell, so a local sshd stands in for it."""

import getpass
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from jetbridge.cli.main import run
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.teams import Teams, with_users

pytestmark = pytest.mark.slow

LOGIN = getpass.getuser()


@pytest.fixture(scope="module")
def teams(tmp_path_factory):
    folder = tmp_path_factory.mktemp("service")
    with running(folder, fleet(host("h1", [gpu(1)])), with_users(folder)) as cloud:
        teams = Teams(cloud)
        teams.flavor = cloud.flavor("small", {})
        yield teams


@pytest.fixture
def home(teams, tmp_path, monkeypatch):
    """Ana's home folder after the set-up. Her configuration has a login and a proxy for all hosts."""
    home = tmp_path / "Ana 100%"
    (home / ".ssh").mkdir(parents=True)
    (home / ".ssh/config").write_text(
        f"Host *\n User elsewhere\n ProxyCommand false\n BatchMode yes\n IdentityAgent none\n UserKnownHostsFile {tmp_path}/known\n"
    )
    # ssh takes its file's folder from the password database.
    script(tmp_path / "ssh", f'exec {shutil.which("ssh")} -F "$HOME/.ssh/config" "$@"')
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.setenv("HOME", str(home))
    for name, value in {"URL": teams.cloud.url, "USER": "ana", "PASSWORD": "secret"}.items():
        monkeypatch.setenv(f"JETBRIDGE_{name}", value)
    monkeypatch.chdir(tmp_path)
    assert run(["ssh", "--setup"]) == 0
    return home


def script(path, text):
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)


def shell(command, code=0):
    done = subprocess.run(["sh", "-ec", command], input="", capture_output=True, text=True)
    assert done.returncode == code, done.stderr
    return done.stderr if code else done.stdout


def boot(teams, name, login, **more):
    change = [{"op": "add", "path": "/os_admin_user", "value": login}]
    headers = {"Content-Type": "application/openstack-images-v2.1-json-patch"}
    teams.ok("PATCH", f"/image/v2/images/{teams.image}", change, headers=headers)
    return teams.boot(teams.flavor, name=name, networks="auto", **more)["id"]


def key_pair(teams, home, name):
    """Register a key that ssh would not try by itself."""
    shell(f"ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/{name}; cp ~/.ssh/{name}.pub authorized")
    pair = {"name": name, "public_key": (home / f".ssh/{name}.pub").read_text()}
    teams.send("POST", "/os-keypairs", {"keypair": pair}, "ana").raise_for_status()
    return name


def new_sshd(settings=""):
    """Make ./guest an ssh whose tunnel leads to a local sshd with a new host key."""
    if os.geteuid() == 0:
        Path("/run/sshd").mkdir(exist_ok=True)
    folder = Path.cwd()
    shell("rm -f host-key; ssh-keygen -q -t ed25519 -N '' -f host-key")
    (folder / "sshd").write_text(
        f"HostKey {folder}/host-key\nAuthorizedKeysFile {folder}/authorized\nStrictModes no\n"
        f"Subsystem sftp internal-sftp\n{settings}\n"
    )
    script(folder / "guest", f'exec {folder}/ssh -o "ProxyCommand /usr/sbin/sshd -i -f {folder}/sshd" "$@"')


def test_a_later_server_is_reached_with_its_login_and_key_also_after_it_is_replaced(teams, home):
    first = boot(teams, "Train", LOGIN, key_name=key_pair(teams, home, "lab"))
    assert "A simulated guest has no shell." in shell("ssh Train.jetbridge true", 255)
    new_sshd()
    shell("echo data >x; scp -S ./guest Train.jetbridge:$PWD/x y; rsync -e ./guest y Train.jetbridge:$PWD/z; cmp x z")
    new_sshd()
    assert "HOST IDENTIFICATION HAS CHANGED" in shell("./guest Train.jetbridge true", 255)
    teams.cloud.delete(first)
    assert shell("ssh Train.jetbridge true", 255).count("could not be found") == 1
    assert list((home / ".ssh/jetbridge/servers").iterdir()) == []
    boot(teams, "Train", LOGIN, key_name="lab")
    assert shell("./guest Train.jetbridge whoami") == f"{LOGIN}\n"


def test_a_server_is_reached_with_its_own_key_after_the_pairs_name_was_used_again(teams, home):
    boot(teams, "older", LOGIN, key_name=key_pair(teams, home, "laptop"))
    teams.send("DELETE", "/os-keypairs/laptop", user="ana").raise_for_status()
    shell("cd ~/.ssh; mv laptop earlier; mv laptop.pub earlier.pub")
    key_pair(teams, home, "laptop")
    shell("cp ~/.ssh/earlier.pub authorized")
    new_sshd()
    assert shell("./guest older.jetbridge whoami") == f"{LOGIN}\n"


def test_the_users_settings_for_a_server_are_kept(teams, home):
    boot(teams, "own", "ubuntu")
    assert "\nuser ubuntu\n" in shell("ssh -G own.jetbridge")
    assert "\nuser bob\n" in shell("ssh -G bob@own.jetbridge")
    (home / ".ssh/config").write_text("Host own.jetbridge\n User eve\nHost *\n StrictHostKeyChecking yes\n")
    assert run(["ssh", "--setup"]) == 0
    assert {"user eve", "stricthostkeychecking true"} <= set(shell("ssh -G own.jetbridge").splitlines())


def test_a_stopped_servers_host_name_gives_the_command_that_starts_it(teams, home, capsys):
    boot(teams, "resting", "debian")
    assert run(["stop", "resting"]) == 0
    for words, code in (("forward --stdio resting.jetbridge 22", 1), ("ssh resting.jetbridge", 255)):
        capsys.readouterr()
        assert run(words.split()) == code
        assert "`jetbridge start resting` starts it" in capsys.readouterr().err


def test_the_printed_lines_give_the_login_too(teams, home, capsys):
    shutil.rmtree(home / ".ssh/jetbridge")
    capsys.readouterr()
    assert run(["ssh", "--config"]) == 0
    (home / ".ssh/config").write_text(capsys.readouterr().out)
    boot(teams, "printed", "debian")
    assert "\nuser debian\n" in shell("ssh -G printed.jetbridge")


def test_the_browser_gets_jupyters_token_only_through_a_private_file(teams, home, tmp_path):
    token = "5e" * 24
    boot(teams, "notebook", LOGIN, key_name=key_pair(teams, home, "notebook"))
    new_sshd(f"ForceCommand echo {token} && cat")
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin/ssh").symlink_to("../guest")
    script(tmp_path / "browser", 'echo "$@" >argument; cp -p "${1#file://}" page; kill $PPID')
    shell(f"PATH=$PWD/bin:$PATH BROWSER=$PWD/browser {sys.executable} -m jetbridge.cli.main jupyter notebook")
    argument = Path("argument").read_text().strip()
    assert token not in argument
    assert f"/lab?token={token}" in Path("page").read_text()
    assert Path("page").stat().st_mode & 0o077 == 0
    assert not Path(argument.removeprefix("file://")).exists()
