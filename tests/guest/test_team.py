"""A member works from a laptop, which is a network namespace that reaches only the API of a real libvirt host."""

import shlex

import pytest

from lab.cache import LabError
from tests.guest.members import Laptop
from tests.guest.team_machine import (
    ann,  # noqa: F401
    machine,  # noqa: F401
    service_log,  # noqa: F401
)

# ruff: noqa: F811 - the fixtures are imported

pytestmark = pytest.mark.timeout(2400)

USER_DATA = """#cloud-config
mounts: [[tmpfs, /scratch, tmpfs, defaults]]
bootcmd: [touch /run/own-bootcmd]
runcmd: [systemd-run python3 -m http.server -d /shares/set 8000]
"""


@pytest.fixture(scope="module")
def key(ann):
    ann.run(
        "ssh-keygen -q -t ed25519 -N '' -f key; openstack --os-cloud jetbridge keypair create --public-key key.pub key"
    )


@pytest.fixture(scope="module")
def vm(machine, ann, key):
    uuid = ann.run(
        f"""echo {shlex.quote(USER_DATA)} >user-data
        openstack --os-cloud jetbridge server create vm --flavor lab --image debian --key-name key --network default --hint share=set \
            --user-data user-data --wait -f value -c id"""
    ).strip()
    machine.until(lambda: "finished at" in machine.host.run("cat /var/lib/jetbridge/instances/*/console.log"), 1500)
    return uuid


def ssh(laptop, command, server="vm"):
    return laptop.run(f"jetbridge ssh {server} -- -i key -o StrictHostKeyChecking=accept-new {shlex.quote(command)}")


def test_the_laptop_has_no_route_to_the_guest(ann, vm):
    with pytest.raises(LabError, match="Network is unreachable"):
        ann.run("exec 3<>/dev/tcp/10.213.0.1/22")


def test_ssh_logs_in_as_the_images_user_and_returns_the_exit_code(ann, vm):
    assert ssh(ann, "echo $USER@$(hostname)") == "debian@vm\n"
    with pytest.raises(LabError, match="status 7"):
        ssh(ann, "exit 7", "debian@vm")


def test_scp_copies_a_file_both_ways(ann, vm):
    ann.run(
        """jetbridge ssh --config >config; head -c 5M /dev/urandom >data
        scp="scp -F config -i key -o UserKnownHostsFile=known -o StrictHostKeyChecking=accept-new"
        $scp data debian@vm.jetbridge:; $scp debian@vm.jetbridge:data copy; cmp data copy"""
    )
    assert ssh(ann, "sha256sum data") == ann.run("sha256sum data")


def test_cloud_init_mounts_the_share_beside_the_mounts_of_the_user_data(ann, vm):
    assert ssh(ann, "findmnt -no FSTYPE /shares/set; findmnt -no FSTYPE /scratch; ls /run/own-*").split() == [
        "virtiofs",
        "tmpfs",
        "/run/own-bootcmd",
    ]


def test_cloud_init_mounts_a_share_that_was_added_after_the_first_boot(machine, ann, key):
    def has_booted():
        return "finished at" in machine.host.run(
            "cat $(ls -d /var/lib/jetbridge/instances/inst* | tail -n 1)/console.log"
        )

    server = "openstack --os-cloud jetbridge server"
    ann.run(f"{server} create later --flavor lab --image debian --key-name key --network default --wait")
    machine.until(has_booted, 1500)
    ann.run(f"jetbridge shares later --add set; jetbridge grow-disk later +1; {server} reboot --wait later")
    machine.until(has_booted, 1500)
    output = ssh(ann, "cat /shares/set/index.html; df --output=size -BG /", "later")
    assert output.split() == ["page", "1G-blocks", "6G"]
    ann.run("jetbridge delete later --yes")


def test_forward_fetches_a_page(machine, ann, vm):
    script = """mkfifo -m 600 ready; jetbridge forward vm 8000 >ready & trap "kill $!; rm ready" EXIT; read <ready
    python3 -c "import urllib.request as r; print(r.urlopen('http://127.0.0.1:8000').read().decode(), end='')" """
    assert ann.run(script) == "page\n"


def test_another_project_is_refused(machine, vm):
    with pytest.raises(LabError, match="could not be found"):
        Laptop(machine, "bo", "speech").log_in().run(f"jetbridge forward --stdio {vm} 22")


def test_removing_the_user_ends_an_open_tunnel(machine, ann, vm):
    ann.run("(jetbridge ssh vm -- -i key 'echo open; sleep 3000' || echo ended) </dev/null >session 2>&1 &")
    machine.until(lambda: "open" in ann.run("cat session"), 300)
    machine.shell("jetbridge user remove ann")
    machine.until(lambda: "ended" in ann.run("cat session"), 60)
    assert "no longer has access" in ann.run("cat session")
