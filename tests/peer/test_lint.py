"""Lint raises no alarm on a nova.conf that sets each of Nova's options to its default."""

import subprocess

from jetbridge.diagnose.lint import lint_files
from tests.peer.process import PYTHON

WRITE_DEFAULTS = """
from nova.conf.opts import list_opts
for group, options in list_opts():
    print(f"[{getattr(group, 'name', group)}]")
    for option in options:
        value = ",".join(map(str, option.default)) if isinstance(option.default, list) else option.default
        print(option.dest, "=", "" if value is None else value)
"""


def test_the_defaults_of_nova_raise_no_alarm(tmp_path):
    text = subprocess.run([PYTHON, "-c", WRITE_DEFAULTS], capture_output=True, text=True, check=True).stdout
    assert text.count("\n") > 500
    (tmp_path / "nova.conf").write_text(text)
    assert [str(each) for each in lint_files([[tmp_path / "nova.conf"]]) if each.severity != "info"] == []
