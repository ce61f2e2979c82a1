"""The shares of a simulated host. It has no file system, so every folder counts as present."""

from __future__ import annotations

from collections.abc import Mapping


class SimulatedShares:
    def problems(self, paths: Mapping[str, str]) -> Mapping[str, str]:
        return {}

    def prepare(self) -> None:
        """No virtiofsd runs, so there is nothing to install."""
