"""Placement's API as methods (https://docs.openstack.org/api-ref/placement/)."""

from __future__ import annotations

import random
import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from jetbridge.errors import (
    PlacementConflict,
    PlacementConsumerConflict,
    PlacementGenerationConflict,
    PlacementInventoryInUse,
    PlacementRefused,
    PlacementUnknownName,
)
from jetbridge.model.context import RequestContext
from jetbridge.model.request_group import RequestGroup
from jetbridge.placement.records import ConsumerAllocations, ProviderRecord, ProviderSummary, Resources
from jetbridge.placement.transport import Caller, PlacementResponse, Transport, detail_of, error_of, quoted

CONCURRENT = "placement.concurrent_update"
IN_USE = "placement.inventory.inuse"
CONFLICT_TRIES = 30
"""The maximum number of attempts for a write that conflicts with concurrent ones."""
MAX_PAUSE_SECONDS = 0.05
EMPTY_CONSUMER_WAIT_SECONDS = 0.5
"""How long to wait before taking over a consumer that has no allocations.

Placement creates a consumer and writes its allocations in separate transactions. A writer that fails between them
deletes the consumer, with any allocations that it has by then. After this wait, assume that Placement crashed there.
"""

ALLOCATIONS_VERSION = "1.28"
"""The first microversion with consumer generations. Later ones add unused fields that Placement is slower to validate."""

CHECK_SECONDS = 5.0
"""The timeout of a health check. It is short, so that a status request can report a hung Placement in time."""
_NO_PROVIDER = "00000000-0000-0000-0000-000000000000"
CONSUMER_CONFLICT = "consumer generation conflict"
_EXPECTED_GENERATION = re.compile(rf"{CONSUMER_CONFLICT} - expected (\d+|null) but got")
IMPOSSIBLE_GENERATION = -1


@dataclass(frozen=True)
class PlacementClient:
    """A client that a process shares. ``by`` sets the tracing context of its requests.

    Every method raises ``PlacementUnavailable`` if Placement does not respond, and ``PlacementRefused`` if it rejects
    the request.
    """

    transport: Transport
    caller: Caller = field(default_factory=Caller)

    def by(self, source: str, context: RequestContext | None = None, server: str | None = None) -> PlacementClient:
        """Return a copy whose requests are traced as coming from ``source``, for this request and server."""
        return replace(self, caller=Caller.of(source, context, server))

    def check(self, seconds: float = CHECK_SECONDS) -> None:
        """Send one request, without retries and with this timeout. Raises ``PlacementUnavailable``."""
        without_retries = replace(self, transport=replace(self.transport, retry_seconds=0, timeout=seconds))
        without_retries._providers({"uuid": _NO_PROVIDER})

    # --- providers ---

    def provider_named(self, name: str) -> ProviderRecord | None:
        found = self._providers({"name": name})
        return found[0] if found else None

    def in_tree(self, root_uuid: str) -> tuple[ProviderRecord, ...]:
        """Return the root and its descendants, or nothing if the root does not exist."""
        return self._providers({"in_tree": root_uuid})

    def providers(self) -> tuple[ProviderRecord, ...]:
        """Return all providers, including those of other services."""
        return self._providers({})

    def create_provider(self, uuid: str, name: str, parent_uuid: str | None = None) -> ProviderRecord:
        """Create a provider, or return the existing one with this UUID and name.

        Raises ``PlacementRefused`` if another provider has the UUID or the name.
        """
        body = {"uuid": uuid, "name": name, **({} if parent_uuid is None else {"parent_provider_uuid": parent_uuid})}
        response = self._send("POST", "/resource_providers", body=body)
        if response.status_code == 409:
            known = self.provider_named(name)
            if known is not None and known.uuid == uuid:
                return known
        return _checked(response).read(_provider)

    def delete_provider(self, uuid: str) -> None:
        """Delete a provider if it exists. Raises ``PlacementInventoryInUse`` if it has allocations."""
        response = self._send("DELETE", f"/resource_providers/{quoted(uuid)}")
        if response.status_code == 409:
            raise PlacementInventoryInUse(reason=detail_of(response))
        if response.status_code != 404:
            _checked(response)

    def _providers(self, query: Mapping[str, str]) -> tuple[ProviderRecord, ...]:
        return _checked(self._send("GET", "/resource_providers", query=query)).read(_providers)

    # --- inventories, traits and aggregates ---

    def inventories(self, uuid: str) -> tuple[int, Mapping[str, Mapping[str, Any]]]:
        """Return the provider's generation, and its inventories by class."""
        response = _checked(self._send("GET", f"/resource_providers/{quoted(uuid)}/inventories"))
        return response.read(lambda content: (content["resource_provider_generation"], content["inventories"]))

    def set_inventories(self, uuid: str, generation: int, inventories: Mapping[str, Mapping[str, Any]]) -> int:
        """Replace all inventories, and return the new generation.

        Raises ``PlacementGenerationConflict``, ``PlacementInventoryInUse``.
        """
        body = {"resource_provider_generation": generation, "inventories": {k: dict(v) for k, v in inventories.items()}}
        return self._new_generation(
            uuid, self._send("PUT", f"/resource_providers/{quoted(uuid)}/inventories", body=body)
        )

    def usages(self, uuid: str) -> Resources:
        """Return the allocated amount of each class."""
        response = _checked(self._send("GET", f"/resource_providers/{quoted(uuid)}/usages"))
        usages: Resources = response.read(lambda content: content["usages"])
        return usages

    def traits(self, uuid: str) -> tuple[int, frozenset[str]]:
        response = _checked(self._send("GET", f"/resource_providers/{quoted(uuid)}/traits"))
        return response.read(lambda content: (content["resource_provider_generation"], frozenset(content["traits"])))

    def set_traits(self, uuid: str, generation: int, traits: frozenset[str]) -> int:
        """Replace all traits, and return the new generation.

        Custom traits must exist. Raises ``PlacementGenerationConflict``.
        """
        body = {"resource_provider_generation": generation, "traits": sorted(traits)}
        return self._new_generation(uuid, self._send("PUT", f"/resource_providers/{quoted(uuid)}/traits", body=body))

    def unknown_traits(self, names: frozenset[str]) -> frozenset[str]:
        """Return the names that Placement lacks. Its standard traits are those of its own os-traits release."""
        if not names:
            return names
        response = _checked(self._send("GET", "/traits", query={"name": f"in:{','.join(sorted(names))}"}))
        return names - response.read(lambda content: frozenset(content["traits"]))

    def ensure_class(self, name: str) -> None:
        """Create a custom resource class unless it exists."""
        _checked(self._send("PUT", f"/resource_classes/{quoted(name)}"))

    def ensure_trait(self, name: str) -> None:
        """Create a custom trait unless it exists."""
        _checked(self._send("PUT", f"/traits/{quoted(name)}"))

    def aggregates(self, uuid: str) -> frozenset[str]:
        """Return the UUIDs of the provider's own aggregates, not those of its root."""
        response = _checked(self._send("GET", f"/resource_providers/{quoted(uuid)}/aggregates"))
        return response.read(lambda content: frozenset(content["aggregates"]))

    def set_membership(self, uuid: str, aggregate: str, *, member: bool) -> None:
        """Add a provider to one aggregate or remove it, keeping its other aggregates. A missing provider is skipped."""
        path = f"/resource_providers/{quoted(uuid)}/aggregates"
        for _ in range(CONFLICT_TRIES):
            response = self._send("GET", path)
            if response.status_code == 404:
                return
            body = _checked(response).read(lambda content: {**content, "aggregates": list(content["aggregates"])})
            body["aggregates"] = [other for other in body["aggregates"] if other != aggregate] + [aggregate] * member
            response = self._send("PUT", path, body=body)
            if response.status_code != 409:
                break
        _checked(response)

    def _new_generation(self, uuid: str, response: PlacementResponse) -> int:
        if response.status_code == 409:
            code, detail = error_of(response)
            if code == IN_USE or "in use" in detail:
                raise PlacementInventoryInUse(reason=detail)
            raise PlacementGenerationConflict(provider=uuid, reason=detail)
        new: int = _checked(response).read(lambda content: content["resource_provider_generation"])
        return new

    # --- candidates and allocations ---

    def eligible(self, group: RequestGroup, root_uuid: str | None) -> tuple[str, ...]:
        """Return the UUIDs of the providers that can each serve the whole group now. Raises ``PlacementUnknownName``.

        Free capacity, traits and the provider's own aggregates must match. ``root_uuid`` limits the search to one tree.
        """
        return tuple(provider.uuid for provider in self.eligible_providers(group, root_uuid))

    def eligible_providers(self, group: RequestGroup, root_uuid: str | None) -> tuple[ProviderRecord, ...]:
        """Like ``eligible``, but return the provider records."""
        query: dict[str, str | list[str]] = {} if root_uuid is None else {"in_tree": root_uuid}
        if group.resources:
            query["resources"] = ",".join(f"{name}:{amount}" for name, amount in sorted(group.resources.items()))
        trait_filters = [*sorted(group.required), *(f"!{name}" for name in sorted(group.forbidden))]
        if trait_filters:
            query["required"] = ",".join(trait_filters)
        aggregates = sorted(group.member_of)
        if group.outside_of:
            aggregates.append(f"!in:{','.join(sorted(group.outside_of))}")
        if aggregates:
            query["member_of"] = aggregates
        response = self._send("GET", "/resource_providers", query=query)
        if response.status_code == 400:
            unknown = _unknown_names(detail_of(response), group)
            if unknown and unknown <= group.forbidden:  # no provider has an unknown trait, so it need not be forbidden
                return self.eligible_providers(replace(group, forbidden=group.forbidden - unknown), root_uuid)
            if unknown:
                raise PlacementUnknownName(names=", ".join(sorted(unknown)), unknown=sorted(unknown))
        return _checked(response).read(_providers)

    def summaries(self) -> tuple[ProviderSummary, ...]:
        """Return all providers of the hosts that have free memory. Since 1.29 a summary covers a candidate's whole tree."""
        response = self._send("GET", "/allocation_candidates", query={"resources": "MEMORY_MB:1"})
        return _checked(response).read(_summaries)

    def provider_allocations(self, uuid: str) -> Mapping[str, Resources]:
        """Return the provider's allocations by consumer, or nothing if the provider does not exist."""
        response = self._send("GET", f"/resource_providers/{quoted(uuid)}/allocations")
        if response.status_code == 404:
            return {}
        return _checked(response).read(_resources)

    def allocations(self, consumer: str) -> ConsumerAllocations:
        return _checked(self._send("GET", f"/allocations/{quoted(consumer)}")).read(_consumer)

    def put_allocations(
        self,
        consumer: str,
        by_provider: Mapping[str, Resources],
        project: str,
        user: str,
        generation: int | None = None,
    ) -> None:
        """Replace a consumer's allocations atomically. ``generation`` is as last read, or None for a new consumer.

        A consumer that a Placement crash left empty is taken over. Conflicts with other writes to the same provider are
        retried. Raises ``PlacementConflict`` if capacity is lacking or a provider is gone, and
        ``PlacementConsumerConflict`` if another writer changed the consumer.
        """
        body = _request_body(ConsumerAllocations(generation, project, user, by_provider))
        has_waited = False
        for _ in range(CONFLICT_TRIES):
            response = self._send(
                "PUT", f"/allocations/{quoted(consumer)}", body=body, microversion=ALLOCATIONS_VERSION
            )
            if response.status_code == 204:
                return
            code, detail = error_of(response)
            if response.status_code not in (400, 409):
                _checked(response)
            if code != CONCURRENT:
                raise PlacementConflict(reason=detail)
            if CONSUMER_CONFLICT in detail:
                current = self.allocations(consumer).by_provider
                if _same_allocations(current, by_provider):  # possibly our own write, whose response was lost
                    return
                if current or body["consumer_generation"] is not None:
                    raise PlacementConsumerConflict(consumer=consumer, reason=detail)
                if has_waited:
                    body["consumer_generation"] = _expected_generation(detail)
                else:
                    has_waited = True
                    self.transport.pause(EMPTY_CONSUMER_WAIT_SECONDS)
                continue
            self.transport.pause(random.uniform(0, MAX_PAUSE_SECONDS))
        raise PlacementConflict(reason=f"concurrent requests changed the same providers {CONFLICT_TRIES} times")

    def replace_allocations(self, consumer: str, by_provider: Mapping[str, Resources], project: str, user: str) -> None:
        """Like ``put_allocations``, but overwrite the consumer's allocations whatever its generation."""
        generation: int | None = None
        for _ in range(CONFLICT_TRIES):
            try:
                self.put_allocations(consumer, by_provider, project, user, generation)
            except PlacementConsumerConflict:
                generation = self.allocations(consumer).generation
            else:
                return
        raise PlacementConflict(
            reason=f"concurrent requests changed the allocations of {consumer} {CONFLICT_TRIES} times"
        )

    def set_allocations(self, wanted: Mapping[str, Mapping[str, Resources]], project: str, user: str) -> None:
        """Give several consumers exactly these allocations, atomically. Raises ``PlacementConflict``."""
        for attempt in range(CONFLICT_TRIES):
            current = {consumer: self.allocations(consumer) for consumer in wanted}
            changes = {
                consumer: ConsumerAllocations(current[consumer].generation, project, user, amounts)
                for consumer, amounts in wanted.items()
                if not _same_allocations(current[consumer].by_provider, amounts)
            }
            if not changes:
                return
            body = {
                consumer: _request_body(self._with_empty_consumer_generation(consumer, change) if attempt else change)
                for consumer, change in changes.items()
            }
            response = self._send("POST", "/allocations", body=body)
            if response.status_code not in (400, 409):
                _checked(response)
                return
            code, detail = error_of(response)
            if code != CONCURRENT:
                break
            self.transport.pause(random.uniform(0, MAX_PAUSE_SECONDS))
        raise PlacementConflict(reason=detail)

    def delete_allocations(self, consumer: str) -> None:
        """Delete a consumer's allocations, if it has any."""
        for _ in range(CONFLICT_TRIES):
            response = self._send("DELETE", f"/allocations/{quoted(consumer)}")
            if response.status_code != 409:
                break
            self.transport.pause(random.uniform(0, MAX_PAUSE_SECONDS))
        if response.status_code != 404:
            _checked(response)

    def reshape(
        self,
        inventories: Mapping[str, tuple[int, Mapping[str, Mapping[str, Any]]]],
        allocations: Mapping[str, ConsumerAllocations],
    ) -> None:
        """Change inventories, each with its provider's generation, and allocations atomically.

        Raises ``PlacementGenerationConflict``, ``PlacementInventoryInUse``, ``PlacementConflict``.
        """
        response = self._reshape(inventories, allocations)
        has_new_consumer = any(allocation.generation is None for allocation in allocations.values())
        if response.status_code == 409 and has_new_consumer and CONSUMER_CONFLICT in detail_of(response):
            self.transport.pause(EMPTY_CONSUMER_WAIT_SECONDS)
            response = self._reshape(
                inventories,
                {
                    name: self._with_empty_consumer_generation(name, allocation)
                    for name, allocation in allocations.items()
                },
            )
        if response.status_code == 409:
            code, detail = error_of(response)
            if code == IN_USE:
                raise PlacementInventoryInUse(reason=detail)
            if code == CONCURRENT:
                raise PlacementGenerationConflict(provider=", ".join(inventories), reason=detail)
            raise PlacementConflict(reason=detail)
        if response.status_code != 204:
            _checked(response)

    def _reshape(
        self,
        inventories: Mapping[str, tuple[int, Mapping[str, Mapping[str, Any]]]],
        allocations: Mapping[str, ConsumerAllocations],
    ) -> PlacementResponse:
        body = {
            "inventories": {
                uuid: {
                    "resource_provider_generation": generation,
                    "inventories": {k: dict(v) for k, v in by_class.items()},
                }
                for uuid, (generation, by_class) in inventories.items()
            },
            "allocations": {consumer: _request_body(allocation) for consumer, allocation in allocations.items()},
        }
        return self._send("POST", "/reshaper", body=body)

    def _with_empty_consumer_generation(self, consumer: str, wanted: ConsumerAllocations) -> ConsumerAllocations:
        """Return ``wanted`` with the generation of a consumer that exists without allocations.

        The generation is read from the error of a write that must fail. A GET does not show such a consumer, and the
        conflict of a multi-consumer write does not name it.
        """
        if wanted.generation is not None or self.allocations(consumer).by_provider:
            return wanted
        body = _request_body(replace(wanted, generation=IMPOSSIBLE_GENERATION))
        response = self._send("PUT", f"/allocations/{quoted(consumer)}", body=body)
        return replace(wanted, generation=_expected_generation(detail_of(response)))

    def _send(self, method: str, path: str, **request: Any) -> PlacementResponse:
        return self.transport.request(self.caller, method, path, **request)


def _checked(response: PlacementResponse) -> PlacementResponse:
    """Return the response. Raises ``PlacementRefused`` for an error status."""
    if response.status_code >= 400:
        raise PlacementRefused(request=response.request, reason=detail_of(response))
    return response


def _provider(entry: Mapping[str, Any]) -> ProviderRecord:
    return ProviderRecord(
        uuid=entry["uuid"],
        name=entry["name"],
        generation=entry["generation"],
        parent_uuid=entry["parent_provider_uuid"],
        root_uuid=entry["root_provider_uuid"],
    )


def _providers(content: Mapping[str, Any]) -> tuple[ProviderRecord, ...]:
    return tuple(_provider(entry) for entry in content["resource_providers"])


def _summaries(content: Mapping[str, Any]) -> tuple[ProviderSummary, ...]:
    return tuple(
        ProviderSummary(
            uuid=uuid,
            root_uuid=entry["root_provider_uuid"],
            capacity={name: each["capacity"] for name, each in entry["resources"].items()},
            free={name: each["capacity"] - each["used"] for name, each in entry["resources"].items()},
            traits=frozenset(entry["traits"]),
        )
        for uuid, entry in content["provider_summaries"].items()
    )


def _resources(content: Mapping[str, Any]) -> Mapping[str, Resources]:
    """Return the resources by consumer for a provider query, or by provider for a consumer query."""
    return {name: entry["resources"] for name, entry in content["allocations"].items()}


def _consumer(content: Mapping[str, Any]) -> ConsumerAllocations:
    return ConsumerAllocations(
        generation=content.get("consumer_generation"),
        project=content.get("project_id"),
        user=content.get("user_id"),
        by_provider=_resources(content),
    )


def _unknown_names(detail: str, group: RequestGroup) -> frozenset[str]:
    """Return the group's classes and traits that an error message names."""
    words = set(detail.replace(",", " ").replace(".", " ").replace("'", " ").split())
    return frozenset(name for name in (*group.resources, *group.required, *group.forbidden) if name in words)


def _request_body(wanted: ConsumerAllocations) -> dict[str, Any]:
    """Convert allocations to Placement's request format, which has no empty ones.

    A released server that boots from a volume takes nothing of its host.
    """
    return {
        "allocations": {uuid: {"resources": dict(amounts)} for uuid, amounts in wanted.by_provider.items() if amounts},
        "project_id": wanted.project,
        "user_id": wanted.user,
        "consumer_generation": wanted.generation,
    }


def _expected_generation(detail: str) -> int | None:
    """Parse the consumer's generation from a conflict message. None means that the consumer does not exist.

    It is usually 0, which is also the fallback for an unreadable message, but an interrupted delete leaves a higher
    one.
    """
    found = _EXPECTED_GENERATION.search(detail)
    if found is None:
        return 0
    return None if found[1] == "null" else int(found[1])


def _same_allocations(one: Mapping[str, Resources], other: Mapping[str, Resources]) -> bool:
    def plain(by_provider: Mapping[str, Resources]) -> dict[str, dict[str, int]]:
        return {uuid: dict(resources) for uuid, resources in by_provider.items() if resources}

    return plain(one) == plain(other)
