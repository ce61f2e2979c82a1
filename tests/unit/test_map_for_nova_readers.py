"""The names in docs/concepts/for-nova-readers.md."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[2]


def test_each_name_in_the_map_for_novas_readers_is_defined_in_its_file():
    names = re.findall(r"`(\w+)` in `([\w/]+\.py)`", (ROOT / "docs/concepts/for-nova-readers.md").read_text())
    assert len(names) > 15
    for name, path in names:
        assert re.search(rf"(def|class) {name}\b", (ROOT / "jetbridge" / path).read_text()), (name, path)
