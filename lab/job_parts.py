"""The real parts of the jobs' tests: a Debian root that boots systemd, logind and sshd, and conda."""

from __future__ import annotations

from pathlib import Path

from lab.cache import built, run
from lab.debian import mirror

CONDA = "/opt/conda"

_PACKAGES = "systemd,dbus,libpam-systemd,openssh-server,openssh-client,procps,python3,python3-venv,tmux,zsh"


def systemd_root() -> Path:
    """Return a root of Debian 13."""

    def build(folder: Path) -> None:
        options = ["--mode=root", "--variant=minbase", "--dpkgopt=force-unsafe-io", f"--include={_PACKAGES}"]
        run(["unshare", "--mount", "mmdebstrap", *options, "trixie", folder / "root", mirror()])

    return built("job-root", _PACKAGES, build) / "root"


def conda(python: str) -> Path:
    """Return the files that add conda-forge's conda to a root. Its environment ``ml`` has tqdm and this version of Python."""

    def build(folder: Path) -> None:
        create = ["micromamba", "create", "--quiet", "--yes", "--override-channels", "--channel=conda-forge"]
        for path, packages in (("", ["conda"]), ("/envs/ml", [f"python={python}", "tqdm"])):
            prefixes = [f"--prefix={folder}{CONDA}{path}", f"--relocate-prefix={CONDA}{path}"]
            run([*create, *prefixes, *packages])

    return built("conda", python, build)
