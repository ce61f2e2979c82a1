"""The API says a server's state in one word, and every command shows that word."""

import re
from typing import get_args

import pytest

from jetbridge.model import server_state
from jetbridge.views import states
from tests.system.support.cloud import gpu
from tests.system.support.problems import one_host
from tests.system.support.problems import start as start
from tests.system.support.queues import WAIT, gpus

pytestmark = pytest.mark.all_in_one


def test_every_stored_state_has_a_word():
    assert server_state.OF_VM_STATES.keys() == set(get_args(states.VmStateName))
    assert server_state.OF_TASKS.keys() == set(get_args(states.TaskStateName))


def test_the_api_the_console_and_the_commands_have_one_word(start, capsys):
    def check(server, name, word):
        assert site.ok("GET", f"/jetbridge/v1/servers/{server}", user="ana")["server"]["state"] == word
        for_the_console = site.ok("GET", "/jetbridge/v1/console/loads", user="ana", params={"servers": server})
        assert for_the_console["loads"][server]["state"] == word
        for command in (["list"], ["servers"], ["explain", name]):
            capsys.readouterr()
            site.command_line(*command, user="ana")
            assert re.search(rf"\b{name} +(\S+: )?{word}\b", capsys.readouterr().out), command

    site = start()
    flavor = site.flavor(gpus(1) | WAIT)
    first, second = site.run(flavor, name="first"), site.join(flavor, name="second")
    check(first, "first", "running")
    check(second, "second", "waiting")
    site.command_line("status")
    assert "servers  running=1, waiting=1\n" in capsys.readouterr().out
    site.remove(second)

    site.set_service("h1", forced_down=True)
    check(first, "first", "host down")
    site.set_service("h1", forced_down=False)
    site.change(one_host(gpu(1, off_bus=True)))
    check(first, "first", "lost GPU")
    site.act(first, "os-stop")
    site.cloud.wait(first, "SHUTOFF")
    site.set_service("h1", forced_down=True)
    check(first, "first", "stopped")
