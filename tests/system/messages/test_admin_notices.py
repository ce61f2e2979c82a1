"""The notices for admins: one when a fault begins, and one when it has ended."""

from dataclasses import replace
from datetime import timedelta

import pytest

from jetbridge.config.settings import Settings
from jetbridge.tls import certificates
from tests.system.support import restores
from tests.system.support.cloud import VF_CARD, VF_SPEC, fleet, gpu, host, running
from tests.system.support.notices import NOTICES, Notices
from tests.system.support.queues import gpus, limit
from tests.system.support.reservations import in_hours, reservation_settings

pytestmark = pytest.mark.all_in_one
BACKUPS = "/jetbridge/v1/backups"
HOSTS = fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]))


@pytest.fixture
def site(launch, tmp_path):
    return Notices(launch(HOSTS, reservation_settings(tmp_path)))


def set_down(site, is_down):
    site.set_service("h2", forced_down=is_down)


def test_a_host_that_flaps_gives_one_notice_and_one_when_it_stays_up(site):
    for _ in range(2):
        set_down(site, True)
        site.check_faults()
        assert [each["title"] for each in site.notices("admin", current=True)] == ["Host h2 is down"]
        set_down(site, False)
        site.check_faults()
        assert site.notices("admin", current=True) == []
    assert site.codes("admin") == ["fault.host_down"]
    site.pass_time(minutes=30)
    site.check_faults()
    assert site.codes("admin") == ["fault.host_down", "resolved.host_down"]
    assert site.notices("admin")[-1]["path"] == "/ui/#/hosts/h2"
    assert site.notices("ana", project=True) == []

    set_down(site, True)
    site.check_faults()
    assert site.codes("admin", current=True) == ["fault.host_down"]


def test_a_restart_gives_no_notice_and_a_lasting_fault_outlives_restarts_and_the_purge(site):
    set_down(site, True)
    site.pass_time(minutes=1)
    set_down(site, False)
    site.check_faults()
    assert site.notices("admin") == []

    set_down(site, True)
    site.check_faults()
    [notice] = site.notices("admin")
    site.cloud.stop()
    site.cloud.advance(days=31)
    site.cloud.start()
    site.cloud.client.auth = ("admin", "secret")
    site.check_faults()
    site.ok("POST", f"{NOTICES}/dismiss", {"ids": [notice["id"]]}, "ana")
    assert site.notices("admin") == [notice]


def test_a_quarantined_card_has_one_notice_for_all_its_functions_and_a_disabled_one_has_none(launch, tmp_path):
    def with_errors(count):
        return fleet(host("h1", [{**VF_CARD, "aer_fatal": count}]), pci={"device_spec": VF_SPEC})

    site = Notices(launch(with_errors(0), reservation_settings(tmp_path)))
    site.cloud.reload(with_errors(1))
    site.check_faults()
    [notice] = site.notices("admin")
    address = notice["sentence"]["fields"]["address"]
    assert f"Card {address} of host h1 is quarantined" in notice["sentence"]["text"]
    assert "jetbridge devices enable" in notice["sentence"]["text"]
    for action in ("enable", "disable"):
        site.ok("POST", f"/jetbridge/v1/hosts/h1/devices/{address}/{action}", {})
    site.pass_time(minutes=31)
    assert site.codes("admin") == ["fault.card_quarantined", "resolved.card_quarantined"]


def test_a_missed_and_then_failed_night_is_one_fault(site):
    night = {"id": site.ok("PUT", BACKUPS, {"enabled": True})["installation"], "kind": "control-plane"}
    site.check_faults()
    assert site.notices("admin") == []
    site.pass_time(days=3)
    site.ok("POST", f"{BACKUPS}/results", night | {"error": "The repository is full."})
    site.pass_time(days=1)
    assert site.codes("admin", current=True) == ["fault.backup_missed"]
    site.ok("POST", f"{BACKUPS}/results", night)
    site.pass_time(minutes=31)
    assert site.codes("admin") == ["fault.backup_missed", "resolved.backup_failed"]

    site.ok("POST", f"{BACKUPS}/results", night | {"error": "The repository is full."})
    site.check_faults()
    [notice] = site.notices("admin", current=True)
    assert notice["sentence"]["text"] == (
        "The last backup of the control plane has failed: The repository is full. See `journalctl -u jetbridge-backup`."
    )


def test_a_machine_whose_disk_is_nearly_full_has_one_notice(launch, tmp_path):
    settings = replace(reservation_settings(tmp_path), min_free_disk_mb=2**30, host="h1")
    site = Notices(launch(fleet(host("h1", [gpu(1)])), settings))
    site.check_faults()
    [notice] = site.notices("admin")
    assert notice["title"] == "A disk of h1 is nearly full"
    assert "below the reserve" in notice["sentence"]["text"]


def test_a_certificate_has_a_notice_until_its_successor_is_loaded(tmp_path, monkeypatch):
    authority, (ca, cert) = certificates.new_authority(), (tmp_path / name for name in ("ca.pem", "server.pem"))
    ca.write_text(authority.certificate)

    def issue(days):
        monkeypatch.setattr(certificates, "SERVER_LIFETIME", timedelta(days=days))
        pair = certificates.new_server(authority, ["127.0.0.1"])
        cert.write_text(pair.certificate + pair.key)

    issue(29)
    with running(tmp_path, HOSTS, Settings(api_ssl_cert_file=str(cert), api_ssl_ca_file=str(ca))) as cloud:
        site = Notices.__new__(Notices)  # the cloud's own client does not trust the certificate
        site.cloud = cloud
        site.check_faults()
        issue(90)
        for reload in cloud.service.on_hangup:
            reload()
        site.pass_time(minutes=31)
        codes = cloud.sql("SELECT code FROM notices ORDER BY id")
    assert codes == [("fault.certificate_expiring",), ("resolved.certificate_expiring",)]


def test_a_restore_leaves_nothing_to_send_again(site):
    site.run(site.flavor(gpus(1) | limit("4m")))
    site.delete_all()
    site.reserve(site.flavor(gpus(1)), start=in_hours(1), duration="8h")
    site.ok("PUT", BACKUPS, {"enabled": True})
    site.ok("POST", f"{BACKUPS}/repository", {"check_error": "locked"})
    site.check_faults()
    site.ok("POST", f"{BACKUPS}/repository", {"check_error": None})
    restores.back_up(site.cloud)
    site.pass_time(hours=2)
    assert site.codes("admin") == ["fault.backup_failed", "resolved.backup_failed"]
    assert site.codes() == ["soon.time_limit", "reservation.begins"]

    restores.restore(site.cloud)
    site.cloud.start()
    site.cloud.client.auth = ("admin", "secret")
    kept = site.cloud.sql("SELECT id, dispatched FROM notices")
    assert all(dispatched for _, dispatched in kept)
    site.pass_time(hours=1)
    assert site.cloud.sql("SELECT id, dispatched FROM notices") == kept
    assert site.codes() == ["soon.time_limit", "reservation.begins"]
