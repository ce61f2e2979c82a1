"""jetbridge conductor: runs a conductor process. Several can share the work."""

from __future__ import annotations

from jetbridge.service.separate import SeparateProcess


class ConductorProcess(SeparateProcess):
    """The conductor process. It recovers the operations of dead processes, never those whose owner has a heartbeat."""

    role = "conductor"

    def _start(self) -> str:
        self._open()
        self._register(self.name, ("nova-conductor", "conductor"))
        conductor = self._conductor_tasks()
        conductor.reconcile()
        self._schedule_conductor_tasks(conductor)
        self._start_heartbeat()
        self._serve_conductor(conductor)
        return self.name
