"""A folder that stands for a guest's root, in which a shell runs the script for a new login."""

import os
import subprocess
from dataclasses import replace
from datetime import datetime

from jetbridge.api.compute.keypairs import generate
from jetbridge.model.guests.login_offer import after_reading
from jetbridge.virt.in_guest.login_script import login_script

OLD, NEW, OTHER = ({"name": "k", "public_key": f"{generate()[1]} it's $(odd)"} for _ in range(3))
old, new, other = (f"{key['public_key']}\n" for key in (OLD, NEW, OTHER))
DISABLED = f'command="echo Log in as debian" {old}'
SSH = """#!/bin/sh
while [ "$1" != -i ]; do shift; done
! grep -qsF "$(cat $2)" {root}/$4/.ssh/authorized_keys {root}/home/$4/.ssh/authorized_keys || echo Server accepts key
"""
"""Stands for OpenSSH with its default settings. test_login_sshd.py has the real one."""


class Guest:
    def __init__(self, root):
        self.root = root
        homes = {"root": "/root", "debian": "/home/debian", "ana": "/home/ana", "bo": "/home/bo"}
        self.write("etc/passwd", "".join(f"{n}:x:{os.getuid()}:{os.getgid()}::{h}:/bin/sh\n" for n, h in homes.items()))
        self.write("etc/cloud/cloud.cfg", "system_info:\n  default_user:\n    name: 'debian'\n  name: other\n")
        self.write("var/lib/cloud/instance/sem/config_scripts_user", "")
        self.write("dev/ttyS0", "")
        self.write("bin/chpasswd", f"#!/bin/sh\ncat >>{root}/passwords\n").chmod(0o755)
        self.write("bin/sshd", "#!/bin/sh\necho authorizedkeysfile .ssh/authorized_keys\n").chmod(0o755)
        self.write("bin/ssh", SSH.format(root=root)).chmod(0o755)
        for home in homes.values():
            (root / home[1:]).mkdir(parents=True)

    def write(self, name, text):
        (path := self.root / name).parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def give(self, **keys):
        for user, text in keys.items():
            self.write(f"{'root' if user == 'root' else f'home/{user}'}/.ssh/authorized_keys", text)

    @property
    def keys(self):
        return {path.parts[-3]: path.read_text() for path in self.root.glob("**/.ssh/authorized_keys")}

    def run(self, script):
        self.write("dev/ttyS0", "")
        subprocess.run(["sh", script], env={"PATH": f"{self.root}/bin:/usr/bin:/bin"}, check=True, capture_output=True)
        return (self.root / "dev/ttyS0").read_text().strip().rpartition(" ")[2]

    def boot(self, offer, admin=""):
        return self.run(self.write("login.sh", login_script(offer, admin, str(self.root)).decode()))

    def result(self, offer):
        """Boot with the offer, and return it as the host then records it."""
        self.boot(offer)
        now, console = datetime(2027, 1, 1), (self.root / "dev/ttyS0").read_bytes()
        return after_reading(replace(offer, delivered_at=now), console, is_running=True, now=now)
