"""Parses untrusted XML without entities, network access or external documents."""

from __future__ import annotations

import re
from contextlib import suppress

from lxml import etree

Element = etree._Element

_HARMLESS = ("ERR_INVALID_ENCODING", "ERR_INVALID_CHAR", "ERR_RESERVED_XML_NAME")
"""virsh prints firmware strings whatever their bytes. The last error is a blank line before the declaration."""


def xml_text(text: str) -> str:
    """Replace the characters that XML forbids. Firmware strings and file names can hold any bytes."""
    return re.sub("[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]", "\ufffd", text)


def decode_xml(data: bytes) -> str:
    """Return a saved document as text. Raises ``ValueError`` with the parser's message if it is malformed."""
    parser = etree.XMLParser(resolve_entities=False, no_network=True, load_dtd=False, recover=True)
    with suppress(etree.XMLSyntaxError):  # the log has it too
        root = etree.fromstring(data, parser)
    for error in parser.error_log.filter_from_errors():
        if error.type_name not in _HARMLESS:
            raise ValueError(f"is not well-formed XML: {error.message}, line {error.line}")
    return etree.tostring(root.getroottree(), encoding="unicode")


def parse_xml(text: str, *, keep_comments: bool = False) -> Element:
    """Parse a document and return its root. Raises ``ValueError`` with the parser's message if it is malformed.

    ``keep_comments`` also keeps processing instructions.
    """
    remove = not keep_comments
    parser = etree.XMLParser(
        resolve_entities=False, no_network=True, load_dtd=False, remove_comments=remove, remove_pis=remove
    )
    try:
        root = etree.fromstring(text.encode(), parser)
    except (etree.XMLSyntaxError, UnicodeEncodeError) as error:
        raise ValueError(f"is not well-formed XML: {error}") from error
    if root.getroottree().docinfo.internalDTD is not None:
        raise ValueError("carries a document type declaration, which is not accepted")
    return root


def child_text(element: Element, path: str) -> str | None:
    """Stripped text at ``path``; None when the element is absent or empty."""
    return (element.findtext(path) or "").strip() or None


def passthrough_elements(domain: str) -> str:
    """Return the elements of a domain's XML that give it host devices."""
    devices = parse_xml(domain).iterfind("devices/*")
    found = [each for each in devices if each.tag == "hostdev" or each.get("type") in ("hostdev", "vdpa")]
    for each in found:
        etree.indent(each)
    return "\n".join(etree.tostring(each, encoding="unicode", with_tail=False) for each in found)
