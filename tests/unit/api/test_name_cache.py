"""A list of servers asks Keystone for few names, and survives its outage."""

from jetbridge.errors import ServiceUnavailable
from jetbridge.identity.name_cache import FRESH_SECONDS, LOOKUPS_PER_MINUTE, NameCache


def test_names_are_read_once_and_a_long_list_fills_in_over_time():
    asked, now = [], 0
    cache = NameCache(lambda user: asked.append(user) or user.upper(), lambda: now)
    users = [f"u{number}" for number in range(LOOKUPS_PER_MINUTE + 5)]
    assert [cache.get(each) for each in users].count(None) == 5
    now = 60
    assert [cache.get(each) for each in users] == [each.upper() for each in users]
    assert asked == users


def test_an_outage_costs_one_lookup_and_keeps_the_known_names():
    asked, now = [], 0

    def fail(user):
        asked.append(user)
        raise ServiceUnavailable(reason="down")

    cache = NameCache(fail, lambda: now)
    cache.remember("1", "ann")
    now = FRESH_SECONDS
    assert [cache.get(each) for each in "121"] == ["ann", None, "ann"]
    assert asked == ["1"]
