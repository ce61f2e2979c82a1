"""Sentences from codes: their words, their times and their commands."""

import re
import shlex
from datetime import datetime

import pytest

from jetbridge.cli.shared.sentences import said, text_of
from jetbridge.client.waiting import failure
from jetbridge.sentences import Sentence, wording
from jetbridge.sentences.sentence import WORDS
from tests.plain_words import jargon
from tests.zones import in_zone

EVENING = datetime(2031, 3, 4, 18, 0)


def all_fields(*templates):
    examples = {"time": "2031-03-04T18:00:00Z", "done": "start", "deed": "start", "clause": "busy.other"}
    found = re.findall(r"\{(\w+):?(\w*)\}", " ".join(filter(None, templates)))
    return {
        name: examples.get(form, "Ana" if name == "by" else "2")
        for name, form in sorted(found, key=lambda each: each[1] in examples)
    }


def test_a_busy_gpu_is_named_with_its_end_and_the_way_into_the_queue():
    sentence = Sentence.of("busy.gpu", gpu="A100", until=EVENING, remedy="queue", wait="2d", server="train")
    assert sentence.view() == {
        "code": "busy.gpu",
        "text": "The A100 is in use until about 2031-03-04 18:00 UTC. You can join the queue.",
        "parts": ["The A100 is in use until about ", {"time": "2031-03-04T18:00:00Z"}, "."],
        "advice": "You can join the queue.",
        "remedy": "queue",
        "command": "jetbridge start train --queue 2d",
        "fields": {"gpu": "A100", "until": "2031-03-04T18:00:00Z", "wait": "2d", "server": "train"},
    }


def test_a_terminal_shows_local_time_with_its_zone():
    with in_zone("XXX-2"):
        assert said(Sentence.of("stopped.idle", at=EVENING, server="a b").view()) == (
            "The server was stopped at 2031-03-04 20:00 UTC+2, because it was idle. You can start it again:"
            " `jetbridge start 'a b'`"
        )


@pytest.mark.parametrize("code", WORDS)
def test_every_code_gives_one_short_sentence_without_jargon(code):
    sentence = Sentence(code, all_fields(WORDS[code].template))
    text = sentence.with_fields(remedy="").text()
    assert text != Sentence(f"{sentence.family}.undeclared").text() or code == "refused.other"
    assert re.fullmatch(r"[A-Z][^\[\]{}|]+\.", text)
    assert len(text.split()) <= 40
    assert set(jargon(text)) <= ({"Placement", "filter"} if sentence.family == "fault" else set())  # for admins
    assert WORDS[code].remedy in (None, *wording.REMEDIES)


@pytest.mark.parametrize("remedy", wording.REMEDIES)
def test_advice_names_no_command(remedy):
    sentence = Sentence("refused.other", {**all_fields(*wording.REMEDIES[remedy]), "remedy": remedy})
    assert not re.search("jetbridge|openstack|--", sentence.advice)
    assert not jargon(sentence.advice)
    assert bool(sentence.command) == bool(wording.REMEDIES[remedy].command)


@pytest.mark.parametrize(
    ("sentence", "text"),
    [
        (Sentence("stopped.by_a_later_release"), "The server was stopped."),
        (Sentence("never.no_gpu", {"remedy": "a later one"}), "No host can run this server."),
        (Sentence("other.family"), "Something has happened that this release cannot describe."),
        (Sentence.of("waiting.queue", cause="busy.later", remedy=""), "The server is in the queue."),
        (Sentence.of("failed.other", action="growDisk"), "The request failed."),
    ],
)
def test_an_unknown_code_or_a_missing_field_gives_an_honest_sentence(sentence, text):
    assert sentence.text() == text


@pytest.mark.parametrize("name", ["a b", "$(id); `id`", "it's", "[x|y]{gpu}"])
def test_a_name_stays_one_argument(name):
    assert shlex.split(Sentence.of("stopped.idle", server=name).command) == ["jetbridge", "start", name]


@pytest.mark.parametrize("name", ["--help", "two\nlines"])
def test_a_name_that_cannot_be_typed_gets_no_command(name):
    assert Sentence.of("stopped.idle", server=name).command is None


def test_a_failed_action_is_known_by_its_field():
    assert failure({"message": "Error rates are a note", "jetbridge:failed": False}) is None
    failed = {"message": "Error: no...", "jetbridge:cause": "no room", "jetbridge:failed": True}
    assert text_of(failure(failed)) == "no room"
