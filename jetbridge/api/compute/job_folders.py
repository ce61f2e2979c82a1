"""The folder that a job brings along in its request. It is the only part of a JSON body that may exceed the usual size."""

from __future__ import annotations

import base64
from dataclasses import replace
from pathlib import Path
from typing import Annotated

from fastapi import Depends, Request
from pydantic import AfterValidator, Field, StrictBool, StringConstraints
from starlette.exceptions import HTTPException

from jetbridge import limits
from jetbridge.api.fields import Body
from jetbridge.api.services import ApiServices
from jetbridge.errors import Invalid, TooLarge
from jetbridge.files.space import measure
from jetbridge.formats import job_archive
from jetbridge.model.jobs.job_folder import MAX_NAME_BYTES, JobFolder, is_folder_name
from jetbridge.model.space import MIB

_STORED_COPIES = 3
"""In the database's log, in the database, and on the config drive."""
_MIN_RESERVE = 64 * MIB
"""Whatever the setting, a folder leaves the space that a full disk has freed for deletes and stops."""


def _name(name: str) -> str:
    if not is_folder_name(name):
        raise ValueError(f"Give the name of one folder, in at most {MAX_NAME_BYTES} bytes of printable text")
    return name


def _archive(text: str) -> str:
    try:
        archive = base64.b64decode(text, validate=True)
    except ValueError:
        raise ValueError("Give a tar file that is compressed with gzip, as one line of Base64") from None
    limits.JOB_FOLDER.check(archive)
    return text


class NewFolder(Body):
    name: Annotated[str, AfterValidator(_name)]
    archive: Annotated[str, AfterValidator(_archive), Field(repr=False)]
    commit: Annotated[str, StringConstraints(pattern=r"^[0-9a-f]{40}([0-9a-f]{24})?$")] | None = None
    has_changes: StrictBool = False

    def content(self) -> JobFolder:
        return JobFolder(self.name, self.archive, self.commit, self.has_changes)


async def _body_bytes(request: Request, with_folder: bool = False) -> int:
    """``with_folder`` is declared here for OpenAPI. The middleware has read it, and allowed the larger body."""
    return len(await request.body())


BodyBytes = Annotated[int, Depends(_body_bytes)]


def require_usual_size(body_bytes: int, folder: NewFolder | None) -> None:
    if body_bytes - (len(folder.archive) if folder else 0) > (most := limits.BODY_BYTES.maximum):
        raise HTTPException(413, f"Apart from a job's folder, the request body is larger than {most} bytes: send less.")


def admit_folder(services: ApiServices, folder: NewFolder | None) -> None:
    """Check a folder's contents, and the space for it. That takes too long for the event loop, which checks fields."""
    if folder is None:
        return
    try:
        job_archive.check(base64.b64decode(folder.archive))
    except Invalid as error:
        raise Invalid(f"Invalid folder.archive: {error}.") from None
    _require_space(services, _STORED_COPIES * len(folder.archive))


def _require_space(services: ApiServices, needed: int) -> None:
    url = services.database.url
    if url.get_backend_name() != "sqlite" or not url.database:
        return
    space = measure(Path(url.database).parent, services.settings.min_free_disk_mb)
    if refusal := replace(space, reserve=max(space.reserve, _MIN_RESERVE)).refusal(needed):
        raise TooLarge(f"The job's folder does not fit on the service's disk: {refusal}.")
