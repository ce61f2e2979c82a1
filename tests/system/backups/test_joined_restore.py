"""A restore of the controller does not bring back a host's access or a used join token."""

import pytest

from jetbridge.cli.main import run
from jetbridge.errors import Forbidden
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.joined import JoinedCloud

pytestmark = pytest.mark.all_in_one


@pytest.fixture
def cloud(tmp_path):
    cloud = JoinedCloud(tmp_path)
    cloud.write_fleet(fleet(host("kept", [gpu(1)])))
    try:
        cloud.start()
        yield cloud
    finally:
        cloud.stop()


def test_a_restore_keeps_later_revocations_and_names_the_hosts_without_access(cloud, tmp_path, capsys):
    def restore():
        capsys.readouterr()
        assert run(["restore", *archive, "--yes"]) == 0
        return capsys.readouterr().out

    archive = [str(tmp_path / "backup.tar.gz"), "--state-dir", str(cloud.state)]
    for name in ("revoked", "rejoined"):
        cloud.join(cloud.token(name))
    used = cloud.token("later")
    assert run(["backup", *archive]) == 0
    assert run(["hosts", "revoke", "revoked", "--url", cloud.url]) == 0
    cloud.join(cloud.token("rejoined"))
    cloud.join(used)
    cloud.stop()

    named = [line.split()[1] for line in restore().splitlines() if "has no access" in line]
    assert named == ["later", "rejoined", "revoked"]
    assert "host revoked has no access" in restore()
    cloud.start()  # waits until the host `kept` has connected with its old credential
    assert cloud.sql("SELECT host FROM host_credentials WHERE credential IS NOT NULL") == [("kept",)]
    with pytest.raises(Forbidden):
        cloud.join(used)
    cloud.stop()

    (cloud.state / "jetbridge.sqlite3").write_bytes(b"damaged" * 1000)
    assert "repeat any later `jetbridge hosts revoke`" in restore()
