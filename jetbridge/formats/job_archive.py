"""Checks the archive of a job's folder against the limits. It is read as a stream, and no content is kept."""

from __future__ import annotations

import gzip
import io
import tarfile
import zlib
from typing import IO, cast

from jetbridge import limits
from jetbridge.errors import Invalid
from jetbridge.model.jobs.job_folder import NOTES, RECORDS, path_problem

_MAX_HEADER_BYTES = 16 << 10
_MAX_HEADER_FIELDS = 64
_MAX_STREAM_BYTES = limits.JOB_FOLDER_CONTENT.maximum + limits.JOB_FOLDER_ENTRIES.maximum * (5 << 10)
_LEAVE_OUT = "Leave out what the job does not need"


class _Stream:
    """The decompressed archive. tarfile seeks over contents, but would read a header of any size into memory."""

    def __init__(self, archive: bytes) -> None:
        self._file = gzip.GzipFile(fileobj=io.BytesIO(archive))
        self.header_bytes = 0
        self.last_read = b""

    def read(self, size: int) -> bytes:
        self.header_bytes += size
        if size < 0 or self.header_bytes > _MAX_HEADER_BYTES or self.tell() > _MAX_STREAM_BYTES:
            raise Invalid("its headers are too large. Pack it without extended attributes")
        self.last_read = self._file.read(size)
        return self.last_read

    def seek(self, position: int) -> int:
        if not self.tell() <= position <= _MAX_STREAM_BYTES:
            raise tarfile.ReadError("an entry has a wrong size")
        return self._file.seek(position)

    def tell(self) -> int:
        return self._file.tell()

    def check_end(self) -> None:
        """tarfile ends without an error at a damaged header, and gzip compares its checksum only at its own end."""
        if self.last_read != bytes(tarfile.BLOCKSIZE):
            raise tarfile.ReadError("the tar file has no end")
        self._file.seek(_MAX_STREAM_BYTES)
        if self._file.read(1):
            raise tarfile.ReadError("more data follows the tar file")


def check(archive: bytes) -> None:
    """Raise ``Invalid`` with the reason and the fix."""
    stream = _Stream(archive)
    try:
        with tarfile.open(fileobj=cast(IO[bytes], stream), mode="r:", encoding="utf-8") as tar:
            _check_members(tar, stream)
        stream.check_end()
    except (OSError, EOFError, ValueError, IndexError, zlib.error, tarfile.TarError) as error:
        raise Invalid(f"it is cut short, or no tar file compressed with gzip ({error}). Pack it again") from None


def _check_members(tar: tarfile.TarFile, stream: _Stream) -> None:
    paths: set[int] = set()
    entries, size = 0, 0
    while member := tar.next():
        tar.members.clear()  # type: ignore[attr-defined]
        stream.header_bytes = 0
        path = _checked_path(member)
        _check_header(member, path)
        if hash(path) in paths:
            raise Invalid(f"it has the path {path!r} twice. Pack each file once")
        if not member.isdir():
            paths.add(hash(path))
        entries += path != NOTES
        size += member.size
        if entries > (most := limits.JOB_FOLDER_ENTRIES.maximum):
            raise Invalid(f"it has more than {most:,} files and folders. {_LEAVE_OUT}")
        if size > (most := limits.JOB_FOLDER_CONTENT.maximum):
            raise Invalid(f"it has more than {most >> 20} MiB before compression. {_LEAVE_OUT}")


def _checked_path(member: tarfile.TarInfo) -> str:
    """Refuse what the guest would refuse only at the job's turn."""
    names = [name for name in member.name.split("/") if name not in ("", ".")]
    path = "/".join(names)
    if problem := path_problem(path):
        raise Invalid(f"{problem}. Leave it out")
    if member.name.startswith("/") or ".." in names or names[:1] == [RECORDS] or not (names or member.isdir()):
        raise Invalid(f"it must not have the path {member.name!r}. Pack the folder's contents, without {RECORDS}")
    return path


def _check_header(member: tarfile.TarInfo, path: str) -> None:
    if not (member.isfile() or member.isdir() or member.issym()):
        raise Invalid(f"{path!r} is no file, folder or symbolic link. Leave it out, or use tar's --hard-dereference")
    if member.size < 0 or len(member.pax_headers) > _MAX_HEADER_FIELDS:
        raise tarfile.ReadError(f"the header of {path!r} is invalid")
