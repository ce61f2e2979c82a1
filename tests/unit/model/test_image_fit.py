from datetime import datetime

import pytest

from jetbridge.model.guests.prepared_image import Prepared
from jetbridge.model.image import Image, ImageStatus
from jetbridge.model.image_fit import obstacle

V100, T4, H100, RTX_5090, RADEON = "10de:1db4", "10de:1eb8", "10de:2330", "10de:2b85", "1002:744c"


def image(name, **properties):
    return Image("id", "owner", ImageStatus.ACTIVE, datetime(2027, 1, 1), name, properties=properties)


@pytest.mark.parametrize(
    ("record", "suited", "hopeless"),
    [
        ((T4, "595.45.04", "open"), [T4, H100, RTX_5090], [V100]),
        ((T4, "550.163.01", "proprietary"), [T4, H100], [RTX_5090]),
        ((V100, "580.95.05", "proprietary"), [V100], [RTX_5090]),
        ((RADEON,), [RADEON], []),
    ],
)
def test_the_cards_that_a_prepared_driver_suits_and_those_that_it_cannot_run(record, suited, hopeless):
    prepared, cards = Prepared("base", *record), (V100, T4, H100, RTX_5090, RADEON)
    assert [card for card in cards if prepared.suits(card)] == suited
    assert [card for card in cards if obstacle([card], image("debian-gpu"), prepared, has_repository=True)] == hopeless


@pytest.mark.parametrize(
    ("given", "has_repository", "is_hopeless"),
    [
        (image("debian"), True, False),
        (image("debian"), False, True),
        (image("base", os_distro="debian"), False, True),
        (image("noble-server"), False, False),
        (image("debian", image_type="snapshot"), False, False),
    ],
)
def test_blackwell_needs_nvidias_repository_only_on_a_stock_debian(given, has_repository, is_hopeless):
    assert bool(obstacle([RTX_5090], given, None, has_repository=has_repository)) == is_hopeless
