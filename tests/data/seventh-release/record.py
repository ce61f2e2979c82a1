"""Record this folder. Run it in a checkout of commit 92229aa6: PYTHONPATH=. python PATH/record.py

It has the sixth release's servers, and what this release added: a job that brought a folder, and a card's error.
"""

import runpy
import tempfile
from pathlib import Path
from types import SimpleNamespace

from jetbridge.client.job_folder import pack
from tests.system.support.backups import Nightly
from tests.system.support.cloud import running
from tests.system.support.jobs import Jobs, print_result
from tests.system.support.loads import REPORTS
from tests.system.support.queues import RELEASE
from tests.system.support.sending import Sending
from tests.system.support.teams import with_users

HERE = Path(__file__).parent
sixth = SimpleNamespace(**runpy.run_path(str(HERE.parent / "sixth-release/record.py")))
fifth, fourth = sixth.fifth, sixth.fourth
PORTS = {"mail": 12527, "chat": 12582}
"""Not an earlier release's, whose test may run at the same time."""


def add_job_with_folder_and_card_error(site, nightly):
    code = site.cloud.folder / "code"
    code.mkdir()
    (code / "train.py").write_text("print('trained')\n")
    guest = nightly.boot("copied", specs=fourth.GPU | RELEASE | REPORTS)
    guest.do("os-stop")
    site.submit_with(pack(code).folder, guest.id, "sleep", "infinity").raise_for_status()
    site.cloud.until(lambda: site.job(guest.id)["state"] == "running", "the job runs")
    with site.console(guest.id).open("a") as console:
        console.write("\r\njetbridge-xid: pci0000:00/0000:00:02.4/0000:05:00.0 79;\r\n")
    site.cloud.update_resources(guest.host)
    site.cloud.until(lambda: site.ok("GET", "/jetbridge/v1/device-errors")["cards"], "the error is recorded")
    print_result(site.console(guest.id), site.job(guest.id)["id"], "exited 0", b"trained\n")
    assert site.outcome(guest.id) == ("succeeded", None)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        with running(Path(folder), fourth.FLEET, with_users(Path(folder))) as cloud:
            nightly, site = Nightly(cloud, SimpleNamespace(readouterr=lambda: ("", ""))), Sending(cloud)
            fourth.populate(cloud, nightly, HERE)
            fifth.add_recipes(nightly)
            fifth.add_network(site, nightly)
            fifth.add_turn_rules(site)
            sixth.add_failed_job(Jobs(cloud), nightly)
            add_job_with_folder_and_card_error(Jobs(cloud), nightly)
            sixth.add_prepared_image(cloud)
            assert site.command_line("allow", "names") == 0
            fifth.add_channels(site, PORTS, HERE)
            fourth.back_up(cloud, nightly)
        fourth.record_files(cloud, nightly, HERE)
