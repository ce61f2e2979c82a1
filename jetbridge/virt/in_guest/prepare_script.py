"""The user data of the server that prepares an image. ``model/guests/prepared_image.py`` reads its lines."""

from __future__ import annotations

from jetbridge.model.guests import recipes
from jetbridge.model.guests.cuda import CUDA_13_BRANCH
from jetbridge.model.guests.prepared_image import is_nvidia, pytorch_install
from jetbridge.virt.in_guest.shell import program, source


def prepare_script(card: str, packed_script: str, minutes: int, root: str = "") -> str:
    """``packed_script`` is the admin's, in gzip and base64, or empty. It must end within ``minutes`` of the boot."""
    return program(
        "prepare-image.sh",
        root=root,
        card=card,
        consent=f"accept-{recipes.NVIDIA.name}" if is_nvidia(card) else "",
        recipes=recipes.SCRIPT,
        packed_script=packed_script,
        minutes=str(minutes),
        # Only the guest learns which driver it gets. No recipe installs one from before CUDA 12.
        pytorch=pytorch_install(card, 13) or "",
        older_pytorch=pytorch_install(card, 12) or "",
        cuda_13_branch=str(CUDA_13_BRANCH),
        cuda_check=source("cuda_check.py"),
    )
