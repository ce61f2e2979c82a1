"""Guests under AppArmor: the image in the live XML, and denials. tests/stock runs the real thing."""

import subprocess
from contextlib import closing
from pathlib import Path

import pytest

from jetbridge.config.settings import Settings
from jetbridge.diagnose.machine import Hardware, Machine
from jetbridge.diagnose.platform import check_confinement
from jetbridge.diagnose.probe import Probe
from jetbridge.virt.apparmor import (
    CPU_MAP_RULE,
    GUEST_RULES,
    LOCAL_GUEST_RULES,
    MAX_DENIALS,
    OWN_GUEST_RULES,
    Denial,
    parse_denials,
)
from jetbridge.virt.connection import DiskRequest
from jetbridge.virt.libvirt.connection import LibvirtConnection
from jetbridge.virt.libvirt.explain import explain_start_failure
from jetbridge.virt.libvirt.files import LocalHostFiles
from jetbridge.virt.xml import parse_xml
from tests.unit.install.used_machine import write

UUID = "6f1c1d52-0c0e-4d0a-9a52-3f1f6f0a7b11"
GUEST = f"libvirt-{UUID}"


def audit_line(profile, name, mask="r", verdict="DENIED"):
    return (
        f'5,812,91230000,-;audit: type=1400 audit(1766694000.123:31): apparmor="{verdict}" operation="open" profile="{profile}"'
        f' name={name} pid=911 comm="qemu-system-x86" requested_mask="{mask}" denied_mask="{mask}" fsuid=0 ouid=0\n'
    )


def test_a_denied_read_of_a_backups_scratch_file_is_no_finding_but_a_denied_write_is():
    path = f"/data/volumes/.staging-{UUID}/{UUID.replace('-', '')}"
    lines = [audit_line(GUEST, f'"{path}"', mask) for mask in ("r", "wr")]
    assert parse_denials(lines) == [Denial(GUEST, path, "wr")]


def test_the_image_is_in_the_running_domain_and_never_in_its_definition(tmp_path):
    image = tmp_path / "image"
    subprocess.run(["qemu-img", "create", "-q", "-f", "qcow2", image, "1M"], check=True)
    with closing(LibvirtConnection("test:///default", "host", tmp_path)) as connection:
        disk = connection.create_root_disk(DiskRequest(domain="folder", base=image, base_format="qcow2", size_gb=0))
        connection.define_domain(
            f"""<domain type="test"><name>confined</name><memory>1024</memory><os><type>hvm</type></os><devices>
            <disk type="file"><driver type="qcow2"/><source file="{disk}"/><target dev="vda"/></disk></devices></domain>"""
        )

        def images():
            connection.start_domain("confined")
            live = parse_xml(connection.domain_xml("confined"))
            connection.destroy_domain("confined")
            assert "backingStore" not in connection.domain_xml("confined", defined=True)
            return live.xpath("devices/disk/backingStore[format/@type='qcow2']/source/@file")

        try:
            assert images() == [str(image)]
            connection.disks.flatten("folder")
            assert images() == []
        finally:
            connection.undefine_domain("confined")


def test_only_file_denials_of_libvirts_profiles_are_reported_once_each():
    lines = [
        audit_line(GUEST, '"/srv/base"'),
        audit_line(GUEST, '"/srv/base"'),
        audit_line(GUEST, b"/srv/my disk".hex().upper(), "wc"),
        audit_line(GUEST, '"/sys/devices/system/cpu/possible"'),
        audit_line(GUEST, '"/srv/other"', verdict="ALLOWED"),
        audit_line("/usr/bin/man", '"/srv/page"'),
        'apparmor="DENIED" operation="capable" profile="virt-aa-helper" capname="net_admin"',
    ]
    assert parse_denials(lines) == [Denial(GUEST, "/srv/base", "r"), Denial(GUEST, "/srv/my disk", "wc")]


def test_a_flood_of_denials_keeps_the_newest():
    denials = parse_denials(audit_line(GUEST, f'"/srv/{number}"') for number in range(200))
    assert (len(denials), denials[-1].path) == (MAX_DENIALS, "/srv/199")


def test_the_advised_rule_matches_only_the_denied_file(tmp_path):
    assert r'`"/srv/\*\{a\}" rk,`' in Denial(GUEST, "/srv/*{a}", "r").fix(LocalHostFiles(tmp_path))


def test_a_failed_start_names_its_own_denial_and_prefers_the_first_cause(tmp_path):
    text, state, files = "Could not open '/srv/base': Permission denied", Path("/"), LocalHostFiles(tmp_path)
    own, writer = Denial(GUEST, "/srv/base", "r"), Denial("virt-aa-helper", "/srv/base", "r")
    others = [Denial(GUEST, "/srv/earlier", "r"), Denial(GUEST.replace("6", "7"), "/srv/base", "r")]
    assert explain_start_failure(text, state, files, others, UUID) == text
    assert explain_start_failure(text, state, files, [*others, own], UUID).startswith(f"{own.cause}: {own.fix(files)}")
    assert explain_start_failure(text, state, files, [own, writer], UUID).startswith(writer.cause)


@pytest.mark.parametrize(
    ("included", "file"),
    [("local/abstractions/libvirt-qemu", LOCAL_GUEST_RULES), ("abstractions/libvirt-qemu.d", OWN_GUEST_RULES)],
)
def test_a_failed_start_with_huge_pages_names_the_denied_cpu_map_and_the_file_for_its_rule(tmp_path, included, file):
    files = LocalHostFiles(write(tmp_path, {GUEST_RULES[1:]: f"  include if exists <{included}>\n"}))
    denials = parse_denials([audit_line(GUEST, '"/sys/devices/system/node/node0/cpumap"')])
    text = "qemu-system-x86_64: The nodes select no CPUs"
    assert explain_start_failure(text, Path("/"), files, denials, UUID) == (
        f"AppArmor did not let the profile {GUEST} read /sys/devices/system/node/node0/cpumap:"
        f" add `{CPU_MAP_RULE}` to {file}. {text}"
    )
    assert explain_start_failure("Out of memory", Path("/"), files, denials, UUID) == "Out of memory"


@pytest.mark.parametrize(
    ("huge_kb", "local", "asks"),
    [(2048, "", True), (2048, f"# {CPU_MAP_RULE}", True), (2048, CPU_MAP_RULE, False), (0, "", False)],
)
def test_doctor_asks_for_the_cpu_map_rule_on_a_host_with_huge_pages(tmp_path, huge_kb, local, asks):
    files = {
        "/sys/module/apparmor/parameters/enabled": "Y",
        "/proc/meminfo": f"Hugetlb:  {huge_kb} kB",
        GUEST_RULES: "/sys/devices/system/node/ r,",
        LOCAL_GUEST_RULES: local,
    }
    for path, text in files.items():
        (tmp_path / path[1:]).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path[1:]).write_text(text)
    machine = Machine("host", Settings())
    check_confinement(machine, Probe(Hardware((), LocalHostFiles(tmp_path))))
    assert (f"add `{CPU_MAP_RULE}` to {LOCAL_GUEST_RULES}" in [each.fix for each in machine.findings]) == asks


def test_doctor_warns_on_enforcing_selinux(tmp_path):
    (tmp_path / "sys/fs/selinux").mkdir(parents=True)
    (tmp_path / "sys/fs/selinux/enforce").write_text("1")
    machine = Machine("host", Settings())
    assert check_confinement(machine, Probe(Hardware((), LocalHostFiles(tmp_path)))).startswith("SELinux")
    assert [each.code for each in machine.findings] == ["host.selinux"]
