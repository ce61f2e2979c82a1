"""The generated reference pages match the code."""

import pytest

from scripts.reference import FOLDER, PAGES, render


@pytest.mark.parametrize("page", PAGES)
def test_the_page_is_current(page):
    assert (FOLDER / page).read_text() == render(page), "run `make reference`"
