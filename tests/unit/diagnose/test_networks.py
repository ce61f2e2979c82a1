"""The advice for a failed step of `doctor --probe`."""

from jetbridge.diagnose.network_probe import probe_findings
from jetbridge.model.networks.network_problems import ProbeStep

FAILED = [ProbeStep("gateway", False, "the bridge jetbridge0 is missing or down")]


def test_a_failed_step_leads_to_the_cause_that_doctor_has_found():
    (finding,) = probe_findings("gpu1", FAILED, ["host.iommu", "network.bridge"])
    assert finding.fix == "mend network.bridge first, and probe again"


def test_a_failed_step_without_a_known_cause_leads_to_the_firewall():
    (finding,) = probe_findings("gpu1", FAILED, ["network.way-out"])
    assert "iptables -S INPUT" in finding.fix
