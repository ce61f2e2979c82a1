"""Stores tokens, so that they survive a restart and work in every API process."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import asdict, dataclass

from sqlalchemy.engine import Connection

from jetbridge.db.engine import Database
from jetbridge.db.tables import auth_tokens
from jetbridge.model.token import Token


@dataclass(frozen=True)
class StoredTokens:
    database: Database
    admit: Callable[[Connection, str], object] = lambda conn, user_name: None
    """Raises if the user may have no more tokens."""

    def add(self, token: Token, now: float) -> None:
        def write(conn: Connection) -> None:
            conn.execute(auth_tokens.delete().where(auth_tokens.c.expires < int(now)))
            self.admit(conn, token.user_name)
            conn.execute(auth_tokens.insert().values(asdict(token)))

        self.database.write(write)

    def get(self, digest: str) -> Token | None:
        with self.database.read() as conn:
            row = conn.execute(auth_tokens.select().where(auth_tokens.c.digest == digest)).mappings().first()
        return None if row is None else Token(**row)

    def remove(self, digest: str) -> None:
        self.database.write(lambda conn: conn.execute(auth_tokens.delete().where(auth_tokens.c.digest == digest)))
