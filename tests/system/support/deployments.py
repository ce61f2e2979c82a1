"""Chooses the system tests that run again on joined hosts or on separate services."""

from __future__ import annotations

import pytest

from tests.servers.databases import SERVERS
from tests.system.support.cloud import JOINED, SEPARATE

OWN_DEPLOYMENT = {
    *("test_join_readiness", "test_joined_conductors", "test_joined_hosts", "test_joined_link", "test_joined_restore"),
    *("test_joined_scale", "test_joining", "test_lost_controller", "test_lying_host", "test_released_agent"),
    *("test_separate", "test_separate_auth", "test_several_apis"),
    *("test_adding_gpus", "test_boot_kill", "test_machine_pages", "test_pages", "test_remote_access", "test_stop"),
    *("test_network_upgrade", "test_recent_releases", "test_upgrade", "test_upgraded_operations"),
}
"""These files start the deployment that they test, so they would run the same again."""

WITHOUT_HOST_CALLS = {
    *("test_accelerator_clients", "test_application_credentials", "test_deployments", "test_host_boundary"),
    *("test_machine_defaults", "test_object_limits", "test_project_shares", "test_state_files", "test_users"),
}
"""These files check only the control plane."""


def repeated_on(deployment: str, items: list[pytest.Item]) -> list[pytest.Item]:
    """Return the tests whose result the deployment can change."""
    items = [item for item in items if item.path.stem not in OWN_DEPLOYMENT | WITHOUT_HOST_CALLS]
    return {JOINED: _for_joined_hosts, SEPARATE: _for_separate_services}[deployment](items)


def _for_joined_hosts(items: list[pytest.Item]) -> list[pytest.Item]:
    """A joined host uses neither the database nor the broker."""
    return [
        item
        for item in items
        if _parameter(item, "deployment") != SEPARATE and _parameter(item, "database") not in SERVERS
    ]


def _for_separate_services(items: list[pytest.Item]) -> list[pytest.Item]:
    """Take each test's first case for each database. The others send the same messages with other values."""
    first_cases: dict[tuple[object, ...], pytest.Item] = {}
    for item in filter(_starts_separate_services, items):
        first_cases.setdefault((item.parent, item.originalname, _parameter(item, "database")), item)
    return list(first_cases.values())


def _starts_separate_services(item: pytest.Item) -> bool:
    if item.get_closest_marker("all_in_one") or _parameter(item, "deployment"):
        return False
    return "deployment" in item.fixturenames or hasattr(item.module, "deployed")


def _parameter(item: pytest.Item, name: str) -> object:
    return item.callspec.params.get(name) if hasattr(item, "callspec") else None
