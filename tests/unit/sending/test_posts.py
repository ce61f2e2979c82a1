"""What a chat receives, and what its reply means. Only servers on the loopback address get anything."""

from datetime import datetime, timedelta

import apprise
import pytest

from jetbridge.errors import Invalid
from jetbridge.model.sending import Channel
from jetbridge.sending import failures, posts, targets, transport
from jetbridge.sending.messages import Message
from jetbridge.sending.outbox import after
from tests.servers.mail import SENDER, MailServer, Webhook

COMMAND, LINK = "jetbridge deadline my_run --extend 1h", "https://gpu-1.example/ui/#/servers/0a-1b"
MESSAGE = Message("Server my_run will be stopped soon", f"{COMMAND}\n{LINK}")
POSTED = ["json://{}/hook", "form://{}/hook", "mmost://{}/token", "rocket://id/token@{}"]
NOW = datetime(2030, 1, 1)


@pytest.fixture
def webhook():
    with Webhook() as server:
        yield server


def send(webhook, url, timeout=60):
    chat = targets.Chat(url.format(webhook.address))
    transport.chat_service(chat)
    return transport.send(chat, MESSAGE, None, timeout)


@pytest.mark.parametrize("url", [*POSTED, "rocket://id/token@{}/#one/#two", "gotify://{}/token"])
def test_the_command_and_the_link_arrive_unchanged(webhook, url):
    assert send(webhook, url) is None
    assert webhook.having(COMMAND)
    assert webhook.having(LINK)


@pytest.mark.parametrize("url", POSTED)
def test_a_query_is_passed_on_as_it_is_written(webhook, url):
    query = "Token=a%2Bb%3D&tag=1&tag=2+3&flag"
    assert send(webhook, f"{url}?verify=yes&{query}") is None
    assert webhook.requests[0].path.partition("?")[2] == query


def test_a_query_that_would_be_dropped_is_refused(webhook):
    with pytest.raises(Invalid, match="cannot be passed on to Gotify"):
        send(webhook, "gotify://{}/token?key=1")


@pytest.mark.parametrize(
    "url",
    [
        "json://{}",
        "json://ana:p%40ss@{}/a%2Fb/c/?-format=x%20y&+X-Key=1&:message=text&:version=&:room=5",
        "form://ana@{}/hook?-a=1&:title=subject&:type=&:room=5",
        "mmost://bot@{}/chat/token?channel=gpus&icon_url=icon",
        "rocket://id/token@{}/#gpus?avatar=no",
    ],
)
def test_an_existing_receiver_gets_the_request_that_apprise_sent(webhook, url):
    assert apprise.Apprise(url.format(webhook.address)).notify(MESSAGE.body, MESSAGE.subject)
    assert send(webhook, url) is None
    old, new = ((each.path, each.headers["Authorization"], each.headers["X-Key"]) for each in webhook.requests)
    assert new == old
    old, new = ({key: str(value).split() for key, value in each.items()} for each in webhook.messages)
    assert new == old


def built(url):
    """Build the request for a hosted service, without sending it."""
    post = posts.build(transport.chat_service(targets.Chat(url)), url, apprise.Apprise.instantiate(url), MESSAGE)
    assert post.url == url
    return post.json


@pytest.mark.parametrize(
    ("url", "field"),
    [
        ("https://hooks.slack.com/services/T0/B0/xxxx", "text"),
        (f"https://discord.com/api/webhooks/{'1' * 18}/{'x' * 68}?thread_id=5", "content"),
        ("https://chat.googleapis.com/v1/spaces/AAAA/messages?key=k&token=t%3D", "text"),
    ],
)
def test_a_hosted_chat_gets_plain_text_at_its_own_url(url, field):
    assert built(url) == {field: f"{MESSAGE.subject}\n{COMMAND}\n{LINK}"}


def test_teams_gets_a_card_with_a_block_for_each_line():
    url = "https://p.westus.logic.azure.com/workflows/aa/triggers/manual/paths/invoke?api-version=1&sp=x&sv=1.0&sig=xx"
    blocks = built(url)["attachments"][0]["content"]["body"]
    assert [each["text"] for each in blocks] == [MESSAGE.subject, COMMAND, f"[{LINK}]({LINK})"]


@pytest.mark.parametrize("url", POSTED)
@pytest.mark.parametrize("status", [429, 503])
def test_retry_after_pauses_the_channel_even_if_an_earlier_message_succeeds(webhook, url, status):
    webhook.status, webhook.headers = status, {"retry-after": "600"}
    paused = after(Channel("chat", "", ""), send(webhook, url), NOW)
    assert after(paused, None, NOW).retry_at == NOW + timedelta(minutes=10)


@pytest.mark.parametrize(
    ("value", "seconds"),
    [("Tue, 01 Jan 2030 00:07:00 GMT", 420), ("7.5", 7.5), ("0", 5), ("9" * 12, 86400), ("soon", 60), ("", 60)],
)
def test_the_forms_of_retry_after(value, seconds):
    assert failures.of_status(429, failures.retry_after({"Retry-After": value}, NOW)).wait.total_seconds() == seconds


@pytest.mark.parametrize("url", ["json://{}/hook", "gotify://{}/token"])
def test_a_silent_chat_may_have_the_message_and_a_stopped_one_has_not(url):
    with Webhook() as webhook:
        webhook.answers.clear()
        assert send(webhook, url, timeout=0.2).may_have_arrived
    assert not send(webhook, url).may_have_arrived


@pytest.mark.slow
def test_a_mail_that_is_not_confirmed_may_have_arrived():
    with MailServer() as mail:
        mail.answers.clear()
        server = targets.mail_server(mail.address, "none", SENDER, "", "")
        assert transport.send(server, MESSAGE, "ana@example.org", 5).may_have_arrived
