"""``Settings``: all option values in one frozen object that is passed to each package."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

from jetbridge.config.auth_options import AuthOptions
from jetbridge.config.compute_options import ComputeOptions
from jetbridge.config.device_options import DeviceOptions
from jetbridge.config.host_options import HostOptions
from jetbridge.config.limit_options import LimitOptions
from jetbridge.config.neutron_options import NeutronOptions
from jetbridge.config.process_options import ProcessOptions
from jetbridge.config.queue_options import QueueOptions
from jetbridge.config.recipe_options import RecipeOptions
from jetbridge.config.reservation_options import ReservationOptions
from jetbridge.config.scheduler_options import SchedulerOptions
from jetbridge.config.share_options import ShareOptions
from jetbridge.config.storage_options import StorageOptions
from jetbridge.config.volume_options import VolumeOptions
from jetbridge.errors import JetbridgeError
from jetbridge.mdev.config import TypeOptions
from jetbridge.numa.networks import PhysnetOptions
from jetbridge.sentences.prose import closed


@dataclass(frozen=True)
class Settings(
    RecipeOptions,
    HostOptions,
    ReservationOptions,
    QueueOptions,
    VolumeOptions,
    LimitOptions,
    AuthOptions,
    StorageOptions,
    NeutronOptions,
    ProcessOptions,
    ComputeOptions,
    SchedulerOptions,
    DeviceOptions,
):
    """The values of all options. To add an option, declare a field in the base class for its subject.

    ``config.overrides.apply_overrides`` takes the names that operators write. JSON options (device_spec, alias) keep
    their exact text, which the parsers in ``pci/`` quote in errors.
    """

    mdev_types: Mapping[str, TypeOptions] = field(default_factory=dict)  # the [mdev_TYPE] sections
    neutron_physnet_sections: Mapping[str, PhysnetOptions] = field(default_factory=dict)
    origins: Mapping[tuple[str, str], str] = field(
        default_factory=dict
    )  # the file of each (group, option), for messages
    shares: Mapping[str, ShareOptions] = field(default_factory=dict)  # the [share_NAME] sections
    ignored_restrictions: tuple[str, ...] = ()  # labels of unknown options that are meant to restrict devices
    config_files: tuple[Path, ...] = field(default=(), compare=False)  # in ascending precedence


@contextmanager
def naming_origin(settings: Settings, group: str, name: str) -> Iterator[None]:
    """Append the files that set ``[group]name``, if any, to a ``JetbridgeError`` raised in the block."""
    try:
        yield
    except JetbridgeError as error:
        origin = settings.origins.get((group, name))
        if origin is None:
            raise
        raise error.reworded(f"{closed(error.cause)} [{group}]{name} is set in {origin}") from error
