"""The command line without a service: usage errors, exit codes, help and imports."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import typer

from jetbridge import __version__
from jetbridge.cli.machine.configuration import report_overridden_options, settings_of
from jetbridge.cli.main import app, run
from jetbridge.client.locations import state_dir_to_query
from jetbridge.config.fleet import load_fleet
from jetbridge.service.fleet_agents import fleet_settings
from jetbridge.service.statedir import StateDir

WITHOUT_JSON = {
    *("up", "api", "conductor", "scheduler", "compute", "placement", "helper"),  # services
    *("ssh", "jupyter", "forward", "console"),  # connections
    *("help", "files"),  # texts
    *("init", "join", "user passwd", "hosts revoke", "backups disable", "network withdraw", "network deny"),
    *("notices channel test", "notices channel remove"),
}


def commands_below(group: Any, words: tuple[str, ...] = ()) -> Iterator[Any]:
    """Yield a test case for each visible command and group: its words, and whether it has subcommands."""
    for name, command in group.commands.items():
        if command.hidden:
            continue
        path, is_group = (*words, name), hasattr(command, "commands")
        yield pytest.param(" ".join(path), is_group, id=" ".join(path))
        if is_group:
            yield from commands_below(command, path)


@pytest.fixture(autouse=True)
def state(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Keep commands away from any real service on the developer's machine."""
    folder = tmp_path / "state"
    monkeypatch.setenv("JETBRIDGE_STATE_DIR", str(folder))
    monkeypatch.setenv("JETBRIDGE_URL", "http://127.0.0.1:1")
    return folder


@pytest.mark.parametrize(("command", "is_group"), [("", True), *commands_below(typer.main.get_command(app))])
def test_every_command_has_plain_and_complete_help(
    command: str, is_group: bool, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run([*command.split(), "-h"]) == 0
    shown = capsys.readouterr().out
    assert f"Usage: jetbridge {command}" in shown
    parameters = shown[shown.index("╭") :]
    assert not re.search(r"<|>=|list\[", parameters), "the help shows Python's notation"
    assert "…" not in parameters, "a column is too narrow for a flag"
    without_mysql_terminators = re.sub(r"\\[Gg]\b", "", shown)
    assert "\\" not in without_mysql_terminators, "an option's [section] is escaped twice, and disappears"
    if not is_group:
        assert "Examples" in shown
        assert ("--json" in parameters) == (command not in WITHOUT_JSON)


@pytest.mark.parametrize(
    ("command", "expected_text"),
    [("up", "--config-file FILE"), ("up", "--state-dir FOLDER"), ("forward", "in the guest. From 1 to 65535.")],
)
def test_help_shows_placeholders_and_limits(
    command: str, expected_text: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run([command, "--help"]) == 0
    assert expected_text in " ".join(capsys.readouterr().out.split())


@pytest.mark.parametrize("command", [["xml"], ["sql"], ["devices", "--host"], ["up", "--fleet"]], ids=" ".join)
def test_an_argument_that_is_not_utf8_is_a_usage_error(command: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    assert run([*command, "a\udcff"]) == 2
    assert capsys.readouterr().err == "error: 'a\\udcff' on the command line is not UTF-8: write it as text\n"


@pytest.mark.parametrize(
    ("arguments", "expected_text"),
    [
        (["frobnicate"], "frobnicate"),
        (["devices", "--bogus"], "--bogus"),
        (["sql"], "QUERY"),
        (["xml"], "SERVER"),
        (["up", "--port", "70000"], "70000"),
        (["forward", "train", "70000"], "65535"),
        (["user", "invite", "ada", "--hours", "721"], "720"),
        (["backup", "file", "--timeout", "nan"], "'nan' must be a number, at least 0"),
        (["up", "--port", "x"], "'x'"),
        (["fleet", "frobnicate"], "frobnicate"),
    ],
)
def test_a_usage_error_prints_one_line_and_exits_with_2(
    arguments: list[str], expected_text: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(arguments) == 2
    captured = capsys.readouterr()
    assert captured.out == ""
    assert captured.err.startswith("error: ")
    assert expected_text in captured.err
    assert "--help" in captured.err
    assert captured.err.count("\n") == 1


@pytest.mark.parametrize(
    "arguments",
    [
        ["devices"], ["pools"], ["hosts"], ["servers"], ["status"], ["xml", "s"], ["explain", "s"], ["fleet", "reload"],
        ["scan", "--host", "h"],
    ],
    ids=" ".join,
)  # fmt: skip
def test_an_unreachable_service_exits_with_4_and_names_the_start_command(
    arguments: list[str], capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(arguments) == 4
    assert (
        capsys.readouterr().err
        == "error: nothing listens at http://127.0.0.1:1: start it with `jetbridge up` (with separate services: `jetbridge api`)\n"
    )


def test_the_version_is_printed(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["version"]) == 0
    assert capsys.readouterr().out == f"jetbridge {__version__}\n"
    assert run(["--version"]) == 0
    assert capsys.readouterr().out == f"jetbridge {__version__}\n"


def test_database_is_made_then_queried_and_never_changed(state: Path, capsys: pytest.CaptureFixture[str]) -> None:
    query = ["sql", "SELECT count(*) AS n FROM nova.pci_devices", "--json"]
    assert run(query) == 3
    assert "jetbridge up" in capsys.readouterr().err
    assert run(["db", "upgrade"]) == 0
    assert "upgraded" in capsys.readouterr().out
    assert run(["db", "upgrade", "--json"]) == 0
    assert json.loads(capsys.readouterr().out)["upgraded"] is False
    assert run(query) == 0
    assert json.loads(capsys.readouterr().out) == [{"n": 0}]
    assert run(["sql", "SELECT address FROM pci_devices"]) == 0
    assert capsys.readouterr().err == "no rows\n"
    for refused in ("DELETE FROM pci_devices", "DROP TABLE pci_devices", "SELECT 1; SELECT 2", "", "SELECT nope"):
        assert run(["sql", refused]) == 1
        assert capsys.readouterr().err.startswith("error: ")


def test_a_query_with_mysqls_vertical_terminator_prints_a_column_on_each_line(
    state: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(["db", "upgrade"]) == 0
    capsys.readouterr()
    query = r"SELECT 1 AS id, 'a\G' AS address UNION ALL SELECT 2, NULL"
    assert run(["sql", query + r"\G"]) == 0
    assert capsys.readouterr().out.splitlines() == [
        "*************************** 1. row ***************************",
        "     id: 1",
        r"address: a\G",
        "*************************** 2. row ***************************",
        "     id: 2",
        "address: NULL",
    ]
    assert run(["sql", query + r"\g"]) == 0
    assert capsys.readouterr().out.splitlines() == ["id  address", r"1   a\G", "2   -"]
    assert run(["sql", query + r"\G;", "--json"]) == 0
    assert json.loads(capsys.readouterr().out) == [{"id": 1, "address": r"a\G"}, {"id": 2, "address": None}]
    assert run(["sql", r"SELECT address FROM pci_devices\G"]) == 0
    assert capsys.readouterr() == ("", "no rows\n")


def test_templates_are_listed(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["fleet", "templates", "--json"]) == 0
    found = {template["name"]: template for template in json.loads(capsys.readouterr().out)}
    assert len(found["t4x4"]["devices"]) == 4


@pytest.mark.parametrize(
    ("content", "expected_text"),
    [(None, "can't be read"), ("hosts: []", "hosts is empty"), ("hosts: [{name: g, hardwear: [t4x4]}]", "hardwear")],
)
@pytest.mark.parametrize("command", ["up", "demo"])
def test_an_invalid_fleet_file_is_reported_without_a_traceback(
    command: str, content: str | None, expected_text: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    path = tmp_path / "fleet.yaml"
    if content is not None:
        path.write_text(content)
    assert run([command, "--fleet", str(path)]) == 1
    error = capsys.readouterr().err
    assert error.startswith(f"error: Fleet file {path}")
    assert expected_text in error


@pytest.mark.parametrize("command", ["up", "api"])
def test_real_hosts_are_not_served_without_a_choice_of_authentication(command, tmp_path, capsys):
    assert run([command, "--port", "0", "--state-dir", str(tmp_path / "state")]) == 1
    assert "every user of this machine would be an admin" in capsys.readouterr().err
    assert not (tmp_path / "state").exists()


def run_python(code: str) -> str:
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    return done.stdout


def test_the_cli_imports_no_heavy_modules_at_start() -> None:
    """This keeps --help and shell completion fast on any machine."""
    code = "import sys, jetbridge.cli.main as m; list(m.LazyCommands().values()); print(*sys.modules)"
    loaded = set(run_python(code).split())
    assert loaded.isdisjoint(
        {"sqlalchemy", "fastapi", "httpx", "uvicorn", "oslo_config", "lxml.etree", "libvirt", "yaml"}
    )


def test_user_imports_the_database_only_for_this_machines_users_and_never_a_hypervisor() -> None:
    code = "import sys, jetbridge.cli.admin.user_stores, jetbridge.cli.machine.{}; print(*sys.modules)"
    remote, local = (set(run_python(code.format(name)).split()) for name in ("installed_users", "local_users"))
    assert remote.isdisjoint({"sqlalchemy", "oslo_config", "pydantic"})
    assert local.isdisjoint({"fastapi", "pydantic", "jetbridge.virt.connection"})


def test_a_joined_hosts_agent_imports_no_library_of_the_control_plane() -> None:
    """This keeps its memory below half of that of an agent with the database."""
    modules = "cli.main cli.machine.services cli.machine.configuration service.host_process hostlink.host virt.libvirt.connection virt.libvirt.files"
    code = f"import sys, {', '.join(f'jetbridge.{name}' for name in modules.split())}; print(*sys.modules)"
    heavy = {"sqlalchemy", "fastapi", "kombu", "keystoneauth1", "requests", "httpx", "cryptography", "yaml"}
    assert not heavy.intersection(run_python(code).split())


def test_the_embedded_placement_does_not_import_fastapi() -> None:
    """Its import time delays every start of the service."""
    loaded = run_python("import sys, jetbridge.service.placement_child; print(*sys.modules)").split()
    assert "fastapi" not in loaded


def test_a_closed_output_pipe_prints_no_traceback() -> None:
    code = "from jetbridge.cli.main import main; import sys; sys.argv[1:] = ['fleet', 'templates', '--json']; main()"
    writer = subprocess.Popen([sys.executable, "-c", code], stdout=subprocess.PIPE, stderr=subprocess.PIPE)
    assert writer.stdout is not None
    assert writer.stderr is not None
    writer.stdout.close()
    assert b"Traceback" not in writer.stderr.read()
    writer.stderr.close()
    writer.wait()


@pytest.mark.skipif(not os.path.isdir("/sys/bus/pci/devices"), reason="this machine shows no PCI")
def test_this_machine_is_scanned_without_a_service(capsys: pytest.CaptureFixture[str]) -> None:
    found: Any = len(os.listdir("/sys/bus/pci/devices"))
    code = run(["scan", "--json"])
    captured = capsys.readouterr()
    if found:
        assert code == 0
        assert len(json.loads(captured.out)) == found
    else:
        assert code == 1
        assert captured.err.startswith("error: ")


@pytest.fixture
def config_file(tmp_path: Path) -> Path:
    """Write a configuration file that names an SQLite database outside the state folder."""
    path = tmp_path / "jetbridge.conf"
    path.write_text(f"[database]\nconnection = sqlite:///{tmp_path}/elsewhere.sqlite3\n")
    return path


@pytest.mark.parametrize("way", ["--config-file", "JETBRIDGE_CONFIG_FILE", "--database", "JETBRIDGE_DATABASE"])
def test_the_database_named_is_the_one_that_is_used(
    way: str,
    state: Path,
    config_file: Path,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    value = f"sqlite:///{tmp_path}/elsewhere.sqlite3" if way.lower().endswith("database") else str(config_file)
    options = [way, value] if way.startswith("--") else []
    if not options:
        monkeypatch.setenv(way, value)
    assert run(["db", "upgrade", *options]) == 0
    assert capsys.readouterr().out == f"{tmp_path}/elsewhere.sqlite3: upgraded\n"
    assert run(["sql", "SELECT count(*) FROM flavors", *options]) == 0
    assert not state.exists()


def test_options_overridden_by_a_fleet_file_are_noted(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    config, fleet = tmp_path / "jetbridge.conf", tmp_path / "fleet.yaml"
    config.write_text('[pci]\nalias = {"name": "mine"}\n[scheduler]\nmax_attempts = 2\n')
    before = settings_of([config])
    fleet.write_text("hosts: [{name: h1}]\n")
    report_overridden_options(fleet, before, fleet_settings(before, load_fleet(fleet)))
    assert capsys.readouterr().err == ""
    fleet.write_text("hosts: [{name: h1}]\nconfig: {pci: {alias: []}, libvirt: {virt_type: qemu}}\n")
    report_overridden_options(fleet, before, fleet_settings(before, load_fleet(fleet)))
    assert capsys.readouterr().err == f"note: {fleet} has options of its own instead of [pci]alias of {config}\n"


def test_the_database_in_nova_conf_is_not_used(
    state: Path, config_file: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    foreign = config_file.rename(tmp_path / "nova.conf")
    assert run(["db", "upgrade", "--config-file", str(foreign)]) == 0
    printed = capsys.readouterr()
    assert printed.out == f"{state}/jetbridge.sqlite3: upgraded\n"
    assert "[database] are not read" in printed.err
    assert "elsewhere" not in printed.err


def test_an_external_database_without_its_config_file_is_named_in_the_error(
    state: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = StateDir(state)
    assert run(["db", "upgrade"]) == 0
    folder.record_database("postgresql://jetbridge:secret@db/jetbridge", "postgresql://jetbridge:***@db/jetbridge")
    capsys.readouterr()
    for command in (["sql", "SELECT 1"], ["db", "upgrade"]):
        assert run(command) == 3
        printed = capsys.readouterr().err
        assert "keeps its data in postgresql://jetbridge:***@db/jetbridge: give the --config-file" in printed
    folder.record_database(folder.database_url, folder.database_url)
    assert run(["sql", "SELECT 1"]) == 0


@pytest.mark.parametrize(
    ("cloud", "named", "found"),
    [("jetbridge", False, "up"), ("jetbridge", True, "state"), ("lab", False, "up"), ("", False, "usual")],
)
def test_os_variables_select_the_state_folder_unless_one_is_given(
    state: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, cloud: str, named: bool, found: str
) -> None:
    up = tmp_path / "up"
    up.mkdir()
    (up / "jetbridge.sqlite3").touch()
    monkeypatch.setenv("OS_CLIENT_CONFIG_FILE", str(up / "clouds.yaml"))
    monkeypatch.setenv("OS_CLOUD", cloud)
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "usual"))
    folders = {"up": up, "state": state, "usual": tmp_path / "usual" / "jetbridge"}
    assert state_dir_to_query(state if named else None) == folders[found]


def test_the_database_of_a_service_is_found_by_the_file_that_named_it(
    state: Path, config_file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(["db", "upgrade", "--config-file", str(config_file)]) == 0
    state.mkdir()
    StateDir(state).record_database("sqlite:///elsewhere", "sqlite:///elsewhere", str(config_file))
    capsys.readouterr()
    assert run(["sql", "SELECT count(*) AS servers FROM instances", "--json"]) == 0
    assert json.loads(capsys.readouterr().out) == [{"servers": 0}]


@pytest.mark.parametrize("command", [["sql", "SELECT 1"], ["db", "upgrade"], ["up", "--port", "0"]])
@pytest.mark.parametrize(
    "url", ["postgresql://jetbridge:hunter2@/x?host=/nowhere", "mysql://u:hunter2@h@i/x", "u:hunter2@h"]
)
def test_an_unreachable_database_is_reported_in_one_line_without_its_password(
    command: list[str], url: str, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    (config := tmp_path / "jetbridge.conf").write_text("[api]\nauth_strategy = none\n")
    monkeypatch.setenv("JETBRIDGE_CONFIG_FILE", str(config))
    monkeypatch.setenv("JETBRIDGE_DATABASE", url)
    assert run(command) == 1
    printed = capsys.readouterr().err
    assert printed.startswith("error: Database ")
    assert printed.count("\n") == 1
    assert "hunter2" not in printed
