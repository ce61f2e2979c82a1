"""Every test that `make suite NAME=joined` selects gets joined hosts."""

import ast
import re
from pathlib import Path

from tests.system.support.deployments import OWN_DEPLOYMENT, WITHOUT_HOST_CALLS

FILES = {path.stem: path for path in Path(__file__).parents[1].rglob("*.py")}
DIRECT_CLOUD = re.compile(r"\bCloud\(")


def test_every_file_that_is_left_out_exists():
    assert (OWN_DEPLOYMENT | WITHOUT_HOST_CALLS) - FILES.keys() == set()


def test_a_test_that_builds_a_cloud_with_direct_hosts_says_why():
    """Use ``new_cloud``, or mark the test ``direct_hosts``."""
    unmarked = []
    for name, path in FILES.items():
        selected = name.startswith("test_") and name not in OWN_DEPLOYMENT | WITHOUT_HOST_CALLS
        if selected and DIRECT_CLOUD.search(source := path.read_text()):
            definitions = map(ast.unparse, ast.parse(source).body)
            unmarked += [name for text in definitions if DIRECT_CLOUD.search(text) and "direct_hosts" not in text]
    assert unmarked == []
