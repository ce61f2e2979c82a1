import re

import pytest

from jetbridge.cli import mistaken_commands
from jetbridge.cli.commands import LazyCommands
from jetbridge.cli.main import run


@pytest.mark.parametrize(
    ("typed", "advice"),
    [
        ("ls", "`jetbridge list`"),
        ("remove train", "`jetbridge delete NAME`"),
        ("restart train", "sudo reboot"),
        ("volume create data", "`openstack volume --help`"),
        ("snapshot train", "Snapshot in the web console"),
        ("scp x train:", "`jetbridge ssh --setup`"),
        ("server list", "`jetbridge list`"),
        ("image list", "the page Images"),
        ("flavor list", "`jetbridge capacity`"),
        ("security group list", "the page Network"),
        ("floating ip list", "`openstack floating ip --help`"),
        ("queue cancel train", "--cancel NAME"),
        ("gpus", "`jetbridge capacity`"),
        ("stop a b", "one server at a time"),
        ("deadline train 2h", "--extend 2h"),
        ("status train", "`jetbridge list`"),
    ],
)
def test_a_slip_is_answered_with_the_command_that_was_meant(typed, advice, capsys):
    assert run(typed.split()) == 2
    assert advice in capsys.readouterr().err


def test_no_slip_hides_a_command():
    assert set(mistaken_commands.FOR_COMMAND).isdisjoint(LazyCommands())


def test_the_advice_names_only_commands_that_exist():
    assert set(re.findall(r"`jetbridge ([a-z-]+)", " ".join(mistaken_commands.FOR_COMMAND.values()))) <= set(
        LazyCommands()
    )
