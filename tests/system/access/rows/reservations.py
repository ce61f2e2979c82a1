"""Expected access to reservations. ``table.py`` explains the rows."""

from tests.system.access.table import ANY_MEMBER, ANY_USER, READ, WRITE, J, Row, provides

RESERVATIONS = f"{J}/reservations"
NEW = {"reservation": {"flavor": "small", "duration": "1h", "name": "<unique>"}}


@provides
def reservation(world):
    body = {"reservation": {**NEW["reservation"], "flavor": world["reservable"]}}
    return world.ok("owner", f"POST {RESERVATIONS}", body)["reservation"]["id"]


@provides
def reservable(world):
    """Return a flavor of its own, so that the servers of other rows do not enter the reservation."""
    return world.cloud.flavor(f"reservable-{world['number']}", {}, ram=64)


ROWS = [
    Row(f"GET {RESERVATIONS}", ANY_USER),
    Row(f"POST {RESERVATIONS}", ANY_MEMBER, {"reservation": {"flavor": "<reservable>", "duration": "1h"}}),
    Row(f"GET {RESERVATIONS}/<reservation>", READ),
    Row(f"PATCH {RESERVATIONS}/<reservation>", WRITE, {"reservation": {"duration": "2h"}}),
    Row(f"DELETE {RESERVATIONS}/<reservation>", WRITE),
]
