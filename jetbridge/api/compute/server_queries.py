"""Converts the query parameters of a server list into a filter."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence, Set
from datetime import datetime

from fastapi import Request

from jetbridge import limits
from jetbridge.api.call import Call
from jetbridge.api.compute.server_views import states_of
from jetbridge.api.paging import MAX_LIMIT, STRICT_SINCE
from jetbridge.api.times import parse_time
from jetbridge.db.paging import Direction, Page
from jetbridge.db.server_filter import ServerFilter, States, name_matcher
from jetbridge.errors import Forbidden, Invalid
from jetbridge.model.server import PowerState, TaskState, VmState

_USER_PARAMETERS = frozenset(
    """all_tenants all_projects changes-since changes-before deleted flavor image ip ip6 limit locked marker name
    not-tags not-tags-any reservation_id sort_dir sort_key status tags tags-any uuid""".split()  # noqa: SIM905
)
_ADMIN_PARAMETERS = frozenset(
    """access_ip_v4 access_ip_v6 auto_disk_config availability_zone config_drive created_at description
    display_description display_name host hostname image_ref kernel_id key_name launch_index launched_at locked_by node
    power_state progress project_id ramdisk_id root_device_name soft_deleted task_state tenant_id terminated_at user_id
    vm_state""".split()  # noqa: SIM905
)
_OPEN_SINCE: Mapping[str, int] = {
    **dict.fromkeys(("availability_zone", "config_drive", "key_name", "progress", "user_id"), 83),
    **dict.fromkeys(("created_at", "launched_at", "terminated_at", "power_state", "task_state", "vm_state"), 83),
    "hostname": 90,
}
"""The microversions from which every caller may use an admin's parameter."""
_SINCE: Mapping[str, int] = {
    "tags": 26,
    "tags-any": 26,
    "not-tags": 26,
    "not-tags-any": 26,
    "changes-before": 66,
    "locked": 73,
}
_REFUSED_PARAMETERS = frozenset(
    """block_device_mapping info_cache instance_type_id metadata pci_devices security_groups services
    system_metadata""".split()  # noqa: SIM905
)
"""As in Nova, an admin's request with one of these is refused, and other callers' are ignored."""

PARAMETERS = _USER_PARAMETERS | _ADMIN_PARAMETERS
"""All supported query parameters of a server list, for any caller and microversion."""

_NAMES = ("availability_zone", "hostname", "key_name", "node", "reservation_id")
"""A plain value of these must be equal, so that node=gpu1 does not select gpu10. Any other is a regular expression."""
_PLAIN = re.compile(r"[\w @.:-]*")
_PATTERNS = (
    *("access_ip_v4", "access_ip_v6", "display_description", "kernel_id", "launch_index", "locked_by", "progress"),
    *("ramdisk_id", "root_device_name"),
)
_TIMES = ("created_at", "launched_at", "terminated_at")
_OTHER_STATUSES = ("MIGRATING", "PASSWORD", "RESCUE", "SHELVED", "SOFT_DELETED", "SUSPENDED")
"""Nova's statuses that a filter may name, even where no server here can have them."""

SORT_KEYS: Mapping[str, str] = {
    **{
        name: name
        for name in """created_at updated_at launched_at terminated_at display_name display_description uuid host node
        hostname vm_state task_state power_state key_name availability_zone project_id user_id launch_index image_ref
        access_ip_v4 access_ip_v6 auto_disk_config config_drive locked locked_by progress""".split()  # noqa: SIM905
    },
    "name": "display_name",
    "tenant_id": "project_id",
    "instance_type_id": "flavorid",
    **dict.fromkeys(("kernel_id", "ramdisk_id", "root_device_name"), "image_ref"),  # the image decides these
}
_ADMIN_SORT_KEYS = frozenset({"host", "node"})
_IGNORED_SORT_KEYS = frozenset(
    """architecture cell_name cleaned default_ephemeral_device default_swap_device deleted deleted_at disable_terminate
    ephemeral_gb ephemeral_key_uuid id key_data launched_on memory_mb os_type reservation_id root_gb shutdown_terminate
    user_data vcpus vm_mode""".split()  # noqa: SIM905
)
"""Nova ignores these before ``STRICT_SINCE``."""


class Filters:
    """The query parameters of one request. If a single-valued one is repeated, the last wins, as clients expect."""

    def __init__(self, call: Call, request: Request) -> None:
        self.call = call
        self.unrestricted = call.allowed("os_compute_api:servers:allow_all_filters")
        self.all_values: dict[str, list[str]] = {}
        for key, value in request.query_params.multi_items():
            self.all_values.setdefault(key, []).append(value)
        self.names = self._allowed_names()

    def _allowed_names(self) -> frozenset[str]:
        names = _USER_PARAMETERS
        if self.unrestricted:
            names |= _ADMIN_PARAMETERS
        names |= {name for name, minor in _OPEN_SINCE.items() if self.call.at_least(minor)}
        names -= {name for name, minor in _SINCE.items() if not self.call.at_least(minor)}
        unknown = sorted(set(self.all_values) - names - _ADMIN_PARAMETERS - _REFUSED_PARAMETERS)
        if unknown and self.call.at_least(STRICT_SINCE):
            raise Invalid(
                f"Additional properties are not allowed ({unknown[0]!r} was unexpected): leave the query parameter out."
            )
        refused = sorted(set(self.all_values) & _REFUSED_PARAMETERS)
        if refused and self.unrestricted:
            raise Invalid(f"Servers can't be filtered by {refused[0]!r}: leave the query parameter out.")
        return names

    def text(self, *names: str) -> str | None:
        for name in names:
            if name in self.names and name in self.all_values:
                return self.all_values[name][-1]
        return None

    def texts(self, name: str) -> list[str]:
        return self.all_values.get(name, []) if name in self.names else []

    def boolean(self, name: str, empty: bool = True) -> bool | None:
        text = self.text(name)
        if text is None:
            return None
        word = text.strip().lower()
        if word in ("1", "t", "true", "on", "y", "yes") or (not word and empty):
            return True
        if word in ("0", "f", "false", "off", "n", "no"):
            return False
        raise Invalid(f"Invalid value {text!r} for the query parameter {name!r}: use true or false.")

    def plain(self, name: str) -> str | None:
        text = self.text(name)
        return text if text is not None and _PLAIN.fullmatch(text) else None

    def time(self, name: str) -> datetime | None:
        return parse_time(name, self.text(name))

    def tags(self, name: str) -> frozenset[str] | None:
        text = self.text(name)
        return None if text is None else frozenset(tag for tag in limits.FILTER_VALUES.check(text.split(",")) if tag)


def server_filter(filters: Filters) -> ServerFilter | None:
    """Build the filter. Raises ``Invalid`` or ``Forbidden``.

    Return None if no server can match, as with an unknown status before 2.38.
    """
    statuses, (vm_states, task_states) = _statuses(filters), _states(filters)
    if any(each is not None and not each for each in (statuses, vm_states, task_states)):
        return None
    power_state = filters.text("power_state")
    since, before = filters.time("changes-since"), filters.time("changes-before")
    if since and before and since > before:
        raise Invalid("The value of changes-since must be less than or equal to changes-before.")
    uuid = filters.text("uuid")
    return ServerFilter(
        project_id=_project(filters),
        user_id=filters.text("user_id"),
        name_pattern=check_pattern("name", filters.text("name", "display_name")),
        uuids=None if uuid is None else frozenset(limits.FILTER_VALUES.check(uuid.split(","))),
        host=filters.text("host"),
        address_pattern=check_pattern("ip", filters.text("ip", "ip6")),
        node=filters.plain("node"),
        vm_states=vm_states,
        task_states=task_states,
        power_state=None if power_state is None else _power_state(power_state),
        flavorid=_last_segment(filters.text("flavor")),
        image_ref=_last_segment(filters.text("image", "image_ref")),
        key_name=filters.plain("key_name"),
        hostname=filters.plain("hostname"),
        availability_zone=filters.plain("availability_zone"),
        reservation_id=filters.plain("reservation_id"),
        locked=filters.boolean("locked"),
        changes_since=since,
        changes_before=before,
        tags=filters.tags("tags"),
        tags_any=filters.tags("tags-any"),
        not_tags=filters.tags("not-tags"),
        not_tags_any=filters.tags("not-tags-any"),
        deleted=_deleted(filters, since or before, vm_states or {each for some, _ in statuses or () for each in some}),
        statuses=statuses,
        patterns=_patterns(filters),
    )


def _patterns(filters: Filters) -> dict[str, str]:
    given = {name: filters.text(name) for name in _PATTERNS}
    given["display_description"] = filters.text("description", "display_description")
    given |= {name: filters.text(name) for name in _NAMES if filters.plain(name) is None}
    # The stored times read "2026-01-31 12:00:00.000000".
    given |= {name: (filters.text(name) or "").replace("T", " ").removesuffix("Z") for name in _TIMES}
    for name in ("config_drive", "auto_disk_config"):
        if (flag := filters.text(name)) is not None:
            given[name] = "1" if flag and filters.boolean(name) else "0"
    return {name: text for name, text in given.items() if text and check_pattern(name, text)}


def _project(filters: Filters) -> str | None:
    """Return the project to filter by, or None for all projects."""
    call = filters.call
    all_projects = filters.boolean("all_tenants") or filters.boolean("all_projects")
    if not all_projects:
        return call.context.project
    call.require(f"{call.rule}:get_all_tenants")
    return filters.text("project_id", "tenant_id")


def _deleted(filters: Filters, since: datetime | None, vm_states: Set[VmState]) -> bool | None:
    if vm_states == {VmState.DELETED}:
        return True
    wanted = filters.boolean("deleted")
    if filters.unrestricted and wanted is not None:
        return wanted
    # A client that polls with changes-since also needs to see deletions.
    return None if since is not None else False


def _statuses(filters: Filters) -> list[States] | None:
    """Return the states of each status that a server can have, or None without that filter."""
    found: list[States] = []
    for status in (given := sorted(set(filters.texts("status")))):
        if states := states_of(status):
            if VmState.DELETED in states[0] and not filters.unrestricted:
                raise Forbidden("Only administrators may list deleted instances")
            found.append(states)
        elif filters.call.at_least(38) and status.upper() not in _OTHER_STATUSES:
            raise Invalid(f"Invalid value {status!r} for the query parameter 'status': use a status such as ACTIVE.")
    return found if limits.FILTER_VALUES.check(given) else None


def _states(filters: Filters) -> tuple[frozenset[VmState] | None, frozenset[TaskState | None] | None]:
    vm_state, task = filters.text("vm_state"), filters.text("task_state")
    vm_states = None if vm_state is None else frozenset(state for state in VmState if state == vm_state)
    if task is not None and task.lower() in ("none", ""):
        return vm_states, frozenset({None})
    return vm_states, None if task is None else frozenset(state for state in TaskState if state == task)


def _power_state(text: str) -> PowerState:
    by_word = {str(int(state)): state for state in PowerState}
    if text not in by_word:
        raise Invalid(f"Invalid value {text!r} for the query parameter 'power_state': use {', '.join(by_word)}.")
    return by_word[text]


def _last_segment(text: str | None) -> str | None:
    """Return the id, which clients may send as a URL."""
    return None if text is None else text.rstrip("/").rpartition("/")[2]


def server_page(filters: Filters) -> Page:
    """Parse the paging parameters. One extra row is requested, to detect a next page. Raises ``Invalid``."""
    limit = filters.text("limit")
    if limit is not None and not re.fullmatch(r"\d{1,9}", limit, re.ASCII):
        raise Invalid(f"Invalid value {limit!r} for the query parameter 'limit': use a whole number of at least 0.")
    return Page(
        limit=min(MAX_LIMIT if limit is None else int(limit), MAX_LIMIT) + 1,
        marker=filters.text("marker"),
        sort=tuple(_sort(filters, filters.texts("sort_key"), filters.texts("sort_dir"))),
    )


def _sort(filters: Filters, keys: Sequence[str], directions: Sequence[str]) -> list[tuple[str, Direction]]:
    pairs: list[tuple[str, Direction]] = []
    for position, key in enumerate(keys):
        if key in _IGNORED_SORT_KEYS and not filters.call.at_least(STRICT_SINCE):
            continue
        if key in _ADMIN_SORT_KEYS and not filters.unrestricted:
            raise Forbidden(f"Only administrators can sort servers by {key}.")
        if key not in SORT_KEYS:
            raise Invalid(f"Invalid sort_key={key!r}: use one of {', '.join(sorted(SORT_KEYS))}.")
        direction = directions[min(position, len(directions) - 1)] if directions else "desc"
        if direction not in ("asc", "desc"):
            raise Invalid(f"Invalid sort_dir={direction!r}: use asc or desc.")
        if SORT_KEYS[key] not in dict(pairs):  # a repeated key changes nothing but the size of the query
            pairs.append((SORT_KEYS[key], "asc" if direction == "asc" else "desc"))
    return pairs


def check_pattern(parameter: str, text: str | None) -> str | None:
    """Return ``text`` if it is a valid pattern. Raises ``Invalid``."""
    if text is not None:
        if len(text) > (maximum := limits.NAME_PATTERN.maximum):
            raise Invalid(f"The query parameter {parameter!r} is longer than {maximum} characters: shorten it.")
        name_matcher(text)
    return text
