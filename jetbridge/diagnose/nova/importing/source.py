"""Reads the objects to import, with SELECT and GET only."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from functools import cached_property

from jetbridge.accelerator.profile import PROFILE
from jetbridge.config.nova_options import IMPORTED
from jetbridge.config.scheduler_tuning import tuning
from jetbridge.config.sides import reported
from jetbridge.db.nova import NovaDatabase, Row
from jetbridge.diagnose.nova.conf import NovaConf, Reader
from jetbridge.diagnose.nova.importing import meaning
from jetbridge.diagnose.nova.importing.items import Item
from jetbridge.diagnose.nova.importing.quotas import read_quotas
from jetbridge.errors import PciInvalidAlias, ServiceUnavailable
from jetbridge.findings import WARNING
from jetbridge.model.import_rules import import_alias, import_rules
from jetbridge.pci.alias import parse_aliases
from jetbridge.pci.request import Alias
from jetbridge.reasons import counted
from jetbridge.scheduler.filters.loader import enabled_names
from jetbridge.views.nova_import import ImportRules, ImportTarget


class Source:
    """A Nova cloud, as the ``target`` would understand it."""

    def __init__(self, conf: NovaConf, database: NovaDatabase, target: ImportTarget) -> None:
        self._conf = conf
        self._database = database
        self._target = target
        self._rules = _rules_of(conf)

    def warnings(self) -> Iterator[str]:
        """Name what is not honoured and belongs to no single object."""
        yield from meaning.filter_warnings(self._rules, self._target["rules"])
        yield from self._uncopied_options()
        imported = self._conf.locations(IMPORTED)
        for finding in self._conf.findings:
            is_lost = finding.severity is WARNING and finding.code in ("config.unsupported", "config.not-read")
            if is_lost and finding.location not in imported:
                yield f"{finding.location}: {finding.cause}; {finding.fix}"
            elif finding.code == "config.value":
                yield f"{finding.location}: {finding.cause}. The import assumes the default"
        if groups := self._database.server_group_count():
            yield f"server groups are not copied, and Nova has {counted(groups, 'group')}"
        if not self._target["uses_keystone"]:
            yield "this Jetbridge does not use Keystone, so Nova's user and project IDs match none of its own"
        if self._target["enables_new_hosts"]:
            yield (
                "a host that joins under another name than in Nova takes servers outside its aggregates."
                " Set [DEFAULT]enable_new_services = false in jetbridge.conf"
            )

    def _uncopied_options(self) -> Iterator[str]:
        """Name the options that Jetbridge supports, but that its services do not get from nova.conf."""
        settings, ours = self._conf.settings, self._target["tuning"]
        written = {f"[{section}]{name}" for section, name in settings.origins}
        for label, value in tuning(settings).items():
            if label in written and ours.get(label, value) != value:
                yield f"{label} is {value:g} in Nova, and {ours[label]:g} here. Set it in jetbridge.conf"
        if labels := [f"[{section}]{name}" for section, names in reported(settings).items() for name in names]:
            yield f"the options of hosts are not copied. Set these in each host's jetbridge.conf: {', '.join(labels)}"

    def aggregates(self) -> list[Item]:
        items = []
        for row in self._database.aggregates():
            warnings = meaning.aggregate_warnings(row["metadata"], self._rules, self._target["rules"])
            items.append(Item("aggregate", row["name"], dict(row), warnings=list(warnings)))
        return items

    def quotas(self) -> list[Item]:
        return read_quotas(self._conf, self._database)

    def key_pairs(self) -> list[Item]:
        rows = self._database.key_pairs()
        return [Item("key-pair", f"{row['name']} of user {row['user_id']}", dict(row)) for row in rows]

    def flavors(self) -> list[Item]:
        return [self._flavor(row) for row in self._database.flavors()]

    def _flavor(self, row: Row) -> Item:
        fields, specs, ours = dict(row), row["extra_specs"], self._target["rules"]
        refusals = list(meaning.flavor_refusals(specs, self._rules, ours))
        if fields.pop("disabled"):
            refusals.append("It is disabled in Nova, and members could use it here.")
        if name := specs.get(PROFILE):
            try:
                profiles = self._cyborg("/device_profiles", name=name)["device_profiles"]
                fields["profile_groups"] = next(each["groups"] for each in profiles if each["name"] == name)
            except ServiceUnavailable as error:
                refusals.append(f"{PROFILE}={name}: {error.message}")
            except StopIteration:
                refusals.append(f"{PROFILE}={name}: Nova's Cyborg has no such profile.")
        return Item("flavor", row["name"], fields, refusals, list(meaning.flavor_warnings(specs, ours)))

    @cached_property
    def _cyborg(self) -> Reader:
        # Nova calls Cyborg with its user's token, so [cyborg] has no credentials.
        return self._conf.reader("cyborg", "accelerator", credentials="placement")


def _rules_of(conf: NovaConf) -> ImportRules:
    """Parse each alias apart, so that an invalid one refuses only its own flavors."""
    settings, lines = conf.settings, defaultdict(list)
    for line in settings.pci_alias:
        with suppress(ValueError, LookupError, TypeError):
            lines[str(json.loads(line)["name"]).strip()].append(line)
    aliases: dict[str, Alias] = {}
    for alternatives in lines.values():
        with suppress(PciInvalidAlias):
            aliases.update(parse_aliases(_distinct(alternatives), pci_in_placement=settings.pci_in_placement))
    return import_rules(aliases, enabled_names(settings), pci_in_placement=settings.pci_in_placement)


def _distinct(lines: list[str]) -> list[str]:
    """Drop repeated lines. The file of each of Nova's services has the alias, and no service reads another's."""
    by_meaning = {}
    for line in lines:
        (alias,) = parse_aliases([line], pci_in_placement=True).values()
        by_meaning[meaning.described(import_alias(alias))] = line
    return list(by_meaning.values())
