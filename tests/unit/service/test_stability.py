"""When a joined host with failed sessions counts as up."""

from jetbridge.service.joined.stability import MAX_FAILURES, STABLE_SECONDS, Stability


def after_failures(count, *, was_ready):
    stability = Stability()
    for _ in range(count):
        stability = stability.after("it broke", 1, was_ready=was_ready)
    return stability


def test_a_few_lost_sessions_change_nothing():
    stability = after_failures(MAX_FAILURES - 1, was_ready=True)
    assert (stability.counts_as_up(None), stability.problem) == (True, None)


def test_a_host_that_could_not_start_is_up_as_soon_as_it_serves():
    stability = after_failures(MAX_FAILURES, was_ready=False)
    assert [stability.counts_as_up(seconds) for seconds in (None, 0)] == [False, True]


def test_a_host_whose_sessions_were_short_is_up_once_one_lasts():
    stability = after_failures(MAX_FAILURES, was_ready=True)
    assert [stability.counts_as_up(seconds) for seconds in (None, 1, STABLE_SECONDS)] == [False, False, True]


def test_a_lasting_session_or_a_stopped_agent_clears_the_failures():
    stability = after_failures(MAX_FAILURES, was_ready=True)
    assert stability.after("it broke", STABLE_SECONDS, was_ready=True) == Stability()
    assert stability.after(None, 1, was_ready=True) == Stability()
