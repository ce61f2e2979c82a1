"""The actions that the API reports as allowed on a server."""

import bcrypt

from jetbridge.config.settings import Settings
from tests.system.cloud import fleet, host, running
from tests.system.moves import Guest, force_down

ALWAYS = {"reset-state", "delete", "force-delete"}


def allowed(cloud, server):
    return set(cloud.client.get(f"{cloud.url}/jetbridge/v1/servers/{server}/allowed-actions").json()["actions"])


def test_a_paused_server_offers_a_hard_reboot_and_on_a_dead_host_an_evacuation(launch):
    cloud = launch(fleet(host("h1", [])))
    guest = Guest.boot(cloud, {})
    guest.do("pause")
    paused = {"hard-reboot", "unpause", "snapshot", "export", "shelve", *ALWAYS}
    assert allowed(cloud, guest.id) == paused
    force_down(cloud, "h1")
    assert allowed(cloud, guest.id) == {*paused, "evacuate"}
    force_down(cloud, "h1", False)


def test_a_server_that_found_no_host_offers_no_guest_action(launch):
    cloud = launch(fleet(host("h1", [])))
    server = cloud.boot(cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"}))
    cloud.wait(server, "ERROR")
    assert allowed(cloud, server) == ALWAYS


def test_the_role_and_a_lock_limit_the_actions(tmp_path):
    hashed = bcrypt.hashpw(b"secret", bcrypt.gensalt(4)).decode()
    (tmp_path / "users").write_text(
        "".join(f"{role}:{hashed}:vision:{role}\n" for role in ("admin", "member", "reader"))
    )
    settings = Settings(auth_strategy="http_basic", http_basic_auth_user_file=tmp_path / "users")
    with running(tmp_path, fleet(host("h1", [])), settings) as cloud:

        def allowed_for(user):
            cloud.client.auth = (user, "secret")
            return allowed(cloud, server)

        cloud.client.auth = ("admin", "secret")
        server = cloud.boot(cloud.flavor("small", {}))
        cloud.wait(server, "ACTIVE")
        assert allowed_for("reader") == set()
        assert allowed_for("admin") - allowed_for("member") == {"migrate", "reset-state"}
        cloud.act(server, "lock")
        assert allowed_for("member") == {"snapshot", "export"}
        assert "stop" in allowed_for("admin")
