"""What the nightly backup keeps, skips and reads back, and when its timer starts it."""

import os
import shutil
import subprocess
import time
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from jetbridge.cli.machine.backups.check_record import CheckRecord
from jetbridge.cli.machine.backups.checks import EVERYTHING, due_parts
from jetbridge.cli.machine.backups.night import stands_for
from jetbridge.cli.machine.backups.restic import Snapshot
from jetbridge.cli.machine.backups.retention import old_snapshots
from jetbridge.install.backup_timer import Schedule
from jetbridge.install.summer_time import with_skipped_nights

NOW = datetime(2027, 3, 17, 12, tzinfo=UTC)  # a Wednesday
ONE_DAY = Schedule(repository="/r", state_dir="/s", keep_daily=1, keep_weekly=0, keep_monthly=0)


def snapshot(days_ago, subject="vm", tags=(), **fields):
    tags = {"kind": "server", "size": "1", **dict(tags)}
    return Snapshot(
        f"{subject} {days_ago}", NOW - timedelta(days=days_ago), subject, tags, **{"stored_size": 1, **fields}
    )


def kept(snapshots, schedule=ONE_DAY, wanted=(), expired=()):
    old = old_snapshots(snapshots, schedule, NOW, wanted, expired)
    return [(NOW - each.time).days for each in snapshots if each not in old]


def test_the_last_backup_of_each_day_week_and_month_is_kept():
    schedule = ONE_DAY.model_copy(update={"keep_daily": 5, "keep_weekly": 3, "keep_monthly": 3})
    assert kept([snapshot(days) for days in range(99, -1, -1)], schedule) == [45, 17, 10, 4, 3, 2, 1, 0]


def test_a_damaged_or_cut_backup_never_displaces_a_good_one():
    assert kept([snapshot(9), snapshot(8), snapshot(7, is_damaged=True), snapshot(1, stored_size=0)]) == [8, 7]


def test_the_backup_that_stood_for_an_unchanged_server_stays_two_days_after_the_next():
    stopped = snapshot(20, tags={"fingerprint": "a"})
    assert kept([stopped, snapshot(1)]) == [20, 1]
    assert kept([stopped, snapshot(3)]) == [3]


def test_a_backup_that_is_dated_ahead_stays_and_takes_the_place_of_no_other():
    ahead = snapshot(-365, tags={"fingerprint": "a"})
    assert kept([snapshot(9), snapshot(8), ahead]) == [8, -365]
    assert kept([snapshot(9, volumes=("v",)), snapshot(8), replace(ahead, volumes=("v",))], wanted={"v"}) == [
        9,
        8,
        -365,
    ]


def test_the_backups_of_an_expired_server_go_even_within_two_days():
    assert kept([snapshot(1)], expired={"vm"}) == []


@given(st.lists(st.tuples(st.sampled_from("ab"), st.sets(st.sampled_from("vw")), st.booleans()), max_size=12))
def test_whatever_is_wanted_keeps_its_last_good_backup(history):
    snapshots = [
        snapshot(50 - number, subject, volumes=tuple(volumes), is_damaged=damaged)
        for number, (subject, volumes, damaged) in enumerate(history)
    ]
    old = old_snapshots(snapshots, ONE_DAY, NOW, {"a", "v"}, {"b", "w"})
    for key in "av":
        good = [each for each in snapshots if each.is_good and key in (each.subject, *each.volumes)]
        assert not any(each in old for each in good[-1:])


def test_only_a_recent_good_backup_with_the_same_tags_stands_for_a_new_one():
    tags = [("fingerprint", "a"), ("name", "vm"), ("user_id", None)]
    last = snapshot(29, tags=tags[:2])
    assert stands_for(last, tags, NOW)
    assert not stands_for(last, tags, NOW + timedelta(days=1))
    assert not stands_for(last, [("fingerprint", "b")], NOW)
    assert not stands_for(replace(last, is_damaged=True), tags, NOW)
    assert not stands_for(replace(last, stored_size=0), tags, NOW)


@given(st.lists(st.integers(1, 40), min_size=28, max_size=28))
def test_all_parts_are_read_in_28_days_even_if_nights_are_missed(gaps):
    record, read, now = CheckRecord(last_part=5, checked_at=NOW), set(), NOW
    for gap in gaps:
        now += timedelta(days=gap)
        parts = due_parts(record, 28, now)
        read |= set(range(1, 29)) if parts == [EVERYTHING] else {part for part, _ in parts}
        record = CheckRecord(last_part=parts[-1][0], checked_at=now)
        if now >= NOW + timedelta(days=28):
            break
    assert read == set(range(1, 29))


@pytest.fixture
def zone(request):
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("TZ", request.param)
        time.tzset()
        yield
    time.tzset()


BERLIN, HELSINKI = "CET-1CEST,M3.5.0,M10.5.0/3", "EET-2EEST,M3.5.0/3,M10.5.0/4"


def starts(timer):
    return [line.removeprefix("OnCalendar=") for line in timer.splitlines() if line.startswith("OnCalendar=")]


@pytest.mark.parametrize(
    ("zone", "at", "added"),
    [
        (BERLIN, "02:00", ["2027-03-28 03:00", "2028-03-26 03:00"]),
        (BERLIN, "3:30", []),
        (HELSINKI, "3:30", ["2027-03-28 04:30", "2028-03-26 04:30"]),
        ("UTC", "02:00", []),
    ],
    indirect=["zone"],
)
def test_the_timer_gets_a_start_for_each_night_that_lacks_its_time(zone, at, added):
    earlier = with_skipped_nights(f"[Timer]\nOnCalendar=*-*-* {at}\nRandomizedDelaySec=5\n", date(2025, 1, 1))
    timer = with_skipped_nights(earlier, date(2027, 1, 1))
    assert starts(timer) == [f"*-*-* {at}", *added]
    assert timer.endswith("RandomizedDelaySec=5\n")


@pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="needs systemd")
@pytest.mark.parametrize("zone", [BERLIN], indirect=True)
def test_systemd_starts_a_backup_on_the_day_when_summer_time_begins(zone):
    times = starts(with_skipped_nights("OnCalendar=*-*-* 02:00\n", date(2027, 1, 1)))
    command = ["systemd-analyze", "calendar", "--base-time=2027-03-27 12:00", *times]
    assert "Next elapse: Sun 2027-03-28 03:00:00" in subprocess.check_output(command, text=True, env=os.environ)
