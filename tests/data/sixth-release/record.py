"""Record this folder. Run it in a checkout of commit 34336089: PYTHONPATH=. python PATH/record.py

It has the fifth release's servers, and what this release added: jobs, an admin's choices and a prepared image.
"""

import runpy
import tempfile
import threading
from pathlib import Path
from types import SimpleNamespace

from jetbridge.cli.main import run
from tests.system.support import preparations
from tests.system.support.backups import Nightly
from tests.system.support.cloud import running
from tests.system.support.jobs import Jobs, print_result
from tests.system.support.queues import RELEASE
from tests.system.support.sending import Sending
from tests.system.support.teams import with_users

HERE = Path(__file__).parent
fifth = SimpleNamespace(**runpy.run_path(str(HERE.parent / "fifth-release/record.py")))
fourth = fifth.fourth
PORTS = {"mail": 12526, "chat": 12581}
"""Not the fifth release's, whose test may run at the same time."""


def add_failed_job(site, nightly):
    guest = nightly.boot("job", specs=fourth.GPU | RELEASE)
    guest.do("os-stop")
    site.submit(guest.id, "sleep", "infinity").raise_for_status()
    site.cloud.until(lambda: site.job(guest.id)["state"] == "running", "the job runs")
    print_result(site.console(guest.id), site.job(guest.id)["id"], "exited 7", b"epoch 1\nloss 0.3\n")
    assert site.outcome(guest.id) == ("failed", None)


def add_prepared_image(cloud):
    def report():
        guest = preparations.preparing_guest(cloud)
        preparations.report_and_power_off(guest, "step=gpu-driver", preparations.OPEN_595)

    threading.Thread(target=report, daemon=True).start()
    assert run(preparations.words_of(cloud, "cloud", "--name", "prepared", "--accept-licence")) == 0


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        with running(Path(folder), fourth.FLEET, with_users(Path(folder))) as cloud:
            nightly, site = Nightly(cloud, SimpleNamespace(readouterr=lambda: ("", ""))), Sending(cloud)
            fourth.populate(cloud, nightly, HERE)
            fifth.add_recipes(nightly)
            fifth.add_network(site, nightly)
            fifth.add_turn_rules(site)
            add_failed_job(Jobs(cloud), nightly)
            add_prepared_image(cloud)
            assert site.command_line("allow", "names") == 0
            fifth.add_channels(site, PORTS, HERE)
            fourth.back_up(cloud, nightly)
        fourth.record_files(cloud, nightly, HERE)
