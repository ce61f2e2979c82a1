"""The arguments of `python -m tests.long`."""

import sys

import pytest

from tests.long.__main__ import flags_to_repeat, parse_arguments
from tests.long.planted import FAULTS


@pytest.fixture
def parse(monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)

    def parse(line):
        monkeypatch.setattr(sys, "argv", ["team", *line.split()])
        return parse_arguments()

    return parse


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("--operations 40", "--seed is required"),
        ("--seed 1 --operations 1", "at least 2"),
        ("--seed 1 --operations -3", "at least 2"),
        ("--seed 1 --folder .", "is not empty"),
        ("--seed 1 --folder file", "cannot be created"),
    ],
)
def test_bad_input_is_refused(parse, tmp_path, capsys, line, message):
    (tmp_path / "file").touch()
    with pytest.raises(SystemExit):
        parse(line)
    assert message in capsys.readouterr().err


def test_a_planted_fault_has_its_own_seed_unless_one_is_given(parse):
    name, fault = next(iter(FAULTS.items()))
    assert parse(f"--folder new --plant {name}").seed == fault.seed
    assert parse(f"--folder new --plant {name} --seed 0").seed == 0


@pytest.mark.parametrize("line", ["--folder new --seed 0 --situation s", "--seed 0 --folder new --situation s"])
def test_a_run_is_repeated_with_every_flag_but_the_folder(parse, line):
    assert flags_to_repeat(parse(line)) == ["--seed=0", "--operations=1000", "--situation=s"]
