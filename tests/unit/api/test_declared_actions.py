"""Names what a declared action still lacks: a rule, a handler, a check of resources or a dialog."""

import re
from importlib.resources import files

from jetbridge.api.compute import server_actions
from jetbridge.api.jetbridge.allowed_actions import CHECKS
from jetbridge.model.workflow import ACTIONS, CLAIM_AND_START
from jetbridge.policy.rules import RULES

LISTED = {name: action for name, action in ACTIONS.items() if action.listed}
REQUESTS = [request for action in ACTIONS.values() for request in action.requests]
CONSOLE = (files("jetbridge.api.console") / "static/pages/server-actions.js").read_text()


def console_table(name):
    table = CONSOLE.partition(f"const {name} = {{\n")[2].partition("\n};")[0]
    return set(re.findall(r'^  "?([\w-]+)"?: \{', table, re.MULTILINE))


def test_every_listed_action_has_a_policy_rule():
    missing = [name for name, action in LISTED.items() if action.needs.rule not in RULES]
    assert not missing, f"Give {missing} a rule of policy/rules.py"


def test_a_request_belongs_to_one_action_and_every_handler_has_a_request():
    assert [each for each in REQUESTS if REQUESTS.count(each) > 1] == []
    unused = server_actions.HANDLERS.keys() - REQUESTS
    assert not unused, f"Declare {unused} in model/workflow/actions.py"


def test_an_action_that_does_more_than_start_its_workflow_has_a_handler():
    for action in ACTIONS.values():
        if action.kind == CLAIM_AND_START:
            continue  # the common handler builds the request of a start
        if action.kind is None or action.claims or action.workflow.takes:
            missing = set(action.requests) - server_actions.HANDLERS.keys()
            assert not missing, f"Add {missing} to HANDLERS of api/compute/server_actions.py"


def test_an_action_that_claims_resources_is_offered_only_after_a_check():
    claiming = {name for name, action in LISTED.items() if action.claims}
    missing = claiming - CHECKS.keys() - {"resize"}  # what that needs depends on its argument
    assert not missing, f"Add {missing} to CHECKS of api/jetbridge/allowed_actions.py"
    assert CHECKS.keys() <= LISTED.keys()


def test_the_console_has_a_dialog_for_every_listed_action():
    dialogs = console_table("ACTIONS")
    in_own_panels = {"cancel", "change-cd", "change-shares"}
    missing = LISTED.keys() - dialogs - in_own_panels
    assert not missing, f"Add {missing} to ACTIONS of api/console/static/pages/server-actions.js"
    assert dialogs - LISTED.keys() == {"recreate", "unlock"}  # the console offers these by itself
    assert console_table("WAITING") == {name for name, action in LISTED.items() if action.asks_to_wait}


def test_the_console_sends_only_requests_that_the_api_knows():
    sent = set(re.findall(r'\bpost\("([^"]+)"', CONSOLE))
    assert "os-stop" in sent
    assert sent <= server_actions.ACTIONS.keys()
