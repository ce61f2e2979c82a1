"""A message is worded for its reader from its fields. Only text without fields is searched for hosts and commands."""

import ast
import json
import re
from pathlib import Path

import pytest

import jetbridge
from jetbridge import errors
from jetbridge.hostlink import wire as host_wire
from jetbridge.rpc import wire as bus_wire
from jetbridge.rpc.messages import unserved
from jetbridge.scheduler.select import NO_LIMITS
from jetbridge.sentences.message import ADMIN, Reader, for_admins, form_of, from_form, joined, own, worded
from jetbridge.sentences.prose import capitalized, closed, unclosed

ADMIN_COMMAND = re.compile(
    r"jetbridge (devices|hosts|journey|scan|vgpu)|openstack (resource provider|allocation candidate|compute service)"
)


def member(*hosts):
    return Reader(sees_hosts=False, runs_admin_commands=False, host_names=lambda: hosts)


def test_only_whole_names_are_hidden_in_text_without_fields():
    assert member("h1").read("compute:h1, h10, eth1 and h1.") == "compute:(hidden), h10, eth1 and (hidden)."


def test_text_without_fields_loses_an_admins_command():
    text = "No card is free (see jetbridge devices). Wait; `jetbridge hosts` shows why."
    assert member().read(text) == "No card is free. Wait. An administrator can see more."
    assert ADMIN.read(text) == text


def test_only_an_admin_is_sent_to_the_journey_of_a_failed_build():
    assert "jetbridge journey" in ADMIN.read(NO_LIMITS.reason.hint)
    assert member().read(NO_LIMITS.reason.hint) == "an administrator can see more"


def test_a_stored_message_hides_its_host_and_nothing_that_is_named_like_one():
    message = worded("{alias} failed on {host}: {reason}", alias="a100", host="rack 1", reason="a100 is {down}")
    stored = from_form(json.loads(json.dumps(form_of(message))))
    assert stored == "a100 failed on rack 1: a100 is {down}"
    assert member("a100", "failed", "rack 1").read(stored) == "a100 failed on (hidden): (hidden) is {down}"


def test_an_edited_message_is_text_without_fields():
    assert member("h1").read(f"{worded('On {host}', host='h1')}!") == "On (hidden)!"


def test_parts_are_joined_and_cut_after_they_are_worded():
    parts = [for_admins("jetbridge hosts", ""), for_admins("jetbridge scan"), for_admins("jetbridge vgpu"), own("wait")]
    assert member().read(joined("; ", parts)) == "an administrator can see more; wait"
    assert member("secret").read(joined(" ", ["on secret"], limit=7)) == "on (hi…"


@pytest.mark.parametrize(
    "send",
    [
        lambda error: bus_wire.decode_error(json.loads(json.dumps(bus_wire.encode_error(error)))["error"]),
        lambda error: host_wire.decode_error(host_wire.encode_error(error)),
    ],
)
def test_an_error_keeps_its_fields_between_services(send):
    error = send(errors.HypervisorError(operation="start", host="on", reason="on is off"))
    assert member("on", "failed", "start").read(error.message) == "start failed on (hidden): (hidden) is off"


def over_the_bus(error):
    return bus_wire.decode_error(json.loads(json.dumps(bus_wire.encode_error(error)))["error"])


def test_punctuation_and_case_keep_the_fields():
    message = capitalized(closed(worded("it failed on {host}", host="h1")))
    assert member("h1", "failed").read(message) == "It failed on (hidden)."
    assert member("h1", "failed").read(unclosed(message)) == "It failed on (hidden)"


@pytest.mark.parametrize(
    ("error", "read"),
    [
        (errors.OverQuota(limits="GPUs"), "Quota exceeded for GPUs. Free some, or ask an admin to raise the limit."),
        (errors.Conflict(own("It is busy"), fix=own("ask an admin")), "It is busy. Ask an admin"),
        (errors.Conflict("No link", fix="secret needs a cable"), "No link. (hidden) needs a cable"),
        (
            errors.UnknownDestination(topic="scheduler"),
            "No service consumes scheduler: start it. An administrator can see more",
        ),
        (
            unserved("compute", "secret"),
            "The compute agent of host (hidden) is not running, or not connected. Tell an administrator",
        ),
    ],
)
def test_an_errors_fix_is_whole_and_names_no_host(error, read):
    for each in error, over_the_bus(error):
        assert member("admin", "limit", "busy", "secret").read(each.message) == read


def test_a_fix_with_an_admins_command_is_marked():
    classes = [known for known in vars(errors).values() if isinstance(known, type) and hasattr(known, "template")]
    assert [
        known for known in classes if ADMIN_COMMAND.search(known.fix_template) and not known.is_fix_for_admins
    ] == []


def test_no_errors_template_has_an_admins_command():
    """A template is read unchanged, so such a command belongs into the fix."""
    classes = [known for known in vars(errors).values() if isinstance(known, type) and hasattr(known, "template")]
    assert len(classes) > 50
    assert [known for known in classes if ADMIN_COMMAND.search(known.template)] == []


def unmarked_commands(node):
    is_docstring = isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)
    if is_docstring or (isinstance(node, ast.Call) and getattr(node.func, "id", "") == "for_admins"):
        return
    if isinstance(node, ast.Constant) and ADMIN_COMMAND.search(str(node.value)):
        yield node.value
    for child in ast.iter_child_nodes(node):
        yield from unmarked_commands(child)


def test_the_schedulers_reasons_mark_each_admins_command():
    """A built-in filter's words are read unchanged."""
    package = Path(jetbridge.__file__).parent
    files = [path for room in ("scheduler", "pci", "numa", "model") for path in (package / room).rglob("*.py")]
    sources = [source for source in map(Path.read_text, files) if re.search(r"\bReason\b", source)]
    assert len(sources) > 20
    assert [text for source in sources for text in unmarked_commands(ast.parse(source))] == []
