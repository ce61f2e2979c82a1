"""The typed client. Each attribute holds the routes of one noun."""

from __future__ import annotations

from functools import cached_property

from jetbridge.client.resources.adoption import Adoption
from jetbridge.client.resources.archives import Archives
from jetbridge.client.resources.backups import Backups
from jetbridge.client.resources.capacity import Capacity
from jetbridge.client.resources.console import Console
from jetbridge.client.resources.disks import Disks
from jetbridge.client.resources.flavors import Flavors
from jetbridge.client.resources.identity import Identity
from jetbridge.client.resources.images import Images
from jetbridge.client.resources.keypairs import KeyPairs
from jetbridge.client.resources.launch import Launch
from jetbridge.client.resources.quotas import Quotas
from jetbridge.client.resources.reservations import Reservations
from jetbridge.client.resources.restores import Restores
from jetbridge.client.resources.tunnels import Tunnels
from jetbridge.client.resources.users import Users
from jetbridge.client.resources.volumes import Volumes
from jetbridge.client.session import Session


class Client(Session):
    """A client of one service. Its results are the types of ``jetbridge.views``."""

    @cached_property
    def adoption(self) -> Adoption:
        return Adoption(self)

    @cached_property
    def archives(self) -> Archives:
        return Archives(self)

    @cached_property
    def backups(self) -> Backups:
        return Backups(self)

    @cached_property
    def capacity(self) -> Capacity:
        return Capacity(self)

    @cached_property
    def console(self) -> Console:
        return Console(self)

    @cached_property
    def disks(self) -> Disks:
        return Disks(self)

    @cached_property
    def flavors(self) -> Flavors:
        return Flavors(self)

    @cached_property
    def identity(self) -> Identity:
        return Identity(self)

    @cached_property
    def images(self) -> Images:
        return Images(self)

    @cached_property
    def keypairs(self) -> KeyPairs:
        return KeyPairs(self)

    @cached_property
    def launch(self) -> Launch:
        return Launch(self)

    @cached_property
    def quotas(self) -> Quotas:
        return Quotas(self)

    @cached_property
    def reservations(self) -> Reservations:
        return Reservations(self)

    @cached_property
    def restores(self) -> Restores:
        return Restores(self)

    @cached_property
    def tunnels(self) -> Tunnels:
        return Tunnels(self)

    @cached_property
    def users(self) -> Users:
        return Users(self)

    @cached_property
    def volumes(self) -> Volumes:
        return Volumes(self)
