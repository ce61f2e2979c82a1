"""A host joins whatever the clocks say, and learns when it can take servers."""

from datetime import timedelta

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization

from jetbridge.db.clock import utcnow
from jetbridge.tls import certificates
from tests.system.support.cloud import fleet, host
from tests.system.support.joined import JoinedCloud

pytestmark = pytest.mark.all_in_one


def certificate_from(start):
    """Return a link certificate as an earlier release made it while its clock said ``start``."""
    pair = certificates.new_authority()
    key, made = serialization.load_pem_private_key(pair.key.encode(), None), certificates.load(pair.certificate)
    dates = (start, start + timedelta(days=365))
    builder = x509.CertificateBuilder(made.issuer, made.subject, key.public_key(), 1, *dates, list(made.extensions))
    return builder.sign(key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM).decode(), pair.key


@pytest.fixture
def cloud(tmp_path):
    cloud = JoinedCloud(tmp_path)
    cloud.write_fleet(fleet(host("h1", [])))
    yield cloud
    cloud.stop()


@pytest.mark.parametrize("days", [3, -3650])
def test_a_certificate_that_is_not_valid_by_the_hosts_clock_is_accepted(cloud, days):
    cloud.start()
    certificate, key = certificate_from(utcnow() + timedelta(days=days))
    cloud.execute_sql("UPDATE link_certificates SET certificate = :pem, private_key = :key", pem=certificate, key=key)
    cloud.stop()
    cloud.credentials.clear()
    cloud.start()
    assert cloud.credentials["h1"].certificate == certificate
    assert cloud.agents["h1"].state.startswith("connected")


def test_a_host_of_a_reinstalled_controller_says_to_join_again(cloud):
    cloud.start()
    cloud.stop_host("h1")
    pinned = certificates.new_link_certificate().certificate
    cloud.credentials["h1"] = cloud.credentials["h1"].model_copy(update={"certificate": pinned})
    cloud.start_host("h1")
    agent = cloud.agents["h1"]
    cloud.until(lambda: "`jetbridge hosts token h1`" in agent.state, "the host gives the fix", lambda: agent.state)


def test_the_link_certificate_does_not_depend_on_a_clock():
    made = certificates.load(certificates.new_link_certificate().certificate)
    assert (made.not_valid_before_utc.year, made.not_valid_after_utc.year) == (1970, 9999)


def test_a_host_is_told_that_it_is_connected_only_once_it_is_in_placement(cloud):
    cloud.start()
    cloud.write_fleet(fleet(host("h1", []), host("h2", [])))
    seen = []

    def record(state):
        seen.append((state, cloud.sql("SELECT reported FROM compute_nodes WHERE host = 'h2'")))

    cloud.start_host("h2", lambda agent: setattr(agent, "_on_change", record))
    cloud.until(lambda: seen, "h2 reports its link")
    assert seen == [(f"connected to {cloud.credentials['h2'].addresses[0]}", [(1,)])]


def test_a_disabled_host_is_told_why_it_takes_no_servers_until_it_is_enabled(cloud):
    cloud.start()
    (service,) = cloud.client.get("/os-services", params={"host": "h1"}).json()["services"]
    cloud.stop_host("h1")
    cloud.client.put(f"/os-services/{service['id']}", json={"status": "disabled"}).raise_for_status()
    cloud.start_host("h1")
    cloud.until(lambda: ", but it is disabled" in cloud.agents["h1"].state, "h1 knows that it is disabled")
    cloud.client.put(f"/os-services/{service['id']}", json={"status": "enabled"}).raise_for_status()
    cloud.until(lambda: ", but" not in cloud.agents["h1"].state, "h1 knows that it is enabled")
