"""A drop is named only if it is certain. tests/guest/test_cut_off_guests.py compares that with real packets."""

import pytest

from jetbridge.virt.routed.firewall_verdict import iptables_table, nft_table

PACKET = {"iifname": "jetbridge0", "oifname": "eth0", "saddr": "10.213.0.2", "l4proto": "tcp", "state": "new"}
POLICY = "the policy of the chain FORWARD in t"


def iptables_drop(*rules, policy="DROP"):
    chains = f"*filter\n:INPUT DROP [0:0]\n:FORWARD {policy} [0:0]\n:OWN - [0:0]\n"
    return iptables_table(chains + "".join(f"-A {rule}\n" for rule in rules), "t").dropping("forward", PACKET)


@pytest.mark.parametrize(
    "rules",
    [
        [],
        ["FORWARD -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT"],
        ["FORWARD -p icmp -m icmp --icmp-type 8 -j ACCEPT", "FORWARD -i docker0 ! -o docker0 -j ACCEPT"],
        ["FORWARD ! -i jet+ -j ACCEPT", "FORWARD -s 10.214.0.0/16 -j ACCEPT"],
        ['FORWARD -m limit --limit 3/min -j LOG --log-prefix "-j ACCEPT"'],
        ["FORWARD -j OWN", "OWN -j RETURN", "OWN -j ACCEPT"],
        ["FORWARD -g OWN", "FORWARD -j ACCEPT"],
    ],
)
def test_the_policy_drops_what_no_rule_can_accept(rules):
    assert iptables_drop(*rules) == POLICY


@pytest.mark.parametrize(
    "rules",
    [
        ["FORWARD -j OWN", "OWN -s 10.213.0.0/16 -i jetbridge0 -j ACCEPT"],
        ["FORWARD -j OWN", "FORWARD -i jet+ -j ACCEPT"],
        ["FORWARD -m mark --mark 0x1 -j ACCEPT"],
        ["FORWARD -d 192.0.2.7/32 -p tcp -m multiport --dports 80,3128:3130 -j ACCEPT"],
        ['FORWARD -m comment --comment "-i lo" -j ACCEPT'],
        ["FORWARD -m set --match-set bad src -j DROP", "FORWARD -j ACCEPT"],
    ],
)
def test_a_packet_that_may_pass_is_not_called_dropped(rules):
    assert iptables_drop(*rules) is None


def test_the_rule_is_named_that_drops_everything_that_is_left():
    found = iptables_drop(
        "FORWARD -p tcp -m tcp --dport 25 -j DROP", "FORWARD -j OWN", "OWN -j REJECT", policy="ACCEPT"
    )
    assert found == "the rule `-j REJECT` of the chain OWN in t"


def nft_drop(*rules):
    listed = [{"chain": {"name": "FORWARD", "hook": "forward", "policy": "drop"}}]
    listed += [{"rule": {"chain": "FORWARD", "handle": number, "expr": each}} for number, each in enumerate(rules)]
    return nft_table(listed, "t").dropping("forward", PACKET)


def accept_if(left, right, operator="=="):
    return [{"match": {"op": operator, "left": left, "right": right}}, {"counter": {}}, {"accept": None}]


SOURCE, DEVICE = {"payload": {"protocol": "ip", "field": "saddr"}}, {"meta": {"key": "iifname"}}


@pytest.mark.parametrize(
    ("rule", "may_pass"),
    [
        (accept_if(SOURCE, {"prefix": {"addr": "10.213.0.0", "len": 16}}), True),
        (accept_if(SOURCE, {"set": [{"range": ["10.0.0.1", "10.0.0.9"]}, "10.213.0.3"]}), False),
        (accept_if(SOURCE, "@trusted"), True),
        (accept_if(DEVICE, "jet*"), True),
        (accept_if(DEVICE, {"set": ["jetbridge0", "lo"]}, "!="), False),
        (accept_if({"ct": {"key": "state"}}, ["established", "related"], "in"), False),
        (accept_if({"payload": {"protocol": "udp", "field": "dport"}}, 53), False),
        (accept_if({"&": [{"meta": {"key": "mark"}}, 255]}, 1), True),
        ([{"vmap": {"key": DEVICE, "data": {"set": [["lo", {"accept": None}]]}}}], False),
        ([{"vmap": {"key": DEVICE, "data": {"set": [["jetbridge0", {"accept": None}]]}}}], True),
        ([{"vmap": {"key": DEVICE, "data": "@zones"}}], True),
        ([{"xt": None}], True),
    ],
)
def test_nftables_matches(rule, may_pass):
    assert nft_drop(rule) == (None if may_pass else POLICY)
