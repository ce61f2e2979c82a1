"""Notices reach a real mail server and a webhook."""

import subprocess
import sys
import threading
from dataclasses import replace

import pytest

from jetbridge.api.health.faults import RULES
from jetbridge.db import notices
from jetbridge.db.clock import utcnow
from jetbridge.identity.authenticator import Authenticator
from jetbridge.model.notice import Kind, Notice
from jetbridge.sending.members import Members
from jetbridge.sending.outbox import Outbox
from tests.servers.mail import MailServer, Webhook
from tests.system.conftest import on_every_database
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.jobs import Jobs
from tests.system.support.loads import REPORTS
from tests.system.support.queues import RELEASE, WAIT, gpus, limit
from tests.system.support.reservations import in_hours, reservation_settings
from tests.system.support.restores import back_up, restore
from tests.system.support.sending import CHANNELS, EMAIL, SHORT_TURN, Sending, address_of

pytestmark = pytest.mark.all_in_one

FLEET = fleet(host("h1", [gpu(1), gpu(2), gpu(3)]))


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("sending")
    with running(
        folder, FLEET, replace(reservation_settings(folder), api_public_endpoint="https://gpu.example")
    ) as cloud:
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


def end_outage(mail):
    """Start the mail server after the attempts that have begun, because they chose their messages earlier."""
    for thread in threading.enumerate():
        if thread.name == "outbox" and thread.is_alive():
            thread.join()
    mail.start()


def subjects(mail, user="ana"):
    return [each["Subject"] for each in mail.having("", to=address_of(user))]


def titles(webhook):
    return [each["title"] for each in webhook.messages]


def test_a_warning_arrives_before_the_stop_of_a_short_turn(site, mail, webhook):
    site.add_mail(mail, "ana")
    site.add_chat(webhook)
    server = site.run(site.flavor(SHORT_TURN | limit("1m")), name="train")
    warning, posted = mail.wait("will be stopped soon"), webhook.wait("will be stopped soon")
    assert site.status(server) == "ACTIVE"
    assert "jetbridge deadline train --extend 1h" in warning.get_content()
    assert f"https://gpu.example/ui/#/servers/{server}" in warning.get_content()
    assert (posted["title"], posted["type"]) == ("Server train will be stopped soon (owner: ana)", "warning")
    site.pass_time(minutes=2)
    site.wait_released(server)
    site.settle()
    assert subjects(mail) == ["Server train will be stopped soon", "Server train was stopped"]


def test_each_notice_goes_only_to_its_owner_and_to_the_chats_of_its_project(site, mail, webhook):
    site.add_mail(mail, "ana", "ali", "bo", "admin")
    site.add_chat(webhook)
    with Webhook() as admins:
        site.add_chat(admins, "ops", (), for_admins=True)
        site.warned("hers")
        site.warned("his", "bo")
        site.settle()
    assert sorted((each.recipients, each["Subject"].split()[1]) for each in mail.messages) == [
        (["ana@example.org"], "hers"),
        (["bo@example.org"], "his"),
    ]
    assert titles(webhook) == ["Server hers will be stopped soon (owner: ana)"]
    assert admins.messages == []


def test_setting_up_sends_no_backlog(site, mail, webhook):
    site.warned("earlier")
    site.add_chat(webhook)
    site.add_mail(mail, "ana")
    site.settle()
    assert (mail.messages, webhook.messages) == ([], [])


def test_after_an_hours_outage_every_notice_that_still_matters_arrives(site, mail):
    site.add_mail(mail, "ana")
    mail.stop()
    stopped, deleted = site.warned("stopped"), site.warned("deleted")
    site.run(site.flavor(gpus(1) | RELEASE | limit("70m")), name="due")
    site.wait_failing()
    site.remove(deleted)
    site.pass_time(minutes=15)
    site.wait_released(stopped)  # the stop takes real time, and its notice must precede the later warning
    for _ in range(3):
        site.pass_time(minutes=15)
    end_outage(mail)
    site.pass_time(minutes=2)
    site.settle()
    assert subjects(mail) == ["Server stopped was stopped", "Server due will be stopped soon"]
    assert site.channel()["error"] is None


def test_a_warning_is_not_sent_after_an_extension(site, mail):
    site.add_mail(mail, "ana")
    mail.stop()
    server = site.warned("train")
    site.wait_failing()
    site.ok("POST", f"/jetbridge/v1/servers/{server}/deadline", {"extend": "8h"}, "ana")
    end_outage(mail)
    site.settle()
    assert mail.messages == []


def test_what_waits_is_dropped_for_a_user_who_left_or_turned_mail_off_and_for_a_project_that_left_a_chat(
    site, mail, webhook
):
    site.add_mail(mail, "ana", "ali", "bo")
    site.add_chat(webhook)
    mail.stop()
    webhook.status = 503
    for user in ("ana", "ali", "bo"):
        site.warned(f"of-{user}", user)
    site.until_sent(lambda: (site.channel()["waiting"], site.channel("chat")["waiting"]) == (3, 2), "all wait")
    site.ok("PATCH", EMAIL, {"enabled": False}, "ali")
    site.ok("PATCH", "/jetbridge/v1/users/ana", {"project": "other"})
    try:
        with Webhook() as other:
            site.add_chat(other, projects=["other"])
            end_outage(mail)
            site.settle()
    finally:
        site.ok("PATCH", "/jetbridge/v1/users/ana", {"project": "vision"})
    assert [each.recipients for each in mail.messages] == [["bo@example.org"]]
    assert other.messages == []


def test_a_mail_server_that_hangs_delays_no_operation_and_no_other_channel(site, mail, webhook):
    site.add_mail(mail, "ana")
    site.add_chat(webhook)
    mail.answers.clear()
    site.warned("first")
    site.until_sent(lambda: mail.messages, "the mail server has the first warning")
    site.warned("second")
    site.until_sent(lambda: webhook.having("second"), "the chat has the second warning")
    assert site.channel()["waiting"] == 2
    assert site.channel()["error"] is None
    mail.answers.set()
    site.settle()
    assert len(mail.messages) == 2


def test_a_slow_message_delays_no_other_and_arrives_once(site, mail, webhook):
    site.add_mail(mail, "ana", "ali")
    site.add_chat(webhook)
    mail.slow.add(address_of("ana"))
    webhook.answers.clear()
    site.warned("slow")
    mail.wait("slow")
    site.warned("quick", "ali")
    mail.wait("quick")
    webhook.wait("quick")
    assert (site.channel()["refusal"], site.channel("chat")["refusal"]) == (None, None)
    mail.slow.clear()
    webhook.answers.set()
    site.settle()
    assert (len(mail.messages), len(webhook.messages)) == (2, 2)


def test_a_message_that_may_have_arrived_is_sent_three_times(site, mail, webhook):
    site.add_mail(mail, "admin")
    site.add_chat(webhook, for_admins=True)
    mail.cut_off.add(address_of("admin"))
    webhook.status = None
    resolve_faults(site, 1)
    for attempt in (1, 2, 3):
        wait_unconfirmed(site, attempt)
        site.pass_time(seconds=61)
    site.until_sent(lambda: site.channel()["given_up"] and site.channel("chat")["given_up"], "both have given up")
    assert len(mail.having("no longer down")) == 3
    site.check_faults()
    assert failing_channels(site).keys() == {"mail", "chat"}


def wait_unconfirmed(site, count):
    counted = f"SELECT channel FROM deliveries WHERE unconfirmed = {count}"
    site.until_sent(lambda: len(site.cloud.sql(counted)) == 2, f"both channels have made {count} attempts")


def resolve_faults(site, count):
    """Add notices for admins that stay true."""

    def write(conn):
        for name in (f"node{number}" for number in range(count)):
            notices.add(conn, Notice(name, Kind.RESOLVED, name, name, "resolved.host_down", {"host": name}, utcnow()))

    site.cloud.service.database.write(write)


def failing_channels(site):
    found = [each for each in site.notices("admin") if each["kind"] == "channel_failing"]
    return {each["name"]: each["sentence"]["text"] for each in found}


def test_a_flood_waits_for_retry_after_and_is_one_post(site, mail, webhook):
    site.add_mail(mail, "admin")
    site.add_chat(webhook, for_admins=True)
    webhook.status, webhook.headers = 429, {"Retry-After": "900"}
    resolve_faults(site, 60)
    site.wait_failing("chat")
    webhook.status = 200
    site.check_faults()
    site.until_sent(lambda: mail.having("Channel chat cannot send"), "the admin has mail about the chat")
    assert len(webhook.requests) == 1
    site.pass_time(minutes=5)
    site.settle()
    assert titles(webhook) == ["Resolved: node0, and 59 more"]


@pytest.mark.parametrize(
    "replies",
    [
        {"MAIL": "553 Not yours"},
        {"RCPT": "553 5.7.1 Sender address rejected: not owned by user"},
        {"DATA": "554 5.2.252 SendAsDenied"},
    ],
)
def test_a_refused_sender_is_a_notice_for_admins_and_costs_no_code(site, mail, replies):
    site.add_mail(mail)
    mail.replies = replies
    for _ in range(6):
        assert site.send("PUT", EMAIL, {"address": address_of("ana")}, "ana").status_code == 503
    site.check_faults()
    assert "refused the sender" in failing_channels(site)["mail"]
    assert site.notices("ana") == []
    mail.replies = {}
    site.ok("PUT", EMAIL, {"address": address_of("ana")}, "ana")
    site.pass_time(minutes=31)
    site.wait_for_notice("resolved.channel_failing", "admin")


def test_a_refused_code_is_not_counted_and_an_unconfirmed_one_works(site, mail):
    site.add_mail(mail)
    mail.unknown.add("typo@example.org")
    for _ in range(6):
        assert site.send("PUT", EMAIL, {"address": "typo@example.org"}, "ana").status_code == 400
    mail.cut_off.add(address_of("ana"))
    site.ok("PUT", EMAIL, {"address": address_of("ana")}, "ana")
    assert site.ok("POST", f"{EMAIL}/confirm", {"code": mail.code(address_of("ana"))}, "ana")["email"]["enabled"]


@pytest.mark.slow
def test_a_refused_recipient_delays_no_other_and_is_given_up_after_a_day(site, mail):
    site.add_mail(mail, "ana", "bo")
    mail.unknown.add("ana@example.org")
    server = site.warned("hers")
    site.warned("his", "bo")
    site.until_sent(lambda: mail.having("his"), "the other owner has mail")
    assert site.channel()["refusal"] == "the server refused the recipient (SMTP 550)"
    site.pass_time(minutes=5)
    site.wait_released(server)
    site.until_sent(lambda: len(mail.having("his")) == 2, "the other owner has learnt of the stop")
    site.pass_time(hours=25)
    assert site.channel()["given_up"] >= 1
    assert site.channel()["waiting"] == 0


def test_a_recipient_over_the_rate_gets_one_digest_with_every_warning(site, mail):
    site.add_mail(mail, "ana")
    mail.stop()
    first = site.warned("first")
    site.warned("second")
    site.until_sent(lambda: site.channel()["waiting"] == 2, "both warnings wait")
    copy = (
        "INSERT INTO deliveries (channel, user_id, notice_id, is_warning, state, created_at, ended_at)"
        " SELECT channel, user_id, -:n, is_warning, 'sent', created_at, datetime(created_at, -:n || ' minutes')"
        " FROM deliveries WHERE state = 'waiting' LIMIT 1"
    )
    for number in range(1, 13):
        site.cloud.execute_sql(copy, n=number)
    end_outage(mail)
    site.settle()
    [digest] = mail.messages
    assert digest["Subject"] == "Server first will be stopped soon, and 1 more"
    assert "Server second will be stopped soon" in digest.get_content()
    assert site.status(first) == "ACTIVE"


def test_a_servers_name_stays_text(site, mail, webhook):
    name = "<b>x</b> =?utf-8?q?=0D=0ABcc:_b@example.org?= @everyone <!here> [a](http://e.example)"
    site.add_mail(mail, "ana")
    site.add_chat(webhook)
    site.ok("PUT", f"{CHANNELS}/m", {"url": f"mmost://{webhook.address}/{webhook.TOKEN}", "projects": ["vision"]})
    webhook.messages.clear()
    server = site.warned(name)
    site.settle()
    [message] = mail.messages
    assert message["Subject"] == f"Server {name.replace('=?', '= ?')} will be stopped soon"
    assert (message["Bcc"], message.recipients) == (None, ["ana@example.org"])
    assert message.get_content_type() == "text/plain"
    assert len(webhook.messages) == 2
    for posted in webhook.messages:
        text = posted.get("text") or f"{posted['title']} {posted['message']}"
        assert not set(text) & set("@<>[]")
        assert "http://" not in text
        assert f"jetbridge deadline {server} --extend 1h" in text


@pytest.mark.slow
@on_every_database
def test_of_several_processes_only_one_sends_a_notice(launch, tmp_path, mail):
    site = Sending(launch(FLEET, reservation_settings(tmp_path)))
    service = site.cloud.service
    members = Members(Authenticator.from_settings(service.settings))
    others = [Outbox(service.database, members, None, f"other:{each}", lambda _: False) for each in range(3)]
    site.add_mail(mail, "ana")
    mail.answers.clear()
    for number in range(3):
        site.warned(f"s{number}")

    def race():
        threads = [threading.Thread(target=each.poll) for each in others]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()

    site.until_sent(lambda: race() or mail.messages, "one process sends")
    race()
    mail.answers.set()
    site.until_sent(lambda: race() or not site.channel()["waiting"], "all is sent")
    for each in others:
        each.stop()
    assert subjects(mail) == [f"Server s{number} will be stopped soon" for number in range(3)]


@pytest.mark.slow
def test_a_restore_sends_nothing_again(launch, tmp_path, mail):
    site = Sending(launch(FLEET, reservation_settings(tmp_path)))
    site.add_mail(mail, "ana")
    mail.stop()
    site.warned("old")
    site.wait_failing()
    back_up(site.cloud)
    mail.start()
    site.settle()
    restore(site.cloud)
    site.cloud.start()
    site = Sending(site.cloud)
    site.warned("new")
    site.settle()
    assert subjects(mail) == ["Server old will be stopped soon", "Server new will be stopped soon"]


@pytest.mark.slow
def test_a_restore_brings_back_no_recipient_or_says_so(launch, tmp_path, mail, webhook):
    site = Sending(launch(FLEET, reservation_settings(tmp_path)))
    site.add_mail(mail, "ana", "ali", "bo")
    site.add_chat(webhook)
    back_up(site.cloud)
    site.ok("DELETE", f"{CHANNELS}/chat")
    site.ok("DELETE", EMAIL, user="ali")
    site.ok("PATCH", EMAIL, {"enabled": False}, "bo")
    site.add_mail(mail, "admin")
    assert "addresses stay as they are now" in "".join(restore(site.cloud))
    site.cloud.start()
    site = Sending(site.cloud)
    for user in ("ana", "ali", "bo"):
        site.warned(user, user)
    site.settle()
    assert [each.recipients for each in mail.messages] == [[address_of("ana")]]
    assert webhook.messages == []
    assert site.ok("GET", EMAIL)["email"]["address"] is None

    site.cloud.stop()
    for path in site.cloud.state.glob("jetbridge.sqlite3*"):
        path.unlink()
    assert "addresses are those of the backup" in "".join(restore(site.cloud))


def test_a_mail_links_to_the_page_that_turns_it_off(site, mail):
    site.add_mail(mail, "ana")
    site.warned("train")
    site.settle()
    assert mail.having("https://gpu.example/ui/#/account")


@pytest.mark.slow
def test_a_service_with_nothing_to_send_does_not_import_apprise():
    code = "import sys, jetbridge.service.allinone; assert 'apprise' not in sys.modules"
    subprocess.run([sys.executable, "-c", code], check=True)


@pytest.mark.slow
def test_every_kind_of_notice_arrives_by_mail_and_at_a_webhook(launch, tmp_path, mail, webhook):
    arrived = set()

    def hosts(errors, **first_card):
        return fleet(host("h1", [gpu(1, **first_card), {**gpu(2), "aer_fatal": errors}]), host("h2", []))

    def arrives(title, user="ana"):
        site.until_sent(lambda: mail.having(title, to=address_of(user)), f"the mail has {title}")
        site.until_sent(lambda: webhook.having(title), f"the webhook has {title}")
        assert {address for each in mail.having(title) for address in each.recipients} == {address_of(user)}
        [kind] = {each["kind"] for each in site.notices(user) if title in f"{each['title']} {each['sentence']['text']}"}
        arrived.add(kind)
        site.cloud.execute_sql("DELETE FROM deliveries WHERE state = 'sent'")  # or the rate would make digests

    def record(kind, code, **fields):
        notice = Notice(kind.value, kind, kind.value, "h1", code, fields, utcnow())
        site.cloud.service.database.write(lambda conn: notices.add(conn, notice))

    site = Sending(launch(hosts(0), reservation_settings(tmp_path)))
    site.add_mail(mail, "ana", "admin")
    site.add_chat(webhook, for_admins=True)
    endless = site.run(site.flavor(gpus(1)), "bo")
    both = site.join(site.flavor(gpus(2) | WAIT), name="both")
    site.check_faults()
    site.pass_time(minutes=2)
    site.check_faults()
    arrives("keeps free devices idle", "admin")
    site.remove(both)
    site.remove(endless)

    site.cloud.reload(hosts(1))
    site.set_service("h2", forced_down=True)
    backups = site.ok("PUT", "/jetbridge/v1/backups", {"enabled": True})
    night = {"id": backups["installation"], "kind": "control-plane", "error": "The repository is full."}
    site.ok("POST", "/jetbridge/v1/backups/results", night)
    # These would need another installation: an upgraded one with a full disk and TLS.
    record(Kind.BACKUP_ON_OWN_DISK, "fault.backup_on_own_disk", folder="/backups")
    record(Kind.NETWORK_UNFILTERED, "fault.network_unfiltered", detail="h1 lacks programs")
    record(Kind.DISK_LOW, "fault.disk_low", machine="h1", detail="1 GiB is free")
    record(Kind.CERTIFICATE_EXPIRING, "fault.certificate_expiring", machine="h1", file="api.pem", fix="hand")
    site.check_faults()
    for title in ("h2 is down", "is quarantined", "backup has failed", "nearly full", "must be renewed"):
        arrives(title, "admin")
    for title in ("the disk that they protect", "an unfiltered network"):
        arrives(title, "admin")
    site.set_service("h2", forced_down=False)

    holder = site.run(site.flavor(gpus(1)), "bo")
    site.join(site.flavor(gpus(1) | {"jetbridge:wait": "10m"}), name="impatient")
    server = site.join(site.flavor(SHORT_TURN | WAIT), name="train")
    site.pass_time(minutes=31)
    arrives("no longer down", "admin")
    arrives("impatient did not start")
    site.remove(holder)
    arrives("train has started")
    arrives("train will be stopped soon")
    site.pass_time(minutes=5)
    site.wait_released(server)
    arrives("train was stopped")
    cause_changes_by_colleagues(site, arrives)
    reservation = site.reserve(site.flavor(gpus(1)), duration="1d", name="class", start=in_hours(1))
    site.pass_time(minutes=65)
    arrives("class has begun")
    waiting = site.join(site.flavor(gpus(1) | WAIT), "bo")
    site.pass_time(hours=2)
    site.check_faults()
    arrives("is unused while others wait", "admin")
    site.ok("PATCH", f"/jetbridge/v1/reservations/{reservation['id']}", {"reservation": {"duration": "20h"}})
    arrives("class was changed")
    site.set_device("h1", 1, "disable")
    arrives("class is at risk")
    site.ok("DELETE", f"/jetbridge/v1/reservations/{reservation['id']}")
    arrives("class was cancelled")
    with Webhook() as broken:
        site.add_chat(broken, "broken")
        broken.status = 404
        site.send("POST", f"{CHANNELS}/broken/test")
        site.check_faults()
        arrives("broken cannot send", "admin")
        site.ok("DELETE", f"{CHANNELS}/broken")
    site.remove(waiting)
    site.set_device("h1", 1, "enable")

    cause_idle_gpu(site, arrives)
    cause_full_disks(site, arrives)
    cause_leaver_and_namesake(site, arrives)
    site.ok("PATCH", "/jetbridge/v1/users/ana", {"expires_at": in_hours(48)})
    arrives("access of ana ends soon")
    site.ok("PATCH", "/jetbridge/v1/users/ana", {"expires_at": "never"})
    cause_guest_faults(site, arrives)
    site.run(site.flavor(gpus(1)), name="unlucky")
    site.cloud.reload(hosts(1, off_bus=True))
    site.cloud.update_resources("h1")
    arrives("unlucky has lost a card")
    arrives("0000:01:00.0 of h1 is lost", "admin")

    # tests/console/test_problems.py raises the other faults.
    without_notice = {kind for kind, rule in RULES.items() if rule.severity == "info"}
    for kind in sorted(RULES.keys() - without_notice - arrived):
        site.cloud.execute_sql("DELETE FROM notices WHERE kind = :kind", kind=kind.value)
        record(kind, "fault.host_down", host=f"{kind}-host")
        arrives(f"{kind}-host", "admin")
    assert arrived == set(Kind) - without_notice
    assert {kind for (kind,) in site.cloud.sql("SELECT kind FROM notices")} == arrived
    assert not mail.having("h2", to=address_of("ana"))


def cause_changes_by_colleagues(site, arrives):
    """Change what ana has in each way of which she is told. The GPU is free before and after."""
    server = site.run(site.flavor(gpus(1)), name="shared")
    project = site.ok("GET", f"/servers/{server}")["server"]["tenant_id"]
    waiting = site.join(site.flavor(gpus(1) | WAIT), "bo")
    site.check_faults()
    arrives("Someone waits for a GPU of server shared")
    site.remove(waiting)
    site.ok("POST", f"/servers/{server}/action", {"reboot": {"type": "HARD"}}, "ali")
    arrives("shared was restarted")
    for is_down, title in ((True, "shared is down"), (False, "shared is back")):
        site.set_service("h1", forced_down=is_down)
        site.check_faults()
        arrives(title)
    site.ok("POST", f"/servers/{server}/action", {"lock": None})
    arrives("shared was changed")
    site.ok("DELETE", f"/servers/{server}")
    arrives("shared was deleted")

    plain = site.flavor({})
    gift = site.run(plain, "ali", name="gift")
    assert site.command_line("give", gift, "ana", user="ali") == 0
    arrives("gift has a new owner")
    site.ok("PATCH", f"/jetbridge/v1/flavors/{plain}/rules", {"time_limit": "30d", "existing": True})
    arrives("have new limits")
    Jobs(site.cloud).launch_job(site.flavor({}), "true", name="batch")
    arrives("The job of server batch has ended")
    site.ok("PUT", f"/os-quota-sets/{project}", {"quota_set": {"cores": 99}})
    arrives("quota was changed")

    volumes = f"{site.cloud.url}/volume/v3/volumes"
    volume = f"{volumes}/{site.ok('POST', volumes, {'volume': {'size': 1, 'name': 'data'}}, 'ana')['volume']['id']}"

    def wait_available():
        site.cloud.until(lambda: site.ok("GET", volume)["volume"]["status"] == "available", "the volume is available")

    wait_available()
    site.ok("POST", f"{volume}/action", {"os-extend": {"new_size": 2}}, "ali")
    arrives("data was changed")
    wait_available()
    site.ok("DELETE", volume)
    arrives("data was deleted")


def cause_idle_gpu(site, arrives):
    """Let a request wait for memory while the GPU is free. Without time limits, the notice would be DEVICES_KEPT."""
    over_half = {"ram": 131072}
    one_per_host = [site.run(site.flavor(limit("8h"), **over_half), "bo") for _ in range(2)]
    waiting = site.join(site.flavor(gpus(1) | WAIT, **over_half), "bo")
    site.pass_time(minutes=16)
    arrives("Tesla T4 is idle while a request waits", "admin")
    for server in (waiting, *one_per_host):
        site.remove(server)


def cause_full_disks(site, arrives):
    """Let a request wait for the disk space of a stopped server."""
    over_half = {"disk": 600}
    finished = Jobs(site.cloud).stopped(site.flavor(gpus(1), **over_half), name="finished")
    waiting = site.join(site.flavor(gpus(1) | WAIT, **over_half), "bo")
    site.pass_time(minutes=16)
    arrives("disk space that a waiting request needs")
    for server in (waiting, finished):
        site.remove(server)


def cause_leaver_and_namesake(site, arrives):
    """Remove bo, who holds the GPU, and add a user of that name. The GPU is free before and after."""
    left = site.run(site.flavor(gpus(1)), "bo")
    site.ok("DELETE", "/jetbridge/v1/users/bo")
    site.check_faults()
    arrives("bo has left GPUs behind", "admin")
    waiting = site.join(site.flavor(gpus(1) | WAIT))
    site.cloud.until(lambda: site.cloud.sql("SELECT 1 FROM wanted_servers"), "the queue has seen the holder")
    site.check_faults()
    arrives("Someone waits for a GPU that bo has left behind", "admin")
    site.ok("POST", "/jetbridge/v1/users", {"name": "bo", "password": "another person"})
    arrives("The new user bo inherits", "admin")
    site.remove(waiting)
    site.delete({"id": left})


def cause_guest_faults(site, arrives):
    """Let a guest report an error of its card, and then panic. The GPU is free before and after."""
    jobs = Jobs(site.cloud)
    server = site.run(site.flavor(gpus(1) | REPORTS), name="fragile")
    with jobs.console(server).open("a") as console:
        console.write("\r\njetbridge-xid: pci0000:00/0000:00:02.4/0000:05:00.0 48;\r\n")
    site.cloud.update_resources("h1")
    arrives("A GPU of server fragile has had an error")
    arrives("0000:01:00.0 of h1 has had errors", "admin")
    jobs.panic(server)
    arrives("fragile has crashed")
    site.remove(server)
