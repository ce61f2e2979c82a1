"""The library's page."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[3]
PAGE = ROOT / "docs/how-to/core-library.md"


def blocks(page, kind):
    return re.findall(f"```{kind}\n(.*?)```", page.read_text(), re.DOTALL)
