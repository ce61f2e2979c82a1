"""The three ways to get a ``Host``.

Each imports ``discovery`` when it is called. That module reads options, and so loads oslo.config.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from os import PathLike
from typing import Any

from jetbridge.core.host import Host

File = str | PathLike[str]
Config = Mapping[str, Mapping[str, Any]]
"""Options by section, as in a fleet file: ``{"pci": {"device_spec": [{"vendor_id": "10de"}]}}``."""


def read_host(*, config: Config | None = None, config_files: Sequence[File] = ()) -> Host:
    """Read this machine through libvirt, or from sysfs alone if libvirt does not respond.

    ``config`` overrides the ``config_files``, such as jetbridge.conf or nova.conf.
    """
    from jetbridge.core import discovery

    return Host(discovery.of_this_machine(discovery.Options(config, config_files)))


def load_host(
    path: File, name: str | None = None, *, config: Config | None = None, config_files: Sequence[File] = ()
) -> Host:
    """Read a folder that ``jetbridge scan --record`` wrote, or the host ``name`` of a fleet file.

    ``config`` overrides the ``config_files``, which override the record's options.
    """
    from jetbridge.core import discovery

    return Host(discovery.of_record(path, name, discovery.Options(config, config_files)))


def describe_host(*, config: Config | None = None, config_files: Sequence[File] = (), **keys: Any) -> Host:
    """Build a host from the keys of a fleet file's host, such as ``devices``, ``numa`` and ``hardware``."""
    from jetbridge.core import discovery

    return Host(discovery.of_description(keys, discovery.Options(config, config_files)))
