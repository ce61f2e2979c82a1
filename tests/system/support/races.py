"""Boots many servers at once, and checks that no device had two owners."""

import json
from concurrent.futures import ThreadPoolExecutor

from tests.system.support.cloud import Cloud


def boot_at_once(cloud: Cloud, flavor: str, count: int) -> list[dict[str, object]]:
    with ThreadPoolExecutor(count) as pool:
        ids = list(pool.map(lambda number: cloud.boot(flavor, f"s{number}"), range(count)))
        return list(pool.map(lambda server_id: cloud.wait(server_id, "ACTIVE", "ERROR"), ids))


def delete_all(cloud: Cloud, servers: list[dict[str, object]]) -> None:
    with ThreadPoolExecutor(len(servers)) as pool:
        list(pool.map(lambda server: cloud.delete(str(server["id"])), servers))
        list(pool.map(lambda server: cloud.wait_gone(str(server["id"])), servers))


def check_journals(cloud: Cloud) -> None:
    """Check in the hypervisors' journals that no call failed and no domain got a device that another one held.

    A ``give`` entry assigns devices to a domain, and a ``take-back`` entry releases them.
    """
    journals = list((cloud.state / "sim").glob("*/journal.jsonl"))
    assert journals
    for path in journals:
        holders: dict[str, str] = {}
        for line in path.read_text().splitlines():
            entry = json.loads(line)
            assert entry.get("ok", True), entry
            for address in entry.get("devices", ()) if entry["call"] == "give" else ():
                assert address not in holders, entry
                holders[address] = entry["domain"]
            for address in entry.get("devices", ()) if entry["call"] == "take-back" else ():
                assert holders.pop(address) == entry["domain"], entry
