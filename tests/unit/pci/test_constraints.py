"""Choices that respect the functions of a card."""

from dataclasses import replace

from jetbridge.pci.fit import Choice, fit
from jetbridge.pci.wiring import Wiring
from tests.unit.pci.build import pool, request

GPU = pool("10de:2684 type-PCI 0000:01:00.0")
AUDIO_OF_ANOTHER_CARD = replace(pool("10de:22ba type-PCI 0000:02:00.1"), wiring=Wiring(primary="0000:02:00.0"))
WANT_GPU = request({"alias": "gpu", "want": [{"product_id": "2684"}]})
WANT_AUDIO = request({"alias": "audio", "want": [{"product_id": "22ba"}]})


def test_an_audio_function_can_be_given_alone():
    assert isinstance(fit([AUDIO_OF_ANOTHER_CARD], [WANT_AUDIO]), Choice)


def test_a_gpu_is_not_given_with_the_audio_function_of_another_card():
    refusal = fit([GPU, AUDIO_OF_ANOTHER_CARD], [WANT_GPU, WANT_AUDIO])
    assert [reason.rule for reason in refusal.reasons] == ["pci.companion"]
