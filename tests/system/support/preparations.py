"""Runs `jetbridge image prepare` on simulated hosts. Their guests run no script, so a thread reports for the guest.

tests/unit/virt/test_prepare_script.py and tests/guest/test_prepared_image.py run the script.
"""

import subprocess
import sys
import threading
from contextlib import contextmanager
from io import StringIO

from jetbridge.cli.main import run
from tests.system.support.laptops import Output, Terminal
from tests.system.support.moves import Guest

OPEN_595 = "done driver=595.45.04 modules=open"


def preparing_guest(cloud):
    query = "SELECT uuid FROM instances WHERE deleted = 0 AND vm_state = 'active' AND display_name LIKE 'prepare-%'"
    return Guest(cloud, cloud.until(lambda: cloud.sql(query), "the preparation's server runs")[0][0])


def report_and_power_off(guest, *reports, log=()):
    lines = [*(f"jetbridge-image-log: {each}" for each in log), *(f"jetbridge-image: {each};" for each in reports)]
    with guest.disk.with_name("console.log").open("a") as console:
        console.write("".join(f"\r\n{line}\r\n" for line in lines))
    hypervisor = guest.cloud.hypervisor(guest.host)
    hypervisor.guest_poweroff(hypervisor.domain_by_uuid(guest.id).name)


def words_of(cloud, *options, user="admin"):
    return ["image", "prepare", *options, "--url", cloud.url, "--user", user, "--password", "secret"]


@contextmanager
def started(words):
    """Run the command in a process of its own, which ends with the block."""
    with subprocess.Popen([sys.executable, "-m", "jetbridge.cli.main", *words]) as process:
        try:
            yield process
        finally:
            process.kill()


def prepare(site, *options, reports=("step=gpu-driver", OPEN_595), log=(), code=0, answers=None, user="admin"):
    """Run the command. Without ``reports``, it must end before it has a server."""
    guest = threading.Thread(target=lambda: report_and_power_off(preparing_guest(site.cloud), *reports, log=log))
    if reports:
        guest.start()
    site.monkeypatch.setattr(sys, "stdin", StringIO() if answers is None else Terminal(answers))
    site.capsys.readouterr()
    result = run(words_of(site.cloud, *options, user=user))
    if reports:
        guest.join()
    output = Output(*site.capsys.readouterr())
    assert result == code, output
    assert leftovers(site.cloud) == []
    return output


def leftovers(cloud):
    """Return the kinds of objects that a preparation has left."""
    queries = {
        "server": "SELECT 1 FROM instances WHERE deleted = 0 AND display_name LIKE 'prepare-image-%'",
        "flavor": "SELECT 1 FROM flavors WHERE name LIKE 'prepare-image-%'",
        "snapshot": "SELECT 1 FROM images WHERE name LIKE 'prepare-image-%'",
    }
    return [kind for kind, query in queries.items() if cloud.sql(query)]
