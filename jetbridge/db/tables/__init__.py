"""All tables, filed by subject. Many use Nova's names, so that operators' queries work; see docs/reference/database.md.

Times are naive UTC. A soft-deleted row has ``deleted = id`` and any other row has 0, so unique keys apply only to rows
that are not deleted. JSON columns hold canonical JSON (sorted keys, no spaces).
"""

# ruff: noqa: F403

from jetbridge.db.tables.access import *
from jetbridge.db.tables.admittance import *
from jetbridge.db.tables.backups import *
from jetbridge.db.tables.base import metadata as metadata
from jetbridge.db.tables.block_devices import *
from jetbridge.db.tables.catalog import *
from jetbridge.db.tables.choices import *
from jetbridge.db.tables.devices import *
from jetbridge.db.tables.guest_warnings import *
from jetbridge.db.tables.hosts import *
from jetbridge.db.tables.jobs import *
from jetbridge.db.tables.load import *
from jetbridge.db.tables.networking import *
from jetbridge.db.tables.notices import *
from jetbridge.db.tables.operations import *
from jetbridge.db.tables.queue import *
from jetbridge.db.tables.reservations import *
from jetbridge.db.tables.restore_holds import *
from jetbridge.db.tables.sending import *
from jetbridge.db.tables.servers import *
from jetbridge.db.tables.volumes import *
