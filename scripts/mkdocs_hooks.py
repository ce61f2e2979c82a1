"""MkDocs hooks: https://www.mkdocs.org/user-guide/configuration/#hooks"""

from __future__ import annotations

import logging
import re

from mkdocs.structure.pages import Page

logger = logging.getLogger("mkdocs.hooks")


def on_page_markdown(markdown: str, **_: object) -> str:
    """Drop the word that tells the tests where to run a transcript. With it, Python-Markdown sees no code block."""
    return re.sub(r"^```console \S+$", "```console", markdown, flags=re.MULTILINE)


def on_page_content(html: str, page: Page, **_: object) -> None:
    """Fail a strict build on a fence that was not recognised. It turns the page's later text into code."""
    if "```" in html:
        logger.warning("%s has a code fence that was not rendered. Check its first line.", page.file.src_uri)
