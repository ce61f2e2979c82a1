"""Parses untrusted XML without entities, network access or external documents."""

from __future__ import annotations

import re

from lxml import etree

from jetbridge.files.textfile import decode

Element = etree._Element


def xml_text(text: str) -> str:
    """Replace the characters that XML forbids. Firmware strings and file names can hold any bytes."""
    return re.sub("[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]", "\ufffd", text)


def decode_xml(data: bytes) -> str:
    """Decode a saved document."""
    text = xml_text(decode(data, "replace"))
    # The declaration names the encoding of the bytes, which no longer applies.
    return re.sub(r"\A(\s*)<\?xml\s[^>]*>", r"\1", text)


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
