"""Setting up mail and chats, and confirming addresses."""

import io
import json
import os
import re
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from jetbridge.cli.main import run
from tests.servers.certificates import Certificates
from tests.servers.mail import MailServer, Webhook
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.forked_commands import folder_with_commands
from tests.system.support.reservations import reservation_settings
from tests.system.support.sending import CHANNELS, EMAIL, Sending
from tests.system.support.transcript import Shell, check_command, commands_of

pytestmark = pytest.mark.all_in_one

LOGIN = ("smtp-l0gin@example.org", "p%41ss&to=x w0rd")
PAGE = Path(__file__).parents[3] / "docs/how-to/notices.md"


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("channels")
    settings = replace(reservation_settings(folder), debug=True, api_public_endpoint="https://gpu.example")
    with running(folder, fleet(host("h1", [gpu(1)])), settings) as cloud:
        yield Sending(cloud)


@pytest.fixture
def site(shared):
    yield shared
    shared.forget_sending()


@pytest.fixture
def mail():
    with MailServer() as server:
        yield server


@pytest.fixture
def webhook():
    with Webhook() as server:
        yield server


@pytest.fixture
def secure_mail(tmp_path, monkeypatch):
    certificates = Certificates(tmp_path)
    monkeypatch.setenv("SSL_CERT_FILE", certificates.ca_file)
    with MailServer(certificates, LOGIN) as server:
        yield server


@pytest.fixture
def command(site, capsys, monkeypatch):
    def output_of(line, stdin="", user="admin", code=0):
        monkeypatch.setattr(sys, "stdin", io.StringIO(stdin))
        result, output = site.command_line(*line.split(), user=user), "".join(capsys.readouterr())
        assert result == code, output
        return output

    return output_of


def refusal(response, status=400):
    assert response.status_code == status, response.text
    return response.text


def test_one_command_sets_up_mail_with_starttls_and_a_login(command, secure_mail):
    lines = "\n".join([secure_mail.address, *LOGIN])
    assert "Sent a test" in command("notices channel add-mail --from gpus@example.org --to me@example.org", lines)
    [message] = secure_mail.messages
    assert (message["From"], message.recipients) == ("Jetbridge <gpus@example.org>", ["me@example.org"])
    assert message.get_content_type() == "text/plain"
    assert "notices  mail: ok" in command("status")


@pytest.mark.parametrize(
    ("changes", "cause"),
    [
        ({"password": "wrong"}, "refused the user or the password (SMTP 535)"),
        ({"user": "", "password": ""}, "requires STARTTLS or a login"),
        ({"user": "", "password": "", "security": "none"}, "requires STARTTLS or a login"),
        ({"security": "tls"}, "TLS handshake failed"),
        ({"security": "none"}, "would be sent unencrypted"),
        ({"password": ""}, "needs a user and a password"),
        ({"server": "smtp://host/?to=x"}, "Write HOST or HOST:PORT"),
        ({"server": "127.0.0.1:99999"}, "port above 65535"),
        ({"sender": "gpus"}, "is not valid"),
    ],
)
def test_a_failed_test_of_mail_says_why_and_changes_nothing(site, secure_mail, changes, cause):
    assert cause in refusal(site.send("PUT", f"{CHANNELS}/mail", secure_mail.channel(**changes)))
    assert site.ok("GET", CHANNELS)["channels"] == []


def test_a_mail_server_that_is_untrusted_plain_or_down_is_named_as_that(site, secure_mail, mail, monkeypatch):
    monkeypatch.delenv("SSL_CERT_FILE")
    site.add_mail(mail)
    assert "certificate is not trusted" in refusal(site.send("PUT", f"{CHANNELS}/mail", secure_mail.channel()))
    assert "does not offer STARTTLS" in refusal(site.send("PUT", f"{CHANNELS}/mail", mail.channel(security="starttls")))
    site.ok("POST", f"{CHANNELS}/mail/test", {"test_to": "me@example.org"})
    mail.stop()
    down = site.send("POST", f"{CHANNELS}/mail/test", {"test_to": "me@example.org"})
    assert "refused the connection" in refusal(down, 409)
    assert "refused the connection" in site.channel()["error"]
    mail.start()
    site.ok("POST", f"{CHANNELS}/mail/test", {"test_to": "me@example.org"})
    assert site.channel()["error"] is None


@pytest.mark.parametrize(
    ("url", "cause"),
    [
        *((f"{scheme}://", "not one of a supported") for scheme in ("syslog", "dbus", "gnome", "macosx", "file")),
        ("mailto://{address}", "not one of a supported"),
        ("http://{address}/{token}", "not one of a supported"),
        ("json://{address}/{token}?template=/nowhere", "reads a file"),
        ("json://{address}/{token}?Optional=yes", "its own timeouts and retries"),
        ("json://{address}/{token}?method=SING", "not complete or not valid"),
        ("json://{address}/{token}\n", "must be one line"),
        ("json://{address}/{token}" + "x" * 5000, "must be one line"),
    ],
    ids=lambda value: value[:40],
)
def test_a_url_of_another_kind_is_refused_without_being_repeated(site, webhook, url, cause):
    body = {"url": url.format(address=webhook.address, token=webhook.TOKEN), "for_admins": True}
    answer = refusal(site.send("PUT", f"{CHANNELS}/ops", body))
    assert cause in answer
    assert webhook.TOKEN not in answer
    assert webhook.messages == []


def test_a_chat_needs_a_choice_of_known_projects(command, webhook):
    assert "give --project, --admins or both" in command("notices channel add-chat ops", webhook.url, code=2)
    assert "could not be found" in command("notices channel add-chat ops --project nope", webhook.url, code=3)
    assert "needs the role admin" in command("notices channel add-chat ops --admins", webhook.url, "ana", code=1)


def test_a_chats_url_is_not_taken_for_a_name_or_for_the_services_address(webhook, capsys):
    for words in ([webhook.url], ["ops", "--url", f"http://{webhook.address}/hooks/{webhook.TOKEN}"]):
        assert run(["notices", "channel", "add-chat", *words, "--admins"]) == 2
        assert webhook.TOKEN not in capsys.readouterr().err


def test_no_output_log_or_table_shows_a_server_or_a_url(site, command, secure_mail, webhook):
    site.add_mail(secure_mail, "ana")
    shown = command("notices channel add-chat chat --project vision --json", webhook.url)
    webhook.status = 404
    secure_mail.stop()
    site.warned("train")
    assert "HTTP 404" in site.wait_failing("chat")
    assert "refused the connection" in site.wait_failing("mail")
    status = command("status")
    assert re.search(r"notices  chat, 1 waiting: failing since .*HTTP 404", status)
    metrics = site.cloud.client.get(f"{site.cloud.url}/metrics").text
    assert 'jetbridge_notice_channel_failing{channel="chat"} 1.0' in metrics
    shown += command("notices channel test chat", code=1) + command("notices channel list --json")
    shown += command("notices email other@example.org", user="ana", code=1)
    tables = [site.cloud.sql(f"SELECT * FROM {name}") for name in ("channels", "deliveries", "spans")]
    everything = "\n".join([shown, status, metrics, site.cloud.log(), json.dumps(tables, default=str)])
    for secret in (webhook.TOKEN, webhook.address, secure_mail.address, *LOGIN):
        assert secret not in everything


def test_an_address_gets_mail_only_after_its_code(site, command, mail):
    assert "Ask an admin" in command("notices email ana@example.org", user="ana", code=1)
    site.add_mail(mail, "ana")
    assert "A code was sent to new@example.org" in command("notices email new@EXAMPLE.org", user="ana")
    code = mail.code("new@example.org")
    assert "No address waits" in command(f"notices email --code {code}", user="ali", code=1)
    site.warned("train")
    site.settle()
    assert mail.wait("train").recipients == ["ana@example.org"]
    assert command(f"notices email --code {code}", user="ana") == "Your notices go to new@example.org.\n"


def test_a_code_ends_after_five_wrong_tries_or_a_day(site, mail):
    def confirm(code):
        return site.send("POST", f"{EMAIL}/confirm", {"code": code}, "ana")

    site.add_mail(mail)
    site.ok("PUT", EMAIL, {"address": "ana@example.org"}, "ana")
    for _ in range(5):
        assert "The code is wrong" in refusal(confirm("0"))
    refusal(confirm(mail.code("ana@example.org")), 409)
    site.ok("PUT", EMAIL, {"address": "ana@example.org"}, "ana")
    site.cloud.advance(hours=25)
    refusal(confirm(mail.code("ana@example.org")), 409)


def test_a_member_gets_five_codes_a_day_and_an_outage_uses_none(site, mail):
    def ask(user="ana"):
        return site.send("PUT", EMAIL, {"address": "someone@example.org"}, user)

    site.add_mail(mail)
    mail.stop()
    refusal(ask(), 503)
    mail.start()
    for _ in range(5):
        ask().raise_for_status()
        site.ok("DELETE", EMAIL, user="ana")
    assert "limit for a day" in refusal(ask(), 403)
    assert len(mail.messages) == 5
    ask("ali").raise_for_status()
    site.cloud.advance(hours=25)
    ask().raise_for_status()


@pytest.mark.parametrize(
    "address",
    [
        "a@example.org,b@example.org",
        "a@example.org?bcc=b@example.org",
        "a@example.org\r\nBcc: b@example.org",
        "Ana <a@example.org>",
        "a?cc=b&from=c@example.org",
        "'a'@example.org",
        "b%example.net@example.org",
        "a@[127.0.0.1]",
        "",
    ],
)
def test_anything_but_one_plain_address_is_refused(site, mail, address):
    site.add_mail(mail)
    refusal(site.send("PUT", EMAIL, {"address": address}, "ana"))
    assert mail.messages == []


@pytest.mark.parametrize("address", ["Ana.B+gpu@example.org", "a_b-c@mail.lab.local", "o'brien@example.org"])
def test_a_plain_address_is_used_as_it_is(site, mail, address):
    site.add_mail(mail)
    site.ok("PUT", EMAIL, {"address": address}, "ana")
    assert [each.recipients for each in mail.messages] == [[address]]
    assert [each["To"] for each in mail.messages] == [address]


def test_a_sender_with_an_apostrophe_is_used_as_it_is(site, mail):
    body = mail.channel()
    body["mail"]["sender"] = "o'brien@example.org"
    site.ok("PUT", f"{CHANNELS}/mail", body)
    site.ok("PUT", EMAIL, {"address": "ana@example.org"}, "ana")
    assert mail.messages[-1]["From"].endswith("<o'brien@example.org>")


def test_a_sender_that_would_be_misread_is_refused(site, mail):
    body = mail.channel()
    body["mail"]["sender"] = "gpus@1.2.3.4"
    assert "cannot be the sender" in refusal(site.send("PUT", f"{CHANNELS}/mail", body))


@pytest.mark.parametrize(("word", "advice"), [("off", "--off"), ("12345678", "--code 12345678")])
def test_an_option_in_place_of_the_address_is_pointed_out(site, capsys, word, advice):
    assert site.command_line("notices", "email", word, user="ana") == 2
    assert advice in capsys.readouterr().err


def test_a_new_user_does_not_inherit_the_address_of_a_removed_one(site, mail):
    user = {"name": "guest", "project": "vision", "password": "long enough"}
    site.add_mail(mail)
    site.ok("POST", "/jetbridge/v1/users", user)
    login = {"auth": ("guest", "long enough")}
    site.cloud.client.put(site.cloud.url + EMAIL, json={"address": "guest@example.org"}, **login).raise_for_status()
    site.ok("DELETE", "/jetbridge/v1/users/guest")
    site.ok("POST", "/jetbridge/v1/users", user)
    assert site.cloud.client.get(site.cloud.url + EMAIL, **login).json()["email"]["unconfirmed"] is None


@pytest.mark.ci
@pytest.mark.slow
def test_the_page_shows_what_its_commands_print(site, secure_mail, webhook, tmp_path):
    (tmp_path / "smtp.txt").write_text("\n".join([secure_mail.address, *LOGIN]))
    (tmp_path / "url.txt").write_text(webhook.url)
    path = os.pathsep.join([str(folder_with_commands()), os.environ["PATH"]])
    environment = {"HOME": str(tmp_path), "PATH": path, "JETBRIDGE_URL": site.cloud.url, "JETBRIDGE_PASSWORD": "secret"}
    shell = Shell(tmp_path, environment)
    try:
        for user, kind in (("admin", "console admin"), ("ana", "console mail")):
            shell.run(f"export JETBRIDGE_USER={user}")
            for each in commands_of(PAGE, kind):
                if "$CODE" in each.text:
                    shell.run(f"CODE={secure_mail.code('ana@example.org')}")
                check_command(each, shell.run)
    finally:
        shell.close()
