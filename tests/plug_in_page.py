"""What the manual promises to filter plug-ins."""

import re
from pathlib import Path

SECTION = (Path(__file__).parents[1] / "docs/concepts/scheduling.md").read_text().partition("## Filter plug-ins")[2]
EXAMPLE = re.search("```python\n(.*?)```", SECTION, re.DOTALL)[1]
ATTRIBUTES = {
    name: re.findall(r"`([\w.]+)`", row) for name, row in re.findall(r"^\| `(\w+)` \|(.*)", SECTION, re.MULTILINE)
}
