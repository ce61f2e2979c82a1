"""Ctrl-C while the request that starts a drain is under way."""

import signal

import pytest

from jetbridge.cli.admin.drain import _interrupt_delayed


def test_ctrl_c_arrives_only_after_the_request():
    completed = []

    def request():
        with _interrupt_delayed():
            signal.raise_signal(signal.SIGINT)
            completed.append("request")

    inherited = signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job ignores the signal
    try:
        with pytest.raises(KeyboardInterrupt):
            request()
        assert signal.getsignal(signal.SIGINT) is signal.default_int_handler
    finally:
        signal.signal(signal.SIGINT, inherited)
    assert completed == ["request"]
