"""A host call may only be added to, so that the control plane still works with agents of the previous release.

After adding or removing a call, or a parameter or field with a default, run `python -m tests.unit.test_host_calls` to record it.
"""

import dataclasses
import inspect
import json
import typing
from pathlib import Path

import pytest
from pydantic import BaseModel

from jetbridge.config import sides
from jetbridge.config.options import SETTINGS
from jetbridge.config.overrides import apply_overrides
from jetbridge.config.settings import Settings
from jetbridge.hostlink.calls import CALLS
from jetbridge.virt.storage import DiskExport, Remote

GOLDEN = Path(__file__).parents[1] / "data/host_calls.json"


def fields_of(kind):
    """Return the type of each field, and whether it has a default."""
    if issubclass(kind, BaseModel):
        return {name: (each.annotation, not each.is_required()) for name, each in kind.model_fields.items()}
    hints, parameters = typing.get_type_hints(kind), inspect.signature(kind).parameters
    return {name: (hints[name], each.default is not each.empty) for name, each in parameters.items()}


def type_name(hint, table):
    """Name a type, and add the records that it contains to the table."""
    if isinstance(hint, list):
        return ", ".join(type_name(each, table) for each in hint)
    if arguments := typing.get_args(hint):
        origin = typing.get_origin(hint).__name__.removesuffix("Type")
        return f"{origin}[{', '.join(type_name(each, table) for each in arguments)}]"
    if isinstance(hint, type) and (dataclasses.is_dataclass(hint) or issubclass(hint, BaseModel)):
        table[hint.__name__] = field_types(fields_of(hint), table)
    return hint.__name__ if isinstance(hint, type) else repr(hint)


def field_types(fields, table):
    return {name: type_name(hint, table) + " = default" * optional for name, (hint, optional) in fields.items()}


def current_call_table():
    table = {}
    for name, call in CALLS.items():
        defaults = {key for key, each in call.signature.parameters.items() if each.default is not each.empty}
        table[name] = field_types({key: (hint, key in defaults) for key, hint in call.hints.items()}, table)
    return table


def test_nothing_that_was_recorded_has_changed_and_every_addition_is_optional():
    now = current_call_table()
    for name, recorded in json.loads(GOLDEN.read_text()).items():
        if name not in now:  # the control plane no longer makes this call
            continue
        assert recorded.items() <= now[name].items(), name
        assert all(now[name][key].endswith("= default") for key in now[name].keys() - recorded.keys()), name


def test_every_call_is_recorded():
    assert current_call_table() == json.loads(GOLDEN.read_text()), __doc__


def test_defaults_are_not_sent_and_an_unknown_field_is_refused():
    call = CALLS["disks.fetch"]
    sent = call.encode_arguments(call.bind(DiskExport("id", "/a", 1, None, None), Remote("h"), "f", None, print))
    assert b"relay" not in sent
    assert call.decode_arguments(sent)["remote"] == Remote("h")
    with pytest.raises(ValueError, match="newer"):
        call.decode_arguments(sent.replace(b"address", b'newer\\":1,\\"address'))


def test_every_option_of_an_agent_is_assigned_to_the_host_or_the_control_plane():
    kept = {each.label for each in SETTINGS if each.read_by_agent and sides.side_of(each) == "control plane"}
    assert kept == {
        "[DEFAULT]arq_binding_timeout",
        "[DEFAULT]update_resources_interval",
        *("[recipes]nvidia_branch", "[recipes]nvidia_mirror", "[recipes]proxy"),
        "[vnc]server_proxyclient_address",
    }


def test_a_hosts_options_cross_the_link_and_the_controllers_own_are_not_inherited():
    options = {
        "pci": {"device_spec": [{"vendor_id": "10de"}], "cleaner": "/opt/wipe"},
        "devices": {"enabled_mdev_types": ["nvidia-1"]},
        "mdev_nvidia-1": {"max_instances": 2},
        "share_data": {"path": "/data", "projects": "*"},
    }
    host = apply_overrides(Settings(ignored_restrictions=("[pci]exclude_list",)), options, "file")
    sent = json.dumps(sides.report_of(host))
    controller = Settings(cpu_dedicated_set="0-3", service_down_time=7)
    seen = sides.of_joined_host(controller, "h", json.loads(sent), has_cleaner=True, has_fmpm=False)
    assert "/opt/wipe" not in sent
    assert (seen.cpu_dedicated_set, seen.service_down_time, seen.pci_cleaner) == (None, 7, sides.ON_THE_HOST)
    for name in ("pci_device_spec", "enabled_mdev_types", "mdev_types", "shares", "ignored_restrictions"):
        assert getattr(seen, name) == getattr(host, name)


if __name__ == "__main__":
    lines = (f" {json.dumps(name)}: {json.dumps(value)}" for name, value in sorted(current_call_table().items()))
    GOLDEN.write_text("{\n" + ",\n".join(lines) + "\n}\n")
