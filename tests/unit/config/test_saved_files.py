"""Configuration, fleet and node-device files as operators save them."""

from dataclasses import replace

import pytest
from oslo_config import cfg

from jetbridge.cli.machine.configuration import announce_outside_services
from jetbridge.cli.member.ssh_keys import read_public_key
from jetbridge.config.fleet import expand_names, load_fleet
from jetbridge.config.loader import load_settings
from jetbridge.config.options import lookup
from jetbridge.config.outside import outside_services, without_outside_services
from jetbridge.config.overrides import apply_overrides
from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration, InvalidFleet
from jetbridge.install.backup_timer import read_password
from jetbridge.policy.engine import read_policy_file
from jetbridge.scheduler.filters.unsupported import require_filters
from jetbridge.virt.capabilities import host_resources
from jetbridge.virt.simulated.hardware import hardware_of

every_encoding = pytest.mark.parametrize(
    ("encoding", "end"), [("utf-8-sig", "\r\n"), ("utf-16", "\r\n"), ("utf-8", "\r")]
)
GPU = """<device><name>pci_0000_01_00_0</name>
<capability type='pci'><domain>0</domain><bus>1</bus><slot>0</slot><function>0</function>
<product id='0x1eb8'/><vendor id='0x10de'/></capability></device>"""


@pytest.fixture
def save(tmp_path):
    def save(name, text, encoding="utf-8", end="\n"):
        (tmp_path / name).write_bytes(text.replace("\n", end).encode(encoding))
        return tmp_path / name

    return save


@every_encoding
@pytest.mark.parametrize("name", ["nova.conf", "jetbridge.conf"])
def test_encoding_line_ends_and_section_case_do_not_change_the_settings(save, name, encoding, end):
    text = (
        "[PCI]\nalias = a\n[Devices]\nenabled_mdev_types = GVTg\n[MDEV_GVTG]\nmax_instances = 2\n[mdev_gvtg]\nramfb=1"
    )
    loaded = load_settings([save(name, text, encoding, end)])
    assert (loaded.settings.pci_alias, loaded.warnings) == (("a",), ())
    assert {name: (each.max_instances, each.ramfb) for name, each in loaded.settings.mdev_types.items()} == {
        "GVTg": (2, True)
    }


@pytest.mark.parametrize(
    "password", ["a$$B", r"a\$B", "$username-1", "${host}x", "${neutron.username}", "a$", "'a$1 '"]
)
def test_nova_conf_is_read_as_oslo_config_reads_it(save, password):
    path = save(
        "nova.conf",
        "[PCI]\ndevice_spec = 1\npassthrough_whitelist = 2\ndevice_spec = $host\n  more\nalias: a\n"
        f"[DEFAULT]\npci_passthrough_whitelist = 4\npci_alias = b\nhost = h\n[neutron]\nusername = u$host\npassword = {password}",
    )
    compared = [lookup("pci", "device_spec"), lookup("pci", "alias"), lookup("neutron", "password")]
    oslo = cfg.ConfigOpts()
    oslo.register_opt(cfg.StrOpt("host"))
    for setting in (*compared, lookup("neutron", "username")):
        oslo.register_opt(setting.option, setting.group)
    oslo(["--config-file", str(path)])
    settings = load_settings([path]).settings
    for setting in compared:
        assert tuple(setting.value_in(settings)) == tuple(oslo[setting.group][setting.name])


@pytest.mark.parametrize("password", ["a$secret", "secret$password"])
def test_an_unresolved_reference_is_reported_without_the_value(save, password):
    (finding,) = load_settings([save("nova.conf", f"[neutron]\npassword = {password}")]).findings
    assert finding.code == "config.reference"
    assert "secret" not in str(finding)


def test_each_dropped_option_that_affects_placement_is_named(save):
    names = ["vcpu_pin_set", "reserved_huge_pages", "initial_cpu_allocation_ratio", "io_ops_weight_multiplier"]
    path = save("nova.conf", "[DEFAULT]\n{}=1\n{}=1\n{}=1\n[filter_scheduler]\n{}=1".format(*names))
    _, *warnings = load_settings([path]).warnings
    for name, line, warning in zip(names, (2, 3, 4, 6), warnings, strict=True):
        assert warning.startswith(f"{path}:{line}: ")
        assert f"{name} is not supported" in warning


def test_an_unsupported_filter_stops_the_start_until_it_is_acknowledged():
    settings = Settings(enabled_filters=("ComputeFilter", "ImagePropertiesFilter", "MetricsFilter", "Plugin"))
    with pytest.raises(InvalidConfiguration, match="ignored_filters = MetricsFilter in"):
        require_filters(settings, ["Plugin"])
    require_filters(replace(settings, ignored_filters=("MetricsFilter",)), ["Plugin"])


def test_the_start_names_outside_services_and_can_ignore_them(save, capsys):
    path = save(
        "nova.conf", "[neutron]\nauth_type=v3password\nauth_url = http://u:secret@keystone.invalid\nphysnets = a"
    )
    settings = load_settings([path]).settings
    announce_outside_services(settings, simulated_fix="ignore them")
    note, warning = capsys.readouterr().err.splitlines()
    assert note.endswith(f"Neutron found through Keystone at http://keystone.invalid ([neutron]auth_url in {path})")
    assert warning.startswith("warning: the fleet is simulated")
    isolated = without_outside_services(settings)
    assert (outside_services(isolated), isolated.neutron_physnets) == ([], ("a",))


@every_encoding
def test_a_fleet_and_its_documents_load_in_any_form(save, encoding, end):
    save("gpu.xml", f"<?xml version='1.0' encoding='{encoding.removesuffix('-sig')}'?>\n{GPU}", encoding, end)
    computer = "<device><name>computer</name><capability type='system'><product>ÿÿ</product></capability></device>"
    save("computer.xml", computer, "latin-1")
    text = "config: {PCI: {alias: a}}\nhosts:\n- {name: h, nodedevs: ., config: {Pci: {alias: b}}}"
    (host,) = load_fleet(save("fleet.yaml", text, encoding, end)).hosts
    assert list(hardware_of(host).parts) == ["0000:01:00.0"]
    assert apply_overrides(Settings(), host.config, "fleet").pci_alias == ("b",)


@every_encoding
def test_a_public_key_is_read_in_any_form(save, encoding, end):
    assert read_public_key(save("key.pub", "ssh-ed25519 AAAA zoë\n", encoding, end)) == "ssh-ed25519 AAAA zoë\n"


@every_encoding
def test_a_repositorys_password_is_read_in_any_form(save, encoding, end):
    assert read_password(save("password", "corréct horse\n", encoding, end)) == "corréct horse"


@pytest.mark.parametrize("read", [load_fleet, read_policy_file])
def test_yaml_in_another_encoding_is_refused_with_the_fix(save, read):
    with pytest.raises((InvalidFleet, InvalidConfiguration), match="not UTF-8 text at byte 5; save the file as UTF-8"):
        read(save("file.yaml", "# café\n", "latin-1"))


def test_the_rule_of_a_joined_policy_file_is_not_silently_dropped(save):
    with pytest.raises(InvalidConfiguration, match="invisible character"):
        read_policy_file(save("policy.yaml", '# one\n\ufeffos_compute_api:servers:create: "!"\n', "utf-8-sig"))


@pytest.mark.parametrize("text", ["", GPU[:-4], GPU.replace("<product ", "ÿ<product <")])
def test_a_malformed_document_is_not_guessed(save, text):
    save("gpu.xml", text, "latin-1")
    (host,) = load_fleet(save("fleet.yaml", "hosts: [{name: h, nodedevs: .}]")).hosts
    with pytest.raises(InvalidFleet, match=r"gpu\.xml.*not well-formed"):
        hardware_of(host)


def test_a_damaged_document_is_named_instead_of_skipped(save):
    save("gpu.xml", f"$ virsh nodedev-dumpxml pci_0000_01_00_0\n{GPU}")
    (host,) = load_fleet(save("fleet.yaml", "hosts: [{name: h, nodedevs: .}]")).hosts
    with pytest.raises(InvalidFleet, match=r"gpu\.xml.*line 1"):
        hardware_of(host)


def test_many_large_ranges_are_refused_before_they_are_expanded():
    with pytest.raises(ValueError, match="more than 100000 hosts"):
        expand_names(f"g[{'1-99999,' * 400}never-reached]")


def test_offline_cpus_are_not_counted():
    cpus = "".join(f"<cpu id='{n}' socket_id='0' core_id='{n}' siblings='{n}'/><cpu id='{n + 4}'/>" for n in range(4))
    cells = f"<cell id='0'><cpus>{cpus}</cpus></cell><cell id='1'><cpus><cpu id='8'/></cpus></cell>"
    host = host_resources(
        f"<capabilities><host><topology><cells>{cells}</cells></topology></host></capabilities>", None, None
    )
    assert (host.vcpus, host.topology.cells[0].socket, host.topology.cells[0].pinnable) == (4, 0, {0, 1, 2, 3})
