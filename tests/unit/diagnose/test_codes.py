"""docs/reference/finding-codes.md lists every finding code."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[3]
SOURCES = (
    "diagnose/*.py",
    "config/*.py",
    "scheduler/findings.py",
    "scheduler/dry_run.py",
    "api/jetbridge/diagnosis.py",
    "model/flavor_fit.py",
    "model/nvlink_fit.py",
    "api/jetbridge/nvlink.py",
    "api/health/flavor_review.py",
)
CODE = r"(?:config|spec|alias|placement|filter|vgpu|host|device|request|refused|nova|flavor)\.[a-z-]+"


def find_in_files(pattern, *globs):
    return {each for glob in globs for path in ROOT.glob(glob) for each in re.findall(pattern, path.read_text())}


def test_every_code_is_documented():
    codes = find_in_files(f'"({CODE})"', *(f"jetbridge/{glob}" for glob in SOURCES))
    codes |= find_in_files(rf'Finding\(\s*"({CODE})"', "jetbridge/diagnose/nova/*.py")
    problems = find_in_files(r'Problem\(\s*"(\w+)"', "jetbridge/pci/health.py", "jetbridge/pci/assessment.py")
    codes |= {f"device.{code.replace('_', '-')}" for code in problems}
    assert len(codes) > 50
    assert codes <= find_in_files(f"`({CODE})`", "docs/reference/finding-codes.md")
