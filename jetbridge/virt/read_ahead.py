"""Reads many small files of a joined host in one call. A scan of sysfs would otherwise take a round trip for each."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Sequence

from jetbridge.virt.connection import HostFiles


class RemoteFiles(ABC):
    @abstractmethod
    def snapshot(self, purpose: str) -> HostFiles: ...


def read_ahead(files: HostFiles, purpose: str) -> HostFiles:
    """Return ``files`` for one scan that changes nothing. Do not keep the result: it may repeat its first answers.

    On a joined host, the scan's first read also fetches what the previous scan of this ``purpose`` read. No content is
    kept from one scan to the next.
    """
    return files.snapshot(purpose) if isinstance(files, RemoteFiles) else files


class BatchReader:
    """Performs a batch of reads on the joined host."""

    def __init__(self, files: HostFiles) -> None:
        self._files = files

    def read(
        self,
        texts: Sequence[tuple[str]],
        heads: Sequence[tuple[str, int]],
        folders: Sequence[tuple[str]],
        links: Sequence[tuple[str]],
    ) -> tuple[list[str | None], list[bytes | None], list[Sequence[str]], list[str | None]]:
        """Take the arguments of ``read_text``, ``read_bytes``, ``list_dir`` and ``read_link``, and return their results."""
        files = self._files
        return (
            [files.read_text(*each) for each in texts],
            [files.read_bytes(*each) for each in heads],
            [files.list_dir(*each) for each in folders],
            [files.read_link(*each) for each in links],
        )
