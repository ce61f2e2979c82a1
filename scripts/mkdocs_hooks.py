"""MkDocs hooks: https://www.mkdocs.org/user-guide/configuration/#hooks"""

from __future__ import annotations

import re


def on_page_markdown(markdown: str, **_: object) -> str:
    """Drop the word that tells the tests where to run a transcript. With it, Python-Markdown sees no code block."""
    return re.sub(r"^```console \w+$", "```console", markdown, flags=re.MULTILINE)
