"""Filters, sorts and pages the Network API's lists by Neutron's query parameters."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import islice, zip_longest
from typing import Annotated, Any

from fastapi import Depends, Query, Request

from jetbridge import limits
from jetbridge.api.paging import Limit
from jetbridge.api.times import parse_time
from jetbridge.api.validation import shorten
from jetbridge.errors import Invalid

View = dict[str, Any]
Test = Callable[[View], bool]

_NOT_FILTERS = frozenset({"limit", "marker", "page_reverse", "sort_key", "sort_dir", "fields", "verbose"})
_COMMON = frozenset({"id", "description", "project_id", "tenant_id", "revision_number", "created_at", "updated_at"})
_TAG_FILTERS: Mapping[str, Callable[[set[str], set[str]], bool]] = {
    "tags": lambda given, own: given <= own,
    "tags-any": lambda given, own: bool(given & own),
    "not-tags": lambda given, own: not given <= own,
    "not-tags-any": lambda given, own: not given & own,
}
_FIXED_IP_FILTERS = ("ip_address", "ip_address_substr", "subnet_id")
_BOOLEANS = {"true": True, "1": True, "yes": True, "on": True, "false": False, "0": False, "no": False, "off": False}


@dataclass(frozen=True)
class ListQuery:
    """The query of one list request. Without a limit the list is complete, as in Neutron."""

    request: Request
    limit: int = 0
    page_reverse: bool = False

    @property
    def marker(self) -> str | None:
        return self.request.query_params.get("marker") if self.limit else None

    def only(self, name: str) -> str | None:
        """Return a filter's value if it has exactly one, so that the database can apply it."""
        values = self.request.query_params.getlist(name)
        return values[0] if len(values) == 1 else None

    def order(self) -> list[tuple[str, str]]:
        """Return the sort keys with their directions, most significant first. Raises ``Invalid``."""
        query = self.request.query_params
        order = [(key, way or "asc") for key, way in zip_longest(query.getlist("sort_key"), query.getlist("sort_dir"))]
        for key, direction in order:
            if key is None or direction not in ("asc", "desc"):
                raise Invalid(f"Invalid sort_dir={shorten(direction)}: give asc or desc, once for each sort_key.")
        return order

    def respond(self, collection: str, views: Iterable[View], attributes: Collection[str]) -> dict[str, Any]:
        """Return the response for all of a collection. ``attributes`` are those that Neutron filters and sorts it by."""
        found = list(views)
        for key, direction in reversed(self.order()):
            if key not in _COMMON and key not in attributes:
                raise Invalid(f"Invalid sort_key={shorten(key)}: use one of {_choices(attributes)}.")
            found.sort(key=_sort_value(key), reverse=direction == "desc")
        if self.page_reverse and self.limit:
            found.reverse()
        if self.marker is not None:
            ids = [view["id"] for view in found]
            if self.marker not in ids:
                raise Invalid(f"Invalid marker={shorten(self.marker)}: give the ID of an item in this list.")
            found = found[ids.index(self.marker) + 1 :]
        return self.page(collection, found, attributes)

    def page(self, collection: str, views: Iterable[View], attributes: Collection[str]) -> dict[str, Any]:
        """Like ``respond``, for views that are in order and follow the marker. It takes only as many as it needs."""
        tests = list(self._tests(attributes))
        found = list(
            islice(
                (view for view in views if all(test(view) for test in tests)), self.limit + 1 if self.limit else None
            )
        )
        body: dict[str, Any] = {}
        if self.limit and len(found) > self.limit:
            del found[self.limit :]
            url = self.request.url.include_query_params(marker=found[-1]["id"])
            body[f"{collection}_links"] = [{"rel": "previous" if self.page_reverse else "next", "href": str(url)}]
        if self.page_reverse and self.limit:
            found.reverse()
        return {collection: [reduced(view, self.request) for view in found], **body}

    def _tests(self, attributes: Collection[str]) -> Iterator[Test]:
        """Refuse an unknown filter, as Neutron does. If it were ignored, a clean-up would delete everything."""
        query = self.request.query_params
        for name in sorted(query.keys() - _NOT_FILTERS):
            values = limits.FILTER_VALUES.check(query.getlist(name))
            if name in _TAG_FILTERS:
                yield _tag_test(name, values)
            elif name == "changed_since":
                yield _time_test(values[-1])
            elif name not in _COMMON and name not in attributes:
                raise Invalid(f"{shorten(name)} is invalid attribute for filtering: use one of {_choices(attributes)}.")
            elif name == "fixed_ips":
                yield from _fixed_ip_tests(values)
            else:
                yield _value_test(name, values)


async def _query_of(request: Request, limit: Annotated[Limit, Query()] = 0, page_reverse: bool = False) -> ListQuery:
    return ListQuery(request, limit, page_reverse)


ListQueryOf = Annotated[ListQuery, Depends(_query_of)]


def reduced(view: View, request: Request) -> View:
    """Keep the requested ``fields``."""
    fields = [name for name in request.query_params.getlist("fields") if name]
    return {key: value for key, value in view.items() if key in fields} if fields else view


def _choices(attributes: Collection[str]) -> str:
    return ", ".join(sorted({*_COMMON, *attributes}))


def _sort_value(key: str) -> Callable[[View], tuple[bool, int, str]]:
    def value_of(view: View) -> tuple[bool, int, str]:
        value = view.get(key)
        return value is not None, value if isinstance(value, int) else 0, str(value)

    return value_of


def _value_test(name: str, values: Sequence[str]) -> Test:
    """Match one of the values. An attribute of a feature that is missing here counts as unset."""
    if name in ("mac_address", "ethertype", "protocol"):
        texts = {value.lower().replace("-", ":") if name == "mac_address" else value.lower() for value in values}
        return lambda view: (view[name] or "").lower() in texts
    texts, flags = set(values), {_BOOLEANS.get(value.lower()) for value in values}

    def test(view: View) -> bool:
        value = view.get(name)
        if isinstance(value, bool):
            return value in flags
        if isinstance(value, list):
            return not texts.isdisjoint(map(str, value))
        return ("" if value is None else str(value)) in texts

    return test


def _tag_test(name: str, values: Sequence[str]) -> Test:
    given, rule = {tag for value in values for tag in value.split(",")}, _TAG_FILTERS[name]
    return lambda view: rule(given, set(view.get("tags", ())))


def _time_test(text: str) -> Test:
    since = f"{parse_time('changed_since', text):%Y-%m-%dT%H:%M:%SZ}" if text else ""
    return lambda view: (view.get("updated_at") or "") >= since


def _fixed_ip_tests(values: Sequence[str]) -> Iterator[Test]:
    wanted: dict[str, set[str]] = {}
    for key, is_pair, value in (each.partition("=") for each in values):
        if not is_pair or key not in _FIXED_IP_FILTERS:
            raise Invalid(
                f"Invalid fixed_ips={shorten(key)}: write KEY=VALUE, with one of {', '.join(_FIXED_IP_FILTERS)}."
            )
        wanted.setdefault(key, set()).add(value)
    return (_fixed_ip_test(key, texts) for key, texts in wanted.items())


def _fixed_ip_test(key: str, texts: Collection[str]) -> Test:
    if key == "ip_address_substr":
        return lambda view: any(text in each["ip_address"] for each in view["fixed_ips"] for text in texts)
    return lambda view: any(each.get(key) in texts for each in view["fixed_ips"])
