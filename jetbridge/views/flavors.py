"""The flavors and sizes that the service proposes, and a flavor's rules for turns."""

from typing import Literal

from typing_extensions import TypedDict

from jetbridge.views.findings import FindingView


class ProposedFlavor(TypedDict):
    """``ram`` is in MiB, and ``disk`` in GiB."""

    name: str
    vcpus: int
    ram: int
    disk: int
    extra_specs: dict[str, str]


class FlavorProposals(TypedDict):
    flavors: list[ProposedFlavor]


class FlavorSize(TypedDict):
    """``ram`` is in MiB, and ``disk`` in GiB."""

    vcpus: int
    ram: int
    disk: int


class ResizedFlavor(TypedDict):
    id: str
    name: str
    before: FlavorSize
    after: FlavorSize


class ServerSize(TypedDict):
    """A server whose size differs from its flavor's."""

    id: str
    name: str
    project: str
    before: FlavorSize
    after: FlavorSize
    can_change: bool
    """Whether it is released, or waits in the queue and would become smaller."""


class FlavorProblems(TypedDict):
    problems: list[FindingView]


class FlavorSizes(FlavorProblems):
    flavors: list[ResizedFlavor]
    servers: list[ServerSize]


class FlavorName(TypedDict):
    id: str
    name: str


class TurnRules(TypedDict):
    """Each is a duration such as 8h, or null without that rule."""

    wait: str | None
    time_limit: str | None
    idle_limit: str | None


class ServerRules(TypedDict):
    """The rules that a server has from its next start. ``exemptions`` are codes, which the ``notes`` explain."""

    id: str
    name: str
    project: str
    rules: TurnRules
    present_rules: TurnRules
    """Those of its present turn. They equal ``rules`` if it holds no devices."""
    at_deadline: Literal["released", "shelved"] | None
    keeps_present_deadline: bool
    exemptions: list[str]
    notes: list[str]


class FlavorRules(TypedDict):
    flavor: FlavorName
    rules: TurnRules


class KeptRule(TypedDict):
    flavor: str
    rule: str
    value: str | None


class FlavorRulesChange(FlavorRules):
    """``servers`` get the rules. ``differing`` counts those whose limits stay unlike the flavor's."""

    servers: list[ServerRules]
    differing: int
    larger: list[str]
    """The flavors with more of the same cards, which get the change."""
    kept: list[KeptRule]
    """The rules in which such a flavor already differed. They stay."""
