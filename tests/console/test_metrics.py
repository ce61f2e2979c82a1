"""/metrics and the alert rules, checked by Prometheus' own tool."""

import re
import subprocess
import sys
from pathlib import Path

import pytest
from prometheus_client.parser import text_string_to_metric_families

from jetbridge.compute.periodic_audit import record_audit
from tests.system.support.cloud import fleet, gpu, host, running

RULES = Path(__file__).parents[2] / "packaging" / "prometheus" / "alerts.yml"


def promtool(*arguments, text=None):
    command = [Path(sys.executable).with_name("promtool"), *arguments]
    done = subprocess.run(command, input=text, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr


def metric_sum(text, name, **labels):
    samples = (sample for family in text_string_to_metric_families(text) for sample in family.samples)
    return sum(s.value for s in samples if s.name == f"jetbridge_{name}" and labels.items() <= s.labels.items())


@pytest.mark.ci
def test_metrics_count_devices_boots_stages_and_audit_findings(tmp_path):
    one = host("one", [gpu(1), gpu(2), gpu(3)], simulate={"fail": {"define_domain": {"times": 1}}})
    with running(tmp_path, fleet(one)) as cloud:
        pair = cloud.flavor("pair", {"pci_passthrough:alias": "GPU:2"})
        for status in ("ERROR", "ACTIVE", "ERROR"):
            cloud.wait(cloud.boot(pair), status)

        def scrape():
            return cloud.client.get(f"{cloud.url}/metrics").raise_for_status().text

        cloud.execute_sql(
            "UPDATE pci_devices SET status = 'allocated', instance_uuid = 'gone' WHERE status = 'available'"
        )
        record_audit(cloud.service.agents["one"].host)
        cloud.update_resources("one")  # frees the orphan
        text = scrape()
    assert [metric_sum(text, "devices", model="Tesla T4", state=state) for state in ("used", "free")] == [2, 1]
    assert [metric_sum(text, "boots_total", outcome=outcome) for outcome in ("failed", "active", "refused")] == [
        1,
        1,
        1,
    ]
    assert metric_sum(text, "boots_total", rule="pci.count") == 1
    assert metric_sum(text, "stage_seconds_count", service="libvirt", stage="define_domain") == 2
    assert metric_sum(text, "audit_findings", host="one", kind="devices") == 1
    assert not re.search(r"[0-9a-f]{8}-[0-9a-f]{4}", text), "ids would make the number of series unbounded"
    assert set(re.findall(r"jetbridge_\w+", RULES.read_text())) <= set(re.findall(r"jetbridge_\w+", text))
    promtool("check", "metrics", text=text)


@pytest.mark.ci
def test_the_alert_rules_are_valid_and_fire():
    promtool("check", "rules", RULES)
    promtool("test", "rules", Path(__file__).with_name("alert-cases.yml"))
