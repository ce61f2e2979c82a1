"""Record this folder. Run it in a checkout of commit b252bbcb: PYTHONPATH=. python PATH/record.py

It has the fourth release's servers, and what this release added: channels, notices, recipes and rules for turns.
"""

import json
import runpy
import tempfile
from pathlib import Path
from types import SimpleNamespace

from tests.system.support import recipes, routed
from tests.system.support.backups import Nightly
from tests.system.support.cloud import running
from tests.system.support.moves import Guest
from tests.system.support.queues import RELEASE
from tests.system.support.sending import Sending
from tests.system.support.teams import with_users

HERE = Path(__file__).parent
fourth = SimpleNamespace(**runpy.run_path(str(HERE.parent / "fourth-release/record.py")))
receivers = SimpleNamespace(**runpy.run_path(str(HERE.parents[1] / "servers/mail.py")))
PORTS = {"mail": 12525, "chat": 12580}
"""The channels store these encrypted, so a test must listen on the same ports. No client socket gets one so low."""


def add_recipes(nightly):
    metadata = {"jetbridge:recipes": "gpu-driver,jupyter", "jetbridge:accept_licence": "nvidia"}
    guest = nightly.boot("notebook", specs=fourth.GPU | RELEASE, metadata=metadata)
    recipes.reports(guest, "boot=done gpu-driver=done jupyter=done")
    assert recipes.codes(guest) == ["ready", "done", "done"], recipes.view(guest)


def add_network(site, nightly):
    for name in ("42", "web 1"):
        nightly.boot(name, networks="auto")
    site.ok("POST", f"{routed.OWN_API}/destinations", {"target": "10.50.0.8", "project": "vision"})


def add_turn_rules(site):
    """Leave a running server with a time limit that it gets at its next start."""
    flavor = site.flavor(fourth.GPU | RELEASE)
    Guest(site.cloud, site.run(flavor, name="limited")).write("limited")
    site.ok("PATCH", f"/jetbridge/v1/flavors/{flavor}/rules", {"time_limit": "8h", "existing": True})


def add_channels(site, ports=PORTS, folder=HERE):
    """Set up mail for ana and a chat for her project, and let both send one warning."""
    with receivers.Webhook(ports["chat"]) as webhook, receivers.MailServer(port=ports["mail"]) as mail:
        site.add_mail(mail, "ana")
        site.add_chat(webhook)
        warned = site.warned("warned")
        site.until_sent(lambda: webhook.having("warned") and mail.having("warned"), "both have the warning")
        site.settle()
        site.remove(warned)
    (folder / "ports.json").write_text(json.dumps(ports) + "\n")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        with running(Path(folder), fourth.FLEET, with_users(Path(folder))) as cloud:
            nightly, site = Nightly(cloud, SimpleNamespace(readouterr=lambda: ("", ""))), Sending(cloud)
            fourth.populate(cloud, nightly, HERE)
            add_recipes(nightly)
            add_network(site, nightly)
            add_turn_rules(site)
            add_channels(site)
            fourth.back_up(cloud, nightly)
        fourth.record_files(cloud, nightly, HERE)
