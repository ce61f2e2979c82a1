"""A restored, recovered or imported server keeps its place on the routed network, and is no more open than before."""

import json

import pytest

from jetbridge.cli.main import run
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.networks.security_group import effect
from jetbridge.service.restore import restore_backup
from jetbridge.virt.folders import NOTE_FILE
from tests.system.support import routed
from tests.system.support.joined import JoinedCloud
from tests.system.support.lost_controller import lose_controller, recover
from tests.system.support.moves import Guest
from tests.system.support.queues import WAIT, gpus
from tests.system.support.restores import back_up
from tests.system.support.routed import API, OWN_API, Members, enforced

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


def team_of(cloud):
    routed.adopt(cloud)
    team = Members(cloud)
    team.small = cloud.flavor("small", {})
    return team


def boot(team, *groups, **more):
    return team.boot(
        team.small, **{"networks": "auto", "security_groups": [{"name": each} for each in groups], **more}
    )["id"]


def access(cloud, server):
    port, rules = enforced(cloud, server), routed.state(cloud).rules
    return port.address, {group: set(map(effect, rules.get(group, ()))) for group in port.groups}


def restore(cloud, *, lost=False):
    cloud.stop()
    for path in cloud.state.glob("jetbridge.sqlite3*") if lost else ():
        path.unlink()
    report = restore_backup(cloud.folder / "backup", cloud.state, lambda _: None)
    cloud.start()
    routed.sync(cloud)
    return " ".join(report)


def test_a_restore_reopens_nothing_and_a_newer_server_is_adopted_with_its_address_and_groups(launch):
    cloud = launch(routed.two_hosts())
    team = team_of(cloud)
    web, lan = team.group("web", 80), team.offer("172.27.255.200", "172.27.255.209")["network_id"]
    ssh, old = team.open(web, 22)["id"], boot(team, "web", "default")
    floating = team.add("floatingip", floating_network_id=lan, port_id=team.port_of(old)["id"])["id"]
    allowance = team.ok("POST", f"{OWN_API}/allowances", {"protocol": "tcp", "port_min": 22, "port_max": 22})[
        "allowance"
    ]
    back_up(cloud)
    team.ok("DELETE", f"{API}/security-group-rules/{ssh}")
    team.ok("DELETE", f"{OWN_API}/allowances/{allowance['id']}")
    team.ok("PUT", f"{API}/floatingips/{floating}", {"floatingip": {"port_id": None}})
    team.change_group("remove", old, "default")
    new = boot(team, team.group("new", 8888), networks=[{"uuid": NETWORK_ID, "fixed_ip": "10.0.7.7"}])
    before = [access(cloud, each) for each in (old, new)]

    assert "security groups stay as they are now" in restore(cloud)
    assert (access(cloud, old), enforced(cloud, old).floating_ip, routed.state(cloud).allowances) == (
        before[0],
        None,
        (),
    )
    taken = {"port": {"network_id": NETWORK_ID, "fixed_ips": [{"ip_address": "10.0.7.7"}]}}
    assert "in use" in team.refusal(409, "POST", f"{API}/ports", taken)
    assert run(["adopt", "--yes", "--url", cloud.url]) == 0
    assert access(cloud, new) == before[1]


def test_a_newer_backup_brings_back_the_network_access_that_an_older_one_lacked(launch):
    cloud = launch(routed.two_hosts())
    team = team_of(cloud)
    server, lan = boot(team, "default"), team.offer("172.27.255.200", "172.27.255.209")["network_id"]
    network = f"{API}/networks/{team.ok('POST', f'{API}/networks', {'network': {'name': 'data'}})['network']['id']}"
    back_up(cloud)
    older = (cloud.folder / "backup").rename(cloud.folder / "older")
    floating = team.add("floatingip", floating_network_id=lan, port_id=team.port_of(server)["id"])
    team.ok("POST", f"{OWN_API}/allowances", {"protocol": "tcp", "port_min": 22, "port_max": 22})
    team.ok("PUT", network, {"network": {"shared": True}})
    back_up(cloud)

    cloud.stop()
    restore_backup(older, cloud.state, lambda _: None)
    restore_backup(cloud.folder / "backup", cloud.state, lambda _: None)
    cloud.start()
    routed.sync(cloud)
    assert enforced(cloud, server).floating_ip == floating["floating_ip_address"]
    assert (len(routed.state(cloud).allowances), team.ok("GET", network)["network"]["shared"]) == (1, True)


def test_servers_that_waited_or_had_only_a_port_at_the_backup_return_as_they_were_last(launch):
    cloud = launch(routed.two_hosts())
    team = team_of(cloud)
    queued = cloud.flavor("gpu", gpus(1) | WAIT)
    holders = [team.boot(queued) for _ in range(2)]
    waited = team.create(queued, networks="auto").json()["server"]["id"]
    port = team.add("port", network_id=NETWORK_ID, security_groups=[team.group("web", 80)])["id"]
    back_up(cloud)
    team.delete(holders[0])
    cloud.wait(waited, "ACTIVE")
    team.change_group("remove", waited, "default")
    with_port = boot(team, networks=[{"port": port}])
    routed.sync(cloud)
    before = [access(cloud, each) for each in (waited, with_port)]
    restore(cloud)
    team.delete(holders[0])
    assert run(["adopt", "--yes", "--url", cloud.url]) == 0
    assert ([access(cloud, each) for each in (waited, with_port)], enforced(cloud, with_port).id) == (before, port)


def test_a_restore_keeps_the_routed_network_that_was_adopted_since(launch):
    cloud = launch(routed.two_hosts())
    back_up(cloud)
    server = boot(team_of(cloud))
    before = access(cloud, server)
    restore(cloud)
    assert run(["adopt", "--yes", "--url", cloud.url]) == 0
    assert access(cloud, server) == before


def test_a_server_is_not_recovered_into_a_group_that_allows_more_than_it_did(launch, capsys):
    cloud = launch(routed.two_hosts())
    team = team_of(cloud)
    ssh = team.open(team.group("web", 80), 22)["id"]
    back_up(cloud)
    server = boot(team, "web", "default")
    team.ok("DELETE", f"{API}/security-group-rules/{ssh}")
    routed.sync(cloud)
    assert "repeat any later removal" in restore(cloud, lost=True)
    assert recover(cloud, "--all") == 0
    assert team.groups_of(server) == ["default"]
    assert "server add security group" in capsys.readouterr().err


def test_the_hosts_of_a_lost_controller_bring_back_addresses_and_current_groups(tmp_path, capsys):
    cloud = JoinedCloud(tmp_path)
    cloud.write_fleet(routed.two_hosts())
    try:
        cloud.start()
        team = team_of(cloud)
        web, clients = team.group("web", 80), team.group("clients")
        servers = [boot(team, "web", "default"), boot(team, "clients"), boot(team)]
        forged = boot(team)
        team.add("security_group_rule", security_group_id=web, direction="ingress", remote_group_id=clients)
        for rule in team.listed("security-group-rules", "direction=egress&belongs_to_default_sg=true"):
            team.ok("DELETE", f"{API}/security-group-rules/{rule['id']}")
        team.change_group("remove", servers[2], "default")
        routed.sync(cloud)
        before = [access(cloud, each) for each in servers]
        path = Guest(cloud, forged).disk.with_name(NOTE_FILE)
        note = json.loads(path.read_text())
        note["groups"][0]["rules"][0]["remote_prefix"] = "0.0.0.0/0 accept"
        path.write_text(json.dumps(note))

        lose_controller(cloud)
        assert recover(cloud, "--all") != 0
        assert "jetbridge network adopt" in capsys.readouterr().err
        routed.adopt(cloud)
        recover(cloud, "--all")
        assert "security group web has 4 rules" in capsys.readouterr().err
        assert [access(cloud, each) for each in servers] == before
        assert cloud.client.get(f"/servers/{forged}").status_code == 404
    finally:
        cloud.stop()


def test_an_import_gets_the_groups_of_the_same_names_or_is_refused(launch, capsys, tmp_path):
    cloud = launch(routed.two_hosts())
    team = team_of(cloud)

    def command(*words, code=0):
        capsys.readouterr()
        result, output = run([*words, "--json", "--url", cloud.url]), capsys.readouterr()
        assert result == code, output.err
        return output.err if code else json.loads(output.out)

    def imported(name, *words):
        server = command("import", str(tmp_path / name), *words)["id"]
        groups = team.groups_of(server)
        assert len(enforced(cloud, server).groups) == len(groups)
        team.delete({"id": server})
        return groups

    web, server = team.group("web"), boot(team, "web")
    command("export", server, str(tmp_path / "web.tar"))
    team.change_group("remove", server, "web")
    command("export", server, str(tmp_path / "closed.tar"))
    assert (imported("web.tar"), imported("closed.tar")) == (["web"], [])
    team.ok("DELETE", f"{API}/security-groups/{web}")
    assert "--security-group" in command("import", str(tmp_path / "web.tar"), code=1)
    assert "--security-group" in command("import", str(tmp_path / "closed.tar"), "--network", "libvirt-default", code=1)
    assert imported("web.tar", "--security-group", "default") == ["default"]
    assert imported("web.tar", "--security-group", "none") == []
