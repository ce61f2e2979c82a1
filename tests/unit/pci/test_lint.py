"""Finding shadowed and misspelt ``[pci]device_spec`` lines."""

from __future__ import annotations

from typing import Any

import pytest

from jetbridge.pci.lint import shadowed_specs, suspicious_keys
from tests.unit.pci.build import Facts, report, specs

BROAD, SPECIFIC = '{"vendor_id": "10de"}', '{"address": "0000:3b:00.0", "traits": "fast"}'


def test_a_broad_line_shadows_a_later_specific_one() -> None:
    (shadow,) = shadowed_specs(specs(BROAD, SPECIFIC))
    assert (shadow.spec.position, shadow.by.position, shadow.certain, shadow.addresses) == (2, 1, False, ())
    assert shadow.text == (
        'device_spec line 2 {"address": "0000:3b:00.0", "traits": "fast"} comes after the broader line 1 {"vendor_id": "10de"}: '
        "only the first matching line's tags count; put the more specific line first"
    )


def test_shadowing_is_checked_against_the_hosts_devices() -> None:
    nvidia, intel = report("0000:3b:00.0"), report("0000:3b:00.0", "8086:1572")
    (shadow,) = shadowed_specs(specs(BROAD, SPECIFIC), [nvidia, report("0000:17:00.0"), report("10000:e1:00.0")])
    assert (shadow.certain, shadow.addresses) == (True, ("0000:3b:00.0",))
    assert "line 2 " + SPECIFIC + " doesn't get 0000:3b:00.0, matched already by line 1 " + BROAD in shadow.text
    assert shadowed_specs(specs(BROAD, SPECIFIC), [intel]) == []
    assert shadowed_specs(specs(BROAD, SPECIFIC), []) == []


def test_a_partly_shadowed_line_lists_the_devices_it_loses() -> None:
    lines = specs(BROAD, '{"address": "*:3b:*.*"}')
    reports = [report("0000:3b:00.0"), report("0000:3b:01.0", "8086:1572"), report("0000:3b:02.0")]
    (shadow,) = shadowed_specs(lines, reports)
    assert (shadow.certain, shadow.addresses) == (False, ("0000:3b:00.0", "0000:3b:02.0"))
    assert "0000:3b:00.0, 0000:3b:02.0" in shadow.text


def test_a_specific_line_before_a_broad_one_is_not_shadowed() -> None:
    assert shadowed_specs(specs(SPECIFIC, BROAD)) == []
    assert shadowed_specs(specs(SPECIFIC, BROAD), [report("0000:3b:00.0")]) == []
    exact = '{"vendor_id": "10de", "product_id": "1eb8", "traits": "t4"}'
    assert shadowed_specs(specs(exact, BROAD)) == []
    assert shadowed_specs(specs(exact, BROAD), [report("0000:3b:00.0")]) == []


T4S = [report("0000:3b:00.0"), report("0000:3c:00.0")]
A100 = [
    report("0000:3b:00.0", "10de:20b5", "type-PF"),
    *(report(f"0000:3b:00.{at}", "10de:20b6", "type-VF", parent_addr="0000:3b:00.0") for at in range(1, 7)),
]
CARD = '{"address": "0000:3b:00.0"}'


@pytest.mark.parametrize(
    ("first", "second", "reports", "lost"),
    [
        ('{"address": {"bus": "3"}}', SPECIFIC, T4S, "0000:3b:00.0"),
        ('{"address": {"bus": "3"}}', SPECIFIC, T4S[:1], "0000:3b:00.0"),
        (CARD, '{"address": "0000:3b:00.1", "traits": "fast"}', A100, "0000:3b:00.1"),
        (CARD, '{"address": "0000:3b:00.1", "traits": "fast"}', A100[1:2], "0000:3b:00.1"),
        (
            CARD,
            '{"product_id": "20b6", "traits": "fast"}',
            A100,
            "0000:3b:00.1, 0000:3b:00.2, 0000:3b:00.3, 0000:3b:00.4 and 2 more",
        ),
        (
            '{"address": "*:*:00.0"}',
            '{"product_id": "1eb8", "address": "0000:3b:*.*", "traits": "fast"}',
            T4S,
            "0000:3b:00.0",
        ),
    ],
)
def test_host_devices_reveal_shadowing_that_the_patterns_do_not(
    first: str, second: str, reports: list[dict[str, Any]], lost: str
) -> None:
    facts = Facts(totalvfs={one["parent_addr"]: 16 for one in reports if "parent_addr" in one})
    lines = specs(first, second, facts=facts)
    (shadow,) = shadowed_specs(lines, reports)
    assert shadow.certain
    assert f"line 2 {second} doesn't get {lost}, matched already by line 1 {first}: " in shadow.text


def test_a_line_can_be_shadowed_by_several_lines_together() -> None:
    cards = [
        {**one, "address": one["address"].replace("3b", bus), "parent_addr": f"0000:{bus}:00.0"}
        for bus in ("3b", "3c")
        for one in A100[:2]
    ]
    facts = Facts(totalvfs={"0000:3b:00.0": 16, "0000:3c:00.0": 16})
    lines = specs(CARD, CARD.replace("3b", "3c"), '{"product_id": "20b6"}', facts=facts)
    (shadow,) = shadowed_specs(lines, cards)
    assert (shadow.by.position, shadow.certain, shadow.addresses) == (1, True, ("0000:3b:00.1",))
    assert shadowed_specs((lines[0], lines[2]), cards) == [], "it gets the VF of the other card"


@pytest.mark.parametrize(
    "second",
    [
        '{"address": {"bus": "3"}}',
        '{"product_id": "1eb8"}',
        '{"address": "*:*:00.0"}',
        '{"vendor_id": "10de", "address": "*:3b:*.*"}',
    ],
)
def test_a_general_line_may_get_nothing_on_a_host_that_has_only_the_exceptions(second: str) -> None:
    assert shadowed_specs(specs(SPECIFIC, second), T4S[:1]) == []
    assert shadowed_specs(specs('{"address": {"slot": "0"}}', second), T4S[:1]) == [], (
        "it is unclear which line is the more specific one"
    )


def test_a_line_that_can_never_match_is_reported() -> None:
    (shadow,) = shadowed_specs(specs(BROAD, '{"vendor_id": "10de", "product_id": "1eb8"}'), [])
    assert (shadow.certain, shadow.addresses) == (True, ())
    assert "matches only devices that are already matched by line 1" in shadow.text
    assert [found.spec.position for found in shadowed_specs(specs(BROAD, BROAD))] == [2]


def test_each_shadowed_line_names_the_first_that_shadows_it() -> None:
    found = shadowed_specs(specs("{}", BROAD, BROAD))
    assert [(shadow.spec.position, shadow.by.position) for shadow in found] == [(2, 1), (3, 1)]


def test_the_line_that_really_took_the_device_is_named() -> None:
    lines = specs('{"product_id": "1eb8"}', BROAD, SPECIFIC)
    found = shadowed_specs(lines, [report("0000:3b:00.0"), report("0000:3c:00.0", "10de:1111")])
    assert [(shadow.spec.position, shadow.by.position) for shadow in found] == [(2, 1), (3, 1)]


@pytest.mark.parametrize(
    "lines",
    [
        ('{"vendor_id": "10de"}', '{"vendor_id": "8086"}'),
        ('{"vendor_id": "10de", "product_id": "1eb8"}', '{"vendor_id": "10de", "product_id": "1eb9"}'),
        ('{"product_id": "1eb8"}', '{"product_id": "1eb9", "address": "3b:00.0"}'),
        ('{"address": "*:3b:*.*"}', '{"address": "*:3c:*.*"}'),
        ('{"vendor_id": "10de"}', '{"devname": "ens9"}'),
        ('{"devname": "ens9"}', '{"vendor_id": "10de"}'),
        ('{"address": {"bus": "3."}}', '{"address": {"bus": "4."}}'),
    ],
)
def test_disjoint_lines_are_not_shadowed(lines: tuple[str, str]) -> None:
    assert shadowed_specs(specs(*lines)) == []


def test_remote_managed_lines_match_less() -> None:
    managed = '{"remote_managed": "true"}'
    assert [found.certain for found in shadowed_specs(specs("{}", managed))] == [True]
    assert shadowed_specs(specs(managed, "{}")) == []
    assert [found.certain for found in shadowed_specs(specs(managed, managed))] == [True]


def test_a_pfs_line_matches_its_vfs_too() -> None:
    facts = Facts(totalvfs={"0000:3b:00.0": 4})
    pf = '{"address": "0000:3b:00.0"}'
    assert [found.certain for found in shadowed_specs(specs(pf, pf, facts=facts))] == [True]
    (found,) = shadowed_specs(specs('{"address": "*:3b:00.*"}', pf, facts=facts))
    assert found.certain is False, "the glob doesn't look at parents, so VFs elsewhere remain for the second line"
    assert [found.certain for found in shadowed_specs(specs("{}", pf, facts=facts))] == [True]
    assert shadowed_specs(specs(pf, "{}", facts=facts)) == []


@pytest.mark.parametrize(
    ("line", "key", "nearest"),
    [
        ('{"vendorid": "10de"}', "vendorid", "vendor_id"),
        ('{"physical_networks": "n1"}', "physical_networks", "physical_network"),
        ('{"trustd": "true"}', "trustd", "trusted"),
        ('{"live_migrateable": "true"}', "live_migrateable", "live_migratable"),
        ('{"Managed": "no"}', "Managed", "managed"),
        ('{"resource_clas": "X"}', "resource_clas", "resource_class"),
        ('{"dev_name": "ens1"}', "dev_name", "devname"),
        ('{"device_id": "20b5"}', "device_id", "product_id"),
        ('{"deviceID": "0x20b5"}', "deviceID", "product_id"),
        ('{"device": "20b5"}', "device", "product_id"),
        ('{"prodcut_id": "20b5"}', "prodcut_id", "product_id"),
        ('{"vendor": "10de"}', "vendor", "vendor_id"),
        ('{"pci_address": "0000:3b:00.0"}', "pci_address", "address"),
        ('{"physnet": "n1"}', "physnet", "physical_network"),
        ('{"one-time-use": true}', "one-time-use", "one_time_use"),
    ],
)
def test_a_misspelt_key_is_named_with_the_nearest(line: str, key: str, nearest: str) -> None:
    (found,) = suspicious_keys(specs(BROAD, line))
    assert (found.spec.position, found.key, found.nearest, found.withholds) == (2, key, nearest, True)
    assert found.text == f"device_spec line 2 {line}: {key} is not a known key, {nearest} is"


@pytest.mark.parametrize("key", ["name", "numa_policy"])
def test_an_alias_key_in_device_spec_is_reported(key: str) -> None:
    (found,) = suspicious_keys(specs(f'{{"{key}": "x"}}'))
    assert (found.key, found.nearest, found.withholds) == (key, None, False)
    assert found.text.endswith(f": {key} belongs in [pci]alias, in [pci]device_spec {key} selects nothing")


@pytest.mark.parametrize(
    "key", ["device_type", "dev_type", "numa_node", "exclude", "exclude_list", "blacklist", "subsystem_device_id"]
)
def test_a_restriction_that_would_be_ignored_is_a_mistake(key: str) -> None:
    (found,) = suspicious_keys(specs(f'{{"{key}": "x"}}'))
    assert (found.key, found.nearest, found.withholds) == (key, None, True)
    assert found.text.endswith(f": {key} does not restrict what device_spec selects")


@pytest.mark.parametrize(
    "tag",
    [
        *('"manager": "alice"', '"managed_by": "ops"', '"project_id": "p1"', '"vendor": "nvidia"', '"model": "a100"'),
        *('"slot": "3"', '"class": "gold"', '"exclusive": "yes"', '"block": "b"', '"device_name": "A100"'),
    ],
)
def test_a_private_tag_that_resembles_a_key_withholds_nothing(tag: str) -> None:
    assert not any(found.withholds for found in suspicious_keys(specs(f"{{{tag}}}")))


def test_an_ignored_address_key_is_reported() -> None:
    first, second = suspicious_keys(specs('{"address": {"bus": "3b", "func": "0", "port": "1"}}'))
    assert (first.key, first.nearest, second.key) == ("func", "function", "port")
    assert first.text.endswith(": key func of address is ignored, known are domain, bus, slot and function")


def test_private_tags_and_known_keys_pass() -> None:
    known = (
        '{"vendor_id":"10de","product_id":"*","address":{"domain":"0","bus":"3b","slot":"0","function":"0"},"physical_network":null,"trusted":"true",'
        '"remote_managed":"no","managed":"no","live_migratable":"no","resource_class":"X","traits":"a","one_time_use":"no",'
        '"rack":"r7"}'
    )
    assert suspicious_keys(specs(known)) == []
