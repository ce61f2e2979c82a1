"""/jetbridge/v1/client: the small client. An invited member needs it before having a password."""

from __future__ import annotations

from fastapi import APIRouter, Response
from fastapi.responses import StreamingResponse

from jetbridge.api.console import client_wheel
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.results import returns_file

_MEDIA_TYPE = "application/octet-stream"
_CHUNK = 1 << 16

router = APIRouter(prefix=f"{PREFIX}/client")


@router.get("/wheel", **returns_file(_MEDIA_TYPE))
def small_wheel() -> Response:
    """Download the service's version of the package, with only a client's dependencies. No login is needed."""
    return _download(client_wheel.file_name(small=True), client_wheel.content(small=True))


@router.get("/installer", **returns_file(_MEDIA_TYPE))
def installer() -> Response:
    """Download a Python program that holds the client's wheel, and installs it for one user. No login is needed."""
    return _download("install-jetbridge.py", client_wheel.installer())


def _download(name: str, content: bytes) -> Response:
    """Send the file in chunks. Otherwise each slow connection would buffer a copy of all of it."""
    chunks = (content[start : start + _CHUNK] for start in range(0, len(content), _CHUNK))
    headers = {"Content-Disposition": f'attachment; filename="{name}"', "Content-Length": str(len(content))}
    return StreamingResponse(chunks, media_type=_MEDIA_TYPE, headers=headers)
