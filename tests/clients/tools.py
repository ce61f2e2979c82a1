"""Runs the real clients that scripts/setup installs, with their update checks and telemetry turned off."""

import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

VENV = Path(sys.prefix)
EXAMPLES = Path(__file__).parents[2] / "examples"
CLOUDS_FILE = ".config/openstack/clouds.yaml"
PATH = f"{VENV}/bin:{VENV}/terraform/bin:/usr/bin:/bin"
OFFLINE = {"CHECKPOINT_DISABLE": "1", "TF_IN_AUTOMATION": "1", "TF_CLI_ARGS": "-no-color", "PACKER_NO_COLOR": "1"}

needs_packer = pytest.mark.skipif(not shutil.which("packer", path=PATH), reason="only Debian 12 has Packer")


def configure_tofu(home):
    """Make OpenTofu use conda-forge's provider. It then needs no `tofu init`, which would ask a registry."""
    [provider] = VENV.glob("terraform/**/terraform-provider-openstack_v*")
    override = f'"terraform-provider-openstack/openstack" = "{provider.parent}"'
    (home / ".tofurc").write_text(f"provider_installation {{\n  dev_overrides {{\n    {override}\n  }}\n}}\n")


class Computer:
    """A member's computer. Its commands see only its own home folder and variables."""

    def __init__(self, home):
        self.home = home
        self.environment = {"HOME": str(home), "PATH": PATH, "LANG": "C.UTF-8", "OS_CLOUD": "jetbridge", **OFFLINE}
        # The Go clients take the home folder from the password database.
        self.environment["OS_CLIENT_CONFIG_FILE"] = str(home / CLOUDS_FILE)

    @property
    def cloud(self):
        """The entry that `jetbridge login` has written."""
        return yaml.safe_load((self.home / CLOUDS_FILE).read_text())["clouds"]["jetbridge"]

    def run(self, *words, code=0, **variables):
        """Return the command's standard output, or all its output if it must fail."""
        environment = self.environment | variables
        done = subprocess.run(words, cwd=self.home, env=environment, input="", capture_output=True, text=True)
        assert done.returncode == code, f"{' '.join(words)}\n{done.stdout}{done.stderr}"
        return done.stdout + done.stderr if code else done.stdout
