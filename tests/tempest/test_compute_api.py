"""Tempest's compute API tests against a simulated fleet with the embedded services."""

import json
import subprocess
from pathlib import Path

import bcrypt
import pytest
import yaml

from jetbridge.api.microversions import MAXIMUM
from jetbridge.api.network.routes import EXTENSIONS
from jetbridge.config.settings import Settings
from tests.openstack.services import PASSWORD, VENV, write_ini
from tests.system.support.cloud import fleet, gpu, host, running

HERE = Path(__file__).parent
MIN_PASSES = 392
MAX_CLASSES = 250
ACCOUNTS = (
    ("other", "member"),
    ("own", "member"),
    ("own", "reader"),
    ("own", "manager"),
    *(("ops", "admin,service"), ("ops2", "admin,service")),
)


def write_accounts(folder):
    """Give each test class its own projects, and return the password file."""
    hashed = bcrypt.hashpw(PASSWORD.encode(), bcrypt.gensalt(4)).decode()
    lines = [f"admin:{hashed}:admin:admin"]
    for number in range(MAX_CLASSES):
        accounts = []
        for position, (project, roles) in enumerate(ACCOUNTS):
            user = f"user{number}-{position}"
            accounts.append(
                {
                    "username": user,
                    "password": PASSWORD,
                    "project_name": f"{project}-{number}",
                    "roles": roles.split(","),
                }
            )
            lines.append(f"{user}:{hashed}:{project}-{number}:{roles}")
        (folder / f"accounts/{number}").mkdir(parents=True)
        (folder / f"accounts/{number}/accounts.yaml").write_text(json.dumps(accounts))
    (folder / "users").write_text("\n".join(lines))
    return folder / "users"


def public_image(cloud, name):
    images, body = (
        f"{cloud.url}/image/v2/images",
        {"disk_format": "raw", "container_format": "bare", "visibility": "public"},
    )
    image = cloud.client.post(images, json={"name": name, **body}).json()["id"]
    cloud.client.put(
        f"{images}/{image}/file", content=bytes(4096), headers={"Content-Type": "application/octet-stream"}
    )
    return image


def configuration(cloud):
    return {
        "DEFAULT": {"debug": True, "log_file": cloud.folder / "tempest.log"},
        "oslo_concurrency": {"lock_path": cloud.folder / "locks"},
        "auth": {
            "use_dynamic_credentials": False,
            "test_accounts_file": "accounts.yaml",
            "admin_username": "admin",
            "admin_project_name": "admin",
            "admin_password": PASSWORD,
        },
        "identity": {"uri_v3": f"{cloud.url}/identity/v3"},
        "enforce_scope": {"nova": True},
        "compute": {
            "image_ref": public_image(cloud, "first"),
            "image_ref_alt": public_image(cloud, "second"),
            "flavor_ref": cloud.flavor("small", {}, id="1", ram=128),
            "flavor_ref_alt": cloud.flavor("large", {}, id="2", ram=256),
            "fixed_network_name": "default",
            "min_compute_nodes": 3,
            "max_microversion": str(MAXIMUM),
            "build_timeout": 60,
        },
        "compute-feature-enabled": {
            "resize": True,
            "stable_rescue": True,
            "shelve_migrate": True,
            "enable_instance_password": False,
            "metadata_service": False,
        },
        # The defaults are on the internet.
        "image": dict.fromkeys(("http_image", "http_qcow2_image"), cloud.url),
        "network-feature-enabled": {"floating_ips": False, "api_extensions": ",".join(EXTENSIONS)},
        "validation": {"run_validation": False},
        "service_available": {"cinder": True, "swift": False, "horizon": False},
        "volume": {"build_timeout": 60},
    }


@pytest.mark.timeout(3600)
def test_every_test_that_is_not_excluded_passes(tmp_path):
    excluded = yaml.safe_load((HERE / "excluded.yaml").read_text())
    assert all(excluded.values()), "Each exclusion needs a reason."
    settings = Settings(auth_strategy="http_basic", http_basic_auth_user_file=write_accounts(tmp_path))
    with running(tmp_path, fleet(host("gpu[1-3]", [gpu(0x10)])), settings) as cloud:
        cloud.client.auth = ("admin", PASSWORD)
        write_ini(tmp_path / "tempest.conf", configuration(cloud))
        environment = {"TEMPEST_CONFIG_DIR": str(tmp_path), "OS_TEST_TIMEOUT": "300", "OS_LOG_CAPTURE": "0"}
        command = [VENV / "bin/python", "-W", "ignore", HERE / "worker.py", "|".join(excluded)]
        subprocess.run(command, cwd=tmp_path, env=environment, check=True)
    outcomes = json.loads((tmp_path / "outcomes.json").read_text())
    failures = [f"{name}: {text}" for name, text in outcomes.items() if text != "passed"]
    print(f"Tempest: {len(outcomes) - len(failures)} passed, {len(failures)} failed. Its log is in {tmp_path}.")
    assert not failures, "\n\n".join(failures)
    assert len(outcomes) >= MIN_PASSES
