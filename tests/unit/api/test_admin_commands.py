"""Hints name only commands that their reader may run."""

from jetbridge.api.admin_commands import hide_admin_commands
from jetbridge.model.context import RequestContext
from jetbridge.scheduler.select import NO_LIMITS


def test_only_an_admin_is_sent_to_the_journey_of_a_failed_build():
    def shown_to(*roles):
        return hide_admin_commands(RequestContext("user", "project", frozenset(roles), "req"), NO_LIMITS.reason.hint)

    assert "jetbridge journey" in shown_to("admin", "member", "reader")
    assert shown_to("member", "reader") == "An administrator can see more."
