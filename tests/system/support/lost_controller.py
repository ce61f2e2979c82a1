"""Loses a controller, and recovers its servers from their hosts."""

import shutil

from jetbridge.cli.main import run
from tests.schema import migrated


def lose_controller(cloud, *, restored=False):
    """Delete everything but the hosts' own files, and join them again."""
    cloud.stop()
    for path in (each for each in cloud.state.iterdir() if each.name != "sim"):
        shutil.rmtree(path) if path.is_dir() else path.unlink()
    (cloud.state / "jetbridge.sqlite3").write_bytes(migrated())
    if restored:
        assert run(["db", "upgrade", "--restored", "--state-dir", str(cloud.state)]) == 0
    cloud.credentials.clear()
    cloud.start()


def recover(cloud, *arguments):
    return run(["disks", "recover", *arguments, "--url", cloud.url])
