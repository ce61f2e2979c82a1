"""The shell scripts that give a guest a new key or password.

cloud-init applies keys once, and keeps the vendor data of its first boot. So the boot hook only runs a script from the
config drive, which can change. That script asks sshd where the keys belong, and then whether it accepts them.
"""

from __future__ import annotations

from jetbridge.model.guests.login_offer import REPORT, LoginOffer, key_data
from jetbridge.virt.in_guest.shell import program

PATH = "jetbridge/login.sh"

HOOK = program("run-drive-script.sh", path=PATH)
"""The part of the boot hook."""


def login_script(offer: LoginOffer, admin_user: str, root: str = "") -> bytes:
    """Return the script that applies the offer once, in the file system at ``root``, and reports at every boot.

    ``admin_user`` is the image's account, if it names one. Otherwise keys go to cloud-init's default user, and a
    password to root.
    """
    variables = {
        "root": root,
        "id": offer.id,
        "report": REPORT,
        "admin": admin_user,
        "hash": offer.password_hash or "",
        "add": "\n".join(offer.add),
        "remove": "\n".join(offer.remove),
        "added": "\n".join(key_data(*offer.add)),
        "known": "\n".join((*offer.remove, *offer.earlier, *key_data(*offer.add))),
        "expected": "\n".join((*offer.earlier, *key_data(*offer.add))),
    }
    return program("login.sh", **variables).encode()
