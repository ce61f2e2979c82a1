"""A guest's state lines are read with suspicion, and leave its load alone."""

import random
from datetime import datetime, timedelta

import pytest

from jetbridge.model.guests.gpu_report import MAX_GPUS, gpus_in, watched
from jetbridge.model.guests.load import TAIL_BYTES, Counters, measure

START = datetime(2027, 1, 1)
GPU = b" 0000:05:00.0,10de:26b9,nvidia,ok"
READY, NO_DRIVER = b"gpus" + GPU, b"gpus 0000:05:00.0,10de:26b9,-,ok"
IDLE = b"gpu 0 0 0\n"


def watch(sent, before=None, *, minutes=0, run=1):
    return watched(before, run, len(sent), sent[-TAIL_BYTES:], START + timedelta(minutes=minutes))


def test_the_last_complete_line_counts():
    line = watch(READY + b"\n" + NO_DRIVER + b"\n" + IDLE + READY).line
    assert gpus_in(line) == [("0000:05:00.0", "10de", "26b9", None, "ok")]


@pytest.mark.parametrize(
    "line",
    [
        b"gpus ",
        READY + b",more",
        READY.replace(b"nvidia", b"<b>"),
        READY.replace(b"nvidia", b"\x1b[2J"),
        READY.replace(b"nvidia", b"n" * 33),
        READY.replace(b"10de", b"\xff\xfe"),
        b"gpus" + GPU * (MAX_GPUS + 1),
    ],
)
def test_a_malformed_line_makes_the_state_unknown(line):
    assert watch(line + b"\n", watch(READY + b"\n")).line is None


def test_the_largest_report_fits_into_what_the_host_reads():
    line = b"gpus" + b" 0000:05:00.0,10de:26b9,nvidia,driver-failed" * MAX_GPUS + b"\n"
    assert len(gpus_in(watch(line + IDLE * 30).line)) == MAX_GPUS


def test_the_state_outlasts_a_rotation_of_the_file_but_not_a_restart_of_the_guest():
    before = watch(READY + b"\n")
    assert watch(IDLE, before).line == READY.decode()
    assert watch(IDLE, before, run=2).line is None


def test_the_state_ends_when_the_reporter_falls_silent():
    sent, later = READY + b"\n", START + timedelta(minutes=6)
    assert watch(sent, watch(sent), minutes=6).current_line(later) is None
    assert watch(sent + IDLE, watch(sent), minutes=6).current_line(later) == READY.decode()


def test_damaged_lines_yield_only_plain_words():
    rng = random.Random(1)
    for _ in range(500):
        sent = bytearray(READY + GPU + b"\n")
        sent[rng.randrange(len(sent))] = rng.randrange(256)
        line = watch(bytes(sent)).line or ""
        assert all(each.isalnum() or each in " :.,_-" for each in line)


def test_state_lines_neither_spoil_the_load_nor_stand_for_it():
    now, file, found = START, b"", []
    meter, _ = measure(None, Counters(1), 1, now)
    for sent in (READY + b"\n" + IDLE, IDLE + READY[:30], READY[30:] + b"\n" + IDLE, *[NO_DRIVER + b"\n"] * 3):
        now, file = now + timedelta(minutes=1), file + sent
        meter, sample = measure(meter, Counters(1, report_bytes=len(file), reports=file), 1, now)
        found.append(sample.load.gpu)
    assert found == [0, 0, 0, 0, 0, None]
