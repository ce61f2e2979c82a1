"""Resident memory of `jetbridge up` while many jobs with the largest folder arrive at once, and afterwards.

With a GPU for each, their servers also start. `--source` runs another checkout, for a comparison.
"""

from __future__ import annotations

import argparse
import random
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from benchmarks.measure import report
from benchmarks.running import HERE, Client, all_in_one, peak_mb, resident_mb
from jetbridge.client.job_folder import pack


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--jobs", type=int, default=15)
    parser.add_argument("--hosts", type=int, default=1)
    parser.add_argument("--source", type=Path, default=HERE)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name, all_in_one(options.hosts, "alias", source=options.source) as service:
        Path(name, "data").write_bytes(random.Random(0).randbytes(8_000_000))
        job = {"command": ["sleep", "infinity"], "folder": vars(pack(name).folder)}
        client, pid = Client(service.url), service.pids["jetbridge"]
        server = {"name": "bench", "flavorRef": client.flavor(1), "imageRef": client.image(), "networks": "none"}

        def submit(_: int) -> None:
            client._json("POST", "/servers?with_folder=true", {"server": server, "jetbridge:job": job})

        def states() -> list[str]:
            return [each["job"]["state"] for each in client._request("GET", "/jetbridge/v1/servers")[1]["servers"]]

        before = resident_mb(pid)
        with ThreadPoolExecutor(options.jobs) as senders:
            list(senders.map(submit, range(options.jobs)))
        time.sleep(5)
        while "starting" in states():
            time.sleep(1)
        peak, after = peak_mb(pid), resident_mb(pid)
        running = states().count("running")
    report(
        {"running": running, "before_mb": before, "peak_mb": peak, "after_mb": after, "ratio": round(peak / before, 2)}
    )


if __name__ == "__main__":
    main()
