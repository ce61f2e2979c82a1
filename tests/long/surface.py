"""Sends valid and invalid requests that schemathesis generates from the OpenAPI document, and records 5xx responses.

The requests also use supported microversions and the ids of existing objects, which schemathesis cannot guess.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

import hypothesis.strategies as st
import schemathesis
from hypothesis import HealthCheck, Phase, given, seed, settings
from schemathesis import GenerationMode
from schemathesis.schemas import APIOperation

from tests.system.support.cloud import Cloud, fleet, gpu, host

VERSIONS = ("compute 2.1", "compute 2.53", "compute 2.79", "compute 2.96", "compute latest")
GPU_SPECS = {"pci_passthrough:alias": "GPU:1"}


@dataclass
class Surface:
    """``found`` describes the requests that got a 5xx response. ``answers`` counts the responses by status."""

    cloud: Cloud
    found: list[str] = field(default_factory=list)
    answers: Counter[int] = field(default_factory=Counter)

    def explore(self, examples: int, start_seed: int, prefix: str = "/compute/") -> None:
        """Send each operation under ``prefix`` ``examples`` valid requests, and as many with an invalid body."""
        schema = schemathesis.openapi.from_url(f"{self.cloud.url}/openapi.json", timeout=self.cloud.deadline)
        for number, operation in enumerate(_operations(schema, prefix)):
            self._explore(operation, GenerationMode.POSITIVE, examples, start_seed + number)
            if _has_typed_body(operation):  # any text is valid in a path or a query, so only a body can be invalid
                self._explore(operation, GenerationMode.NEGATIVE, examples, start_seed + number)

    def _explore(
        self, operation: APIOperation[Any, Any, Any], mode: GenerationMode, examples: int, start_seed: int
    ) -> None:
        known = self._existing_ids()

        @seed(start_seed)
        @settings(
            max_examples=examples,
            deadline=None,
            database=None,
            phases=[Phase.generate],
            suppress_health_check=list(HealthCheck),
        )
        @given(case=operation.as_strategy(generation_mode=mode), data=st.data())
        def ask(case: Any, data: st.DataObject) -> None:
            for name in case.path_parameters or {}:
                exists = next((ids for kind, ids in known.items() if name.startswith(kind)), None)
                if exists and data.draw(st.integers(0, 3), label="one that exists"):
                    case.path_parameters[name] = data.draw(st.sampled_from(exists), label=name)
            version = data.draw(st.sampled_from((*VERSIONS, None)), label="version")
            if version is not None:
                case.headers["OpenStack-API-Version"] = version
            response = case.call()
            self.answers[response.status_code] += 1
            if response.status_code >= 500 and len(self.found) < 20:
                self.found.append(f"{response.status_code} {case.as_curl_command()}\n  {response.text[:500]}")

        ask()

    def _existing_ids(self) -> dict[str, list[str]]:
        """Return the ids of existing objects by path parameter prefix. Earlier requests may have deleted some."""
        ask = self.cloud.client.get
        servers = [each["id"] for each in ask("/servers?all_tenants=1").json()["servers"][:5]]
        if len(servers) < 2:
            servers.append(self.cloud.boot(self.cloud.flavor(f"f{self.answers.total()}", GPU_SPECS)))
        lists = {
            "flavor": ask("/flavors").json()["flavors"],
            "service": ask("/os-services").json()["services"],
            "hypervisor": ask("/os-hypervisors").json()["hypervisors"],
            "image": ask(f"{self.cloud.url}/image/v2/images").json()["images"],
        }
        known = {name: [str(each["id"]) for each in listed[:5]] for name, listed in lists.items()}
        return {
            "server": servers,
            "key": [*GPU_SPECS],
            "host": ["h1"],
            **{name: ids for name, ids in known.items() if ids},
        }


def _operations(schema: Any, prefix: str) -> Iterator[APIOperation[Any, Any, Any]]:
    for found in schema.get_all_operations():
        if found.ok().path.startswith(prefix):
            yield found.ok()


def _has_typed_body(operation: APIOperation[Any, Any, Any]) -> bool:
    contents = operation.definition.raw.get("requestBody", {}).get("content", {})
    return any(each["schema"].keys() - {"title"} for each in contents.values())


def hosts() -> dict[str, Any]:
    """Return a fleet with capacity for the servers that the requests boot."""
    return fleet(host("h1", [gpu(bus) for bus in range(1, 9)]))
