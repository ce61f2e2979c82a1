"""Stateful property test: Hypothesis drives a cloud through its API and searches for a history that breaks an
invariant.

Each operation is awaited, so its result is known exactly. tests/long/test_random_operations.py covers concurrent
operations, kills and restarts during an operation. `--long` tries longer, random histories.
"""

from __future__ import annotations

import shutil
import tempfile
from pathlib import Path
from typing import Any

import hypothesis.strategies as st
import pytest
from hypothesis import HealthCheck, settings
from hypothesis.stateful import (
    RuleBasedStateMachine,
    initialize,
    invariant,
    precondition,
    rule,
    run_state_machine_as_test,
)

from tests.long.fleet import AUDIO, DISCOVERY_FAULTS, content
from tests.system.support.cloud import new_cloud
from tests.system.support.invariants import Journals, check_always, check_at_rest, usage_snapshot

pytestmark = pytest.mark.slow

HOSTS = ("h1", "h2", "h3")
HARDWARE = ("whole", "a card less", "no network card", "another card", "one more", "no start", "blind", "half blind")
FLAVORS = {"one": "GPU:1", "two": "GPU:2", "vf": "VF:1", "pf": "PF:1", "mixed": "GPU:1,VF:1", "none": ""}
DEVICES_PER_FLAVOR = {
    name: sum(int(term.partition(":")[2]) for term in terms.split(",") if term) for name, terms in FLAVORS.items()
}
_OWNED_AUDIO = "SELECT address FROM pci_devices WHERE instance_uuid = :server AND product_id = :audio AND deleted = 0"
INDEXES = st.integers(0, 119)
"""Concurrent boots can end differently in a replay, so no draw or precondition may depend on which ones failed."""


class Api(RuleBasedStateMachine):
    """``servers`` maps running and stopped servers to their flavors. ``failed`` lists those in ERROR."""

    def __init__(self) -> None:
        super().__init__()
        self.folder = Path(tempfile.mkdtemp(prefix="jetbridge-api-"))
        self.cloud = new_cloud(self.folder)
        self.journals = Journals(self.cloud)
        self.hardware = dict.fromkeys(HOSTS, "whole")
        self.flavors: dict[str, str] = {}
        self.servers: dict[str, str] = {}
        self.failed: list[str] = []

    @initialize()
    def start(self) -> None:
        self.cloud.write_fleet(content(self.hardware))
        self.cloud.start()
        for name, term in FLAVORS.items():
            self.flavors[name] = self.cloud.flavor(name, {"pci_passthrough:alias": term} if term else {})

    def teardown(self) -> None:
        self.cloud.stop()
        shutil.rmtree(self.folder)

    # --- rules: user actions and hardware changes ---

    @rule(flavor=st.sampled_from(sorted(FLAVORS)))
    def boot(self, flavor: str) -> None:
        before = usage_snapshot(self.cloud)
        server_id = self.cloud.boot(self.flavors[flavor], config_drive=True)
        if self._build_failed(server_id, flavor):
            assert usage_snapshot(self.cloud) == before, "a refused or failed build changes no resource"

    @rule(flavors=st.lists(st.sampled_from(sorted(FLAVORS)), min_size=2, max_size=4))
    def boot_at_once(self, flavors: list[str]) -> None:
        ids = [self.cloud.boot(self.flavors[flavor]) for flavor in flavors]
        for server_id, flavor in zip(ids, flavors, strict=True):
            self._build_failed(server_id, flavor)

    def _build_failed(self, server_id: str, flavor: str) -> bool:
        """Wait for the build, check its devices, record the server, and return whether it failed."""
        ended = self.cloud.wait(server_id, "ACTIVE", "ERROR")
        if ended["status"] == "ERROR":
            assert ended["fault"]["message"]
            assert self.cloud.owned_addresses(server_id) == []
            self.failed.append(server_id)
            return True
        audio = self.cloud.sql(_OWNED_AUDIO, server=server_id, audio=AUDIO["product_id"])  # it goes with its GPU
        assert len(self.cloud.owned_addresses(server_id)) - len(audio) == DEVICES_PER_FLAVOR[flavor]
        self.servers[server_id] = flavor
        return False

    @precondition(lambda self: self.servers or self.failed)
    @rule(index=INDEXES)
    def delete(self, index: int) -> None:
        ids = [*self.servers, *self.failed]
        server_id = ids[index % len(ids)]
        others = {place: held for place, held in self.cloud.devices().items() if held[1] not in (None, server_id)}
        self.cloud.delete(server_id)
        self.cloud.wait_gone(server_id)
        self.cloud.until(
            lambda: self.cloud.sql("SELECT id FROM builds WHERE state IN ('running', 'queued')") == [],
            "its delete ended",
        )
        assert {place: held for place, held in self.cloud.devices().items() if held[1] is not None} == others
        self.servers.pop(server_id, None)
        if server_id in self.failed:
            self.failed.remove(server_id)

    @precondition(lambda self: self.servers or self.failed)
    @rule(index=INDEXES, action=st.sampled_from(["os-stop", "os-start", "reboot"]))
    def power(self, index: int, action: str) -> None:
        if not self.servers:
            return
        server_id = list(self.servers)[index % len(self.servers)]
        owned = self.cloud.owned_addresses(server_id)
        argument = {"type": "HARD"} if action == "reboot" else None
        response = self.cloud.client.post(f"/servers/{server_id}/action", json={action: argument})
        assert response.status_code in (202, 409), response.text
        self.cloud.wait(server_id, "ACTIVE", "SHUTOFF", "ERROR")
        assert self.cloud.owned_addresses(server_id) == owned, "its devices stay its own"

    @rule(host=st.sampled_from(HOSTS), hardware=st.sampled_from(HARDWARE))
    def change_hardware(self, host: str, hardware: str) -> None:
        owned = {server_id: self.cloud.owned_addresses(server_id) for server_id in self.servers}
        self.hardware[host] = hardware
        self.cloud.reload(content(self.hardware))
        assert {server_id: self.cloud.owned_addresses(server_id) for server_id in self.servers} == owned

    @rule()
    def restart(self) -> None:
        before = self._server_states()
        self.cloud.stop()
        self.cloud.start()
        assert self._server_states() == before

    def _server_states(self) -> dict[str, Any]:
        return {
            server_id: (self.cloud.owned_addresses(server_id), self.cloud.show(server_id)["status"])
            for server_id in self.servers
        }

    # --- invariants ---

    @invariant()
    def device_ownership_is_consistent(self) -> None:
        if self.cloud.service is not None:
            check_always(self.cloud)
            self.journals.check()

    @invariant()
    def no_request_is_pending_and_the_hypervisors_match_the_database(self) -> None:
        discoverable = not any(self.hardware[name] in DISCOVERY_FAULTS for name in HOSTS)
        if self.cloud.service is not None and discoverable:
            check_at_rest(self.cloud)


@pytest.mark.timeout(0)
def test_the_invariants_hold_after_any_sequence_of_api_operations(request: pytest.FixtureRequest) -> None:
    long = request.config.getoption("--long")
    run_state_machine_as_test(
        Api,
        settings=settings(
            max_examples=60 if long else 2,
            stateful_step_count=30 if long else 12,
            derandomize=not long,
            deadline=None,
            database=None,
            suppress_health_check=list(HealthCheck),
        ),
    )
