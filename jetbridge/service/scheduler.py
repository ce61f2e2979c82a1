"""jetbridge scheduler: runs a scheduler process. Claims resolve races between several schedulers."""

from __future__ import annotations

from jetbridge.scheduler.manager import SchedulerManager
from jetbridge.service.separate import SeparateProcess


class SchedulerProcess(SeparateProcess):
    role = "scheduler"

    def _start(self) -> str:
        self._open()
        self._register(self.name, ("nova-scheduler", "scheduler"))
        self._start_heartbeat()
        scheduler = SchedulerManager(self.database, self.settings, placement=self.placement)
        self.bus.serve("scheduler", scheduler.handlers())
        self._serve_queue(scheduler.queue)
        return self.name
