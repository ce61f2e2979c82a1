"""The simulated team lends a GPU that a large request or a reservation would keep idle."""

from __future__ import annotations

from tests.long.job_lists import RESUMES
from tests.long.scene import Scene
from tests.long.situations import situation
from tests.system.support.jobs import job_path


def _let_time_pass(scene: Scene) -> None:
    for _ in range(4):
        scene.cloud.advance(seconds=30)
        scene.facts()


@situation(defaults=False)
def a_job_borrows_a_reserved_gpu_gives_way_and_resumes(scene: Scene) -> None:
    borrower, owner = (scene.released(user, "generated", on="h1") for user in ("ana", "bo"))
    scene.request("ana", "POST", job_path(borrower.uuid), {"command": ["true"], "stay": True})  # its first whole boot
    _let_time_pass(scene)
    scene.reserve("bo", server=owner.uuid)
    scene.take_all_gpus("cy", "generated")

    scene.request("ana", "POST", job_path(borrower.uuid), {"command": ["sleep", "1d", RESUMES], "resume": True})
    for _ in range(scene.random.randint(1, 2)):
        scene.must_run(borrower, "a reserved GPU is unused")
        assert scene.now(borrower).gives_way, f"{borrower} has a regular turn on a reserved GPU"
        scene.properties.check()
        scene.must_run(scene.do(owner, "start"), "only a borrower has its reserved GPU")
        scene.must_wait(borrower)
        scene.properties.check()
        scene.do(owner, "stop")

    scene.must_run(borrower, "the reserved GPU is unused again")
    if scene.random.random() < 0.5:  # otherwise the team meets a borrower
        scene.do(borrower, "stop")
        assert not scene.now(borrower).gives_way
