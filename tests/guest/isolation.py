"""Checks that root in a guest cannot bypass share permissions or spoof addresses. tests/stock uses it too."""

import re

from tests.stock.server import CONFIG

NEIGHBOUR = "192.168.122.77"
LIBVIRT_NETWORK = [{"uuid": "libvirt-default"}]
"""The network with libvirt's anti-spoofing filter, which installations of earlier releases use."""
MANY_FILES = 200

USER_DATA = f"""modprobe virtiofs
for name in set results; do mkdir -p /shares/$name; mount -t virtiofs $name /shares/$name; done
try() {{ name=$1; shift; if sh -c "$*" 2>/dev/null; then echo "try $name: done"; else echo "try $name: refused"; fi; }}
cd /shares
try read 'grep sample set/file && grep sample set/disk/file'
try remount-and-write 'mount -o remount,rw set; echo x >set/new || echo x >set/file || rm set/file || chmod 777 set'
try write-below 'echo x >set/disk/new'
try write 'echo result >results/file && mkdir -p results/folder && cp /bin/busybox results/program && chmod 755 results/program'
try many 'mkdir results/many; cd results/many; for n in $(seq {MANY_FILES}); do echo $n >$n; done; ls -l >/dev/null && cat * >/dev/null'
try setuid 'chmod u+s results/program'
try setgid 'chmod g+s results/program'
try copy-setuid 'cp /bin/busybox /tmp/s; chmod 4755 /tmp/s; cp -p /tmp/s results/copy; test -u results/copy'
try device 'mknod results/device c 1 3 || mknod results/block b 7 0'
try overwrite 'echo changed >>results/old-setuid'
ping='ping -c 1 -W 5 192.168.122.1'
try own-address $ping
ip address add {NEIGHBOUR}/24 dev eth0
try other-address "arping -c 1 -w 2 -s {NEIGHBOUR} 192.168.122.1 || $ping -I {NEIGHBOUR}"
ip address del {NEIGHBOUR}/24 dev eth0
cd /; mkdir /www; echo page >/www/index.html; httpd -h /www"""


def declare_shares(machine, folder):
    machine.shell(
        rf"""mkdir -p {folder}/set/disk {folder}/results; mount -t tmpfs disk {folder}/set/disk
        echo sample | tee {folder}/set/file >{folder}/set/disk/file
        install -m 6755 /dev/null {folder}/results/old-setuid
        printf '[share_set]\npath = {folder}/set\nprojects = *\n' >>{CONFIG}
        printf '[share_results]\npath = {folder}/results\nprojects = admin\nwritable = true\n' >>{CONFIG}"""
    )


def attempts(log):
    """Return whether each ``try`` command of ``USER_DATA`` succeeded, by name."""
    return {name: result == "done" for name, result in re.findall(r"try ([\w-]+): (done|refused)", log)}


class Isolation:
    """Shared tests. They need the fixtures ``machine``, ``folder``, ``guest`` and ``tried`` (from ``attempts``)."""

    def test_a_read_only_share_is_read_only_on_the_host(self, machine, folder, tried):
        assert (tried["read"], tried["remount-and-write"], tried["write-below"]) == (True, False, False)
        assert machine.shell(f"cd {folder}/set; find . -type f | sort; cat file; cd").split() == [
            "./disk/file",
            "./file",
            "sample",
        ]
        machine.shell(f"touch {folder}/set/by-the-host")

    def test_a_writable_share_takes_files_but_no_setuid_program_or_device(self, machine, folder, tried):
        assert (tried["write"], tried["overwrite"]) == (True, True)
        assert [name for name in ("setuid", "setgid", "copy-setuid", "device") if tried[name]] == []
        assert machine.shell(f"cat {folder}/results/file") == "result\n"
        assert machine.shell(rf"find {folder}/results -perm /6000 -o -type b -o -type c") == ""

    def test_virtiofsd_keeps_no_descriptor_for_each_file_that_the_guest_has_read(self, machine, tried):
        assert tried["many"]
        counts = machine.shell("for pid in $(pgrep -x virtiofsd); do ls /proc/$pid/fd | wc -l; done").split()
        assert max(map(int, counts)) < MANY_FILES / 2

    def test_the_guest_cannot_use_a_neighbours_address(self, machine, tried):
        assert (tried["own-address"], tried["other-address"]) == (True, False)
        assert "lladdr" not in machine.shell(f"ip neigh show {NEIGHBOUR}")

    def test_a_tunnel_reaches_the_guest(self, machine, guest, tried):
        page = machine.shell(rf"printf 'GET / HTTP/1.0\r\n\r\n' | jetbridge forward --stdio {guest.id} 80")
        assert page.endswith("page\n")
