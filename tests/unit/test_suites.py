"""The runner of CI and of the release run, on a project whose Makefile has three small targets."""

import re

import pytest

from scripts.suites import CI, RELEASE, ROOT, Run, suites_of, table

MAKEFILE = "first second third:\n\techo $@ $(WORD) >>ran\n\ttest ! -e break-$@\n"
PLAN = ((("first", "second WORD=two"),), (("third",),))
SUITES = suites_of(PLAN)


@pytest.fixture
def run(tmp_path):
    (tmp_path / "Makefile").write_text(MAKEFILE)

    def start(*, resume=False):
        (tmp_path / "ran").write_text("")
        started = Run(tmp_path, tmp_path / "results", resume=resume)
        started.run(PLAN, SUITES)
        return (tmp_path / "ran").read_text().splitlines(), table(SUITES, started.results)

    return start


def test_a_run_goes_on_after_a_failure_and_resumes_with_the_failed_suite(run, tmp_path):
    (tmp_path / "break-second").touch()
    ran, results = run()
    assert ran == ["first", "second two", "third"]
    assert re.findall("passed|FAILED", results) == ["passed", "FAILED", "passed"]

    (tmp_path / "break-second").unlink()
    ran, results = run(resume=True)
    assert ran == ["second two"]
    assert re.findall("passed|FAILED", results) == ["passed"] * 3

    assert run()[0] == ["first", "second two", "third"]


def test_the_release_run_covers_every_test_target():
    targets = set(re.findall(r"(?m)^([a-z-]+):", (ROOT / "Makefile").read_text()))
    in_release, in_ci = ({suite.split()[0] for suite in suites_of(plan)} for plan in (RELEASE, CI))
    assert in_release | in_ci <= targets
    whole_suites = {name for name in targets if name.startswith("test-") and not name.endswith("-short")}
    assert whole_suites - in_release == {"test-all", "test-release"}
