"""Finds the sections of the manual that have a query's words, and ranks them by BM25. Pure."""

from __future__ import annotations

import math
import re
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

MAX_QUERY = 200
MAX_RESULTS = 30
_EXCERPT = 240
_HEADING_WEIGHT = 4
"""A word of a heading counts as this many in the text."""
_SATURATION, _LENGTH_EFFECT = 1.2, 0.5  # BM25's k1 and b

_WORD = re.compile(r"\w+")
_ENDING = re.compile(r"(?<=\w{3})(?:ings?|ed|es|e|(?<!s)s)$")
_DOUBLED = re.compile(r"([bdglmnprt])\1$")
_FILLERS = frozenset(["a", "an", "the", "i", "my", "how", "what", "why", "do", "does", "can", "is", "to", "of", "in"])
_FENCE_OR_HEADING = re.compile(r"^```.*?^```$|^#{1,6} +([^\n]+)$", re.MULTILINE | re.DOTALL)
_LINK = re.compile(r"!?\[([^\]]*)\]\([^)]*\)")
_MARKUP = re.compile(r"^```.*$|<!--.*?-->|^[-|: ]+$|^\||`|\*\*|\\(?=\W)", re.MULTILINE)


@dataclass(frozen=True)
class Section:
    """``address`` is relative to the manual. ``heading`` is empty for the beginning of a page."""

    address: str
    title: str
    heading: str
    text: str
    terms: Counter[str]


class Index:
    """``pages`` has each page's Markdown by its file name."""

    def __init__(self, pages: Mapping[str, str]) -> None:
        self.sections = [section for name in sorted(pages) for section in _sections(name, pages[name])]
        self._mean_length = sum(section.terms.total() for section in self.sections) / max(len(self.sections), 1)
        self._sections_with = Counter(term for section in self.sections for term in section.terms)

    def search(self, query: str) -> list[Section]:
        """Return the sections that have every word, the best first."""
        wanted = terms_of(query)
        matches = [section for section in self.sections if wanted and wanted <= section.terms.keys()]
        return self._ranked(matches, wanted)

    def nearest(self, query: str) -> list[Section]:
        """Return the sections that have any of the words, the best first."""
        wanted = terms_of(query) & self._sections_with.keys()
        return self._ranked([section for section in self.sections if wanted & section.terms.keys()], wanted)

    def _ranked(self, sections: list[Section], terms: set[str]) -> list[Section]:
        return sorted(sections, key=lambda section: -sum(self._score(section, term) for term in terms))

    def _score(self, section: Section, term: str) -> float:
        rarity = math.log(1 + len(self.sections) / self._sections_with[term])
        length = 1 - _LENGTH_EFFECT + _LENGTH_EFFECT * section.terms.total() / self._mean_length
        return rarity * section.terms[term] / (section.terms[term] + _SATURATION * length)


def terms_of(query: str) -> set[str]:
    words = set(_WORD.findall(query.casefold()))
    return {_stem(word) for word in words - _FILLERS or words}


def excerpt(text: str, query: str) -> list[tuple[str, bool]]:
    """Return the passage with most of the query's words in pieces, and for each whether it is such a word."""
    wanted = terms_of(query)
    hits = [word for word in _WORD.finditer(text) if _stem(word[0]) in wanted]

    def words_from(position: int) -> int:
        return len({_stem(hit[0]) for hit in hits if position <= hit.start() < position + _EXCERPT // 2})

    best = max((hit.start() for hit in hits), key=words_from, default=0)
    start = text.rfind(" ", 0, max(best - _EXCERPT // 4, 0)) + 1
    end = f"{text} ".find(" ", min(start + _EXCERPT, len(text)))
    passage = ("… " if start else "") + text[start:end] + (" …" if end < len(text) else "")
    return [(piece, _stem(piece) in wanted) for piece in re.split(f"({_WORD.pattern})", passage)]


def _stem(word: str) -> str:
    """Return what the forms of a word share, also for "stopped" and "stop", or "copies" and "copy"."""
    stem = _DOUBLED.sub(r"\1", _ENDING.sub("", word.casefold()))
    return stem.removesuffix("y") + "i" if stem.endswith("y") else stem


def _plain(source: str) -> str:
    return " ".join(_MARKUP.sub("", _LINK.sub(r"\1", source)).split())


def _sections(name: str, source: str) -> Iterator[Section]:
    from markdown.extensions.toc import slugify, unique

    headings = [match for match in _FENCE_OR_HEADING.finditer(source) if match[1]]
    ends = [match.start() for match in headings[1:]] + [len(source)]
    anchors: set[str] = set()
    for match, end in zip(headings, ends, strict=False):
        title, heading, text = _plain(headings[0][1]), _plain(match[1]), _plain(source[match.end() : end])
        anchor = unique(slugify(heading, "-"), anchors)
        words = _WORD.findall(" ".join([title, *[heading] * _HEADING_WEIGHT, text]))
        parts = [part for word in words if "_" in word for part in word.split("_")]  # of names such as time_limit
        terms = Counter(map(_stem, words + parts))
        if match is headings[0]:
            yield Section(name, title, "", text, terms)
        else:
            yield Section(f"{name}#{anchor}", title, heading, text, terms)
