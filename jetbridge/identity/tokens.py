"""The interface of a token store, and a store for a process without a database."""

from __future__ import annotations

import threading
from typing import Protocol

from jetbridge.model.token import Token


class TokenStore(Protocol):
    def add(self, token: Token, now: float) -> None:
        """Store the token, and remove those that expired before ``now``."""

    def get(self, digest: str) -> Token | None: ...

    def remove(self, digest: str) -> None: ...


class MemoryTokens:
    def __init__(self) -> None:
        self._tokens: dict[str, Token] = {}
        self._lock = threading.Lock()

    def add(self, token: Token, now: float) -> None:
        with self._lock:
            self._tokens[token.digest] = token
            while self._tokens and (oldest := next(iter(self._tokens.values()))).expires < now:
                del self._tokens[oldest.digest]

    def get(self, digest: str) -> Token | None:
        return self._tokens.get(digest)

    def remove(self, digest: str) -> None:
        with self._lock:
            self._tokens.pop(digest, None)
