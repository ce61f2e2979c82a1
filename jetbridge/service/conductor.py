"""jetbridge conductor: runs a conductor process. Several can share the work."""

from __future__ import annotations

from jetbridge.service.separate import SeparateProcess


class ConductorProcess(SeparateProcess):
    """The conductor process. It recovers the operations of dead processes, never those whose owner has a heartbeat."""

    role = "conductor"
    call_workers = 256  # each unresponsive joined host blocks a few of these threads

    def _start(self) -> str:
        self._open()
        self._register(self.name, ("nova-conductor", "conductor"))
        conductor = self._conductor_tasks()
        self._serve_conductor(conductor)
        self._start_heartbeat()
        conductor.reconcile()
        self._schedule_conductor_tasks(conductor)
        return self.name
