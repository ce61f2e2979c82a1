"""jetbridge init: a state folder on another disk, and missing programs."""

from pathlib import Path

import pytest

from jetbridge.cli.main import run
from jetbridge.errors import JetbridgeError
from jetbridge.install.layout import STATE, UNITS
from jetbridge.install.shipped import shipped_text
from jetbridge.service.image_folder import require_writable
from jetbridge.virt.libvirt.files import LocalHostFiles
from jetbridge.virt.programs import install_command, missing_programs, needed_programs


def init(root, *flags):
    return run(["init", "--root", str(root), "--yes", *flags])


def test_both_units_use_the_state_folder_and_a_second_init_finds_it(tmp_path, capsys):
    state = tmp_path / "data/big disk"
    (state / "lost+found").mkdir(parents=True)
    assert init(tmp_path, "--state-dir", "/data/big disk") == 0
    assert (state / "jetbridge.sqlite3").stat().st_size
    assert {folder.stat().st_mode & 0o777 for folder in (state, state / "images", state / "instances")} == {0o711}
    for name in ("jetbridge.service", "jetbridge-helper.service"):
        unit = (tmp_path / UNITS / name).read_text()
        assert '--state-dir "/data/big disk"\n' in unit
        assert 'RequiresMountsFor="/data/big disk"\n\n[Service]' in unit
        assert "StateDirectory" not in unit
    (tmp_path / UNITS / name).unlink()
    assert init(tmp_path) == 0
    assert (tmp_path / UNITS / name).read_text() == unit
    assert not (tmp_path / STATE).exists()
    assert init(tmp_path, "--state-dir", "/data/other") == 1
    assert "differs from /data/big disk" in capsys.readouterr().err


def test_a_state_folder_in_home_is_the_only_part_of_it_that_the_service_sees():
    assert "ProtectHome=tmpfs\nBindPaths=/home/guests\n" in shipped_text("jetbridge.service", Path("/home/guests"))


@pytest.mark.parametrize(
    ("folder", "reason"),
    [("/tmp/x", "is in /tmp"), ("/usr/x", "is in /usr"), ("/data/a\nb", "character"), ("/data", "holds other files")],
)
def test_an_unusable_state_folder_is_refused_before_anything_is_written(tmp_path, capsys, folder, reason):
    (tmp_path / "data/photos").mkdir(parents=True)
    assert init(tmp_path, "--state-dir", folder) == 1
    assert reason in capsys.readouterr().err
    assert [path.name for path in tmp_path.rglob("*")] == ["data", "photos"]


def test_an_image_folder_that_cannot_be_created_names_the_option_and_the_fix(tmp_path):
    (tmp_path / "file").touch()
    with pytest.raises(JetbridgeError, match=r"\[jetbridge\]image_dir .* is not writable.*`install -d"):
        require_writable(tmp_path / "file/images")


def test_missing_programs_make_one_install_line(tmp_path):
    for program in needed_programs():
        if program.package not in ("mdevctl", "swtpm-tools"):
            folder = tmp_path / program.folders[-1].lstrip("/")
            folder.mkdir(parents=True, exist_ok=True)
            (folder / program.names[-1]).touch()
    missing = missing_programs(LocalHostFiles(tmp_path))
    assert install_command(missing) == "apt install --no-install-recommends swtpm-tools mdevctl"
