"""A WebSocket extension that rate-limits pings and pongs and rejects fragmented messages. It changes no frame.

The library answers pings and collects fragments before any limit on messages applies, on the thread that all hosts share.
"""

from __future__ import annotations

import time
from collections.abc import Sequence

from websockets.exceptions import ProtocolError
from websockets.extensions import ClientExtensionFactory, Extension, ServerExtensionFactory
from websockets.frames import CTRL_OPCODES, Frame
from websockets.typing import ExtensionName, ExtensionParameter

NAME = ExtensionName("x-jetbridge-limits")
CONTROL_FRAMES = 100
"""The burst limit for pings and pongs. The sustained limit is one per second."""


class FrameLimits(Extension):
    name = NAME

    def __init__(self) -> None:
        self._tokens, self._last_refill = float(CONTROL_FRAMES), time.monotonic()

    def decode(self, frame: Frame, *, max_size: int | None = None) -> Frame:
        if frame.opcode in CTRL_OPCODES:
            now = time.monotonic()
            self._tokens, self._last_refill = min(self._tokens + now - self._last_refill, CONTROL_FRAMES) - 1, now
            if self._tokens < 0:
                raise ProtocolError("too many pings")
        elif not frame.fin:
            raise ProtocolError("a fragmented message")
        return frame

    def encode(self, frame: Frame) -> Frame:
        return frame


class Offer(ClientExtensionFactory):
    name = NAME

    def get_request_params(self) -> Sequence[ExtensionParameter]:
        return []

    def process_response_params(
        self, params: Sequence[ExtensionParameter], accepted_extensions: Sequence[Extension]
    ) -> Extension:
        return FrameLimits()


class Acceptance(ServerExtensionFactory):
    name = NAME

    def process_request_params(
        self, params: Sequence[ExtensionParameter], accepted_extensions: Sequence[Extension]
    ) -> tuple[list[ExtensionParameter], Extension]:
        return [], FrameLimits()
