"""Defines the device cleaner's options."""

from __future__ import annotations

import shlex

from oslo_config import cfg, types

from jetbridge.config.setting import Setting


class Command(types.String):
    """A command line, kept as text once it is known to be one."""

    def __call__(self, value: str) -> str:
        if not shlex.split(value)[0]:  # or a quote is never closed: every device would wait for its cleaning for ever
            raise ValueError("the first word, the program, is empty")
        return value


SETTINGS = (
    Setting(
        "pci",
        "pci_cleaner",
        cfg.Opt(
            "cleaner",
            type=Command(),
            help="A command that the host's agent runs after a server has given a device back, with the device's address as its last "
            "word. The device is given to nobody until the command has ended with exit code 0; if it fails, the device stays out and "
            "`jetbridge devices` says why. For example /usr/local/bin/wipe-gpu --full.",
        ),
        "a command such as /usr/local/bin/wipe-gpu --full",
    ),
    Setting(
        "pci",
        "pci_cleaner_timeout",
        cfg.IntOpt(
            "cleaner_timeout",
            min=1,
            help="After so many seconds the cleaner is ended with all that it started, and has failed. What a cleaner that ended in "
            "time leaves running in the background is not waited for.",
        ),
        "a whole number of at least 1",
    ),
)
