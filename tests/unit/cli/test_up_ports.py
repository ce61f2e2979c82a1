"""The port of the embedded Placement."""

import socket

from jetbridge.cli.machine import up


def test_a_second_instance_takes_a_free_placement_port(monkeypatch):
    with socket.create_server(("127.0.0.1", 0)) as first:
        usual = first.getsockname()[1]
        monkeypatch.setattr(up, "PLACEMENT_PORT", usual)
        assert up.choose_placement_port(9000, None) == 0
        assert up.choose_placement_port(9000, usual) == usual
    assert up.choose_placement_port(9000, None) == usual
