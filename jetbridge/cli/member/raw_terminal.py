"""Passes every key of the terminal to the program, without echo or line editing."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager


@contextmanager
def raw_terminal() -> Iterator[None]:
    with ExitStack() as restore:
        if sys.stdin.isatty():
            _make_raw(restore)
        yield


if sys.platform == "win32":
    import ctypes
    import msvcrt
    from ctypes import wintypes

    _KEYS_AS_SEQUENCES = 0x200  # ENABLE_VIRTUAL_TERMINAL_INPUT
    _OBEY_SEQUENCES = 0x7  # ENABLE_PROCESSED_OUTPUT, ENABLE_WRAP_AT_EOL_OUTPUT, ENABLE_VIRTUAL_TERMINAL_PROCESSING
    _UTF_8 = 65001

    def _make_raw(restore: ExitStack) -> None:
        kernel = ctypes.windll.kernel32
        for stream, mode in ((sys.stdin, _KEYS_AS_SEQUENCES), (sys.stdout, _OBEY_SEQUENCES)):
            handle, saved = wintypes.HANDLE(msvcrt.get_osfhandle(stream.fileno())), wintypes.DWORD()
            if kernel.GetConsoleMode(handle, ctypes.byref(saved)):  # it fails for a redirected stream
                restore.callback(kernel.SetConsoleMode, handle, saved)
                kernel.SetConsoleMode(handle, mode)
        restore.callback(kernel.SetConsoleCP, kernel.GetConsoleCP())
        kernel.SetConsoleCP(_UTF_8)

else:
    import termios
    import tty

    def _make_raw(restore: ExitStack) -> None:
        restore.callback(termios.tcsetattr, sys.stdin, termios.TCSADRAIN, termios.tcgetattr(sys.stdin))
        tty.setraw(sys.stdin, termios.TCSANOW)
