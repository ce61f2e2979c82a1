"""The options of the sections [share_NAME]."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import PurePosixPath

from oslo_config import types

from jetbridge.config.setting import choice, flag, listed, text

NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]{0,35}")
"""The name is also the virtiofs tag, which has at most 36 bytes."""

_NOT_A_PROJECT = re.compile(r"""[;:="*\n]|#(?!$)|(^|\s)(#|//)|^['!-]|'$""")
"""Signs of a comment, a quotation, a pattern, an exclusion or another separator. A name such as c# is allowed."""


@dataclass(frozen=True)
class ShareOptions:
    path: str | None = text(
        "[share_NAME]path",
        None,
        "The host folder that guests get as the share NAME. Required.",
        "an absolute path without .., commas or backslashes, such as /data/imagenet",
        type=types.String(regex=r"^(?!.*/\.\.(/|\Z))/[^/,\\\x00-\x1f][^,\\\x00-\x1f]*\Z", max_length=1024),
    )
    projects: tuple[str, ...] = listed(
        "[share_NAME]projects",
        (),
        "The projects whose servers may use the share, or * for all. With Keystone, give ids. Required.",
        "project names or ids separated by commas, or *",
    )
    writable: bool = flag("[share_NAME]writable", False, "Let guests change the folder's content.")
    same_on_all_hosts: bool = flag(
        "[share_NAME]same_on_all_hosts",
        False,
        "The folder has the same content on every host that offers the share, as on NFS. If all of them say so, a"
        " writable share does not tie its servers to their hosts.",
    )
    description: str | None = text(
        "[share_NAME]description",
        None,
        "Shown to members in `jetbridge shares`.",
        "at most 255 characters",
        type=types.String(max_length=255),
    )
    cache: str = choice(
        "[share_NAME]cache",
        "auto",
        "With always, a guest keeps the files that it has read in its memory, and misses changes that others make.",
        ("auto", "always"),
    )


def share_errors(shares: Mapping[str, ShareOptions]) -> Iterator[tuple[str, str, str]]:
    """Yield the share's name, the cause and the fix of each error in the sections."""
    for name, share in shares.items():
        if not NAME.fullmatch(name):
            fix = "use at most 36 letters, digits, dots, hyphens and underscores, and start with a letter or digit"
            yield name, f"[share_{name}] has an invalid share name", fix
        if share.path is None:
            yield name, f"[share_{name}] has no path", "write path = FOLDER"
            continue
        for other, outer in shares.items():
            if outer.writable and outer.path and PurePosixPath(outer.path) in PurePosixPath(share.path).parents:
                cause = f"[share_{name}]path = {share.path} is inside the writable share {other}"
                yield name, f"{cause}, whose guests could replace it with a link", "move the folder out of that share"


def withdrawn_shares(shares: Mapping[str, ShareOptions]) -> Iterator[tuple[str, str, str]]:
    """Yield the name, the cause and the fix of each share that nobody gets, because its list of projects is unclear."""
    for name, share in shares.items():
        wrong = [each for each in share.projects if each != "*" and _is_not_a_project(each)]
        if not any(share.projects):
            fix = "list the projects that may use it, or write projects = *"
            yield name, f"[share_{name}] has no projects, so the share is withdrawn", fix
        elif wrong:
            shown = wrong[0].replace("\n", " ")[:80]
            cause = f"[share_{name}]projects lists {shown!r}, which is not a project, so the share is withdrawn"
            yield name, cause, "write only names or ids separated by commas, and a comment on a line of its own"


def _is_not_a_project(text: str) -> bool:
    return (
        bool(_NOT_A_PROJECT.search(text)) or text.count("(") != text.count(")") or text[:1] == "[" or text[-1:] == "]"
    )
