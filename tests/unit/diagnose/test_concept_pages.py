"""The configuration examples of the device pages are valid, and those of a transcript are what its service reads."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from jetbridge.diagnose.lint import lint_files

ROOT = Path(__file__).parents[3]
DOCS = ROOT / "docs"
PAGES = [*(f"concepts/{page.name}" for page in DOCS.glob("concepts/*.md")), "how-to/vgpus.md", "how-to/accelerators.md"]


def examples_of(page: str) -> list[str]:
    return re.findall(r"^```ini\n(.*?)^```", (DOCS / page).read_text(), re.MULTILINE | re.DOTALL)


@pytest.mark.parametrize("page", sorted(filter(examples_of, PAGES)))
def test_each_example_lints_without_a_warning(page: str, tmp_path: Path) -> None:
    path = tmp_path / "jetbridge.conf"
    for example in examples_of(page):
        path.write_text(example)
        assert [str(each) for each in lint_files([[path]]) if each.severity != "info"] == [], example


@pytest.mark.parametrize("page", ["concepts/models.md", "concepts/pipeline.md"])
def test_a_page_shows_the_configuration_that_its_commands_run_with(page: str) -> None:
    shown = {line for example in examples_of(page) for line in example.splitlines()}
    assert shown
    assert shown <= set((ROOT / "examples/jetbridge-models.conf").read_text().splitlines())
