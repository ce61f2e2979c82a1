"""Renders the manual that ships with the package, so that it matches the service's version and needs no internet."""

from __future__ import annotations

import html
import re
from functools import cache
from pathlib import Path

from jetbridge.api.console.manual_search import MAX_QUERY, MAX_RESULTS, Index, Section, excerpt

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
<form role="search" action="/ui/manual/search">
<input type="search" name="q" value="{query}" maxlength="{max_query}" aria-label="Search the manual" placeholder="Search the manual">
<button>Search</button>
</form>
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

    text = _TRANSCRIPT_FENCE.sub("```console", _source(name))
    body = markdown.markdown(
        text, extensions=["fenced_code", "tables", "toc"], extension_configs={"tables": {"use_align_attribute": True}}
    )
    return _framed(text.partition("\n")[0].lstrip("# "), body)


def results_page(query: str) -> str:
    """Return the sections that match as HTML. The service searches, so the page needs no script."""
    if len(query) > MAX_QUERY:
        return _framed("Search", f"<h1>Search</h1><p>Shorten your search to {MAX_QUERY} characters.</p>")
    sections = index().search(query)
    shown = (sections or index().nearest(query))[:MAX_RESULTS]
    items = "".join(_result(section, query) for section in shown)
    summary = _summary(len(sections), query.strip(), has_results=bool(shown))
    return _framed("Search", f'<h1>Search</h1><p>{summary}</p><ol class="results">{items}</ol>', query)


@cache
def index() -> Index:
    return Index({name: _source(name) for name in _page_names()})


def _source(name: str) -> str:
    return (FOLDER / name).read_text(encoding="utf-8")


def _framed(title: str, body: str, query: str = "") -> str:
    return _PAGE.format(title=html.escape(title), body=body, query=html.escape(query), max_query=MAX_QUERY)


def _summary(count: int, query: str, *, has_results: bool) -> str:
    if not query:
        return "Type a few words, a command or an option into the search field."
    words = f"<strong>{html.escape(query)}</strong>"
    if not has_results:
        return f'No section has {words}. Try other words, or see <a href="index.md#all-topics">all topics</a>.'
    if not count:
        return f"No section has all of {words}. These have some of the words."
    if count > MAX_RESULTS:
        return f"The best {MAX_RESULTS} of {count} sections with {words}."
    return f"{count} {'section' if count == 1 else 'sections'} with {words}."


def _result(section: Section, query: str) -> str:
    name = f"{section.title}: {section.heading}" if section.heading else section.title
    pieces = ((html.escape(piece), is_hit) for piece, is_hit in excerpt(section.text, query))
    passage = "".join(f"<mark>{piece}</mark>" if is_hit else piece for piece, is_hit in pieces)
    return f'<li><a href="{html.escape(section.address)}">{html.escape(name)}</a><p>{passage}</p></li>'
