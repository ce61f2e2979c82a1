"""jetbridge fetch with a real Debian 13, whose server is stopped after a job in a copied folder."""

import json

import pytest

from lab.cloud_image import debian_13_image
from tests.guest.members import Laptop, set_up

pytestmark = pytest.mark.timeout(3600)

TRAINING = "mkdir out; head -c 20M /dev/urandom >out/model; ln -s model out/latest; sha256sum out/model >out/sum\n"


def test_the_results_of_a_job_are_fetched_from_its_stopped_server(host):
    ann = Laptop(set_up(host, debian_13_image()), "ann", "ann").log_in()
    (ann.home / "project").mkdir()
    (ann.home / "project/train.sh").write_text(TRAINING)
    ann.run("cd project && jetbridge launch train --copy . --wait -- sh train.sh", timeout=2400)

    report = json.loads(ann.run("cd project && jetbridge fetch train . --json", timeout=1500))
    assert (sorted(report["fetched"]), report["unchanged"]) == (["out/latest", "out/model", "out/sum"], ["train.sh"])
    assert ann.run("cd project && sha256sum -c out/sum && readlink out/latest") == "out/model: OK\nmodel\n"
    (server,) = json.loads(ann.run("jetbridge list --json"))
    assert (server["state"], server["power_state"], server["footprint"]) == ("stopped", "SHUTDOWN", "disks_only")
    assert (server["job"]["state"], server["is_visited"]) == ("succeeded", False)
