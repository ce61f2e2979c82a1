"""What an admin has allowed members."""

from typing_extensions import TypedDict


class ChoicesView(TypedDict):
    extend: str | None
    """The time that a member may add to each turn, such as 16h, if its flavor has no maximum."""
    grow_disk: int | None
    """The default quota ``root_disk_growth`` in GiB. -1 is unlimited."""
    reserve: bool
    reserve_is_configured: bool
    """Whether ``[reservations]enabled`` decides ``reserve``."""
    names: bool
    """Whether members see who of another project has the GPUs."""
