"""The names that the manual offers to filter plug-ins exist. `test_holding_back.py` runs the example in a service."""

from dataclasses import fields
from typing import get_type_hints

import pytest

from tests.plug_in_page import ATTRIBUTES, EXAMPLE


@pytest.mark.parametrize("name", ["Settings", "HostState", "RequestSpec", "Reason"])
def test_the_example_imports_each_class_and_it_has_the_listed_attributes(name):
    imported = {}
    exec(EXAMPLE, imported)
    assert ATTRIBUTES[name]
    for path in ATTRIBUTES[name]:
        owner = imported[name]
        *parents, attribute = path.split(".")
        for parent in parents:
            owner = get_type_hints(owner)[parent]
        assert attribute in {*dir(owner), *(field.name for field in fields(owner))}, path
