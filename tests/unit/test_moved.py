"""Released modules stay importable by their old paths."""

from importlib import import_module

import pytest

from jetbridge.moved import MOVED


@pytest.mark.parametrize(("old", "new"), MOVED.items())
def test_an_old_path_gives_the_objects_of_the_new_one(old, new):
    former, current = import_module(old), import_module(new)
    assert current.__name__ == new
    for name, value in vars(current).items():
        if getattr(value, "__module__", None) == new:
            assert getattr(former, name) is value


def test_an_unknown_module_is_still_an_error():
    with pytest.raises(ModuleNotFoundError):
        import_module("jetbridge.api.unknown")
