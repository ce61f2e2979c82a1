"""`jetbridge nova` on MariaDB databases and a Placement that Nova itself has filled, with a SELECT-only account.

JETBRIDGE_TEST_NOVA_PYTHON selects the environment of another Nova release.
"""

import json
import os
import subprocess
from contextlib import ExitStack
from pathlib import Path
from types import SimpleNamespace

import pytest
import sqlalchemy as sa
import yaml

from jetbridge.cli.main import run
from tests.peer.process import PYTHON
from tests.servers.databases import MariaDb
from tests.servers.external_placement import ExternalPlacement

pytestmark = pytest.mark.timeout(1200)
CLOUD = yaml.safe_load(Path(__file__).with_name("nova_cloud.yaml").read_text())


@pytest.fixture(scope="module")
def nova_cloud(tmp_path_factory):
    folder = tmp_path_factory.mktemp("nova")
    with ExitStack() as stack:
        server = MariaDb()
        stack.callback(server.close)
        placement = ExternalPlacement(server.new_database(), folder / "placement.log")
        stack.callback(placement.stop)
        urls = [server.new_database().replace("mariadb:", "mysql+pymysql:") for _ in range(3)]
        fill = [os.environ.get("JETBRIDGE_TEST_NOVA_PYTHON", PYTHON), Path(__file__).with_name("nova_fill.py")]
        subprocess.run([*fill, *urls, placement.url, folder / "result.json"], check=True)
        server.admin("CREATE USER reader@localhost IDENTIFIED BY 'secret'", "GRANT SELECT ON *.* TO reader@localhost")
        logged = json.loads((folder / "result.json").read_text())
        yield SimpleNamespace(api=urls[0], cell=urls[2], placement=placement.url, logged=logged)


@pytest.fixture
def nova_command(nova_cloud, tmp_path, capsys):
    def command(*words, options=None):
        lines = [
            "[DEFAULT]\nservice_down_time = 86400",
            f"[placement]\nendpoint_override = {nova_cloud.placement}",
            f"[filter_scheduler]\nenabled_filters = {','.join(CLOUD['filters'])}",
            *(f"[{group}]\n{name} = {value}" for group in options or {} for name, value in options[group].items()),
        ]
        (tmp_path / "nova.conf").write_text("\n".join(lines))
        reader = sa.make_url(nova_cloud.api).set(username="reader", password="secret").render_as_string(False)
        code = run(["nova", *words, "--api-db", reader, "--config-file", str(tmp_path / "nova.conf"), "--json"])
        printed = capsys.readouterr()
        assert not printed.err
        assert "secret" not in printed.out
        return code, json.loads(printed.out)

    return command


@pytest.mark.parametrize("name", CLOUD["refused"])
def test_explain_names_the_filter_that_the_log_of_nova_names(nova_cloud, nova_command, name):
    case = CLOUD["refused"][name]
    code, result = nova_command("explain", name, options=case.get("options"))
    assert (code, result["refused_by"]) == (1, nova_cloud.logged[name])
    assert {each["host"] for each in result["hosts"] if each["reason"]} == CLOUD["hosts"].keys()
    assert case.get("expected_text", "") in str([each for each in result["findings"] if each["severity"] == "error"])
    assert "nova.changed" not in str(result)


def test_explain_says_when_the_request_would_fit_now(nova_command):
    code, result = nova_command("explain", "placed-trait")  # without pci_in_placement, the trait is ignored
    assert (code, result["hosts"][0]["host"], result["findings"][-1]["code"]) == (0, "pair", "nova.changed")


def test_explain_works_without_placement_and_says_so(nova_command):
    _, result = nova_command("explain", "too-many", options={"placement": {"endpoint_override": ""}})
    assert (result["refused_by"], result["findings"][-1]["code"]) == ("PciPassthroughFilter", "nova.unchecked")


def test_audit_finds_nothing_in_a_healthy_cloud(nova_command):
    assert nova_command("audit") == (0, {"findings": []})


@pytest.mark.parametrize(
    ("table", "column", "original", "wrong", "codes"),
    [
        ("pci_devices", "status", "allocated", "claimed", {"stuck-claim"}),
        ("pci_devices", "status", "allocated", "unavailable", {"allocation"}),
        ("pci_devices", "status", "available", "unavailable", {"pool-differs"}),
        ("instances", "host", "busy", "pair", {"owner-moved", "allocation"}),
        ("instances", "deleted", 0, 1, {"owner-deleted", "allocation"}),
    ],
)
def test_audit_finds_damaged_records(nova_cloud, nova_command, table, column, original, wrong, codes):
    change = sa.text(f"UPDATE {table} SET {column} = :new WHERE {column} = :old")
    with sa.create_engine(nova_cloud.cell, isolation_level="AUTOCOMMIT", poolclass=sa.NullPool).connect() as conn:
        conn.execute(change, {"old": original, "new": wrong})
        try:
            code, result = nova_command("audit")
        finally:
            conn.execute(change, {"old": wrong, "new": original})
    assert (code, {each["code"].removeprefix("nova.") for each in result["findings"]}) == (1, codes)
