"""The generated reference pages and the console's types match the code."""

import pytest

from scripts import console_types
from scripts.reference import FOLDER, PAGES, openapi_document, render


@pytest.mark.parametrize("page", PAGES)
def test_the_page_is_current(page):
    assert (FOLDER / page).read_text() == render(page), "run `make reference`"


def test_the_types_of_the_console_are_current():
    is_current = console_types.FILE.read_text() == console_types.render(openapi_document())
    assert is_current, "run `make reference`"
