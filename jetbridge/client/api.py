"""The typed client. Each attribute holds the routes of one noun."""

from __future__ import annotations

from functools import cached_property

from jetbridge.client.resources.accelerators import Accelerators
from jetbridge.client.resources.adoption import Adoption
from jetbridge.client.resources.archives import Archives
from jetbridge.client.resources.backups import Backups
from jetbridge.client.resources.capacity import Capacity
from jetbridge.client.resources.channels import Channels
from jetbridge.client.resources.choices import Choices
from jetbridge.client.resources.console import Console
from jetbridge.client.resources.devices import Devices
from jetbridge.client.resources.disks import Disks
from jetbridge.client.resources.drains import Drains
from jetbridge.client.resources.email import Email
from jetbridge.client.resources.flavors import Flavors
from jetbridge.client.resources.hosts import Hosts
from jetbridge.client.resources.identity import Identity
from jetbridge.client.resources.images import Images
from jetbridge.client.resources.jobs import Jobs
from jetbridge.client.resources.keypairs import KeyPairs
from jetbridge.client.resources.launch import Launch
from jetbridge.client.resources.network import Network
from jetbridge.client.resources.notices import Notices
from jetbridge.client.resources.nova_import import NovaImport
from jetbridge.client.resources.queue import Queue
from jetbridge.client.resources.quotas import Quotas
from jetbridge.client.resources.reservations import Reservations
from jetbridge.client.resources.restores import Restores
from jetbridge.client.resources.scheduler import Scheduler
from jetbridge.client.resources.servers import Servers
from jetbridge.client.resources.shares import Shares
from jetbridge.client.resources.status import Status
from jetbridge.client.resources.tunnels import Tunnels
from jetbridge.client.resources.usage import Usage
from jetbridge.client.resources.users import Users
from jetbridge.client.resources.vgpus import Vgpus
from jetbridge.client.resources.volumes import Volumes
from jetbridge.client.session import Session


class Client(Session):
    """A client of one service. Its results are the types of ``jetbridge.views``."""

    @cached_property
    def accelerators(self) -> Accelerators:
        return Accelerators(self)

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
    def channels(self) -> Channels:
        return Channels(self)

    @cached_property
    def choices(self) -> Choices:
        return Choices(self)

    @cached_property
    def console(self) -> Console:
        return Console(self)

    @cached_property
    def devices(self) -> Devices:
        return Devices(self)

    @cached_property
    def disks(self) -> Disks:
        return Disks(self)

    @cached_property
    def drains(self) -> Drains:
        return Drains(self)

    @cached_property
    def email(self) -> Email:
        return Email(self)

    @cached_property
    def flavors(self) -> Flavors:
        return Flavors(self)

    @cached_property
    def hosts(self) -> Hosts:
        return Hosts(self)

    @cached_property
    def identity(self) -> Identity:
        return Identity(self)

    @cached_property
    def images(self) -> Images:
        return Images(self)

    @cached_property
    def jobs(self) -> Jobs:
        return Jobs(self)

    @cached_property
    def keypairs(self) -> KeyPairs:
        return KeyPairs(self)

    @cached_property
    def launch(self) -> Launch:
        return Launch(self)

    @cached_property
    def network(self) -> Network:
        return Network(self)

    @cached_property
    def notices(self) -> Notices:
        return Notices(self)

    @cached_property
    def nova_import(self) -> NovaImport:
        return NovaImport(self)

    @cached_property
    def queue(self) -> Queue:
        return Queue(self)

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
    def scheduler(self) -> Scheduler:
        return Scheduler(self)

    @cached_property
    def servers(self) -> Servers:
        return Servers(self)

    @cached_property
    def shares(self) -> Shares:
        return Shares(self)

    @cached_property
    def status(self) -> Status:
        return Status(self)

    @cached_property
    def tunnels(self) -> Tunnels:
        return Tunnels(self)

    @cached_property
    def usage(self) -> Usage:
        return Usage(self)

    @cached_property
    def users(self) -> Users:
        return Users(self)

    @cached_property
    def vgpus(self) -> Vgpus:
        return Vgpus(self)

    @cached_property
    def volumes(self) -> Volumes:
        return Volumes(self)
