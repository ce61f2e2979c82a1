"""Resident memory of an idle `jetbridge compute`: on a joined host, and with the database and RabbitMQ.

Both agents use the libvirt driver, on libvirt's built-in test hypervisor, and serve the same control plane.
Beside them runs an idle `jetbridge up` with one simulated host, whose figure includes the process of Placement.
"""

from __future__ import annotations

import argparse
import tempfile
import time
from pathlib import Path

from benchmarks.measure import report
from benchmarks.running import Client, agent_process, all_in_one, resident_mb
from benchmarks.separate import separate_services
from jetbridge.service.host_process import link_state_path


def host_options(folder: Path, name: str) -> list[str]:
    file = folder / f"jetbridge-{name}.conf"
    file.write_text(
        f"[DEFAULT]\nhost = {name}\n[libvirt]\nconnection_uri = test:///default\n"
        f"[os_vif_ovs]\novsdb_connection = unix:{folder}/no-switch.sock\n"
    )
    return ["--config-file", str(file)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=70, help="Idle time. The default includes a periodic pass.")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name, separate_services(1, "alias", folder := Path(name)) as service:
        Client(service.url).join("joined", folder / "joined")
        shared = ["--config-file", str(folder / "jetbridge.conf")]
        with (
            agent_process(folder / "joined", *host_options(folder, "joined")) as joined,
            agent_process(folder / "database", *shared, *host_options(folder, "database")) as database,
            all_in_one(1, "alias") as one_machine,
        ):
            time.sleep(options.seconds)
            if not (link := link_state_path(folder / "joined", "joined").read_text()).startswith("connected"):
                raise SystemExit(f"The joined host is not connected: {link}")
            thin, full = resident_mb(joined), resident_mb(database)
            whole = round(sum(map(resident_mb, one_machine.pids.values())), 1)
    report({"joined_mb": thin, "database_mb": full, "ratio": round(thin / full, 2), "one_machine_mb": whole})


if __name__ == "__main__":
    main()
