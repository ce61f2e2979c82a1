"""`jetbridge nova` without a cloud. tests/peer/test_nova_cloud.py has the checks against Nova."""

import pytest

from jetbridge.cli.main import run
from jetbridge.diagnose.nova.conf import NovaConf


@pytest.mark.parametrize(
    "url",
    [
        "mysql+pymysql://u:hunter2@/nova?unix_socket={}/none",
        "u:hunter2@db/nova",
        "other://u:hunter2@db",
        "sqlite:///{}/none",
    ],
)
def test_an_unusable_database_is_named_without_its_password_and_is_not_created(tmp_path, capsys, url):
    (tmp_path / "nova.conf").touch()
    assert run(["nova", "audit", "--config-file", str(tmp_path / "nova.conf"), "--api-db", url.format(tmp_path)]) == 1
    error = capsys.readouterr().err
    assert "database" in error.lower()
    assert "hunter2" not in error
    assert not (tmp_path / "none").exists()


def test_the_keystone_credentials_come_from_the_section_that_placement_names(tmp_path):
    (tmp_path / "nova.conf").write_text(
        "[placement]\nauth_section = shared\n[shared]\nauth_type = password\nauth_url = http://keystone.invalid/v3\n"
        "username = nova\npassword = a$$b\nproject_name = service\nproject_domain_id = default\nuser_domain_id = default"
    )
    identity = NovaConf([tmp_path / "nova.conf"]).placement(None).transport.adapter.session.auth.get_cache_id_elements()
    assert (identity["username"], identity["password"], identity["project_domain_id"]) == ("nova", "a$b", "default")
