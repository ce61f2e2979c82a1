"""The lint rules for nova.conf, compared with Nova's own options, filters and weighers."""

import json
import subprocess

from jetbridge.config.options import SETTINGS
from jetbridge.diagnose import nova_rules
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


LIST_NAMES = """
import json
from nova.conf.opts import list_opts
from nova.scheduler import filters, weights
print(json.dumps({
    "filters": [each.__name__ for each in filters.all_filters()],
    "weighers": [f"{each.__module__}.{each.__name__}" for each in weights.all_weighers()],
    "types": {f"{getattr(group, 'name', group)}.{each.dest}": repr(each.type) for group, some in list_opts() for each in some},
}))
"""


def test_the_rules_have_the_names_and_types_of_nova():
    nova = json.loads(subprocess.run([PYTHON, "-c", LIST_NAMES], capture_output=True, text=True, check=True).stdout)
    assert set(nova["filters"]) == nova_rules.FILTERS
    assert set(nova["weighers"]) == set(nova_rules.WEIGHERS[1:])
    for (section, name), parse in nova_rules.TYPES.items():
        assert nova["types"][f"{section}.{name}"] == repr(parse)
    ours = {each.name for each in SETTINGS if each.group == "pci" and f"pci.{each.name}" not in nova["types"]}
    assert ours == set(nova_rules.OWN_OPTIONS)


def test_the_defaults_of_nova_cause_no_warning(tmp_path):
    text = subprocess.run([PYTHON, "-c", WRITE_DEFAULTS], capture_output=True, text=True, check=True).stdout
    assert text.count("\n") > 500
    (tmp_path / "nova.conf").write_text(text)
    assert [str(each) for each in lint_files([[tmp_path / "nova.conf"]]) if each.severity != "info"] == []
