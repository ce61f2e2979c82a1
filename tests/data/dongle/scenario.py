"""Runs against a copy of the package that has the dongle kind. Usage: scenario.py FOLDER"""

import sys
from pathlib import Path

from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import Guest, delete_all

FIRST, SECOND = "0000:08:00.0", "0000:09:00.0"
hosts = host("h1", [gpu(8, product_id="0001")]), host("h2", [gpu(9, product_id="0001")]), host("h3", [])

with running(Path(sys.argv[1]), fleet(*hosts)) as cloud:

    def get(path):
        return cloud.client.get(f"{cloud.url}/jetbridge/v1/{path}").raise_for_status().json()

    def findings():
        return [(each["subject"], each["text"]) for each in get("audit")["findings"]]

    cloud.wait_hosts_reported()
    guest = Guest.boot(cloud, {"resources:CUSTOM_DONGLE": "1"})
    assert guest.devices == {FIRST}
    [shown] = get("servers")["servers"]
    assert (shown["dongles"], shown["held_as"]) == ([{"held_as": FIRST}], [FIRST]), shown
    assert 'kind="dongle",model="Dongle",state="used"} 1' in cloud.client.get(f"{cloud.url}/metrics").text

    guest.do("migrate")
    guest.do("confirmResize")
    assert (guest.host, guest.devices, findings()) == ("h2", {SECOND}, [])

    cloud.execute_sql("UPDATE dongles SET instance_uuid = 'gone' WHERE instance_uuid IS NULL")
    assert (FIRST, "is an orphaned dongle") in findings()
    cloud.execute_sql("UPDATE dongles SET instance_uuid = NULL WHERE instance_uuid = 'gone'")

    delete_all(cloud)
    assert cloud.sql("SELECT instance_uuid FROM dongles") == [(None,), (None,)]
    cloud.reload(fleet(*hosts[1:]))
    assert cloud.sql("SELECT address FROM dongles") == [(SECOND,)]
