"""Measure handing one freed GPU to the queue, with 100 and with 1,000 waiting requests: `python -m benchmarks.hand_over`.

`jetbridge up` runs with all GPUs taken. Each round deletes a server and waits until a request from the queue is ACTIVE.
The CPU time is that of the service and Placement, including the delete, the boot and the polling of a waiting queue.
"""

from __future__ import annotations

import argparse
import statistics
import time

from benchmarks.measure import report
from benchmarks.running import GPUS, MODES, Client, Service, all_in_one

SETTLE_SECONDS = 0.5
"""Longer than the scheduler's poll, so that a round includes the pass that follows the boot."""


class Bench(Client):
    def request(self, flavor: str, count: int) -> None:
        body = {"name": "bench", "flavorRef": flavor, "imageRef": self.image(), "networks": "none", "min_count": count}
        self._json("POST", "/servers", {"server": body})

    def active(self) -> list[str]:
        return [each["id"] for each in self._json("GET", "/servers?status=ACTIVE")["servers"]]

    def waiting(self) -> int:
        return len(self._request("GET", "/jetbridge/v1/queue")[1]["queue"])

    def hand_over(self, service: Service, holders: int) -> tuple[float, float]:
        """Return the CPU seconds and the elapsed seconds of one round."""
        server, cpu, start = self.active()[0], sum(service.cpu_s().values()), time.monotonic()
        self._json("DELETE", f"/servers/{server}")
        while server in (active := self.active()) or len(active) < holders:
            time.sleep(0.1)
        elapsed = time.monotonic() - start
        time.sleep(SETTLE_SECONDS)
        return sum(service.cpu_s().values()) - cpu, elapsed


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=1)
    parser.add_argument("--rounds", type=int, default=15)
    parser.add_argument("--mode", choices=[each for each in MODES if each != "vgpu"], default="alias")
    options = parser.parse_args()
    holders, figures = options.hosts * GPUS, {}
    with all_in_one(options.hosts, options.mode) as service:
        client = Bench(service.url)
        client.await_reports()
        flavors = [
            client.flavor_with(
                f"wait{hours}",
                {**client.extra_specs(options.mode), "jetbridge:wait": "1d", "jetbridge:time_limit": f"{hours}h"},
            )
            for hours in (1, 2, 4, 8)
        ]
        client.request(flavors[0], holders)
        while len(client.active()) < holders:
            time.sleep(0.5)
        for length in 100, 1000:
            wanted = length + options.rounds // 2  # the median round then has about ``length``
            while missing := wanted - client.waiting():
                target = client.waiting() + min(missing, 50)
                client.request(flavors[target // 50 % len(flavors)], min(missing, 50))
                while client.waiting() < target:
                    time.sleep(1)
            cpu, elapsed = zip(*(client.hand_over(service, holders) for _ in range(options.rounds)), strict=True)
            figures[length] = {
                "cpu_ms": round(1000 * statistics.median(cpu)),
                "elapsed_ms": round(1000 * statistics.median(elapsed)),
            }
    ratios = {f"ratio_{name[:-3]}": round(figures[1000][name] / figures[100][name], 2) for name in figures[100]}
    report({"waiting": figures, **ratios})


if __name__ == "__main__":
    main()
