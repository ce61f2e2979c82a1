"""Renders the manual that ships with the package, so that it matches the service's version and needs no internet."""

from __future__ import annotations

import html
import re
from functools import cache
from pathlib import Path

FOLDER = Path(__file__).with_name("docs")
_TRANSCRIPT_FENCE = re.compile(r"^```console \S+$", re.MULTILINE)
"""Its last word tells the tests where to run the transcript. With it, Python-Markdown sees no code block."""
_PAGE = """<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title} · Jetbridge</title>
<link rel="icon" href="/ui/icon.svg">
<link rel="stylesheet" href="/ui/styles/base.css">
<link rel="stylesheet" href="/ui/styles/manual.css">
<header>
<a class="brand" href="/ui/"><img src="/ui/icon.svg" alt="">Jetbridge</a>
<nav aria-label="Main"><a href="/ui/">Web console</a><a href="/ui/manual/index.md">Manual</a></nav>
</header>
<main class="manual">{body}</main>
</html>
"""


@cache
def _page_names() -> frozenset[str]:
    return frozenset(path.relative_to(FOLDER).as_posix() for path in FOLDER.rglob("*.md"))


def is_page(name: str) -> bool:
    return name in _page_names()


@cache
def page(name: str) -> str:
    """Return a page as HTML. Its URL keeps the file's name, so the links between pages need no change."""
    import markdown

    text = _TRANSCRIPT_FENCE.sub("```console", (FOLDER / name).read_text(encoding="utf-8"))
    body = markdown.markdown(
        text, extensions=["fenced_code", "tables", "toc"], extension_configs={"tables": {"use_align_attribute": True}}
    )
    return _PAGE.format(title=html.escape(text.partition("\n")[0].lstrip("# ")), body=body)
