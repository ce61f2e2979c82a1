"""Finds the libvirt guests that belong to this installation, and removes them for ``uninstall --purge``."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from jetbridge.formats.qcow2 import backing_file
from jetbridge.virt.destroy import destroy
from jetbridge.virt.guest import definition
from jetbridge.virt.libvirt.connection import LibvirtConnection
from jetbridge.virt.xml import parse_xml


@dataclass(frozen=True)
class Guest:
    """``server`` is the name in Jetbridge. ``nics`` are pairs of a libvirt network and a MAC address."""

    domain: str
    uuid: str
    server: str
    state: str
    nics: tuple[tuple[str, str], ...]
    vgpus: tuple[str, ...]
    has_nvram: bool


def find_guests(connection: LibvirtConnection) -> tuple[list[Guest], dict[Path, str]]:
    """Return our guests, and the files that other domains use, each with the name of such a domain.

    A guest is ours if it keeps its files in one of our guest folders, and that folder names its UUID as the owner.
    """
    ours: list[Guest] = []
    foreign: dict[Path, str] = {}
    for domain in connection.domains():
        documents = {connection.domain_xml(domain.name, defined=defined) for defined in (False, True)}
        folder = definition.folder_of(xml := connection.domain_xml(domain.name))
        in_guest_folders = folder is not None and Path(folder).parent.resolve() == connection.folders.root.resolve()
        if folder is None or not in_guest_folders or connection.folders.owner(folder.name) != domain.uuid:
            foreign |= {file: domain.name for each in documents for file in _files(each)}
            continue
        root = parse_xml(xml)
        nics = [(nic.find("source[@network]"), nic.find("mac")) for nic in root.findall("devices/interface")]
        vgpus = root.findall("devices/hostdev[@type='mdev']/source/address")
        ours.append(
            Guest(
                domain.name,
                domain.uuid,
                root.findtext("metadata/{*}server/{*}name") or domain.name,
                domain.state,
                tuple(
                    (source.get("network", ""), mac.get("address", ""))
                    for source, mac in nics
                    if source is not None and mac is not None
                ),
                tuple(each.get("uuid", "") for each in vgpus),
                root.find("os/nvram") is not None,
            )
        )
    return ours, foreign


def _files(xml: str) -> Iterator[Path]:
    """Yield every path in the document. A stopped domain's XML lacks the backing files, so read those from the disks."""
    texts = (text for element in parse_xml(xml).iter("*") for text in (element.text, *element.attrib.values()))
    pending, seen = [Path(text) for text in texts if isinstance(text, str) and text.startswith("/")], set()
    while pending:
        with suppress(OSError, ValueError):
            if (path := pending.pop().resolve()) not in seen:
                seen.add(path)
                yield path
                if path.is_file() and (backing := backing_file(path)):
                    pending.append(backing)


def remove_guest(connection: LibvirtConnection, guest: Guest) -> None:
    """Remove the domain. libvirt returns its devices to the host, and deletes its UEFI variables and TPM state."""
    destroy(connection, guest.domain)
    for network, mac in guest.nics:
        connection.dhcp.release(network, mac)
    connection.undefine_domain(guest.domain, nvram=guest.has_nvram)
