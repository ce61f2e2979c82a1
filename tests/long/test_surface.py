"""Random requests generated from the OpenAPI document: `make suite NAME=long`. `--seed` repeats a run."""

from __future__ import annotations

import random
from pathlib import Path

import pytest

from tests.long.surface import Surface, hosts
from tests.system.support.cloud import running

EXAMPLES = 25


@pytest.mark.timeout(0)
@pytest.mark.filterwarnings("ignore:Do not use the `random` module")
def test_no_generated_request_gets_a_5xx_response(
    request: pytest.FixtureRequest, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    seed_option = request.config.getoption("--seed")
    seed = random.SystemRandom().randrange(1_000_000) if seed_option is None else seed_option
    with capsys.disabled():
        print(f"\nrequests: --seed {seed}", flush=True)
    with running(tmp_path, hosts()) as cloud:
        surface = Surface(cloud)
        surface.explore(EXAMPLES, seed, prefix="/")
    with capsys.disabled():
        print(dict(surface.answers), flush=True)
    assert not surface.found, "\n".join(surface.found)
    assert {200, 400} <= surface.answers.keys(), "the requests reached no handler"
