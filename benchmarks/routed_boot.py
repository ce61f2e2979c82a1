"""CPU time of a boot and a delete on the routed network, beside 100 and 10,000 ports: `python -m benchmarks.routed_boot`.

The ports are spread over 100 simulated hosts, and are in the new server's security group. The time includes the updates
of all hosts. Requests to the two services alternate. Placement's process is not counted.
"""

from __future__ import annotations

import argparse
import logging
import tempfile
import time
import uuid
from contextlib import ExitStack
from ipaddress import IPv4Network
from pathlib import Path
from statistics import median

from benchmarks.measure import report
from jetbridge.compute.network_feed import POLL_SECONDS
from jetbridge.db import ports, security_groups
from jetbridge.db.connection import Connection
from jetbridge.model.context import ADMIN_ID
from jetbridge.model.networks.network import Port
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.networks.security_group import default_group_id
from tests.system.support.cloud import Cloud, fleet, host, running

SETTLE_SECONDS = 1.5 * POLL_SECONDS


def prepare(cloud: Cloud, hosts: int, count: int) -> None:
    assert cloud.service is not None
    cloud.poll_seconds = 0.2
    cloud.wait_hosts_reported()
    adopted = cloud.client.post(f"{cloud.url}/jetbridge/v1/network/adopt", json={}).raise_for_status().json()
    subnet = IPv4Network(adopted["cidr"])
    cloud.flavor("small", {}, id="small")
    boot_and_delete(cloud)  # creates the default group

    def add_ports(conn: Connection) -> None:
        for number in range(count):
            mac = f"fa:16:3f:00:{number // 256:02x}:{number % 256:02x}"
            port = Port(
                str(uuid.uuid4()),
                NETWORK_ID,
                ADMIN_ID,
                mac,
                host=f"h{number % hosts}",
                fixed_ips=(str(subnet[2 + number]),),
            )
            ports.create(conn, port)
            security_groups.set_for_port(conn, port.id, [default_group_id(ADMIN_ID)])

    cloud.service.database.write(add_ports)
    for number in range(hosts):
        cloud.update_resources(f"h{number}")


def boot_and_delete(cloud: Cloud) -> None:
    """Pause before each poll, so that all hosts get the change and both services are polled equally often."""
    server = cloud.boot("small", networks="auto")
    time.sleep(SETTLE_SECONDS)
    cloud.wait(server, "ACTIVE")
    cloud.delete(server)
    time.sleep(SETTLE_SECONDS)
    cloud.wait_gone(server)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=100)
    parser.add_argument("--ports", type=int, default=10_000)
    parser.add_argument("--repeat", type=int, default=15)
    options = parser.parse_args()
    logging.disable(logging.CRITICAL)
    hosts = fleet(
        *(host(f"h{number}", []) for number in range(options.hosts)), DEFAULT={"update_resources_interval": 3600}
    )
    with ExitStack() as stack:
        clouds = []
        for size in (100, options.ports):
            clouds.append(stack.enter_context(running(Path(stack.enter_context(tempfile.TemporaryDirectory())), hosts)))
            prepare(clouds[-1], options.hosts, size)
        taken: list[list[float]] = [[], []]
        for _ in range(options.repeat):
            for cloud, times in zip(clouds, taken, strict=True):
                start = time.process_time()
                boot_and_delete(cloud)
                times.append(1000 * (time.process_time() - start))
    few, many = map(median, taken)
    report({"ms": [round(few, 1), round(many, 1)], "ratio": round(many / few, 2)})


if __name__ == "__main__":
    main()
