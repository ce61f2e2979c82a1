"""How a time is shown, and how a typed one gets its zone."""

from datetime import UTC, datetime, timedelta

import pytest

from jetbridge.cli.shared.times import local_time, table_time, with_local_times
from jetbridge.cli.shared.typed_times import with_zone
from jetbridge.model.times import read_time
from jetbridge.sentences.times import how_soon
from tests.zones import in_zone, on_terminal

WEST = "America/Los_Angeles"


@pytest.mark.parametrize(
    ("zone", "moment", "shown"),
    [
        ("UTC", "2027-01-04T19:00", "2027-01-04 19:00 UTC"),
        (WEST, "2027-01-04T15:00", "2027-01-04 07:00 UTC-8"),
        (WEST, "2027-11-07T08:30", "2027-11-07 01:30 UTC-7"),
        (WEST, "2027-11-07T09:30", "2027-11-07 01:30 UTC-8"),
        ("Asia/Kathmandu", "2027-01-04T19:00", "2027-01-05 00:45 UTC+5:45"),
        ("America/St_Johns", "2027-01-04T19:00", "2027-01-04 15:30 UTC-3:30"),
        ("Pacific/Kiritimati", "2027-12-31T19:00", "2028-01-01 09:00 UTC+14"),
    ],
)
def test_a_shown_time_is_read_back_as_the_same_moment(zone, moment, shown):
    with in_zone(zone):
        assert local_time(f"{moment}Z") == local_time(moment) == shown
    assert read_time(shown) == datetime.fromisoformat(moment)


def test_only_a_table_on_a_terminal_has_local_times():
    with in_zone(WEST):
        assert table_time("2027-01-04T19:00:05Z") == "2027-01-04T19:00:05Z"
        assert table_time(datetime.fromisoformat("2027-01-04T20:00+01:00")) == "2027-01-04T19:00:00Z"
        with on_terminal():
            assert table_time("2027-01-04T19:00:05Z") == "2027-01-04 11:00 UTC-8"


def test_a_message_gets_local_times_but_keeps_names_and_quoted_input():
    kept = "'2027-01-04T19:00Z' of run-2027-01-04T19:00Z, 2027-13-04T19:00Z, 2027-01-04 19:00 UTC+1"
    with in_zone(WEST):
        assert with_local_times(f"{kept} at 2027-01-04T19:00:05Z.") == f"{kept} at 2027-01-04 11:00:05 UTC-8."


@pytest.mark.parametrize(
    ("text", "answer", "meant"),
    [
        ("2027-01-04 11:00", "", "2027-01-04T19:00"),
        ("2027-01-04 11:00", "yes\n2", "2027-01-04T11:00"),
        ("2027-07-04", "1", "2027-07-04T07:00"),
        ("2027-11-07 01:30", "1", "2027-11-07T08:30"),
        ("2027-11-07 01:30", "2", "2027-11-07T09:30"),
        ("9:00", "1", "2027-03-14T16:00"),
        ("23:00", "1", "2027-03-14T07:00"),
    ],
)
def test_a_terminal_in_another_zone_asks(text, answer, meant):
    eve_of_summer_time = datetime(2027, 3, 14, 4, tzinfo=UTC)
    with in_zone(WEST), on_terminal(f"{answer}\n"):
        assert read_time(with_zone("--start", text, lambda: eve_of_summer_time)) == datetime.fromisoformat(meant)


def test_an_hour_that_summer_time_skips_is_not_offered():
    with in_zone(WEST), on_terminal("1\n") as screen:
        with_zone("--start", "2027-03-14 02:30")
    assert "your clock skips" in screen.getvalue()
    assert "your time" not in screen.getvalue()


@pytest.mark.parametrize(
    ("zone", "text"), [(WEST, "2027-01-04 11:00 UTC-8"), (WEST, "now"), ("Europe/London", "2027-01-04 11:00")]
)
def test_a_clear_time_needs_no_question(zone, text):
    with in_zone(zone), on_terminal() as screen:
        assert (with_zone("--start", text), screen.getvalue()) == (text, "")


@pytest.mark.parametrize("zone", ["CST", "ist", "Europe/Berlin"])
def test_a_zones_name_is_refused_with_the_way_to_write_it(zone):
    with pytest.raises(ValueError, match=f"offset from UTC, not as {zone}"):
        read_time(f"2027-01-04 11:00 {zone}")


@pytest.mark.parametrize(
    ("minutes", "words"),
    [(0.5, "in less than a minute"), (4.9, "in 4 min"), (90, "in 1 h 30 min"), (-120, "2 h ago"), (4400, "in 3 days")],
)
def test_how_soon_never_promises_too_much(minutes, words):
    now = datetime(2027, 1, 4)
    assert how_soon(now + timedelta(minutes=minutes), now) == words
