"""Each problem shows in `status`, in the console, in the admins' notices and in the metrics, and then goes."""

import re

import pytest
from playwright.sync_api import expect

from jetbridge.api.health.faults import RULES
from tests.console.steps import submit_password
from tests.system.support.problems import CASES
from tests.system.support.problems import start as start

IN_CI = ("card_lost", "host_down")
WITHOUT_NOTICE = (
    *("backup_not_set_up", "flavors_leave_gpus", "servers_failed"),
    *("host_disabled", "host_revoked", "card_disabled", "drive_kept"),
)


def steady(text):
    """Other programs change the real disk's free space between two readings."""
    return re.sub(r"[\d.]+ GiB of", "some GiB of", text)


def printed(site, capsys):
    capsys.readouterr()
    assert site.command_line("status") == 0
    return steady(" ".join(capsys.readouterr().out.split()))


def on_the_first_page(browser, site):
    """Return the text of the card, with its folded items."""
    with browser.new_context(ignore_https_errors=True) as context:
        page = context.new_page()
        page.goto(f"{site.cloud.url}/ui/#/fleet")
        submit_password(page, "admin", "secret")
        card = page.locator(".card", has=page.get_by_role("heading", name="Needs attention"))
        expect(card).to_be_visible()
        return steady(card.text_content())


@pytest.mark.parametrize(
    "kind", [pytest.param(kind.value, marks=pytest.mark.ci if kind.value in IN_CI else ()) for kind in RULES]
)
def test_a_problem_shows_in_all_four_places_and_goes(kind, start, browser, capsys):
    with CASES[kind](start) as site:
        [problem] = site.listed_problems(kind)
        title, sentence = problem["title"], problem["sentence"]
        words = steady(sentence["parts"][0].strip())
        assert all(str(sentence["fields"].get(name, "")) in sentence["text"] for name in ("detail", "host"))
        assert f"{problem['severity']} {words}" in printed(site, capsys)
        assert title + words.replace("`", "") in on_the_first_page(browser, site)

        for minutes in (1, 61):
            site.pass_time(minutes=minutes)
        assert site.counted_problems(kind) == 1
        assert [notice["title"] for notice in site.told(kind)] == ([] if kind in WITHOUT_NOTICE else [title])
        assert site.told(kind, current=True) == site.told(kind)

    site.pass_time(minutes=5)
    assert (site.counted_problems(kind), site.told(kind, current=True)) == (0, [])
    assert words not in printed(site, capsys)
    assert title not in on_the_first_page(browser, site)
