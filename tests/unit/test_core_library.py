"""The manual's pages on the core's Python names."""

import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]


def test_the_example_prints_what_the_page_shows():
    page = (ROOT / "docs/how-to/core-library.md").read_text()
    script, shown = ("".join(re.findall(f"```{kind}\n(.*?)```", page, re.DOTALL)) for kind in ("python", "text"))
    done = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True)
    assert done.stderr == ""
    assert done.stdout == shown
    assert "<hostdev" in shown


def test_each_name_in_the_map_for_novas_readers_is_defined_in_its_file():
    names = re.findall(r"`(\w+)` in `([\w/]+\.py)`", (ROOT / "docs/concepts/for-nova-readers.md").read_text())
    assert len(names) > 15
    for name, path in names:
        assert re.search(rf"(def|class) {name}\b", (ROOT / "jetbridge" / path).read_text()), (name, path)
