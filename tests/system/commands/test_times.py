"""A member in another zone types back the times that the commands show."""

import re
from datetime import timedelta

import pytest

from jetbridge.db.clock import utcnow
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.notices import Notices
from tests.system.support.queues import gpus
from tests.system.support.reservations import reservation_settings
from tests.zones import in_zone, on_terminal

pytestmark = pytest.mark.all_in_one


def test_a_refusal_offers_a_start_that_can_be_typed_back(launch, tmp_path, capsys):
    site = Notices(launch(fleet(host("h1", [gpu(1)])), reservation_settings(tmp_path)))
    flavor, day = site.flavor(gpus(1)), (utcnow() + timedelta(days=2)).date()
    create = ("reservation", "create", "--flavor", flavor, "--duration", "2h", "--start")

    def typed(*words, answer="", code=0):
        with on_terminal(answer) as screen:
            assert site.command_line(*words, user="ana") == code, screen.getvalue()
        assert not re.search(r"\dT\d\d:", screen.getvalue())
        return screen.getvalue()

    with in_zone("America/Phoenix"):
        assert site.command_line(*create, f"{day} 16:00:30", user="bo") == 0
        assert f"{day}T16:00:30Z" in capsys.readouterr().out

        refusal = typed(*create, f"{day} 09:30", answer="\n", code=1)
        offered = re.search(r"they can from (.+? UTC-7)", refusal)[1]
        assert offered in typed(*create, offered, "--name", "mine")
        assert f"{day} 15:00 UTC-7" in typed("reservation", "change", "mine", "--end", "15:00", answer="1\n")
        assert offered in typed("reservation", "list")
        assert "from 2020-01-01 00:00 UTC-7" in typed("usage", "--start", "2020-01-01", answer="1\n")
    assert site.ok("GET", "/jetbridge/v1/reservations/mine")["reservation"]["end"] == f"{day}T22:00:00Z"
