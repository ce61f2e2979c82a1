"""`status`, `doctor` and the metrics name an expiring certificate, and `status` the hosts that are down."""

import json
import re
import ssl
from datetime import timedelta

import httpx
import pytest

from jetbridge.cli.main import run
from jetbridge.config.settings import Settings
from jetbridge.tls import certificates
from tests.system.support.cloud import fleet, host, running

pytestmark = pytest.mark.all_in_one


def test_a_certificate_is_named_a_month_before_it_expires_and_until_its_successor_is_loaded(
    tmp_path, capsys, monkeypatch
):
    authority, (ca, cert) = certificates.new_authority(), (tmp_path / name for name in ("ca.pem", "server.pem"))
    ca.write_text(authority.certificate)
    monkeypatch.setenv("OS_CACERT", str(ca))

    def issue(days):
        monkeypatch.setattr(certificates, "SERVER_LIFETIME", timedelta(days=days))
        pair = certificates.new_server(authority, ["127.0.0.1"])
        cert.write_text(pair.certificate + pair.key)

    def output(*words):
        run([*words, "--url", cloud.url])
        return capsys.readouterr().out

    issue(29)
    settings = Settings(api_ssl_cert_file=str(cert), api_ssl_ca_file=str(ca))
    with running(tmp_path, fleet(host("h1", [])), settings) as cloud:
        assert all(f"{cert} is valid only until" in text for text in (output("doctor", "--host=h1"), cloud.log()))
        metrics = httpx.get(f"{cloud.url}/metrics", verify=ssl.create_default_context(cafile=ca)).text
        assert f'jetbridge_certificate_expiry_timestamp_seconds{{file="{cert}"}}' in metrics
        issue(31)
        assert re.search(rf"{re.escape(str(cert))} of \S+ is valid only until", output("status"))
        for reload in cloud.service.on_hangup:
            reload()
        assert json.loads(output("status", "--json"))["certificate"]["warning"] is None


def test_status_names_the_hosts_that_are_down(tmp_path, capsys):
    with running(tmp_path, fleet(host("h1", []), host("h2", []))) as cloud:
        cloud.execute_sql("UPDATE services SET forced_down = true WHERE host = 'h2'")
        assert run(["status", "--url", cloud.url]) == 0
    assert re.search("1 up, 1 down\n.*\nerror    Host h2 is down", capsys.readouterr().out, re.DOTALL)
