"""Lists the scheduler's weights and limits, so that two configurations can be compared."""

from __future__ import annotations

from jetbridge.config.options import SETTINGS
from jetbridge.config.settings import Settings


def tuning(settings: Settings) -> dict[str, float]:
    """Return the numbers by option label."""
    options = (each for each in SETTINGS if each.group == "filter_scheduler" or each.label == "[scheduler]max_attempts")
    values = {each.label: each.value_in(settings) for each in options}
    return {label: float(value) for label, value in values.items() if type(value) in (int, float)}
