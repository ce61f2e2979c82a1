"""Parses a host's device_spec at each inventory, because the result depends on its interfaces."""

from __future__ import annotations

import logging
from collections.abc import Sequence

from jetbridge.errors import JetbridgeError
from jetbridge.pci.device_spec import DeviceSpec, HostFacts, parse_device_specs

logger = logging.getLogger(__name__)


class SpecReader:
    """Parses ``lines``, the raw values of ``[pci]device_spec``, and keeps the last valid result."""

    def __init__(self, host: str, lines: Sequence[str], facts: HostFacts, *, report_in_placement: bool = False) -> None:
        self._host = host
        self._lines = tuple(lines)
        self._facts = facts
        self._report_in_placement = report_in_placement
        self._last: tuple[DeviceSpec, ...] | None = None

    def read(self) -> tuple[DeviceSpec, ...]:
        """Parse the lines. Raises the errors of ``parse_device_specs``."""
        self._last = parse_device_specs(self._lines, self._facts, report_in_placement=self._report_in_placement)
        return self._last

    def current(self) -> tuple[DeviceSpec, ...]:
        """Return the last inventory's result without reading the host, which a transaction must not do."""
        return self.read() if self._last is None else self._last

    def refresh(self) -> tuple[DeviceSpec, ...]:
        """Parse the lines, or return the last valid result if a line became invalid, as when its interface is gone."""
        try:
            return self.read()
        except JetbridgeError as error:
            if self._last is None:
                raise
            logger.warning("Could not read the device_spec of host %s; keeping the previous one: %s", self._host, error)
            return self._last
