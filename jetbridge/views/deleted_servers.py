"""Deleted servers whose disks are still kept."""

from typing_extensions import TypedDict


class DeletionPreview(TypedDict):
    """For how many seconds a delete could be taken back. If that is 0, ``reason`` says why."""

    kept_seconds: int
    reason: str | None


class DeletedServerView(TypedDict):
    """Its host erases the disk at ``kept_until``, or earlier if it needs the space."""

    id: str
    name: str
    flavor: str
    user_id: str
    user: str
    project_id: str
    project: str
    is_own: bool
    may_undelete: bool
    deleted_at: str
    kept_until: str


class DeletedServerList(TypedDict):
    servers: list[DeletedServerView]


class Undeletion(TypedDict):
    """``warnings`` name what the server has not got back."""

    id: str
    name: str
    warnings: list[str]
