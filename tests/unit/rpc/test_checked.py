"""Payload types and versions."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from jetbridge.errors import JetbridgeError, ServiceUnavailable, UnknownDestination
from jetbridge.model.context import RequestContext
from jetbridge.rpc.checked import VERSION, CheckedBus
from jetbridge.rpc.inprocess import InProcessBus

CONTEXT = RequestContext("u", "p", frozenset(), "req-1")
CLEAN = {"address": "0000:01:00.0", "by_hand": True}


def echo(context, payload):
    return {"state": "cleaning", "received": payload}


@pytest.fixture
def bus():
    with ThreadPoolExecutor(1) as pool:
        checked = CheckedBus(InProcessBus(pool))
        checked.serve("compute", {"clean_device": echo})
        yield checked


def clean(bus, payload):
    return bus.call(CONTEXT, "compute", "clean_device", payload, source="test")["received"]


def test_the_version_travels_but_the_handler_does_not_see_it(bus):
    assert clean(bus, CLEAN) == CLEAN
    bus.transport.serve("compute", {"clean_device": echo})
    assert clean(bus, CLEAN) == {**CLEAN, VERSION: [1, 0]}


def test_a_message_of_the_first_release_is_accepted(bus):
    assert clean(bus.transport, CLEAN) == CLEAN


@pytest.mark.parametrize("version", [[1, 1], [2, 0], [0, 0]])
def test_an_incompatible_version_is_refused(bus, version):
    with pytest.raises(ServiceUnavailable, match=r"supports clean_device 1\.0, but received"):
        clean(bus.transport, {**CLEAN, VERSION: version})


@pytest.mark.parametrize(
    ("payload", "field"),
    [({"address": "0000:01:00.0"}, "by_hand"), ({**CLEAN, "by_hand": "no"}, "by_hand"), ({**CLEAN, "soft": 1}, "soft")],
)
def test_sender_and_receiver_name_a_bad_field(bus, payload, field):
    with pytest.raises(JetbridgeError, match=f"clean_device: {field}: "):
        bus.cast(CONTEXT, "compute", "clean_device", payload, source="test")
    with pytest.raises(JetbridgeError, match=f"clean_device: {field}: "):
        clean(bus.transport, payload)


def test_an_undeclared_method_cannot_be_called(bus):
    bus.serve("compute", {"echo": echo})
    with pytest.raises(UnknownDestination, match=r"compute\.echo is not declared"):
        bus.cast(CONTEXT, "compute", "echo", {}, source="test")


def uptime(bus, reply):
    bus.serve("compute", {"uptime": lambda context, payload: reply})
    return bus.call(CONTEXT, "compute", "uptime", {}, source="test")


@pytest.mark.parametrize("reply", [None, {}, {"uptime": 3}])
def test_the_caller_names_a_bad_field_of_the_reply(bus, reply):
    with pytest.raises(JetbridgeError, match=r"Malformed reply from compute\.uptime: uptime: "):
        uptime(bus, reply)


def test_a_newer_service_may_add_a_field_to_its_reply(bus):
    assert uptime(bus, {"uptime": "1 day", "load": 2})["uptime"] == "1 day"
