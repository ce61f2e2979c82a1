"""Chooses the run that checks each page of the manual."""

import pytest


def page_cases(pages, main_pages, in_ci):
    """Return a test case for each page. Those that are not main pages run only with --long."""
    marks = dict.fromkeys(pages, pytest.mark.long_only)
    marks |= dict.fromkeys(main_pages, ())
    marks |= dict.fromkeys(in_ci, pytest.mark.ci)
    return [pytest.param(page, marks=marks[page]) for page in pages]
