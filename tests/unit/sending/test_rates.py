"""The choice of a channel's next message, and the waits between retries."""

from datetime import datetime, timedelta

from jetbridge.model.sending import CHANNEL_RETRY, DIGEST_NOTICES, SINGLE_MESSAGES, Delivery, next_message, next_try

NOW = datetime(2030, 1, 1)


def waiting(number, user="ana", warning=False):
    return Delivery("mail", user, number, warning, NOW)


def at_the_limit(**ago):
    return {"ana": [NOW - timedelta(**ago)] * SINGLE_MESSAGES}


def chosen(deliveries, sent):
    return [each.notice_id for each in next_message(deliveries, sent, NOW)]


def test_a_recipient_gets_single_messages_in_order():
    assert chosen([waiting(2, warning=True), waiting(1)], {}) == [1]


def test_a_recipient_with_a_warning_comes_first():
    assert chosen([waiting(1), waiting(2, "bo", warning=True)], {}) == [2]


def test_a_flood_becomes_a_digest_that_begins_with_the_warning():
    digest = chosen([*map(waiting, range(1000)), waiting(1000, warning=True)], {})
    assert digest == [1000, *range(DIGEST_NOTICES - 1)]


def test_over_the_limit_notices_wait_for_a_digest_and_other_recipients_do_not():
    assert chosen([waiting(1), waiting(2)], at_the_limit(minutes=9)) == []
    assert chosen([waiting(1), waiting(2, "bo")], at_the_limit(minutes=9)) == [2]
    assert chosen([waiting(1), waiting(2)], at_the_limit(minutes=10)) == [1, 2]


def test_over_the_limit_a_warning_waits_for_half_a_minute_at_most():
    assert chosen([waiting(1), waiting(2, warning=True)], at_the_limit(seconds=29)) == []
    assert chosen([waiting(1), waiting(2, warning=True)], at_the_limit(seconds=30)) == [2, 1]


def test_the_wait_after_a_failure_doubles_up_to_its_limit():
    tries = [NOW]
    for _ in range(8):
        tries.append(next_try(NOW, tries[-1], CHANNEL_RETRY))
    assert [(each - NOW).seconds for each in tries] == [0, 5, 10, 20, 40, 80, 160, 280, 400]
