"""Maps dataclasses to XML and back. Each field declares the place of its value.

A place is a path of element names from the enclosing element, ending in an element or an ``@attribute``. A step may
carry constants: ``memory[@unit='KiB']`` is written with that attribute and read only where it has that value.
Fields that share leading steps share those elements. Elements appear in the order of the fields.
"""

from __future__ import annotations

import dataclasses
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any, TypeVar

from lxml import etree

from jetbridge.errors import GuestXmlInvalid
from jetbridge.numa.cpulist import format_cpu_list
from jetbridge.virt.xml import parse_xml

NAMESPACES: Mapping[str, str] = {
    "jetbridge": "urn:jetbridge:guest:1",
    "qemu": "http://libvirt.org/schemas/domain/qemu/1.0",
}
"""XML namespaces by prefix."""


@dataclass(frozen=True)
class Codec:
    """Converts a value to text and back. ``parse`` raises ``ValueError`` for invalid text."""

    write: Callable[[Any], str]
    parse: Callable[[str], Any]


def _boolean_codec(yes: str, no: str) -> Codec:
    def parse(text: str) -> bool:
        if text not in (yes, no):
            raise ValueError(f"{text!r} is neither {yes} nor {no}")
        return text == yes

    return Codec(lambda value: yes if value else no, parse)


def hexadecimal(digits: int) -> Codec:
    """Return a codec that writes 0x and at least ``digits`` digits, and reads with or without the prefix."""
    return Codec(lambda value: f"0x{value:0{digits}x}", lambda text: int(text, 16))


def parse_cpu_set(text: str) -> frozenset[int]:
    """Parse ``0-7,^3,12``. As in libvirt, an exclusion applies only to the terms before it."""
    cpus: set[int] = set()
    for term in text.split(","):
        excluded = term.strip().startswith("^")
        first, dash, last = term.strip().lstrip("^").partition("-")
        numbers = range(int(first), int(last if dash else first) + 1)
        cpus = cpus.difference(numbers) if excluded else cpus.union(numbers)
    return frozenset(cpus)


TEXT = Codec(str, str)
INTEGER = Codec(str, int)
YES_NO = _boolean_codec("yes", "no")
ON_OFF = _boolean_codec("on", "off")
CPU_SET = Codec(format_cpu_list, parse_cpu_set)


@dataclass(frozen=True)
class _Step:
    tag: str
    constants: dict[str, str]
    prefixes: Mapping[str, str]  # the namespace prefixes that its element declares


@dataclass(frozen=True)
class _Place:
    path: str
    steps: tuple[_Step, ...]
    attribute: str | None = None
    codec: Codec = TEXT
    element: type | None = None  # the dataclass of a nested element
    many: bool = False
    presence: bool = False  # the field is a bool that says whether the element exists


_STEP = re.compile(r"((?:\w+:)?[\w-]+)((?:\[@[\w-]+='[^']*'\])*)")
_CONSTANT = re.compile(r"\[@([\w-]+)='([^']*)'\]")
_PLACE = "place"
REQUIRED: Any = dataclasses.MISSING
"""The default of a field that the XML must contain."""


def _steps(path: str) -> tuple[tuple[_Step, ...], str | None]:
    *parents, last = path.split("/")
    names, attribute = (parents, last[1:]) if last.startswith("@") else ([*parents, last], None)
    steps = []
    for name in names:
        match = _STEP.fullmatch(name)
        if match is None:
            raise ValueError(f"malformed step {name!r} in {path!r}")
        prefix, _, local = match[1].rpartition(":")
        tag = f"{{{NAMESPACES[prefix]}}}{local}" if prefix else local
        prefixes = {prefix: NAMESPACES[prefix]} if prefix else {}
        steps.append(_Step(tag, dict(_CONSTANT.findall(match[2])), prefixes))
    return tuple(steps), attribute


@cache
def _declared(declaration: type) -> tuple[tuple[str, _Place, Any], ...]:
    """Return the name, place and default of each field."""
    return tuple((field.name, field.metadata[_PLACE], field.default) for field in dataclasses.fields(declaration))


def _declare(place: _Place, default: Any) -> Any:
    return dataclasses.field(default=default, metadata={_PLACE: place})


def value(path: str, codec: Codec = TEXT, *, default: Any = REQUIRED) -> Any:
    """Declare the text of an element or attribute. None is not written, and a missing value reads as the default."""
    steps, attribute = _steps(path)
    return _declare(_Place(path, steps, attribute, codec), default)


def present(path: str, *, default: bool = False) -> Any:
    """Declare a bool that is true if the empty element exists."""
    return _declare(_Place(path, _steps(path)[0], presence=True), default)


def child(path: str, element: type, *, default: Any = None) -> Any:
    """Declare one optional nested element."""
    return _declare(_Place(path, _steps(path)[0], element=element), default)


def children(path: str, element: type) -> Any:
    """Declare a tuple of nested elements, in order."""
    return _declare(_Place(path, _steps(path)[0], element=element, many=True), ())


# --- building ---------------------------------------------------------------------------------


def build(step: str, declared: Any) -> etree._Element:
    """Build the element for a dataclass instance. ``step`` is the element's name, with any constant attributes."""
    ((root_step,), _) = _steps(step)
    root = etree.Element(root_step.tag, attrib=dict(root_step.constants))
    _fill(root, declared)
    return root


def to_text(element: etree._Element) -> str:
    """Return indented XML without a declaration, as libvirt prints it."""
    etree.indent(element, space="  ")
    return etree.tostring(element, encoding="unicode") + "\n"


def _fill(root: etree._Element, declared: Any) -> None:
    declaration: type = type(declared)
    for name, place, _ in _declared(declaration):
        content = getattr(declared, name)
        if content is None or (place.presence and not content):
            continue
        if place.many:
            for item in content:
                _fill(_append(_find_or_create(root, place.steps[:-1]), place.steps[-1]), item)
            continue
        target = _find_or_create(root, place.steps)
        if place.element is not None:
            _fill(target, content)
        elif place.attribute is not None:
            target.set(place.attribute, place.codec.write(content))
        elif not place.presence:
            target.text = place.codec.write(content)


def _find_or_create(root: etree._Element, steps: tuple[_Step, ...]) -> etree._Element:
    for step in steps:
        found = next(_matching(root, step), None)
        root = _append(root, step) if found is None else found
    return root


def _append(parent: etree._Element, step: _Step) -> etree._Element:
    return etree.SubElement(parent, step.tag, attrib=step.constants, nsmap=step.prefixes)


def _matching(parent: etree._Element, step: _Step) -> Any:
    for element in parent.iterchildren(step.tag):
        if all(element.get(name) == wanted for name, wanted in step.constants.items()):
            yield element


# --- parsing ----------------------------------------------------------------------------------

T = TypeVar("T")


def read(text: str) -> etree._Element:
    """Parse a document and return its root. Raises ``GuestXmlInvalid``."""
    try:
        return parse_xml(text, keep_comments=True)  # other programs' metadata is written back
    except ValueError as error:
        raise GuestXmlInvalid(path="the document", reason=str(error)) from None


def parse(declaration: type[T], root: etree._Element) -> T:
    """Build the dataclass from ``root``, ignoring undeclared content. Raises ``GuestXmlInvalid``."""
    found: dict[str, Any] = {}
    declared: type = declaration
    for name, place, default in _declared(declared):
        content = _content(root, place)
        if content is not None:
            found[name] = content
        elif default is REQUIRED:
            raise GuestXmlInvalid(path=f"{root.tag}/{place.path}", reason="is missing")
    return declaration(**found)


def _content(root: etree._Element, place: _Place) -> Any:
    parents = [root]
    for step in place.steps:
        parents = [element for parent in parents for element in _matching(parent, step)]
    if place.many:
        assert place.element is not None
        return tuple(parse(place.element, element) for element in parents)
    if place.presence:
        return bool(parents)
    if not parents:
        return None
    if place.element is not None:
        return parse(place.element, parents[0])
    text = parents[0].text or "" if place.attribute is None else parents[0].get(place.attribute)
    if text is None:
        return None
    try:
        return place.codec.parse(text)
    except ValueError as error:
        raise GuestXmlInvalid(path=f"{root.tag}/{place.path}", reason=f"holds {text!r}: {error}") from None
