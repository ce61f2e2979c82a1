"""Tables for the load of servers."""

from sqlalchemy import Column, Double, Integer, Table

from jetbridge.db.tables.base import metadata
from jetbridge.db.types import long_text, moment, short_text


def _figures() -> list[Column[float]]:
    """Return the columns of ``model.guests.load.Load``. NULL means unknown."""
    return [Column(name, Double) for name in ("gpu", "gpu_peak", "cpu", "disk", "network")]


server_load = Table(
    "server_load",
    metadata,
    Column("instance_uuid", short_text(36), primary_key=True),
    Column("sampled_at", moment(), nullable=False),
    Column("valid_until", moment(), nullable=False),  # the next sample is overdue by then
    *_figures(),
    Column("idle_since", moment()),
    Column("idle_until", moment()),  # the latest time at which it is known to have been idle
    Column("release_at", moment(), index=True),  # set by the warning
    Column("postponed_until", moment()),
    Column("gpu_report", long_text()),  # what the guest last said about the state of its GPUs
)

load_history = Table(
    "load_history",
    metadata,
    Column("instance_uuid", short_text(36), primary_key=True),
    Column("start_at", moment(), primary_key=True, index=True),
    Column("seconds", Double, nullable=False),  # the time that the figures cover
    *_figures(),
)

holding_load = Table(
    "holding_load",
    metadata,
    Column("holding_id", Integer, primary_key=True, autoincrement=False),
    Column("day", moment(), primary_key=True, index=True),
    Column("measured_seconds", Double, nullable=False),
    Column("busy_seconds", Double, nullable=False),
)
"""Kept as long as ``device_holdings``, for usage reports."""
