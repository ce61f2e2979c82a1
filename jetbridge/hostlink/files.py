"""``HostFiles`` over a link, with the snapshots of ``virt.read_ahead``."""

from __future__ import annotations

from contextlib import suppress
from functools import cached_property, partial
from typing import Any

from jetbridge.errors import JetbridgeError
from jetbridge.hostlink.calls import CALLS
from jetbridge.hostlink.link import Link
from jetbridge.hostlink.proxies import Proxy
from jetbridge.limits import HOST_REPLY_ITEMS
from jetbridge.virt.read_ahead import RemoteFiles

_READS = ("read_text", "read_bytes", "list_dir", "read_link")
"""In the order of the parameters of ``BatchReader.read``."""
_Read = tuple[str, tuple[Any, ...]]
"""A method and its arguments."""


class FilesProxy(Proxy, RemoteFiles):
    def __init__(self, link: Link) -> None:
        super().__init__(link, "files")
        self._last_reads: dict[str, set[_Read]] = {}

    def snapshot(self, purpose: str) -> Any:
        expected = self._last_reads.get(purpose, set()).copy()
        reads = self._last_reads[purpose] = set()
        return _Snapshot(self._link, expected, reads)


class _Snapshot(Proxy):
    """A read cache. Its first read prefetches ``expected``, the previous snapshot's reads, in one call.

    It records its own reads in ``reads``, for the next snapshot.
    """

    def __init__(self, link: Link, expected: set[_Read], reads: set[_Read]) -> None:
        super().__init__(link, "files")
        self._expected, self._reads = expected, reads

    def __getattr__(self, method: str) -> Any:
        return partial(self._read, method) if method in _READS else super().__getattr__(method)

    def _read(self, method: str, *arguments: Any) -> Any:
        self._reads.add(read := (method, arguments))
        if read not in self._results:
            self._results[read] = self._link.call(CALLS[f"files.{method}"], *arguments)
        return self._results[read]

    @cached_property
    def _results(self) -> dict[_Read, Any]:
        results: dict[_Read, Any] = {}
        if self._expected:
            arguments_by_method = [
                sorted(arguments for name, arguments in self._expected if name == method) for method in _READS
            ]
            with suppress(JetbridgeError):  # an agent may lack the call, or the reply be too large
                replies = self._link.call(CALLS["batch.read"], *arguments_by_method)
                for method, arguments, values in zip(_READS, arguments_by_method, replies, strict=True):
                    results.update(((method, each), value) for each, value in zip(arguments, values, strict=False))
        # A folder with too many entries is listed again, so that the limit of a single call applies.
        return {
            read: value
            for read, value in results.items()
            if read[0] != "list_dir" or len(value) <= HOST_REPLY_ITEMS.maximum
        }
