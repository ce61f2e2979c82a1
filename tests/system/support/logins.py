"""Creates SSH keys, and reads the config drives that carry them."""

import base64
import json
from uuid import uuid4

from jetbridge.api.compute.keypairs import generate
from tests.system.support.moves import post


def new_key(cloud):
    key = {"name": uuid4().hex, "public_key": generate()[1]}
    post(cloud, "/compute/v2.1/os-keypairs", {"keypair": key})
    return key


def drive_files(path):
    return {name: base64.b64decode(content) for name, content in json.loads(path.read_text())["files"].items()}
