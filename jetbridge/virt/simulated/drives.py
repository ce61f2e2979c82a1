"""The checks that are made when QEMU opens a guest's volume files."""

from __future__ import annotations

import os
from collections.abc import Mapping

from jetbridge.virt.simulated.rules import Refused, read_domain
from jetbridge.virt.simulated.state import Domain


def check_drives(xml: str, name: str, domains: Mapping[str, Domain]) -> None:
    """Refuse a missing file, and one that another running guest has locked for writing."""
    others = (each.live_xml for each in domains.values() if each.live_xml and each.name != name)
    document = read_domain(xml)
    locked = {file for other in others for file in read_domain(other).raw_disks} if document.raw_disks else ()
    for file in document.raw_disks:
        if not os.path.exists(file):
            raise Refused(f"Cannot access storage file '{file}': No such file or directory")
        if file in locked:
            raise Refused(f'internal error: Failed to get "write" lock. Is another process using the image [{file}]?')
