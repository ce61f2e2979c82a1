"""The manual's map for Nova's readers names only what Nova's released package defines."""

import re

from tests.peer.process import ROOT


def test_each_of_novas_names_in_the_map_is_defined_in_nova() -> None:
    (package,) = ROOT.glob(".peer/lib/*/site-packages/nova")
    defined = set()
    for path in package.rglob("*.py"):
        if "tests" not in path.relative_to(package).parts:
            defined.update(re.findall(r"(?:def|class) (\w+)", path.read_text()))
    page = (ROOT / "docs/concepts/for-nova-readers.md").read_text()
    # A remark in parentheses, such as an earlier release's name, ends the names of a row.
    first_cells = re.findall(r"^\| ([^|(]*)", page, re.MULTILINE)
    dotted_names = re.findall(r"`([\w.]+)`", " ".join(first_cells))
    names = {part for name in dotted_names for part in name.split(".")}
    assert len(names) > 40
    assert names - defined == set()
