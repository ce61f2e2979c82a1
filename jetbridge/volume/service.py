"""Chooses between the embedded Block Storage service and Cinder."""

from __future__ import annotations

from jetbridge.config.settings import Settings
from jetbridge.config.volume_options import uses_cinder
from jetbridge.db.engine import Database
from jetbridge.rpc.bus import Bus
from jetbridge.volume.cinder import CinderVolumes
from jetbridge.volume.embedded import EmbeddedVolumes
from jetbridge.volume.volumes import Volumes


def volumes_for(database: Database, bus: Bus, settings: Settings) -> Volumes:
    return CinderVolumes(settings) if uses_cinder(settings) else EmbeddedVolumes(database, bus, settings)
