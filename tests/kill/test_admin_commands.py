"""SIGKILL to the service during `jetbridge nova import` and `jetbridge allow`."""

import json

import pytest

from jetbridge.api.compute.keypairs import generate
from jetbridge.cli.main import run
from jetbridge.model.user import stable_id
from tests.system.support.child import KillableCloud, KillPoint
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.nova_source import NovaSource
from tests.system.support.points import BEFORE_COMMIT, COMMITTED
from tests.system.support.teams import VISION, Teams, host_of, with_users

GPU = {"pci_passthrough:alias": "GPU:1"}
IMPORTED_OBJECTS = 5
"""An aggregate, the default quotas, a project's quotas, a key pair and a flavor."""


@pytest.fixture
def cloud(tmp_path):
    cloud = KillableCloud(tmp_path, with_users(tmp_path))
    cloud.write_fleet(fleet(host("h1", [gpu(1), gpu(2)])))
    yield cloud
    cloud.stop()


def as_admin(cloud, *words):
    return run([*words, "--json", "--url", cloud.url, "--user", "admin", "--password", "secret"])


def interrupt(cloud, point, *words):
    cloud.start(kill_point=point)
    assert as_admin(cloud, *words) != 0
    cloud.wait_killed()
    cloud.start()


@pytest.mark.parametrize("stored", range(1, IMPORTED_OBJECTS + 1))
def test_repeating_an_interrupted_import_completes_it(cloud, tmp_path, capsys, stored):
    nova = NovaSource(tmp_path)
    nova.aggregate("vision", ["h1"], availability_zone="lab")
    nova.add("quotas", VISION, "instances", 1)
    nova.add("key_pairs", stable_id("user", "ana"), "laptop", "ssh", generate()[1])
    nova.flavor("private", GPU, [VISION])
    command = ["nova", "import", "--yes", "--api-db", f"sqlite:///{nova.database}", "--config-file", str(nova.conf)]
    interrupt(cloud, KillPoint("api.jetbridge.nova_import.routes._store", COMMITTED, skip=stored - 1), *command)

    capsys.readouterr()
    assert as_admin(cloud, *command) == 0
    actions = [each["action"] for each in json.loads(capsys.readouterr().out)["objects"]]
    assert sorted(actions) == ["create"] * (IMPORTED_OBJECTS - stored) + ["same"] * stored

    teams = Teams(cloud)
    assert teams.create("private", "bo").status_code == 400
    assert host_of(teams.boot("private", key_name="laptop", availability_zone="lab")) == "h1"
    assert "the project already uses 1" in teams.create("private", "ali").text


@pytest.mark.parametrize(("moment", "extension"), [(BEFORE_COMMIT, None), (COMMITTED, "16h")])
def test_members_see_an_interrupted_choice_only_if_it_was_committed(cloud, moment, extension):
    interrupt(cloud, KillPoint("api.jetbridge.choices.update", moment), "allow", "extend", "16h")
    teams = Teams(cloud)
    assert teams.ok("GET", "/jetbridge/v1/choices", user="ana")["extend"] == extension
    assert as_admin(cloud, "allow", "extend", "16h") == 0
    assert teams.ok("GET", "/jetbridge/v1/choices", user="ana")["extend"] == "16h"
