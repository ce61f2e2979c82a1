"""The values of --firmware."""

import enum


class Firmware(enum.StrEnum):
    BIOS = "bios"
    UEFI = "uefi"
