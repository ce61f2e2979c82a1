"""Helpers for simulated guests with recipes. They run none, so a test prints their lines for them."""

import base64
import json

from jetbridge.model.guests.recipes import RECIPES_KEY
from tests.system.support.moves import Guest, flavor


def boot(cloud, recipes, specs=None, properties=None, **more):
    metadata = {RECIPES_KEY: recipes, **(properties or {})} if recipes else {}
    guest = Guest(cloud, cloud.boot(flavor(cloud, specs or {}), metadata=metadata, **more))
    guest.wait_stable()
    return guest


def drive_files(guest):
    stored = json.loads(guest.disk.with_name("disk.config").read_text())["files"]
    return {path: base64.b64decode(content) for path, content in stored.items()}


def script_of(guest):
    return drive_files(guest).get("jetbridge/recipes.sh", b"").decode()


def reports(guest, results):
    with guest.disk.with_name("console.log").open("a") as console:
        console.write(f"\r\njetbridge-recipes: {results};\r\n")
    guest.cloud.update_resources(guest.host)


def view(guest):
    return guest.cloud.client.get(f"{guest.cloud.url}/jetbridge/v1/servers/{guest.id}").json()["server"]


def codes(guest):
    """Return the state of the guest's readiness, and then the code of each recipe."""
    shown = view(guest)
    return [shown["readiness"]["state"], *(each["code"] for each in shown["recipes"])]
