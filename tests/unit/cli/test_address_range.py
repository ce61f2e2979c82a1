"""The address ranges of `jetbridge network offer` and `withdraw`."""

import pytest

from jetbridge.cli.admin.network import _range
from jetbridge.cli.shared.failures import CliError


@pytest.mark.parametrize(
    ("text", "last"),
    [
        ("10.0.0.200", "10.0.0.200"),
        ("10.0.0.200-219", "10.0.0.219"),
        ("10.0.0.200-1.19", "10.0.1.19"),
        ("10.0.0.200 - 10.0.0.219", "10.0.0.219"),
    ],
)
def test_a_range_is_read_as_meant(text, last):
    assert _range(text) == {"first": "10.0.0.200", "last": last}


@pytest.mark.parametrize("text", ["", "10.0.0.200-", "10.0.0.200-300", "10.0.0.0/28", "10.0.200-219", "lan"])
def test_anything_else_is_refused_with_examples(text):
    with pytest.raises(CliError, match=r"Write .* or 192\.0\.2\.200-219"):
        _range(text)
