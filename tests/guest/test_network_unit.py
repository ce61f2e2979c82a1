"""Commands on a machine that has the routed network's unit."""

import sys
from pathlib import Path

from jetbridge.install.layout import NETWORK_UNIT
from lab.private_host import private_host

JETBRIDGE = Path(sys.executable).with_name("jetbridge")
SYSTEMCTL = f"""#!/bin/sh
[ "$1" = is-active ] || echo "$*" >>calls
[ "$2" = {NETWORK_UNIT} ] && echo active
"""


def test_db_upgrade_restarts_the_unit_only_for_the_installed_service():
    with private_host() as host:
        (host.folder / "systemctl").write_text(SYSTEMCTL)
        host.run("chmod +x systemctl; touch calls; mkdir -p /run/systemd/system")
        upgrade = f"PATH=$PWD:$PATH {JETBRIDGE} db upgrade --state-dir"
        host.run(f"{upgrade} other")
        assert host.run("cat calls") == ""
        host.run(f"{upgrade} /var/lib/jetbridge")
        assert host.run("cat calls") == f"restart {NETWORK_UNIT}\n"
