"""Loading configuration files. The cases are in tests/cases/config_load.yaml."""

from __future__ import annotations

import dataclasses
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from jetbridge.config.loader import load_settings
from jetbridge.config.named_sections import FAMILIES
from jetbridge.config.options import SETTINGS
from jetbridge.config.service_options import ServiceConnection
from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration
from jetbridge.mdev.config import TypeOptions
from jetbridge.numa.networks import PhysnetOptions

CASES = yaml.safe_load((Path(__file__).parents[2] / "cases" / "config_load.yaml").read_text())


def write_files(case: dict[str, Any], folder: Path) -> list[Path]:
    paths = []
    for name, text in case["files"].items():
        (folder / name).write_text(text)
        paths.append(folder / name)
    return paths


def non_default_settings(settings: Settings) -> dict[str, Any]:
    shown: dict[str, Any] = {}
    for field in dataclasses.fields(Settings):
        value = getattr(settings, field.name)
        if field.name in {family.field for family in FAMILIES}:
            if value:
                shown[field.name] = {name: dict(_changed_fields(options)) for name, options in value.items()}
        elif isinstance(value, ServiceConnection):
            changed = dataclasses.asdict(value).items() - dataclasses.asdict(field.default).items()
            shown |= {f"{field.name}.{name}": list(new) if isinstance(new, tuple) else new for name, new in changed}
        elif field.name not in ("origins", "config_files") and value != field.default:
            shown[field.name] = (
                list(value) if isinstance(value, tuple) else str(value) if isinstance(value, Path) else value
            )
    return shown


def _changed_fields(options: TypeOptions | PhysnetOptions) -> Iterator[tuple[str, Any]]:
    for field in dataclasses.fields(options):
        value = getattr(options, field.name)
        if value != field.default:
            yield field.name, list(value) if isinstance(value, tuple) else value


@pytest.mark.parametrize("case", CASES, ids=[case["name"] for case in CASES])
def test_files_are_loaded_or_refused_as_the_case_file_says(case: dict[str, Any], tmp_path: Path) -> None:
    paths = write_files(case, tmp_path)
    if "error" in case:
        with pytest.raises(InvalidConfiguration) as caught:
            load_settings(paths)
        assert re.search(case["error"], str(caught.value)), str(caught.value)
        return
    loaded = load_settings(paths)
    assert non_default_settings(loaded.settings) == case["settings"]
    expected = case.get("warnings", [])
    assert len(loaded.warnings) == len(expected), loaded.warnings
    for pattern, warning in zip(expected, loaded.warnings, strict=True):
        assert re.search(pattern, warning), warning


def test_warnings_do_not_show_secrets_from_nova_conf(tmp_path: Path) -> None:
    (case,) = (case for case in CASES if "hunter2" in str(case["files"]))
    assert "hunter2" not in "".join(load_settings(write_files(case, tmp_path)).warnings)


def test_the_source_file_of_each_value_is_recorded(tmp_path: Path) -> None:
    first, second = tmp_path / "nova.conf", tmp_path / "jetbridge.conf"
    first.write_text('[pci]\nalias = {"name": "a"}\n[scheduler]\nmax_attempts = 1\n')
    second.write_text('[pci]\nalias = {"name": "b"}\n[scheduler]\nmax_attempts = 2\n')
    assert load_settings([first, second]).settings.origins == {
        ("pci", "alias"): f"{first}, {second}",
        ("scheduler", "max_attempts"): str(second),
    }


@pytest.mark.parametrize(
    "value",
    [
        "localhost:8778",
        "controller",
        "/placement",
        "ftp://controller:8778",
        "http:controller:8778",
        "http://",
        "http://:8778",
        "http://a controller:8778",
        "http://controller:87780",
        "http://controller:eight",
        "http://[::1:8778",
    ],
)
@pytest.mark.parametrize("group", ["placement", "neutron", "cyborg"])
@pytest.mark.parametrize("name", ["endpoint_override", "auth_url"])
def test_an_invalid_service_url_is_refused(tmp_path: Path, group: str, name: str, value: str) -> None:
    path = tmp_path / "jetbridge.conf"
    path.write_text(f"[{group}]\n{name} = {value}\n")
    with pytest.raises(InvalidConfiguration) as caught:
        load_settings([path])
    assert f"{path}:2: [{group}]{name} = {value!r}: not the URL of a service" in caught.value.message
    assert "; write a URL such as http://controller:" in caught.value.message


@pytest.mark.parametrize(
    "value",
    [
        "http://controller:8778",
        "HTTPS://controller/placement/",
        "http://[2001:db8::1]:8778",
        "http://192.0.2.7:6666/v2",
        "http://a_b.example:9696/v2.0/%(project_id)s",
        "http://a/100%%",
    ],
)
def test_a_valid_service_url_is_kept_unchanged(tmp_path: Path, value: str) -> None:
    path = tmp_path / "jetbridge.conf"
    path.write_text(f"[cyborg]\nendpoint_override = {value}\n")
    assert load_settings([path]).settings.cyborg.endpoint_override == value


@pytest.mark.parametrize("value", ["http://[fe80::1%25eth0]:1", "http://a/100%", "http://a/%d"])
def test_an_unescaped_percent_sign_in_endpoint_override_is_refused(tmp_path: Path, value: str) -> None:
    path = tmp_path / "jetbridge.conf"
    path.write_text(f"[placement]\nendpoint_override = {value}\n")
    with pytest.raises(
        InvalidConfiguration, match=r"\[placement\]endpoint_override = .*: write %% for a literal percent sign"
    ):
        load_settings([path])
    path.write_text(f"[placement]\nauth_url = {value}\n")
    load_settings([path])  # keystoneauth does not expand placeholders in auth_url


def test_a_missing_or_binary_file_is_refused(tmp_path: Path) -> None:
    with pytest.raises(InvalidConfiguration, match=r"none\.conf: the file does not exist"):
        load_settings([tmp_path / "none.conf"])
    (tmp_path / "binary.conf").write_bytes(b"[pci]\nalias = \xff\xfe\n")
    with pytest.raises(InvalidConfiguration, match=r"binary\.conf:2: byte 0xff is not UTF-8"):
        load_settings([tmp_path / "binary.conf"])
    with pytest.raises(InvalidConfiguration, match="can't be read"):
        load_settings([tmp_path])


def test_every_setting_has_an_option_and_a_help_that_explains() -> None:
    fields = {field.name for field in dataclasses.fields(Settings)} - {
        "origins",
        "config_files",
        "ignored_restrictions",
        *(family.field for family in FAMILIES),
    }
    assert {setting.field.partition(".")[0] for setting in SETTINGS} == fields
    assert all(setting.value_in(Settings()) == setting.default for setting in SETTINGS)
    assert len({(setting.group, setting.name) for setting in SETTINGS}) == len(SETTINGS)
    for family in FAMILIES:
        assert {setting.field for setting in family.settings} == {
            field.name for field in dataclasses.fields(family.blank)
        }
    for setting in (*SETTINGS, *(setting for family in FAMILIES for setting in family.settings)):
        assert len(setting.option.help) > 20, setting.label
        assert setting.option.help.endswith("."), setting.label
