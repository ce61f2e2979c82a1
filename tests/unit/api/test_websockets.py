"""Authentication and the Origin check on WebSockets."""

import pytest
from fastapi import APIRouter, WebSocket
from starlette.websockets import WebSocketDisconnect

from tests.unit.api.app import PasswordFile, open_api

URL = "ws://127.0.0.1:8774/new"


new_route = APIRouter()


@new_route.websocket("/new")
async def greet(socket: WebSocket):
    await socket.accept()
    await socket.send_text(socket.state.principal.user_name)


def test_a_websocket_needs_credentials_and_our_origin(tmp_path):
    accounts = PasswordFile(tmp_path / "users")
    ann = accounts.add("ann", "pw", "research", "member")
    with open_api(tmp_path, [new_route], settings=accounts.settings) as api:
        for headers in ({}, {**ann, "Origin": "http://127.0.0.1:3000"}):
            with pytest.raises(WebSocketDisconnect), api.websocket_connect(URL, headers=headers):
                pass
        with api.websocket_connect(URL, headers=ann) as socket:
            assert socket.receive_text() == "ann"
