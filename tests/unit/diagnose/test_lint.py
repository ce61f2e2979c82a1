"""jetbridge lint, by the cases of tests/cases/lint.yaml."""

import json
from pathlib import Path

import pytest
import yaml

from jetbridge.cli.machine.lint import warn_at_start
from jetbridge.cli.main import run
from jetbridge.diagnose.lint import lint_files

ROOT = Path(__file__).parents[3]
CASES = yaml.safe_load((ROOT / "tests/cases/lint.yaml").read_text())


@pytest.mark.parametrize("case", CASES, ids=lambda case: case["name"])
def test_findings_and_their_lines(case, tmp_path):
    files = case.get("files") or {"nova.conf": "[pci]\n" + case["pci"]}
    for name, text in files.items():
        (tmp_path / name).write_text(text)
    fleet = tmp_path / "fleet.yaml" if "hardware" in case else None
    if fleet:
        fleet.write_text(f"hosts: [{{name: 'h[1-3]', hardware: [{case['hardware']}]}}]")
    findings = lint_files([[tmp_path / name] for name in files], fleet)
    found = [f"{each.location.rpartition(':')[2]} {each.code}" for each in findings if each.severity != "info"]
    assert sorted(found) == sorted(case.get("findings", [])), findings
    assert all(each.cause and each.fix and "secret" not in str(each) for each in findings)
    assert case.get("fix", "") in " ".join(each.fix for each in findings)


@pytest.mark.parametrize(
    "path", [ROOT / "examples/jetbridge.conf", *sorted(ROOT.glob("examples/*fleet.yaml"))], ids=lambda path: path.name
)
def test_example_files_have_no_warnings_or_errors(path):
    findings = lint_files([[path]]) if path.suffix == ".conf" else lint_files([[]], path)
    assert [str(each) for each in findings if each.severity != "info"] == []


def test_a_weigher_and_a_key_that_nova_29_lacks_are_noted(tmp_path):
    path = tmp_path / "nova.conf"
    path.write_text(
        "[filter_scheduler]\nweight_classes = nova.scheduler.weights.image_props.ImagePropertiesWeigher\n"
        '[pci]\ndevice_spec = {"vendor_id": "10de", "managed": "false"}'
    )
    noted = {each.location: each.severity for each in lint_files([[path]]) if each.code == "nova.release"}
    assert noted == {f"{path}:2": "info", f"{path}:4": "info"}


def test_only_errors_fail_the_command_and_warnings_appear_at_start(tmp_path, capsys):
    path = tmp_path / "jetbridge.conf"
    assert run(["lint", str(path), "--json"]) == 1
    assert json.loads(capsys.readouterr().out)["findings"][0]["code"] == "config.unreadable"
    path.write_text('[pci]\ndevice_spec = {"vendor_id": "de"}')
    assert run(["lint", str(path)]) == 0
    warn_at_start([path], None)
    printed = capsys.readouterr()
    assert f"{path}:2: warning: vendor_id 'de' is read as 00de [spec.id]" in printed.out
    assert f"warning: {path}:2: vendor_id 'de' is read as 00de" in printed.err


@pytest.mark.parametrize(
    ("option", "harmless", "value", "consequence"),
    [
        ("[libvirt]\nimages_type", "qcow2", "rbd", "files on their host"),
        ("[libvirt]\ncpu_mode", "host-passthrough", "host-model", "virtual hardware"),
        ("[DEFAULT]\nreclaim_instance_interval", "0", "3600", "deleted server"),
        ("[DEFAULT]\ninitial_cpu_allocation_ratio", "4.0", "2", "capacity"),
        ("[DEFAULT]\nresume_guests_state_on_host_boot", "False", "yes", "started"),
        ("[ephemeral_storage_encryption]\nenabled", "no", "True", "not encrypted"),
        ("[oslo_messaging_notifications]\ndriver", "noop", "messagingv2", "no notifications"),
        ("[DEFAULT]\nquota_instances", "10", "30", "other limits"),
        ("[DEFAULT]\nvnc_enabled", "true", "false", "other consoles"),
        ("[DEFAULT]\nnotification_driver", "noop", "messagingv2", "no notifications"),
        ("[api]\nvendordata_jsonfile_path", "", "/etc/nova/vendor.json", "metadata"),
    ],
)
def test_a_dropped_option_is_a_warning_if_its_value_changes_what_users_get(
    tmp_path, option, harmless, value, consequence
):
    def warnings(written):
        (tmp_path / "nova.conf").write_text(f"{option} = {written}\n")
        return [each.cause for each in lint_files([[tmp_path / "nova.conf"]]) if each.severity == "warning"]

    assert warnings(harmless) == []
    (warning,) = warnings(value)
    assert consequence in warning


def test_an_option_of_nova_that_is_repeated_in_our_file_is_not_dropped(tmp_path):
    paths = [tmp_path / "nova.conf", tmp_path / "jetbridge.conf"]
    for path in paths:
        path.write_text("[DEFAULT]\ncpu_allocation_ratio = 2\n")
    assert [each for each in lint_files([paths]) if each.severity != "info"] == []
