"""Checks that the usage report has the GPU-hours that the team counts itself.

Nothing changes hands while the clock jumps, and the jumps are nearly all of a run's time. So the team counts each
project's GPUs just before a jump. It reads who has them now, and never the history from which the report is made.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta

import pytest

from jetbridge.db.clock import utcnow
from tests.long.cloud import TeamCloud
from tests.long.fleet import AUDIO, T4

_SHORTEST = timedelta(minutes=1)
_OWNERS = """
SELECT i.project_id FROM instances i JOIN (
    SELECT instance_uuid FROM pci_devices WHERE deleted = 0 AND product_id = :gpu
    UNION ALL SELECT instance_uuid FROM vgpus
    UNION ALL SELECT instance_uuid FROM server_arqs WHERE attach_type IS NOT NULL
) ON instance_uuid = i.uuid
"""
_HELD_AUDIO = "SELECT 1 FROM pci_devices WHERE deleted = 0 AND product_id = :audio AND instance_uuid IS NOT NULL"


class GpuHours:
    def __init__(self, cloud: TeamCloud, counts: Counter[str]) -> None:
        self._cloud, self._counts = cloud, counts
        self._latest = utcnow()

    @contextmanager
    def during_jump(self, period: timedelta) -> Iterator[None]:
        start = utcnow()
        gpus = Counter(project for (project,) in self._cloud.sql(_OWNERS, gpu=T4["product_id"]))
        has_audio = bool(self._cloud.sql(_HELD_AUDIO, audio=AUDIO["product_id"]))
        is_repeated = start < self._latest  # after a step back, the report also has this period's first pass
        self._latest = max(self._latest, start, start + period)
        yield
        has_stepped_back = utcnow() < start + period
        if period < _SHORTEST or is_repeated or has_stepped_back or not self._cloud.process.alive:
            return
        report = self._cloud.get(f"/jetbridge/v1/usage?by=project&start={start}&end={start + period}")
        reported = {row["project_id"]: row["device_hours"] for row in report["rows"]}
        for project in sorted(gpus.keys() | reported.keys()):
            counted = gpus[project] * period / timedelta(hours=1)
            problem = f"the report has {reported.get(project)} GPU-hours of project {project}, and the team {counted}"
            assert reported.get(project, 0) == pytest.approx(counted, abs=0.001), problem
        self._counts["GPU-hours compared"] += bool(gpus)
        self._counts["GPU-hours compared beside audio"] += has_audio
