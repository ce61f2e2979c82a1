"""The typed client. Each attribute holds the routes of one noun."""

from __future__ import annotations

from functools import cached_property
from importlib import import_module
from typing import TYPE_CHECKING, Any

from jetbridge.client.session import Session

if TYPE_CHECKING:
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
    from jetbridge.client.resources.visits import Visits
    from jetbridge.client.resources.volumes import Volumes


def _resource(module: str, name: str) -> cached_property[Any]:
    """Return a property that imports its class on first use, because a command needs few of them."""
    return cached_property(lambda client: getattr(import_module(f"jetbridge.client.resources.{module}"), name)(client))


class Client(Session):
    """A client of one service. Its results are the types of ``jetbridge.views``."""

    accelerators: cached_property[Accelerators] = _resource("accelerators", "Accelerators")
    adoption: cached_property[Adoption] = _resource("adoption", "Adoption")
    archives: cached_property[Archives] = _resource("archives", "Archives")
    backups: cached_property[Backups] = _resource("backups", "Backups")
    capacity: cached_property[Capacity] = _resource("capacity", "Capacity")
    channels: cached_property[Channels] = _resource("channels", "Channels")
    choices: cached_property[Choices] = _resource("choices", "Choices")
    console: cached_property[Console] = _resource("console", "Console")
    devices: cached_property[Devices] = _resource("devices", "Devices")
    disks: cached_property[Disks] = _resource("disks", "Disks")
    drains: cached_property[Drains] = _resource("drains", "Drains")
    email: cached_property[Email] = _resource("email", "Email")
    flavors: cached_property[Flavors] = _resource("flavors", "Flavors")
    hosts: cached_property[Hosts] = _resource("hosts", "Hosts")
    identity: cached_property[Identity] = _resource("identity", "Identity")
    images: cached_property[Images] = _resource("images", "Images")
    jobs: cached_property[Jobs] = _resource("jobs", "Jobs")
    keypairs: cached_property[KeyPairs] = _resource("keypairs", "KeyPairs")
    launch: cached_property[Launch] = _resource("launch", "Launch")
    network: cached_property[Network] = _resource("network", "Network")
    notices: cached_property[Notices] = _resource("notices", "Notices")
    nova_import: cached_property[NovaImport] = _resource("nova_import", "NovaImport")
    queue: cached_property[Queue] = _resource("queue", "Queue")
    quotas: cached_property[Quotas] = _resource("quotas", "Quotas")
    reservations: cached_property[Reservations] = _resource("reservations", "Reservations")
    restores: cached_property[Restores] = _resource("restores", "Restores")
    scheduler: cached_property[Scheduler] = _resource("scheduler", "Scheduler")
    servers: cached_property[Servers] = _resource("servers", "Servers")
    shares: cached_property[Shares] = _resource("shares", "Shares")
    status: cached_property[Status] = _resource("status", "Status")
    tunnels: cached_property[Tunnels] = _resource("tunnels", "Tunnels")
    visits: cached_property[Visits] = _resource("visits", "Visits")
    usage: cached_property[Usage] = _resource("usage", "Usage")
    users: cached_property[Users] = _resource("users", "Users")
    vgpus: cached_property[Vgpus] = _resource("vgpus", "Vgpus")
    volumes: cached_property[Volumes] = _resource("volumes", "Volumes")
