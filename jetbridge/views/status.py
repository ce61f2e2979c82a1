"""The service's version and health."""

from typing import Literal

from typing_extensions import TypedDict

from jetbridge.views.backups import BackupSummary
from jetbridge.views.channels import ChannelHealth
from jetbridge.views.drains import DrainView
from jetbridge.views.findings import FindingView, Severity
from jetbridge.views.sentences import SentenceView
from jetbridge.views.space import SpaceSummary


class VersionView(TypedDict):
    name: str
    version: str
    api: str
    resources: list[str]


class ServiceVersion(TypedDict):
    binary: str
    host: str
    version: str


class HostCounts(TypedDict):
    up: int
    down: int
    not_reported: int
    """How many are not yet known to Placement."""


class FailedHost(TypedDict):
    """A host that is chosen last, because a server failed there but not on another host."""

    host: str
    until: str
    server: str
    error: str


class PlacementStatus(TypedDict):
    url: str | None
    answers: bool | None
    """Null, like url, if this API does not use Placement."""
    error: str | None
    reported: int
    waiting: int
    """How many hosts are not yet reported."""


class ControlService(TypedDict):
    binary: str
    host: str
    state: Literal["up", "down"]
    last_seen_up: str | None
    """Null after a clean shutdown."""


class HostLinks(TypedDict):
    joined: int
    """A revoked host still counts."""
    on_database: int
    other_versions: dict[str, list[str]]
    """The joined hosts whose agents differ from the API, by version."""
    problems: dict[str, str]
    duplicates: dict[str, str | None]
    """By host, the address of a second machine that has its credential."""
    never_connected: list[str]
    revoked: list[str]


class CertificateStatus(TypedDict):
    expires_at: str
    warning: str | None


class SuspectCard(TypedDict):
    host: str
    address: str


class FilterStatus(TypedDict):
    active: list[str]
    missing: list[str]
    """The enabled filters that Jetbridge does not have."""
    ignored_properties: dict[str, str]
    """For each aggregate property without effect, what to enable."""


class ProblemView(TypedDict):
    code: str
    """Also the kind of its notice, and a label of the metric."""
    severity: Severity
    """``info`` is a deliberate or harmless state, which has no notice."""
    title: str
    sentence: SentenceView
    path: str | None
    """The console's page about it."""
    more: int
    """How many further ones with this code are left out after it."""


class StatusView(TypedDict):
    version: str
    problems: list[ProblemView]
    versions: dict[str, int]
    """The running services by version, with this API."""
    other_versions: list[ServiceVersion]
    database: str
    hosts: HostCounts
    down_hosts: list[str]
    """The first of them, if there are many."""
    failed_hosts: list[FailedHost]
    placement: PlacementStatus
    services: list[ControlService]
    links: HostLinks
    space: SpaceSummary
    backups: BackupSummary
    channels: list[ChannelHealth]
    drains: list[DrainView]
    """Those that are running."""
    paused_on_full_disk: dict[str, int]
    """The number of servers, by host."""
    report_errors: dict[str, str]
    """By host, why its report to Placement fails."""
    probe_errors: dict[str, str]
    """By host, why the discovery of its devices fails."""
    helper_problems: dict[str, str]
    network_problems: dict[str, str]
    unfiltered_network: str | None
    """Why new servers of an upgraded installation do not get the routed network yet."""
    restarts_due: dict[str, str]
    """By host, and for this API's machine, some libraries that an update has replaced since the service started."""
    certificate: CertificateStatus | None
    """Null without TLS."""
    devices: dict[str, int]
    """The PCI devices of the hosts that are up, by status."""
    other_devices: dict[str, dict[str, int]]
    """By kind and state."""
    devices_of_down_hosts: int
    conditions: dict[str, int]
    """The PCI devices of all hosts, by condition."""
    suspect_cards: list[SuspectCard]
    idle_gpus: list[SentenceView]
    """One for each model of which a GPU has been free for 15 minutes while a request waits for it."""
    flavor_problems: list[FindingView]
    """Flavors that cannot boot, or that cannot use all GPUs at once."""
    servers: dict[str, int]
    """By `vm_state`."""
    server_states: dict[str, int]
    """The same servers in the words of `state`: those that wait, and the others by their `vm_state` alone."""
    unrecorded_disks: int
    """The servers' disks that the database does not know, as after a restore."""
    ssh_sessions: int
    """The tunnels to a guest's port 22, through all APIs. A restart of the services ends them."""
    filters: FilterStatus | None
    """Null if no scheduler responds."""
    aliases: list[str]
