"""The file that ``jetbridge export`` writes: a tar archive with a manifest, the files that it lists, and their checksums.

Both directions stream. The reader validates all input, and accepts only the layout that the writer produces.
"""

from __future__ import annotations

import re
import struct
import tarfile
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime
from itertools import chain
from typing import Annotated, BinaryIO, Literal

import xxhash
from pydantic import BaseModel, ConfigDict, Field, ValidationError

from jetbridge import limits
from jetbridge.errors import Invalid

FORMAT = 1
MANIFEST, CHECKSUMS = "manifest.json", "XXH128SUMS"
CHUNK = 1 << 20

Role = Literal["base", "root", "ephemeral", "volume", "nvram", "tpm"]
"""``base`` is the image under ``root``, which then holds only the guest's changes."""
FIRMWARE_FILES: Mapping[Role, str] = {"nvram": "nvram.fd", "tpm": "tpm.saved"}
"""By role. A guest folder uses the same names."""
FIRMWARE_FLAVOR_KEYS = {
    "hw:tpm_version": "hw_tpm_version",
    "hw:tpm_model": "hw_tpm_model",
    "os:secure_boot": "os_secure_boot",
}
"""The flavor keys on which the firmware state depends. They travel as image properties, so that any flavor works."""

_FIRMWARE_LIMITS = {"nvram": limits.EXPORT_NVRAM, "tpm": limits.EXPORT_TPM}
_BLOCK = tarfile.BLOCKSIZE
_END = bytes(2 * _BLOCK)
_BACKING = struct.Struct(">8xQI")  # in a qcow2 header: the offset and length of the backing file's name
_UNPACKERS = {b"\x1f\x8b": "zcat", b"\x28\xb5\x2f\xfd": "zstdcat", b"\xfd7zXZ": "xzcat"}  # by magic number
_Count = Annotated[int, Field(ge=0, lt=1 << 62)]


class BadExport(Invalid):
    """The file is damaged, truncated or not an export."""


class _StrictModel(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")


class ExportedVolume(_StrictModel):
    name: str | None
    size_gb: _Count
    boot: bool = False
    delete_on_termination: bool = False
    disk_bus: Literal["scsi", "sata"] | None = None  # of a data volume, unless it is the default for this guest


class Member(_StrictModel):
    """One file of the archive. ``size`` is the file's, and ``virtual_size`` that of the disk in it."""

    name: Annotated[str, Field(pattern=r"^[a-z0-9][a-z0-9.-]{0,63}$")]
    role: Role
    disk_format: Literal["raw", "qcow2"] = "raw"
    size: _Count = 0
    virtual_size: _Count = 0
    volume: ExportedVolume | None = None


class ExportedFlavor(_StrictModel):
    name: str
    vcpus: _Count
    memory_mb: _Count
    root_gb: _Count
    ephemeral_gb: _Count = 0
    extra_specs: dict[str, str] = {}


class Manifest(_StrictModel):
    """``properties`` are the image properties that the guest needs. ``left_out`` names what the archive lacks."""

    format: int = FORMAT
    created_at: str
    name: str
    description: str | None = None
    hostname: str | None = None
    metadata: dict[str, str] = {}
    tags: tuple[str, ...] = ()
    networks: tuple[str, ...] = ()
    security_groups: tuple[str, ...] | None = None  # their names; None: only the default group, or not filtered
    flavor: ExportedFlavor
    properties: dict[str, str] = {}
    left_out: tuple[str, ...] = ()
    files: Annotated[tuple[Member, ...], Field(max_length=limits.EXPORT_FILES.maximum)] = ()

    def file(self, role: Role) -> Member | None:
        return next((each for each in self.files if each.role == role), None)

    @property
    def is_volume(self) -> bool:
        """Whether the archive holds one volume instead of a server. The nightly backup writes such archives."""
        return not self.flavor.name and [each.role for each in self.files] == ["volume"]

    @property
    def boot_volume(self) -> Member | None:
        return next((each for each in self.files if each.volume and each.volume.boot), None)


class _Versioned(BaseModel):
    format: int


def volume_manifest(name: str | None, now: datetime, properties: dict[str, str]) -> Manifest:
    """Return the manifest of a volume's archive, without its file."""
    no_flavor = ExportedFlavor(name="", vcpus=0, memory_mb=0, root_gb=0)
    return Manifest(created_at=f"{now:%Y-%m-%dT%H:%M:%SZ}", name=name or "", flavor=no_flavor, properties=properties)


def volume_stem(key: str | int) -> str:
    """Name a volume's file after its number, or in a backup after its ID."""
    return f"volume-{key}"


def volume_id_of(member: Member) -> str | None:
    named = re.fullmatch(rf"{volume_stem('([0-9a-f-]{36})')}\.\w+", member.name)
    return named[1] if named and member.volume else None


def size_of(manifest: Manifest) -> int:
    """Return the archive's length in bytes."""
    sums = _checksums((name, xxhash.xxh3_128()) for name in (MANIFEST, *(each.name for each in manifest.files)))
    sizes = (len(_encoded(manifest)), *(each.size for each in manifest.files), len(sums))
    # Each file has a header block, and is padded to whole blocks.
    return sum(_BLOCK + size + -size % _BLOCK for size in sizes) + len(_END)


def write(manifest: Manifest, files: Mapping[str, BinaryIO]) -> Iterator[bytes]:
    """Yield the archive. ``files`` has an open file for each member, by name. Raises ``OSError`` if one changes size."""
    return write_chunks(manifest, {name: chunks_of(file) for name, file in files.items()})


def write_chunks(manifest: Manifest, files: Mapping[str, Iterable[bytes]]) -> Iterator[bytes]:
    """Like ``write``, from each member's data."""
    digests: list[tuple[str, xxhash.xxh3_128]] = []

    def member(name: str, size: int, data: Iterable[bytes]) -> Iterator[bytes]:
        digest, written = xxhash.xxh3_128(), 0
        yield _header(name, size)
        for chunk in data:
            digest.update(chunk)
            written += len(chunk)
            yield chunk
        if written != size:
            raise OSError(f"{name} changed during the export")
        digests.append((name, digest))
        yield bytes(-size % _BLOCK)

    text, base = _encoded(manifest), manifest.file("base")
    yield from member(MANIFEST, len(text), [text])
    for each in manifest.files:
        data = files[each.name]
        yield from member(each.name, each.size, with_backing(data, base.name) if base and each.role == "root" else data)
    sums = _checksums(digests)
    yield from member(CHECKSUMS, len(sums), [sums])
    yield _END


def head(manifest: Manifest) -> bytes:
    """Return the start of an archive, which is enough to check whether it can be imported."""
    text = _encoded(manifest)
    return _header(MANIFEST, len(text)) + text + bytes(-len(text) % _BLOCK)


def chunks_of(file: BinaryIO) -> Iterator[bytes]:
    while chunk := file.read(CHUNK):
        yield chunk


def with_backing(qcow2: Iterable[bytes], name: str) -> Iterator[bytes]:
    """Rename a qcow2 overlay's backing file, or with an empty name remove it.

    An export names the base beside it, so that QEMU can open the unpacked disk. An import removes the name, so that QEMU opens no other file.
    """
    chunks, head = iter(qcow2), bytearray()
    while len(head) < CHUNK and (chunk := next(chunks, None)) is not None:
        head += chunk
    if len(head) >= _BACKING.size:
        offset, length = _BACKING.unpack_from(head)
        if offset + length <= len(head) and len(name) <= length:
            head[offset : offset + length] = name.encode().ljust(length, b"\0")
            head[8 : _BACKING.size] = _BACKING.pack(offset if name else 0, len(name))[8:]
    yield bytes(head)
    yield from chunks


class Reader:
    """Reads an export as a stream. The constructor reads the manifest. Every method can raise ``BadExport``."""

    def __init__(self, chunks: Iterable[bytes]) -> None:
        self._chunks = iter(chunks)
        self._rest = start = next(filter(None, self._chunks), b"")
        self._digests: list[tuple[str, xxhash.xxh3_128]] = []
        try:
            size = self._header(MANIFEST)
        except BadExport:
            raise _not_an_export(start) from None
        if size > limits.EXPORT_MANIFEST.maximum:
            raise _damaged(f"its manifest is larger than {limits.EXPORT_MANIFEST.maximum} bytes")
        self.manifest = _parsed(b"".join(self._data(MANIFEST, size)))

    def members(self) -> Iterator[tuple[Member, Iterator[bytes]]]:
        """Yield each file with its data. The data is verified only when the iteration ends."""
        for member in self.manifest.files:
            if self._header(member.name) != member.size:
                raise _damaged(f"the size of {member.name} differs from the manifest")
            data = self._data(member.name, member.size)
            yield member, data
            for _ in data:
                pass
        expected = _checksums(self._digests)
        if self._header(CHECKSUMS) != len(expected):
            raise _damaged("its checksums are incomplete")
        stored = b"".join(self._data(CHECKSUMS, len(expected))).split(b"\n")
        for line, (name, _) in zip(expected.split(b"\n"), self._digests, strict=False):
            if line not in stored:
                raise _damaged(f"the checksum of {name} does not match")
        if b"".join(self._read_bytes(len(_END), "its last blocks")) != _END or any(chain([self._rest], self._chunks)):
            raise _damaged("it has other data at its end")

    def verify(self) -> None:
        for _ in self.members():
            pass

    def _header(self, name: str) -> int:
        try:
            header = tarfile.TarInfo.frombuf(b"".join(self._read_bytes(_BLOCK, name)), "ascii", "replace")
        except tarfile.HeaderError:
            raise _damaged(f"the header of {name} is unreadable") from None
        if header.name != name or header.type != tarfile.REGTYPE or header.size < 0:
            raise _damaged(f"{name} is not at its place")
        return header.size

    def _data(self, name: str, size: int) -> Iterator[bytes]:
        digest = xxhash.xxh3_128()
        self._digests.append((name, digest))
        for chunk in self._read_bytes(size, name):
            digest.update(chunk)
            yield chunk
        if any(b"".join(self._read_bytes(-size % _BLOCK, name))):
            raise _damaged(f"{name} is followed by other data")

    def _read_bytes(self, size: int, part: str) -> Iterator[bytes]:
        while size:
            chunk = self._rest or next(self._chunks, None)
            if chunk is None:
                raise BadExport(f"The export is truncated: it ends in {part}. Copy the file again, or export again.")
            chunk, self._rest = chunk[:size], chunk[size:]
            size -= len(chunk)
            yield chunk


def _parsed(text: bytes) -> Manifest:
    try:
        if (version := _Versioned.model_validate_json(text).format) != FORMAT:
            raise BadExport(f"The export has format {version}, and this release reads {FORMAT}. Upgrade Jetbridge.")
        manifest = Manifest.model_validate_json(text)
    except ValidationError as error:
        first_error = error.errors()[0]
        raise _damaged(
            f"its manifest is invalid at {'.'.join(map(str, first_error['loc']))!a}: {first_error['msg']}"
        ) from None
    files, root = manifest.files, manifest.file("root")
    roles = Counter(each.role for each in files if each.role != "volume")
    rules = {
        "each name once": len({each.name for each in files}) == len(files),
        "one file of each role": all(count == 1 for count in roles.values()),
        "one boot disk": manifest.is_volume
        or roles["root"] + sum(bool(each.volume and each.volume.boot) for each in files) == 1,
        "a qcow2 root disk over its base": not roles["base"] or (root is not None and root.disk_format == "qcow2"),
        "the size of each volume": all((each.role == "volume") == (each.volume is not None) for each in files),
    }
    for role, limit in _FIRMWARE_LIMITS.items():
        rules[f"at most {limit.maximum} {limit.subject}"] = all(
            each.size <= limit.maximum for each in files if each.role == role
        )
    for rule, holds in rules.items():
        if not holds:
            raise _damaged(f"its manifest must list {rule}")
    return manifest


def _header(name: str, size: int) -> bytes:
    header = tarfile.TarInfo(name)
    header.size, header.mode = size, 0o600
    return header.tobuf(tarfile.GNU_FORMAT)


def _encoded(manifest: Manifest) -> bytes:
    return manifest.model_dump_json(indent=1).encode() + b"\n"


def _checksums(digests: Iterable[tuple[str, xxhash.xxh3_128]]) -> bytes:
    """Return the text that ``xxhsum --check`` reads."""
    return "".join(f"{digest.hexdigest()}  {name}\n" for name, digest in digests).encode()


def _not_an_export(start: bytes) -> BadExport:
    fix = "Give a file that `jetbridge export` wrote."
    if not start:
        fix = "It is empty."
    elif start.startswith(b"QFI\xfb"):
        fix = "It is a disk image: add it with `jetbridge image add`."
    for magic, program in _UNPACKERS.items():
        if start.startswith(magic):
            fix = f"It is compressed: run `{program} FILE | jetbridge import -`."
    return BadExport(f"The file is not a server export. {fix}")


def _damaged(reason: str) -> BadExport:
    return BadExport(f"The export is damaged: {reason}. Use another copy, or export the server again.")
