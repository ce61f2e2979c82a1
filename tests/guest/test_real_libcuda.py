"""NVIDIA's real libcuda, without a GPU, under the guest's check and under the CUDA runtime of PyPI's PyTorch."""

import subprocess
import sys
from pathlib import Path

import pytest

from jetbridge.model.guests.cuda import compute_of
from jetbridge.virt.in_guest.shell import source
from lab.driver_parts import libcuda_550, libcuda_595, torch_runtime

pytestmark = [
    pytest.mark.long_only,
    pytest.mark.timeout(1800),
    pytest.mark.skipif(Path("/dev/nvidiactl").exists(), reason="this machine's own driver would answer"),
]

DRIVER_TOO_OLD, NO_DEVICE = "35", "100"
COUNT_DEVICES = "import ctypes, sys; print(ctypes.CDLL(sys.argv[1]).cudaGetDeviceCount(ctypes.byref(ctypes.c_int())))"


def python(libraries, *arguments):
    command = ["unshare", "--net", sys.executable, "-I", "-c", *arguments]
    return subprocess.run(
        command, env={"LD_LIBRARY_PATH": str(libraries)}, capture_output=True, text=True
    ).stdout.split()


@pytest.mark.parametrize(
    ("libcuda", "version", "answer"), [(libcuda_595, "13.2", NO_DEVICE), (libcuda_550, "12.4", DRIVER_TOO_OLD)]
)
def test_pypis_pytorch_is_advised_exactly_where_its_runtime_accepts_the_driver(libcuda, version, answer):
    assert python(libcuda(), source("cuda_check.py")) == [version, NO_DEVICE, "0", "0"]
    assert python(libcuda(), COUNT_DEVICES, torch_runtime()) == [answer]
    advice = compute_of(f"cuda-{version}-sm80").pytorch_install
    assert advice.endswith("install torch") == (answer == NO_DEVICE)


def test_the_check_names_a_missing_library(tmp_path):
    assert python(tmp_path, source("cuda_check.py")) == ["0.0", "no-library", "0", "0"]
