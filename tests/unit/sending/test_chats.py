"""Chat URLs and chat text. Nothing is sent."""

import pytest

from jetbridge.sending.messages import inert
from jetbridge.sending.targets import Chat
from jetbridge.sending.transport import chat_service


@pytest.mark.parametrize(
    ("url", "service"),
    [
        ("https://hooks.slack.com/services/T00000000/B00000000/" + "x" * 24, "Slack"),
        (f"https://discord.com/api/webhooks/{'1' * 18}/{'x' * 68}", "Discord"),
        ("https://chat.googleapis.com/v1/spaces/AAAA/messages?key=k&token=t", "Google Chat"),
        (
            f"https://prod-1.westus.logic.azure.com:443/workflows/{'a' * 32}/triggers/manual/paths/invoke"
            "?api-version=2016-06-01&sp=%2Ftriggers%2Fmanual%2Frun&sv=1.0&sig=xxxx",
            "Teams",
        ),
        ("matrixs://token@matrix.example.org/#room", "Matrix"),
        ("mmosts://chat.example.org/token", "Mattermost"),
        ("jsons://example.org/hook", "webhook"),
    ],
)
def test_the_documented_urls_are_recognised(url, service):
    assert chat_service(Chat(url)) == service


@pytest.mark.parametrize("name", ["train", "llama3.1-8b_v2", "ana's run (2)", "Größe 模型"])
def test_an_ordinary_name_stays_as_it_is(name):
    assert inert(name) == name


@pytest.mark.parametrize(
    ("name", "markup"),
    [
        ("@everyone @room", "@"),
        ("<!channel> <@U1> <at>ana</at>", "<"),
        ("[text](target)", "]("),
        ("https://host/", "://"),
        ("www.example.org", "."),
        ("**bold**", "*"),
        ("__under__ _it_", "_"),
        ("```", "`"),
        ("&lt;!here&gt;", "&"),
        ("a\r\n# b", "\n"),
        ("a\N{RIGHT-TO-LEFT OVERRIDE}b", "\N{RIGHT-TO-LEFT OVERRIDE}"),
    ],
)
def test_markup_in_a_name_becomes_text(name, markup):
    assert markup not in inert(name)
