"""From an invitation to Jupyter, and a second member's turn, on real libvirt over TLS."""

import re

import pytest

from lab.recipe_packages import image_with_packages
from tests.guest.installed import until
from tests.guest.members import Laptop, set_up

pytestmark = [pytest.mark.timeout(5400), pytest.mark.in_order]

BROWSER = """#!/usr/bin/env python3
import re, sys, urllib.request
opener = urllib.request.build_opener(urllib.request.HTTPCookieProcessor)
assert "token" not in sys.argv[1]
address = re.search('url=([^"]+)', opener.open(sys.argv[1]).read().decode())[1]
open("page", "wb").write(opener.open(address, timeout=300).read())
"""


@pytest.fixture(scope="module")
def machine(host):
    yield (machine := set_up(host, image_with_packages(has_jupyter=True)))
    print(
        machine.host.run("tail -n 30 /var/lib/jetbridge/jetbridge.log /var/lib/jetbridge/instances/*/console.log || :")
    )


@pytest.fixture(scope="module")
def ann(machine):
    return Laptop(machine, "ann", "vision")


@pytest.fixture(scope="module")
def bo(machine):
    return Laptop(machine, "bo", "speech")


def text_of(path):
    return path.read_text() if path.exists() else ""


def test_an_invited_member_gets_to_jupyter_with_three_commands(ann):
    assert ann.invitation.startswith("https://")
    ann.log_in()
    launched = ann.run("jetbridge launch train --jupyter 2>&1", timeout=2400)
    print(launched)
    assert "Server train is ready." in launched
    (browser := ann.home / "browser").write_text(BROWSER)
    browser.chmod(0o755)
    [command] = re.findall("Jupyter: (.*)", launched)
    jupyter = ann.start(f"echo $$ >pid; BROWSER={browser} exec {command}", "jupyter.log")
    until(lambda: text_of(ann.home / "page") or jupyter.poll() is not None)
    assert "<title>JupyterLab</title>" in text_of(ann.home / "page"), text_of(ann.home / "jupyter.log")
    ann.run("kill $(cat pid)")
    jupyter.wait()


def test_ssh_needs_only_the_name(ann):
    assert ann.run("jetbridge ssh train -- 'echo results >results; whoami'") == "debian\n"
    assert ann.run("jetbridge list").splitlines()[1].split() == ["train", "ready", "-", "-", "ann"]


def test_scp_needs_only_the_name_after_one_command(ann):
    # ssh takes its file's folder from the password database.
    ann.run("jetbridge ssh --setup; scp -F .ssh/config train.jetbridge:results copy")
    assert (ann.home / "copy").read_text() == "results\n"


def test_a_second_member_waits_and_gets_their_turn(ann, bo):
    waiting = bo.log_in().start("jetbridge launch train", "launch.log")
    until(lambda: "number 1 in the queue" in text_of(bo.home / "launch.log") or waiting.poll() is not None)
    assert waiting.poll() is None, text_of(bo.home / "launch.log")
    assert "has given back" in ann.run("jetbridge stop train")
    waiting.wait()
    print(text_of(bo.home / "launch.log"))
    assert "Server train is ready." in text_of(bo.home / "launch.log")
    assert bo.run("jetbridge ssh train -- hostname") == "train\n"


def test_the_first_member_returns_to_their_files(ann, bo):
    starting = ann.start("jetbridge start train --queue 1h", "start.log")
    until(lambda: "number 1 in the queue" in text_of(ann.home / "start.log") or starting.poll() is not None)
    assert "its disk of 5 GiB" in bo.run("jetbridge delete train --yes 2>&1")
    assert starting.wait() == 0, text_of(ann.home / "start.log")
    assert ann.run("jetbridge ssh train -- cat results", timeout=1200) == "results\n"
