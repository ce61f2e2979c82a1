"""Sample values for every key that changes the guest, and guests built from them."""

from dataclasses import replace

from jetbridge.extra_specs.key import Effect
from jetbridge.extra_specs.table import KEYS, flavor_key
from jetbridge.model.hardware_version import ORIGINAL
from tests.unit.virt.guests import FILES, FLAVOR, FOLDER, NICS, SERVER, translate

GUEST_KEYS = [key for key in KEYS if key.effect is Effect.GUEST]
ALL_FILES = replace(FILES, config_drive=FOLDER / "config-drive.iso", kernel=FOLDER / "kernel")

_VALUES = {
    "hw:machine_type": ("pc", "q35", "pc-q35-7.2"),
    "os_command_line": ("quiet",),
    "os_type": ("windows", "linux"),
    "hw:maxphysaddr_bits": ("42",),
    "hw:cpu_realtime_mask": ("^0", "2-3"),
    "quota:cpu_period": ("50000",),
    "quota:cpu_quota": ("20000", "-1"),
}
_REALTIME = {"hw:cpu_policy": "dedicated", "hw:emulator_threads_policy": "share"}

PREREQUISITES = {
    "os:secure_boot": {"hw_firmware_type": "uefi"},
    "hw:cpu_max_cores": {"hw:cpu_sockets": "1"},
    "hw:cpu_max_threads": {"hw:cpu_threads": "4"},
    "hw:cpu_realtime": _REALTIME,
    "hw:cpu_realtime_mask": {**_REALTIME, "hw:cpu_realtime": "true"},
    "hw:locked_memory": {"hw:mem_page_size": "small"},
    "hw:tpm_model": {"hw:tpm_version": "2.0"},
    "hw_rng:rate_period": {"hw_rng:rate_bytes": "64"},
    "hw_video_ram": {"hw_video_model": "vga", "hw_video:ram_max_mb": "64"},
    "hw_video:ram_max_mb": {"hw_video_model": "vga", "hw_video_ram": "2"},
    **{
        f"quota:vif_{way}_{limit}": {f"quota:vif_{way}_average": "100"}
        for way in ("inbound", "outbound")
        for limit in ("peak", "burst")
    },
}


def values_of(key):
    return _VALUES.get(key.name) or key.supported_choices or ("1", "2", "4")


def random_keys(random, count, keys=GUEST_KEYS):
    written = {}
    for key in random.choices(keys, k=count):
        written |= PREREQUISITES.get(key.name, {})
        written[random.choice(key.flavor + key.image)] = random.choice(values_of(key))
    return written


def flavor_and_image_properties(written, **sizes):
    """Return a flavor with the flavor keys, and the image properties."""
    specs = {key: value for key, value in written.items() if flavor_key(key)}
    return replace(FLAVOR, extra_specs=specs, **sizes), {key: written[key] for key in written if key not in specs}


def guest_of(written, vcpus=4, **parts):
    flavor, image = flavor_and_image_properties(written, vcpus=vcpus)
    parts = {"nics": NICS[:1], "files": ALL_FILES, **parts}
    server = replace(SERVER, flavor=flavor, hardware_version=ORIGINAL)  # it has the defaults of Nova
    return translate(server=server, image_properties=image, **parts).guest
