"""Jetbridge's marked lines in the local include files of libvirt's AppArmor profiles."""

from __future__ import annotations

import shutil
import subprocess
import tempfile
from collections.abc import Iterable
from pathlib import Path

from jetbridge.errors import JetbridgeError
from jetbridge.virt.apparmor import CPU_MAP_RULE, LOCAL_GUEST_RULES, PROFILE_WRITER_FILE, lacks_cpu_map_rule, quoted
from jetbridge.virt.libvirt.files import LocalHostFiles

_PARSER = Path("/sbin/apparmor_parser")
_MARKER_COMMENT = "  # written by jetbridge uninstall\n"


class _IncludeFile:
    path: Path

    def _lines(self) -> list[str]:
        text = self.path.read_text(errors="surrogateescape") if self.path.exists() else ""
        return [f"{line}\n" for line in text.removesuffix("\n").split("\n")] if text else []

    def _replace(self, lines: list[str]) -> None:
        path = self.path.resolve()
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch(0o644)
        with tempfile.TemporaryDirectory(dir=path.parent) as folder:
            (new := Path(folder, "new")).write_text("".join(lines), errors="surrogateescape")
            shutil.copymode(path, new)
            new.replace(path)


class CpuMapRule(_IncludeFile):
    """The rule that guests with huge pages need. libvirt loads a guest's profile at each start, so nothing is reloaded."""

    _LINE = f"{CPU_MAP_RULE}  # written by jetbridge\n"

    def __init__(self, root: Path) -> None:
        self._files = LocalHostFiles(root)
        self.path = root / LOCAL_GUEST_RULES.removeprefix("/")

    @property
    def is_missing(self) -> bool:
        return lacks_cpu_map_rule(self._files.read_text)

    @property
    def is_ours(self) -> bool:
        return self._LINE in self._lines()

    @property
    def plan(self) -> str:
        return f"change {self.path}: add `{CPU_MAP_RULE}`, which guests with huge pages need"

    def add(self) -> None:
        if self.is_missing:
            self._replace([*self._lines(), self._LINE])

    def remove(self) -> None:
        if self.is_ours:
            self._replace([line for line in self._lines() if line != self._LINE])


class ImageRules(_IncludeFile):
    """The rules with which ``virsh`` can start the guests that ``jetbridge uninstall`` keeps.

    libvirt's virt-aa-helper gives a guest only the images that it can read itself. The service names the image at each
    start instead (see virt/libvirt/backing.py). A name in the stored definition could become stale, but a rule cannot.
    """

    def __init__(self, root: Path) -> None:
        self._is_live = root == Path("/") and _PARSER.exists() and Path("/sys/kernel/security/apparmor").is_dir()
        self._profile = root / "etc/apparmor.d" / PROFILE_WRITER_FILE
        self.path = root / "etc/apparmor.d/local" / PROFILE_WRITER_FILE

    @property
    def are_needed(self) -> bool:
        return self._profile.is_file()

    def allow(self, images: Iterable[Path]) -> None:
        """Replace our rules with one for each image."""
        self._write(_rules(images))

    def rules_except(self, kept: Iterable[Path]) -> list[str]:
        """Return our rules for all files except those in ``kept``."""
        return sorted({line for line in self._lines() if line.endswith(_MARKER_COMMENT)} - _rules(kept))

    def remove(self, rules: Iterable[str]) -> None:
        self._write({line for line in self._lines() if line.endswith(_MARKER_COMMENT)} - set(rules))

    def _write(self, rules: set[str]) -> None:
        before = self._lines()
        after = [*(line for line in before if not line.endswith(_MARKER_COMMENT)), *sorted(rules)]
        if after == before:
            return
        self._replace(after)
        if self._is_live:
            command = [str(_PARSER), "--replace", str(self._profile)]
            done = subprocess.run(command, capture_output=True, text=True, check=False)
            if done.returncode:
                self._replace(before)
                raise JetbridgeError(
                    f"Could not load {self._profile}, so {self.path} is unchanged: {done.stderr.strip()}."
                    " Correct this and repeat the command"
                )


def _rules(images: Iterable[Path]) -> set[str]:
    """AppArmor sees paths without symbolic links."""
    paths = (str(image.resolve()) for image in images)
    return {f"{quoted(path)} r,{_MARKER_COMMENT}" for path in paths if path.isprintable()}
