"""An installation without `jetbridge init` gets the routed network with its first real host."""

from dataclasses import replace

import pytest

from jetbridge.cli.main import run
from tests.system.support.cloud import fleet, host
from tests.system.support.joined import JoinedCloud
from tests.system.support.teams import Teams, with_users

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


class Site(JoinedCloud):
    """Its hosts pass for real ones while ``is_real`` is set: they have processes in /proc."""

    is_real = True

    def open_host(self, host):
        connection, files = super().open_host(host)
        if self.is_real:
            list_dir = files.list_dir
            files.list_dir = lambda path: ("1",) if path == "/proc" else list_dir(path)
        return connection, files

    def is_routed(self):
        return bool(self.sql("SELECT 1 FROM routed_network"))

    def status(self, capsys):
        assert run(["status", "--url", self.url, "--user", "admin", "--password", "secret"]) == 0
        return " ".join(capsys.readouterr().out.split())


@pytest.fixture
def site(tmp_path):
    site = Site(tmp_path, with_users(tmp_path))
    site.write_fleet(fleet(host("h1", [])))
    yield site
    site.stop()


@pytest.mark.ci
def test_the_first_real_host_brings_the_routed_network(site):
    site.start()
    site.until(site.is_routed, "the routed network is adopted")
    site.until(lambda: site.sql("SELECT 1 FROM host_networks WHERE name = 'jetbridge-routed'"), "the host serves it")
    server = Teams(site).boot(site.flavor("small", {}), networks="auto")
    assert server["addresses"]["default"][0]["addr"].startswith("10.213.")


def test_simulated_hosts_keep_libvirts_network(site):
    site.is_real = False
    site.start()
    assert not site.sql("SELECT 1 FROM pending_adoption")
    assert not site.is_routed()


def test_a_site_without_passwords_keeps_libvirts_network_until_it_has_them(site):
    with_passwords = site.settings
    site.settings = replace(with_passwords, auth_strategy="none", http_basic_auth_user_file=None)
    site.start()
    site.stop()
    site.start()  # which would adopt it before it returns
    assert not site.is_routed()
    site.stop()
    site.settings = with_passwords
    site.start()
    site.advance(minutes=1)
    site.until(site.is_routed, "the routed network is adopted")


def test_the_subnet_of_a_lost_database_is_left_to_the_admin(site, capsys):
    """Another subnet would cut off the guests that the host still runs."""
    site.is_real = False
    site.start()
    adopt = ["network", "adopt", "--subnet=10.50.0.0/20", "--user", "admin", "--password", "secret", "--url"]
    assert run([*adopt, site.url]) == 0
    site.stop()
    for table in ("routed_network", "routed_changes", "destinations"):
        site.execute_sql(f"DELETE FROM {table}")
    site.is_real = True
    site.start()
    site.until(lambda: "routed network of an earlier database" in site.status(capsys), "it is a fault")
    assert not site.is_routed()
    assert run([*adopt, site.url]) == 0
    assert "not kept apart" not in site.status(capsys)
