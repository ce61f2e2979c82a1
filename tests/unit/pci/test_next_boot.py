"""What the next boot does besides binding the chosen cards."""

import pytest

from jetbridge.pci.assessment import Facts
from jetbridge.pci.binding import Card, Function, Host
from jetbridge.pci.next_boot import BootSettings, Prompt, conflicts

GPU = Function("0000:01:00.0", "10de", "1e04", "030000")


@pytest.mark.parametrize(
    ("may_be_display", "displays", "codes"),
    [
        (False, {}, []),
        (True, {}, ["boot.passphrase"]),
        (False, {GPU.address: "it shows the console"}, ["boot.passphrase"]),
    ],
)
def test_a_late_passphrase_prompt_is_a_conflict_only_if_a_bound_card_can_be_the_display(
    may_be_display, displays, codes
):
    settings = BootSettings(prompts=[Prompt("/etc/crypttab:1", "data", is_early=False)])
    host = Host(Facts({}, {}, {}), displays=displays)
    assert [each.code for each in conflicts([Card((GPU,), may_be_display)], settings, host)] == codes
