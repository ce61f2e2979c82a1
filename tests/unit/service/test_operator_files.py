"""The record of a service's files, from which backups and upgrades learn its settings."""

from jetbridge.config.loader import load_settings
from jetbridge.config.overrides import apply_overrides
from jetbridge.service import operator_files


def recorded(state, settings):
    operator_files.record(state, settings)
    return operator_files.recorded(state)


def write(folder, *texts):
    paths = [folder / str(number) / "jetbridge.conf" for number in range(len(texts))]
    for path, text in zip(paths, texts, strict=True):
        path.parent.mkdir()
        path.write_text(text)
    return paths


def test_files_that_only_add_to_a_repeatable_option_are_backed_up(tmp_path):
    paths = write(tmp_path, *(f'[pci]\ndevice_spec = {{"vendor_id": "{vendor}"}}\n' for vendor in ("10de", "1002")))
    files, _ = operator_files.to_back_up(recorded(tmp_path, load_settings(paths).settings), tmp_path)
    assert list(files) == paths


def test_the_later_file_still_wins(tmp_path):
    paths = write(tmp_path, "[DEFAULT]\nhost = first\nservice_down_time = 90\n", "[DEFAULT]\nhost = second\n")
    settings = operator_files.settings_in(recorded(tmp_path, load_settings(paths).settings))
    assert (settings.host, settings.service_down_time) == ("second", 90)


def test_a_fleet_file_of_any_name_is_backed_up_but_not_read_as_configuration(tmp_path):
    (config,), fleet = write(tmp_path, "[DEFAULT]\nhost = first\n"), tmp_path / "fleet"
    fleet.write_text("config: {DEFAULT: {service_down_time: 90}}")
    settings = apply_overrides(load_settings([config]).settings, {"DEFAULT": {"service_down_time": 90}}, str(fleet))
    files = recorded(tmp_path, settings)
    assert (list(files), operator_files.config_files(files)) == ([config, fleet], [config])
