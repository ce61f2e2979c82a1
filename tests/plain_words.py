"""Finds the words that a sentence for a member must not have."""

import re

_JARGON = re.compile(
    r"\w+Filter|\bfilters?\b|[Ss]chedul|Placement|\bNUMA\b|\b[Aa]lias|\bclaim|\ballocat|\bprovider|\btrait|\bweigher"
    r"|\b[Ii]nstance|vm_state|task_state|[Hh]ypervisor|libvirt|CUSTOM_|\[\w+\]\w+|\w+_\w+:\w+|os_compute_api"
    r"|[0-9a-f]{8}-[0-9a-f]{4}-|\b[0-9a-f]{32}\b|\d{4}-\d\d-\d\dT"
)


def jargon(text):
    return _JARGON.findall(text)
