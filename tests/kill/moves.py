"""A killable cloud of two hosts, and the requests and steps of its moves."""

import pytest

from jetbridge.model.workflow import COPY_VOLUMES, FETCH_VOLUMES, RECALL_VOLUMES, RETURN_VOLUMES
from tests.system.support.moves import EVERYTHING, every_kind, flavor, force_down, prepare


@pytest.fixture
def cloud(killable):
    killable.write_fleet(every_kind())
    killable.start()
    prepare(killable)
    return killable


def action_body(cloud, action, volumes):
    """Return the request body of the action. For an evacuation, first force the source host down."""
    if action == "unshelve" and volumes:
        return None
    if action == "evacuate":
        force_down(cloud, "h1")
    if action == "resize":
        return {"flavorRef": flavor(cloud, {**EVERYTHING, "pci_passthrough:alias": "GPU:4"})}
    newest = cloud.sql("SELECT id FROM images ORDER BY created_at DESC")[0][0]
    return {"createImage": {"name": "x"}, "rebuild": {"imageRef": newest}, "unshelve": {"host": "h2"}}.get(action)


VOLUME_STEPS = {FETCH_VOLUMES, COPY_VOLUMES, RETURN_VOLUMES, RECALL_VOLUMES}
"""The steps of a server's workflows that run only if a volume changes its host."""
