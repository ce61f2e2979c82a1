"""Records which configuration, password and key files a service uses, for `jetbridge user` and `jetbridge backup`."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING

from jetbridge.errors import JetbridgeError
from jetbridge.service.statedir import owner_only, writing

if TYPE_CHECKING:
    from jetbridge.config.settings import Settings

NOTE = "files.json"
CONFIGURATION = "configuration"
FLEET = "fleet file"
USERS = "password file"
IMAGES = "image folder"
AUTHORITY = "TLS authority"


def named_by(settings: Settings) -> dict[Path, str]:
    """Return the files that the settings name, each with its purpose."""
    sources = dict.fromkeys(map(str, settings.config_files), CONFIGURATION)
    sources |= {origin: FLEET for origin in settings.origins.values() if origin not in sources}
    named = [
        *((path, purpose) for path, purpose in sources.items() if os.path.isfile(path)),
        (settings.http_basic_auth_user_file, USERS),
        (settings.sso_client_secret_file, "sign-on secret"),
        (settings.sso_ca_file, "sign-on provider's authority"),
        (settings.policy_file, "policy file"),
        (settings.image_dir, IMAGES),
        (settings.api_ssl_ca_file, AUTHORITY),
        (settings.api_ssl_cert_file, "TLS certificate"),
        (settings.api_ssl_key_file, "TLS key"),
    ]
    return {Path(path).expanduser().absolute(): purpose for path, purpose in named if path}


def to_back_up(named: Mapping[Path, str], state: Path) -> tuple[dict[Path, str], Path]:
    """Return the files that a backup holds, and the image folder."""
    images = next((path for path, purpose in named.items() if purpose == IMAGES), state / "images")
    files = {path: purpose for path, purpose in named.items() if path != images}
    return files | _authority_key(files), images


def _authority_key(files: Mapping[Path, str]) -> dict[Path, str]:
    """Return the key of the certificate authority that `init --listen` created. No option names it, and only root can read it."""
    keys = (
        path.with_name("ca.key") for path, purpose in files.items() if purpose == AUTHORITY and path.match("tls/ca.pem")
    )
    return {key: "TLS authority's key" for key in keys if os.access(key, os.R_OK)}


def config_files(files: Mapping[Path, str]) -> list[Path]:
    """Return the arguments of the service's ``--config-file``, in their order."""
    found = (path for path, purpose in files.items() if purpose == CONFIGURATION)
    # Earlier releases recorded a fleet file as configuration.
    return [path for path in found if path.suffix not in (".yaml", ".yml")]


def settings_in(files: Mapping[Path, str]) -> Settings:
    """Read the configuration files among ``files``. An option that is now invalid keeps its default."""
    from jetbridge.config.loader import (
        read_settings,  # `jetbridge user` calls ``recorded`` also without an installation
    )

    return read_settings(config_files(files)).settings


def record(state: Path, settings: Settings) -> None:
    with writing(state / NOTE), open(state / NOTE, "w", encoding="ascii", opener=owner_only) as file:
        json.dump({str(path): purpose for path, purpose in named_by(settings).items()}, file)


def recorded(state: Path) -> dict[Path, str]:
    """Return the files of the service's last start."""
    try:
        return {Path(path): purpose for path, purpose in json.loads((state / NOTE).read_bytes()).items()}
    except FileNotFoundError:
        return {}
    except (OSError, ValueError) as error:
        raise JetbridgeError(
            f"Cannot read {state / NOTE}: {error}. Run as the service's user, or give --config-file"
        ) from None
