"""What the import needs of each kind of object."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Mapping

from jetbridge.api.call import Call
from jetbridge.api.fields import Body
from jetbridge.db.connection import Connection
from jetbridge.views.nova_import import ImportOutcome


class Importable(Body):
    """``check`` and ``store`` refuse the object by raising an error with a status below 500."""

    def check(self, call: Call) -> None:
        """Make the checks that must not run in a transaction."""

    @abstractmethod
    def store(self, call: Call, conn: Connection) -> ImportOutcome: ...

    def publish(self, call: Call) -> None:
        """Update other services after the commit."""


def differences(ours: Mapping[str, object], novas: Mapping[str, object]) -> list[str]:
    return [
        f"{name} stays {ours.get(name, 'unset')}, and is {novas.get(name, 'unset')} in Nova"
        for name in sorted({*ours, *novas})
        if ours.get(name) != novas.get(name)
    ]


def left_alone(differing: list[str]) -> ImportOutcome:
    return {"action": "keep" if differing else "same", "detail": "", "warnings": differing}
