"""Reads the spans of a server's requests."""

from collections.abc import Mapping
from typing import Any

from tests.system.support.cloud import Cloud

Spans = list[dict[str, Any]]


def requests_of(cloud: Cloud, server: str) -> list[dict[str, Any]]:
    response = cloud.client.get(f"{cloud.url}/jetbridge/v1/servers/{server}/journey")
    assert response.status_code == 200, response.text
    found: list[dict[str, Any]] = response.json()["requests"]
    return found


def wait_for_spans(cloud: Cloud, server: str, *awaited: str) -> Spans:
    """Wait until the latest request has all ``awaited`` spans, and return its spans.

    Each process stores its spans within a second or two.
    """

    def arrived() -> Spans | None:
        requests = requests_of(cloud, server)
        spans: Spans = requests[-1]["spans"] if requests else []
        known = {span["span_id"] for span in spans}
        whole = all(span["parent_id"] in known or span["parent_id"] is None for span in spans)
        return spans if whole and {span["what"] for span in spans} >= set(awaited) else None

    what = f"{', '.join(awaited)} in the journey of {server}"
    found: Spans = cloud.until(arrived, what, lambda: requests_of(cloud, server))
    return found


def name_of(span: Mapping[str, Any]) -> str:
    return str(span["essentials"].get("step", span["what"]))


def parents(spans: Spans) -> dict[str, str | None]:
    """Return each span's parent, both by name."""
    names = {span["span_id"]: name_of(span) for span in spans}
    return {name_of(span): names.get(span["parent_id"]) for span in spans}
