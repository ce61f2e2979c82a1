"""Which networks and security groups an imported server gets, and whether it has room."""

from dataclasses import replace

import pytest

from jetbridge.api.jetbridge.recovery.rules import import_checks
from jetbridge.errors import Conflict, Invalid, NotFound
from jetbridge.model.networks.network import Network
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.waiting import WAIT_KEY
from tests.unit.api.recovery.build import SMALL

ROUTED, LAB = Network(NETWORK_ID, "routed"), Network("1", "lab")
VISIBLE = [ROUTED, LAB, Network("2", "twin"), Network("3", "twin")]
WAITS = replace(SMALL, extra_specs={WAIT_KEY: "1h"})


def finding(code, severity="error"):
    return {"code": code, "severity": severity, "location": "", "cause": "it is full", "fix": ""}


def test_requested_networks_replace_the_saved_ones():
    assert import_checks.networks(["1", "routed"], ["twin"], VISIBLE) == [LAB, ROUTED]


@pytest.mark.parametrize("name", ["gone", "twin"])
def test_a_missing_or_ambiguous_network_is_refused_only_if_it_was_requested(name):
    assert import_checks.networks([], [name, "lab"], VISIBLE) == [LAB]
    with pytest.raises(NotFound, match=f"No single network is named {name}"):
        import_checks.networks([name, "lab"], [], VISIBLE)


@pytest.mark.parametrize(
    ("requested", "saved", "networks", "wanted"),
    [
        (["web"], ["ssh"], [ROUTED], ["web"]),
        ([], ["ssh"], [ROUTED], ["ssh"]),
        ([], [], [ROUTED], []),
        ([], None, [ROUTED], None),
        (["web"], ["ssh"], [], None),
    ],
)
def test_a_server_keeps_its_groups_unless_the_caller_names_others(requested, saved, networks, wanted):
    assert import_checks.wanted_groups(requested, saved, networks) == wanted


def test_a_server_without_a_group_may_join_only_the_routed_network():
    import_checks.require_filtered([ROUTED])
    with pytest.raises(Invalid, match="Network lab cannot cut off"):
        import_checks.require_filtered([ROUTED, LAB])


@pytest.mark.parametrize(("saved", "named"), [(["ssh"], "ssh"), ([], "none")])
def test_a_refusal_of_saved_groups_names_them_and_the_option(saved, named):
    message = import_checks.saved_groups_refusal(saved, Invalid("It is gone.")).message
    assert f"security groups: {named}. It is gone. To choose others, import with --security-group" in message


def test_a_server_that_does_not_fit_is_imported_only_if_it_may_wait():
    import_checks.require_capacity(SMALL, [finding("request.no-host", "warning")])
    import_checks.require_capacity(WAITS, [finding("request.no-host")])
    with pytest.raises(Conflict, match="flavor small does not fit now: it is full"):
        import_checks.require_capacity(SMALL, [finding("request.no-host")])


def test_no_server_waits_for_quota():
    with pytest.raises(Conflict, match="does not fit now"):
        import_checks.require_capacity(WAITS, [finding("request.no-host"), finding("request.quota")])
