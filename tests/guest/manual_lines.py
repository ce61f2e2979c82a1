"""The manual's untagged commands, and a stand-in for the PyTorch that they install."""

import zipfile

from lab.cache import PROJECT

GUIDE, TUTORIAL = "how-to/get-a-gpu.md", "tutorials/gpu-machine.md"

_TORCH = """from types import SimpleNamespace
__version__ = "0.1"
cuda = SimpleNamespace(get_device_name=lambda: "stand-in")
def ones(count, device):
    return SimpleNamespace(sum=lambda: count)
"""


def line_of(page, start):
    """Return the page's first indented line that starts so."""
    lines = (PROJECT / "docs" / page).read_text().splitlines()
    return next(line.strip() for line in lines if line.startswith(f"    {start}"))


def write_torch_wheel(folder):
    """The real wheels have gigabytes, and the guest has no route out."""
    path = folder / "torch-0.1-py3-none-any.whl"
    with zipfile.ZipFile(path, "w") as wheel:
        wheel.writestr("torch.py", _TORCH)
        wheel.writestr("torch-0.1.dist-info/METADATA", "Metadata-Version: 2.1\nName: torch\nVersion: 0.1\n")
        wheel.writestr("torch-0.1.dist-info/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n")
        wheel.writestr("torch-0.1.dist-info/RECORD", "")
    return path
