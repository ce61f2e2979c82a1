"""Expected access to the actions that pause, move, shelve, release and rebuild a server.

``table.py`` explains the rows.
"""

from tests.system.access.table import ADMIN, WRITE, J, Row, action

ROWS = [
    *(action(name, WRITE) for name in ("pause", "forceDelete", "shelve", "jetbridge:stop")),
    *(action(name, WRITE, ok=409) for name in ("unpause", "unshelve", "confirmResize", "revertResize")),
    *(
        action(name, WRITE, ok=409)
        for name in ("jetbridge:release", "jetbridge:startWithoutGpus", "jetbridge:startOnHost")
    ),
    *(action(name, WRITE, {"wait": "1h"}, ok=409) for name in ("jetbridge:start", "jetbridge:unshelve")),
    Row(f"GET {J}/servers/<server>/possible-owners", WRITE),
    Row(f"PUT {J}/servers/<server>/owner", WRITE, {"user": "owner"}),
    action("rescue", WRITE),
    action("unrescue", WRITE, ok=409),
    *(action(name, WRITE, {"adminPass": "secret"}) for name in ("changePassword", "jetbridge:rekey")),
    action("createImage", WRITE, {"name": "<unique>"}),
    action("rebuild", WRITE, {"imageRef": "<image>"}),
    action("jetbridge:changeFlavor", WRITE, {"flavorRef": "<flavor>"}, ok=409),
    action("jetbridge:upgradeHardware", WRITE),
    action("resize", WRITE, {"flavorRef": "<flavor>"}),
    action("os-getSerialConsole", WRITE, {"type": "serial"}, version="2.5"),
    action("os-getVNCConsole", WRITE, {"type": "novnc"}, version="2.5", ok=400),
    action("migrate", ADMIN),
    action("os-resetState", ADMIN, {"state": "error"}),
    action("shelveOffload", ADMIN, ok=409),
    action("evacuate", ADMIN, {}, ok=400),
]
