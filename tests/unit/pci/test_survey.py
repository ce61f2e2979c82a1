"""Which health records outlast their cards."""

import pytest

from jetbridge.pci.health import HealthRecord, start_failed
from jetbridge.pci.nvlink import Fabric
from jetbridge.pci.survey import Survey, apply_survey
from jetbridge.pci.sync import SyncResult

GPU = "0000:01:00.0"
HOLD = start_failed("h1", GPU, "no luck")


@pytest.mark.parametrize(
    ("record", "kept"),
    [
        (HealthRecord("10de:1eb8", hold=HOLD), HealthRecord("10de:1eb8", hold=HOLD, problem=HOLD)),
        (HealthRecord("10de:1eb8", serial="1234"), HealthRecord("10de:1eb8", serial="1234")),
        (HealthRecord("10de:1eb8"), None),
    ],
)
def test_an_absent_card_keeps_its_record_if_it_is_held_or_has_a_serial_number(record, kept):
    empty_host = Survey("h1", reports={}, allowed={}, accelerators=(), states={}, fabric=Fabric())
    _, records = apply_survey(empty_host, [], SyncResult(), {GPU: record})
    assert records.get(GPU) == kept
