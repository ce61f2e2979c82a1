"""A member's computer with only Python. It installs from the wheels that scripts.client_wheels has downloaded."""

import json
import re
import sys
from contextlib import closing
from pathlib import Path

import pytest

from scripts.client_wheels import WHEELS
from tests.system.support.guides import FOR_A_TEAM, TWO_MODELS, follow_first_guide, prepare
from tests.system.support.tutorial_machine import INVITATION, Machine

pytestmark = [pytest.mark.long_only, pytest.mark.timeout(1200)]

ENVIRONMENT = "~/.local/share/jetbridge"


@pytest.fixture(scope="module")
def machine(tmp_path_factory):
    assert WHEELS.is_dir(), "run `make test-small-client`"
    with closing(Machine(tmp_path_factory.mktemp("machine"), TWO_MODELS)) as machine:
        prepare(machine.run, *FOR_A_TEAM)
        yield machine


@pytest.fixture(scope="module")
def install(machine):
    """The line that an invitation shows."""
    return re.search(r"python3 -I -c .*", machine.run("jetbridge user add first --invite"))[0]


def computer_of(machine, name):
    run = machine.invite(name, "research")
    prepare(
        run,
        f"mkdir ~/python && ln -s {Path(sys.executable).resolve()} ~/python/python3",
        f"export PATH=~/.local/bin:~/python:/usr/bin:/bin PIP_NO_INDEX=1 PIP_FIND_LINKS={WHEELS}",
    )
    return run


def test_the_members_guide_passes_with_only_the_client(machine, install):
    alice = computer_of(machine, "alice")
    prepare(alice, install)
    assert alice("ls ~/.local/bin").split() == ["jetbridge"]
    packages = alice(f"{ENVIRONMENT}/bin/pip freeze").splitlines()
    assert len(packages) <= 25, packages
    follow_first_guide(machine, alice)
    print(len(packages), "packages;", alice(f"du -sm {ENVIRONMENT}/lib/*/*/{{pip,setuptools,pkg_resources,.}}"))

    # A second run restores the files of the same version, keeps the login, and never replaces another program.
    prepare(alice, f"rm {ENVIRONMENT}/lib/*/site-packages/jetbridge/cli/main.py")
    prepare(alice, install, "jetbridge list", "rm ~/.local/bin/jetbridge", "echo mine >~/.local/bin/jetbridge")
    assert "is another program" in alice(install)
    assert alice("cat ~/.local/bin/jetbridge").strip() == "mine"


def test_an_admin_works_from_the_client_and_adds_the_extra(machine, install):
    ada = computer_of(machine, "ada")
    prepare(machine.run, "jetbridge user set ada --role admin")
    prepare(ada, install, f"jetbridge login '{INVITATION}'")
    views = ("help", "status", "hosts", "devices", "pools", "vgpu list", "audit", "usage", "quota show", "queue")
    upkeep = ("scan --host gpu1", "user add eve --invite", "user list", "flavor rules gpu.tesla-t4", "disks")
    server = ("launch kept --gpu T4", "servers", "explain kept", "xml kept", "journey kept", "load kept", "stop kept")
    archive = ("export kept kept.tar", "delete kept --yes", "import kept.tar", "delete kept --yes")
    prepare(ada, *(f"jetbridge {words}" for words in (*views, *upkeep, *server, *archive)))
    assert json.loads(ada("jetbridge doctor --host gpu1 --json 2>/dev/null"))["host"] == "gpu1"

    add_image = "truncate -s 1M new.raw && jetbridge image add new.raw --format raw"
    refusal, advice = ada(add_image).splitlines()
    assert "extra 'openstack'" in refusal
    prepare(ada, advice, add_image)
    assert "passed" in json.loads(ada("jetbridge self-test new --alias tesla-t4 --timeout 1 --json 2>/dev/null"))
    credential = json.loads(machine.run("openstack application credential create script -f json"))
    auth = {f"application_credential_{key.lower()}": credential[key] for key in ("ID", "Secret")}
    cloud = {
        "auth_type": "v3applicationcredential",
        "auth": {"auth_url": "https://127.0.0.1:8774/identity/v3", **auth},
        "cacert": ada("ls ~/.config/openstack/*.pem").strip(),
    }
    prepare(ada, f"echo '{json.dumps({'clouds': {'script': cloud}})}' >clouds.yaml", "OS_CLOUD=script jetbridge list")


def test_another_fingerprint_installs_nothing(machine, install):
    run = computer_of(machine, "carol")
    assert "does not have that fingerprint" in run(install[:-52] + "a" * 52)
    assert run("ls -A ~").split() == ["python"]


def test_a_folder_that_is_no_environment_is_left_alone(machine, install):
    run = computer_of(machine, "dan")
    prepare(run, f"mkdir -p {ENVIRONMENT}/notes")
    assert "Move it away" in run(install)
    assert run(f"ls -A {ENVIRONMENT}").split() == ["notes"]
