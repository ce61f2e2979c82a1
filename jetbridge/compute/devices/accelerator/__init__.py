"""Devices bound by Cyborg or the embedded accelerator service."""
