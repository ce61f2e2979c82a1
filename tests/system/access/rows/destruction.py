"""Expected access to the requests that destroy or publish data, or end its protection. ``table.py`` explains the rows."""

from tests.system.access.rows.block_storage import V
from tests.system.access.rows.images import IMAGE_PATH, PATCH, upload
from tests.system.access.rows.servers import ATTACHMENT, NEW, S
from tests.system.access.table import ADMIN, ANY_USER, IMAGE, OK, READ, WRITE, C, J, Row, action, provides

SPARE = {"volumeId": "<spare_volume>", "delete_on_termination": True}
MAPPING = {"source_type": "volume", "uuid": "<spare_volume>", "delete_on_termination": True}
ATTACHED = {"volumeId": "<attached_volume>"}
NO_BACKUP = {"jetbridge:backup": "false"}
PUBLISH = [{"op": "replace", "path": "/visibility", "value": "community"}]


@provides
def deleted_server(world):
    world.ok("owner", f"DELETE {S}")
    world.cloud.wait_gone(world["server"])
    return world["server"]


@provides
def image_to_publish(world):
    return upload(world, "owner", name="published")


ROWS = [
    Row(f"DELETE {S}", WRITE, colleague=403),
    action("forceDelete", WRITE, colleague=403),
    Row(f"GET {J}/servers/<server>/deletion", READ),
    Row(f"GET {J}/deleted-servers", ANY_USER),
    Row(f"POST {J}/deleted-servers/<deleted_server>/undelete", WRITE, {}, colleague=403),
    Row(f"POST {C}/servers/<deleted_server>/action", WRITE, {"forceDelete": None}, colleague=403),
    action("rebuild", WRITE, {"imageRef": "<image>"}, colleague=403),
    action("revertResize", WRITE, ok=409, colleague=403),
    action("confirmResize", WRITE, ok=409, colleague=403),
    *(Row(f"{how} {S}/metadata", WRITE, {"metadata": NO_BACKUP}, colleague=403) for how in ("POST", "PUT")),
    Row(f"PUT {S}/metadata/jetbridge:backup", WRITE, {"meta": NO_BACKUP}, colleague=403),
    Row(f"DELETE {IMAGE_PATH}", WRITE, colleague=403),
    Row(f"DELETE {C}/images/<image>", WRITE, version="2.1", colleague=403),
    Row(f"PATCH {IMAGE}/images/<image_to_publish>", WRITE, PUBLISH, headers=PATCH, colleague=403),
    action("evacuate", ADMIN, {}, ok=400, colleague=403),
    Row(f"DELETE {V}/volumes/<local_volume>", WRITE, colleague=403),
    Row(f"DELETE {V}/volumes/<local_volume>?cascade=true", WRITE, colleague=403),
    Row(f"DELETE {V}/volumes/<local_volume>?force=true", ADMIN, colleague=403),
    Row(f"DELETE {V}/snapshots/<volume_snapshot>", WRITE, colleague=403),
    Row(f"POST {S}/os-volume_attachments", WRITE, {"volumeAttachment": SPARE}, colleague=403),
    Row(f"PUT {ATTACHMENT}", WRITE, {"volumeAttachment": {**ATTACHED, "delete_on_termination": True}}, colleague=403),
    Row(
        f"POST {C}/servers",
        (401, 403, 400, OK, OK),
        {"server": {**NEW, "block_device_mapping_v2": [MAPPING]}},
        colleague=403,
    ),
    # These lose no data.
    Row(f"PUT {ATTACHMENT}", WRITE, {"volumeAttachment": {**ATTACHED, "delete_on_termination": False}}, colleague=OK),
    Row(f"POST {S}/metadata", WRITE, {"metadata": {"jetbridge:backup": "true"}}, colleague=OK),
    action("os-stop", WRITE, colleague=OK),
]
