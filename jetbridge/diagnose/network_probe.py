"""Turns the failed steps of a network probe into findings. It reads no host, so it also works in the small client."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from jetbridge.findings import ERROR, Finding
from jetbridge.model.networks.host_network import BRIDGE
from jetbridge.model.networks.network_problems import CUTTING_OFF, ProbeStep
from jetbridge.reasons import some

_INPUT_FIX = f"look for a rule that drops input from {BRIDGE}, in `iptables -S INPUT` and `nft list ruleset`"
_PROBE_FIXES = {
    "forwarding": "look for a rule that drops it, in `iptables -S FORWARD` and `nft list ruleset`",
    "other hosts": "check the firewalls and the MTU of the links between the hosts, and [wireguard]address",
}


def probe_findings(host: str, steps: Iterable[ProbeStep], known: Iterable[str] = ()) -> Iterator[Finding]:
    """``known`` has the codes of the host's other findings."""
    first = some({code for code in known if code in CUTTING_OFF})
    for step in steps:
        if not step.passed:
            cause = f"the step {step.name} fails: {step.result}"
            fix = f"mend {first} first, and probe again" if first else _PROBE_FIXES.get(step.name, _INPUT_FIX)
            yield Finding("network.probe", ERROR, host, cause, fix)
