"""Negotiating the Compute API's microversion, and the table of versioned fields."""

from __future__ import annotations

from itertools import pairwise
from typing import Any

import pytest
from fastapi import Request

from jetbridge.api.call import Call
from jetbridge.api.compute import flavor_views, hypervisors, limits, server_views
from jetbridge.api.microversions import (
    MAXIMUM,
    MINIMUM,
    InvalidVersionText,
    Version,
    VersionOutOfRange,
    negotiate,
    parse_version,
    shape,
)
from jetbridge.api.version_table import REQUEST_FIELDS, ROUTES, VIEW_FIELDS, VersionRange
from jetbridge.db import flavors, servers
from jetbridge.identity.authenticator import Authenticator
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.policy.rules import RULES
from tests.unit.api.clouds import Cloud, message

VERSION_HEADER, LEGACY_VERSION_HEADER = "openstack-api-version", "x-openstack-nova-api-version"


@pytest.mark.parametrize(
    ("headers", "version"),
    [
        ({}, MINIMUM),
        ({VERSION_HEADER: "compute 2.47"}, Version(2, 47)),
        ({VERSION_HEADER: "volume 3.1, compute 2.47"}, Version(2, 47)),
        ({VERSION_HEADER: "volume 3.1"}, MINIMUM),
        ({LEGACY_VERSION_HEADER: "2.79"}, Version(2, 79)),
        ({VERSION_HEADER: "compute 2.47", LEGACY_VERSION_HEADER: "2.79"}, Version(2, 47)),
        ({VERSION_HEADER: "volume 3.1", LEGACY_VERSION_HEADER: "2.79"}, Version(2, 79)),
        ({VERSION_HEADER: "compute latest"}, MAXIMUM),
        ({LEGACY_VERSION_HEADER: "latest"}, MAXIMUM),
        ({VERSION_HEADER: "compute   2.9 "}, Version(2, 9)),
    ],
)
def test_either_header_selects_the_version_and_the_newer_header_wins(headers: dict[str, str], version: Version) -> None:
    assert negotiate(headers) == version


@pytest.mark.parametrize("text", ["", "2", "2.x", "a.b", "2.01", "02.1", "2.1.1", "-2.1", "2.99999", "٢.١"])
def test_malformed_versions_are_refused(text: str) -> None:
    with pytest.raises(InvalidVersionText, match=r"MajorNum\.MinorNum"):
        parse_version(text)


@pytest.mark.parametrize("text", ["2.0", "1.1", "2.97", "3.1"])
def test_versions_out_of_range_are_refused(text: str) -> None:
    with pytest.raises(VersionOutOfRange, match=r"Minimum is 2\.1 and maximum is 2\.96"):
        parse_version(text)


def test_minor_versions_compare_numerically() -> None:
    assert parse_version("2.9") < parse_version("2.10")


@pytest.mark.parametrize("version", ["2.1", "2.37", "2.47", "2.79", "2.96"])
def test_every_response_has_its_version_in_both_headers(shared_cloud: Cloud, version: str) -> None:
    for path in ("/flavors", "/nothing"):
        response = shared_cloud.get(path, version=version)
        assert response.headers[VERSION_HEADER] == f"compute {version}"
        assert response.headers[LEGACY_VERSION_HEADER] == version
        assert VERSION_HEADER in response.headers["vary"].lower()
        assert LEGACY_VERSION_HEADER in response.headers["vary"].lower()


def test_the_older_header_alone_is_enough(shared_cloud: Cloud) -> None:
    assert (
        shared_cloud.get("/flavors", headers={LEGACY_VERSION_HEADER: "2.37"}).headers[VERSION_HEADER] == "compute 2.37"
    )


def test_latest_resolves_to_the_maximum_version(shared_cloud: Cloud) -> None:
    assert shared_cloud.get("/flavors", version="latest").headers[LEGACY_VERSION_HEADER] == str(MAXIMUM)


def test_a_version_out_of_range_is_406_and_a_malformed_one_400(shared_cloud: Cloud) -> None:
    outside = shared_cloud.get("/flavors", version="2.97")
    assert outside.status_code == 406
    assert outside.json()["computeFault"]["code"] == 406
    assert "maximum is 2.96" in message(outside)
    assert shared_cloud.get("/flavors", version="two").status_code == 400


def test_the_version_document(shared_cloud: Cloud) -> None:
    for path in ("/compute/v2.1", "/compute/v2.1/"):
        document = shared_cloud.client.get(path).json()["version"]
        assert (document["id"], document["status"]) == ("v2.1", "CURRENT")
        assert (document["min_version"], document["version"]) == ("2.1", "2.96")
    (only,) = shared_cloud.client.get("/compute").json()["versions"]
    assert only["id"] == "v2.1"


def test_every_version_range_is_valid_and_names_a_known_rule() -> None:
    for table in (*VIEW_FIELDS.values(), *REQUEST_FIELDS.values(), ROUTES):
        for name, span in table.items():
            assert MINIMUM.minor <= span.since <= span.until <= MAXIMUM.minor, name
            assert span.rule is None or span.rule in RULES, name


def test_variants_of_a_field_never_overlap_and_leave_no_gap_between_them() -> None:
    for view, table in VIEW_FIELDS.items():
        by_name: dict[str, list[VersionRange]] = {}
        for name, span in table.items():
            if "@" in name:
                by_name.setdefault(name.partition("@")[0], []).append(span)
        for name, spans in by_name.items():
            spans.sort(key=lambda span: span.since)
            for before, after in pairwise(spans):
                assert after.since == before.until + 1, (view, name)


def test_shape_keeps_the_fields_that_the_version_and_the_caller_allow() -> None:
    full = {"flavor@ref": 1, "flavor@embedded": 2, "OS-EXT-SRV-ATTR:host": "h", "locked": True, "name": "n"}
    assert shape("server", full, Version(2, 1), lambda rule: False) == {"flavor": 1, "name": "n"}
    newest = shape("server", full, MAXIMUM, lambda rule: True)
    assert newest == {"flavor": 2, "OS-EXT-SRV-ATTR:host": "h", "locked": True, "name": "n"}


class AllFieldsCall(Call):
    """A call whose views keep the fields of all microversions."""

    def shape(self, view: str, full: dict[str, Any]) -> dict[str, Any]:
        return full


def test_the_table_names_only_fields_that_views_have(shared_cloud: Cloud) -> None:
    server_id = shared_cloud.booted()
    context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), "req-test")
    call = AllFieldsCall(context, shared_cloud.services, MAXIMUM, "http://host/compute/v2.1", Authenticator())
    with shared_cloud.database.read() as conn:
        server = servers.get(conn, server_id)
        (flavor,) = flavors.find(conn)
    assert set(VIEW_FIELDS["server"]) <= set(server_views.detailed(call, server, server_views.RelatedData()))
    grouped = server_views.RelatedData(security_groups={server_id: [{"name": "default"}]})
    assert set(VIEW_FIELDS["server-updated"]) <= set(server_views.updated(call, server, grouped))
    assert set(VIEW_FIELDS["flavor"]) <= set(flavor_views.detailed(call, flavor))
    assert set(VIEW_FIELDS["limits"]) <= set(limits.limits(call)["limits"]["absolute"])
    hosts = hypervisors.detail(hypervisors.HypervisorListing(with_servers=True), _request(), call)["hypervisors"]
    assert set(VIEW_FIELDS["hypervisor"]) <= set(hosts[0])


def _request() -> Request:
    return Request({"type": "http", "query_string": b"", "headers": []})
