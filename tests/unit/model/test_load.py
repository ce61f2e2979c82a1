"""A guest's counters and reports become its load, and only evidence becomes idleness."""

import random
from datetime import datetime, timedelta

import pytest

from jetbridge.model.guests.load import TAIL_BYTES, Counters, Load, measure, merged
from jetbridge.model.idle import Idleness, advanced

START = datetime(2026, 1, 1)
IDLE = b"gpu 0 0 0\n"


def samples(*passes, vcpus=1):
    """Return the sample of each pass after the first. A pass is the seconds since the last, and the bytes sent in them."""
    now, file, found = START, b"", []
    meter, _ = measure(None, Counters(1, 0), vcpus, now)
    for seconds, sent in passes:
        now, file = now + timedelta(seconds=seconds), file + sent
        meter, sample = measure(meter, Counters(1, 0, None, None, len(file), file[-TAIL_BYTES:]), vcpus, now)
        found.append(sample)
    return found


def gpus(*passes):
    return [each.load.gpu for each in samples(*passes)]


def test_a_pass_takes_the_mean_and_the_peak_of_the_new_reports():
    _, sample = samples((60, b"gpu 99 99 99\n"), (120, b"gpu 10 30 50\ngpu 20 90 100\n"))
    assert (sample.load.gpu, sample.load.gpu_peak, sample.busy_share) == (15, 90, 0.75)


def test_a_pass_between_two_reports_keeps_the_figures_but_adds_no_idle_time():
    first, between, late = samples((60, IDLE), (60, b""), (61, b""))
    assert (between.load.gpu, between.reported_at, late.load.gpu) == (0, first.reported_at, None)


def test_a_report_that_is_still_being_written_counts_in_the_next_pass():
    assert gpus((60, IDLE + b"gpu 7"), (60, b"0 70 100\n")) == [0, 70]


def test_one_report_does_not_vouch_for_a_long_pass():
    assert gpus((333, IDLE), (333, IDLE * 5)) == [None, 0]


@pytest.mark.parametrize(
    "sent",
    [
        b"gpu 0 0\n",
        b"gpu -1 0 0\n",
        b"gpu 101 0 0\n",
        b"gpu 0 0 0 0\n",
        b"gpu nan 0 0\n",
        b"\n",
        b"x" * 99,
        IDLE * 20,
        IDLE * 9999,
    ],
    ids=lambda sent: repr(sent[:16]),
)
def test_garbage_or_a_flood_makes_the_gpu_load_unknown_until_it_ends(sent):
    assert gpus((60, IDLE), (60, IDLE + sent), (60, IDLE)) == [0, None, 0]


def test_random_bytes_are_never_idleness():
    rng = random.Random(1)
    passes = [(60, bytes(rng.choices(b"gpu 01\n\xff\0", k=rng.randrange(20, 5000)))) for _ in range(300)]
    assert {advanced(Idleness(START, START), each, 1) for each in samples(*passes)} == {Idleness()}


@pytest.mark.parametrize(
    ("counters", "later"),
    [
        (Counters(2, 9), timedelta(minutes=1)),
        (Counters(1, 9), timedelta(hours=3)),
        (Counters(1, 9), timedelta(minutes=-1)),
    ],
    ids=["restarted", "gap", "clock went back"],
)
def test_counters_that_do_not_continue_give_no_sample(counters, later):
    meter, _ = measure(None, Counters(1, 0), 1, START)
    assert measure(meter, counters, 1, START + later)[1] is None


@pytest.mark.parametrize("total", [None, 4, 10**400])
def test_a_total_that_is_missing_or_falls_or_is_absurd_is_unknown(total):
    meter, _ = measure(None, Counters(1, 5, 5, 5), 1, START)
    assert measure(meter, Counters(1, total, total, total), 1, START + timedelta(minutes=1))[1].load == Load()


def test_one_busy_thread_in_a_large_guest_is_work():
    (sample,) = samples((60, IDLE))
    one_of_64 = sample._replace(load=sample.load._replace(cpu=100 / 64))
    assert advanced(Idleness(), sample, 64).since is not None
    assert advanced(Idleness(), one_of_64, 64).since is None


def test_merged_loads_are_weighted_by_time_and_keep_the_peak():
    assert merged(Load(0, 10, 0, None), 180, Load(100, 100, 40, 8), 60) == Load(25, 100, 10, 8)
