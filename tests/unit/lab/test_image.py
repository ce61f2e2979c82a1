"""The lab rebuilds its Python environment only when that has changed."""

from pathlib import Path

from lab.image import environment_facts


def make_venv(folder: Path, *packages: str) -> Path:
    for package in packages:
        (folder / "lib" / "python3.11" / "site-packages" / package).mkdir(parents=True)
    return folder


def test_an_environment_is_identified_by_its_packages_and_its_path(tmp_path: Path) -> None:
    """Each script's shebang line has the path, so the image of a copied project must be rebuilt."""
    facts = environment_facts(make_venv(tmp_path / "one", "a-1", "b-1"))
    assert environment_facts(make_venv(tmp_path / "other", "a-1", "b-1")) != facts
    assert environment_facts(make_venv(tmp_path / "one", "c-1")) != facts


def test_an_unchanged_environment_is_not_rebuilt(tmp_path: Path) -> None:
    venv = make_venv(tmp_path / "one", "b-1", "a-1")
    assert environment_facts(venv) == environment_facts(venv)
