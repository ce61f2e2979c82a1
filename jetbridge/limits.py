"""Fixed limits on the size of requests and files. Quotas limit what a project holds; these bound one input."""

from __future__ import annotations

from collections.abc import Sized
from dataclasses import dataclass
from typing import TypeVar

from jetbridge.errors import Invalid

T = TypeVar("T")


@dataclass(frozen=True)
class Limit:
    subject: str
    maximum: int

    def check(self, value: T) -> T:
        """Return the value. Raises ``Invalid`` for a collection that is too large."""
        if isinstance(value, Sized) and not isinstance(value, str) and len(value) > self.maximum:
            raise Invalid(f"Too many {self.subject}: {len(value)} given, but at most {self.maximum} are allowed.")
        return value


SERVERS = Limit("servers per request", 1000)
METADATA = Limit("metadata items per server", 1024)
SERVER_TAGS = Limit("tags per server", 50)
NICS = Limit("networks and ports per server", 128)
SHARES = Limit("shares per server", 16)
SERVER_VOLUMES = Limit("volumes per server", 64)
FIXED_IPS = Limit("fixed IPs per port", 256)
PORT_GROUPS = Limit("security groups per port", 64)
NETWORK_TAGS = Limit("tags per network, subnet, port, security group or floating IP", 50)
NETWORK_BULK = Limit("ports, security groups or rules per request", 1000)
OFFERS = Limit("offers of floating IPs", 256)
OFFERED_ADDRESSES = Limit("addresses per offer of floating IPs", 4096)
HOST_ALLOWANCES = Limit("host services that guests may reach", 256)
DESTINATIONS = Limit("destinations that guests may reach", 256)
PORT_CONNECTIONS = Limit("connections that one port of the routed network has opened", 32768)
NOTED_RULES = Limit("security groups and rules that are noted with a server's disk", 500)
FILTER_VALUES = Limit("values per list filter", 500)
NAME_PATTERN = Limit("characters per name filter", 255)
OFFERED_KEY = Limit("characters per public key for a rescue or a new login", 16384)
OFFERED_KEYS = Limit("keys that a new login adds or removes", 64)
RESCUE_IMAGE_GB = Limit("GiB per rescue image, unless the server's root disk is larger", 64)
USER_DATA = Limit("bytes of base64 user data", 65535)
JOB_COMMAND = Limit("bytes in the command of a job", 16 << 10)
JOBS = Limit("jobs per server that wait or run", 100)
JOB_HISTORY = Limit("ended jobs that a server keeps at its next submission", 200)
JOB_ATTEMPTS = Limit("turns of a job that resumes", 100)
JOB_VARIABLES = Limit("variables per job", 100)
JOB_VARIABLE_BYTES = Limit("bytes in the values of a job's variables", 64 << 10)
JOB_FOLDER = Limit("bytes of a job's folder, compressed", 8 << 20)  # in Base64, below MariaDB's 16 MiB per statement
JOB_FOLDER_CONTENT = Limit("bytes of a job's folder, before compression", 64 << 20)
JOB_FOLDER_ENTRIES = Limit("files, links and subfolders of a job's folder", 20_000)
JOB_FOLDER_DEPTH = Limit("levels of a job's folder", 200)
JOB_FOLDER_PATH = Limit("bytes per path in a job's folder", 3072)
VISIT_LEASES = Limit("simultaneous fetches from a stopped server", 16)
FETCHED_PATHS = Limit("paths per fetch", 1000)
FETCHED_ENTRIES = Limit("files, links and folders per fetch", 200_000)
SCHEDULER_HINTS = Limit("bytes of scheduler hints per server, as JSON", 64 << 10)
EXTRA_SPECS = Limit("extra specs per request", 1024)
IMAGE_PROPERTIES = Limit("properties per image", 128)
IMAGE_PROPERTY_TEXT = Limit("characters in all properties of an image", 65535)
IMAGE_TAGS = Limit("tags per image", 128)
IMAGE_BYTES = Limit("bytes per image", 1 << 40)
BOOT_LOADER_READS = Limit("reads of up to 128 KiB that look for a disk's boot loaders", 500)
USERS = Limit("users of the embedded identity service", 1000)
USER_NAME = Limit("characters per user or project name", 255)
USER_ROLES = Limit("roles per user", 32)
APPLICATION_CREDENTIALS = Limit("application credentials per user", 1000)
LOGIN_KEYS = Limit("login keys per user", 100)
ADMISSION_RULES = Limit("rules that admit people through single sign-on", 100)
INVITATION_HOURS = Limit("hours for which an invitation is valid", 720)
VOLUME_GB = Limit("GiB per local volume", 1 << 20)
ROOT_DISK_GB = Limit("GiB per grown root disk", 1 << 20)
CD_DRIVES = Limit("CD drives per server, besides the config drive", 2)
SATA_VOLUMES = Limit("data volumes on SATA per server", 12)
OBJECT_FIELDS = Limit("fields per object of a request", 4096)
BODY_BYTES = Limit("bytes per request body", 1 << 20)
WEBSOCKET_BYTES = Limit("bytes per message of a console or tunnel", 1 << 20)
EXPORT_FILES = Limit("disks and firmware files per export", 1024)
EXPORT_NVRAM = Limit("bytes of UEFI variables per export", 64 << 20)
EXPORT_TPM = Limit("bytes of TPM state per export", 4 << 20)
EXPORT_MANIFEST = Limit("bytes per export manifest", 1 << 20)
IMPORTS = Limit("concurrent imports per API process", 16)
KEPT_BACKUPS = Limit("days, weeks or months for which nightly backups are kept", 10_000)
RESERVED_SERVERS = Limit("servers per reservation", 1000)
ENDED_RESERVATIONS = Limit("ended reservations per listing", 1000)
LOAD_DAYS = Limit("days of a server's load history", 7)
POSTPONED_DAYS = Limit("days per postponement of an idle server's release", 7)
FLEET_HOSTS = Limit("hosts per fleet", 100_000)
HOST_CPUS = Limit("CPUs per host", 8192)
HOST_NUMA_NODES = Limit("NUMA nodes per host", 128)
CORE_THREADS = Limit("threads per CPU core", 64)
LOST_DISKS = Limit("lost disks per host", 1000)
HOST_VOLUMES = Limit("volumes and snapshots that a host checks against the database", 100_000)
HOST_REPLY_BYTES = Limit("bytes per reply of a joined host, apart from firmware state", 16 << 20)
HOST_BULK_BYTES = Limit("bytes per call to a joined host, and per reply with firmware state", 96 << 20)
HOST_REPLY_ITEMS = Limit("devices, guests or folders per reply of a joined host", 10_000)
CHANNELS = Limit("mail and chat channels", 100)
CHANNEL_PROJECTS = Limit("projects per chat channel", 1000)
CHANNEL_SECRET = Limit("characters per chat URL, mail server or its login", 4096)
CONFIRMATIONS = Limit("confirmation codes for e-mail addresses per user and day", 5)
