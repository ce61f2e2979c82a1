"""Two real OpenID Connect providers on loopback: npm's oidc-provider, and Debian's Glewlwyd."""

import json
import shutil
import socket
import sqlite3
import subprocess
import time
from contextlib import closing, contextmanager
from pathlib import Path

import httpx
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa

CLIENT_ID, SECRET = "jetbridge", "the-clients-secret"
SIGN_ON = "/jetbridge/v1/sign-on"


def options_for(issuer, folder):
    (folder / "sso-secret").write_text(f"{SECRET}\n")
    return {"sso_issuer": issuer, "sso_client_id": CLIENT_ID, "sso_client_secret_file": str(folder / "sso-secret")}


class OidcProvider:
    """It gives the claims other than the subject only at its userinfo endpoint."""

    def __init__(self, process, folder):
        self._process = process
        self._people = {}
        self.issuer = self._reply().split()[1]
        self.options = options_for(self.issuer, folder)

    def _reply(self):
        return next(line for line in self._process.stdout if line.startswith("ready"))

    def set(self, **settings):
        print(json.dumps(settings), file=self._process.stdin, flush=True)
        self._reply()

    @contextmanager
    def having(self, **settings):
        self.set(**settings)
        try:
            yield
        finally:
            self.set(**dict.fromkeys(settings))

    def register(self, redirect_uri):
        self.set(client={"client_id": CLIENT_ID, "client_secret": SECRET, "redirect_uris": [redirect_uri]})

    def add(self, subject, *groups, **claims):
        """Add a person, or change their claims."""
        usual = {"preferred_username": subject, "email": f"{subject}@example.org", "email_verified": True}
        self._people[subject] = {**usual, "groups": groups, **claims}
        self.set(people=self._people)
        return subject

    def log_in(self, page, subject):
        page.get_by_label("Account", exact=True).and_(page.locator("input")).fill(subject)
        page.keyboard.press("Enter")

    def authorize(self, url, subject):
        """Log in without a browser. Return the query with which the provider sends it back."""
        with httpx.Client(base_url=self.issuer, verify=False) as browser:
            login_page = browser.get(url).headers["Location"]
            resumed = browser.post(login_page, data={"subject": subject}).headers["Location"]
            return httpx.URL(browser.get(resumed).headers["Location"]).params


@contextmanager
def oidc_provider(folder, certificates=None):
    tls = [certificates.cert_file, certificates.key_file] if certificates else []
    command = ["node", Path(__file__).with_name("oidc-provider.js"), *tls]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        yield OidcProvider(process, folder)  # it ends with its standard input


def response_for(client, url, provider, subject, **start):
    """Return the body that finishes a sign-in at the service with this ``url``."""
    started = client.post(f"{url}{SIGN_ON}/start", json={}, **start).raise_for_status().json()
    response = provider.authorize(started["url"], subject)
    return {"code": response["code"], "state": response["state"], "verifier": started["verifier"]}


class Glewlwyd:
    """Its subjects are random, and it sends neither preferred_username nor email_verified."""

    PASSWORD = "at the university"

    def __init__(self, admin, folder):
        self._admin = admin
        self.issuer = f"{admin.base_url}oidc"
        self.options = options_for(self.issuer, folder)
        for scope in ("profile", "email", "groups"):
            self._post("scope/", name=scope, display_name=scope, password_required=True, scheme={})
        users = admin.get("mod/user/database").raise_for_status().json()
        users["parameters"]["data-format"]["groups"] = {"multiple": True, "read": True, "write": True}
        admin.put("mod/user/database", json=users).raise_for_status()
        admin.put("mod/user/database/reset").raise_for_status()
        self._post("mod/plugin/", module="oidc", name="oidc", parameters=self._parameters())

    def _post(self, path, **body):
        response = self._admin.post(path, json=body)
        assert response.is_success, response.text

    def _parameters(self):
        key, pem = rsa.generate_private_key(65537, 2048), serialization.Encoding.PEM
        private = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
        public = key.public_key().public_bytes(pem, serialization.PublicFormat.SubjectPublicKeyInfo)
        return {
            "iss": self.issuer,
            "jwt-type": "rsa",
            "jwt-key-size": "256",
            "key": private.decode(),
            "cert": public.decode(),
            "jwks-show": True,
            "access-token-duration": 600,
            "refresh-token-duration": 600,
            "code-duration": 600,
            "auth-type-code-enabled": True,
            "auth-type-token-enabled": False,
            "auth-type-id-token-enabled": True,
            "auth-type-refresh-enabled": False,
            "pkce-allowed": True,
            "pkce-required": True,
            "subject-type": "public",
            "allowed-scope": ["openid", "profile", "email", "groups"],
            "email-claim": "mandatory",
            "claims": [{"name": "groups", "user-property": "groups", "type": "string", "mandatory": True}],
        }

    def register(self, redirect_uri):
        self._post(
            "client/",
            client_id=CLIENT_ID,
            name="Jetbridge",
            confidential=True,
            password=SECRET,
            redirect_uri=[redirect_uri],
            authorization_type=["code"],
            token_endpoint_auth_method=["client_secret_basic"],
            scope=[],
            enabled=True,
        )

    def add(self, name, *groups, email=None):
        """Add a person who has consented to the client already."""
        scopes = ["openid", "profile", "email", "groups"]
        email = email or f"{name}@example.org"
        self._post(
            "user/", username=name, password=self.PASSWORD, email=email, scope=scopes, groups=groups, enabled=True
        )
        with httpx.Client(base_url=self._admin.base_url) as person:
            person.post("auth/", json={"username": name, "password": self.PASSWORD}).raise_for_status()
            person.put(f"auth/grant/{CLIENT_ID}", json={"scope": " ".join(scopes)}).raise_for_status()
        return name

    def log_in(self, page, name):
        page.locator("#username").fill(name)
        page.locator("#password").fill(self.PASSWORD)
        page.keyboard.press("Enter")
        page.get_by_title("Continue to client application").click()


_GLEWLWYD_CONFIGURATION = """
port={port}
bind_address="127.0.0.1"
external_url="http://127.0.0.1:{port}"
login_url="login.html"
api_prefix="api"
static_files_path="{folder}/webapp/"
static_files_mime_types=(
  {{extension=".html" mime_type="text/html"}},
  {{extension=".css" mime_type="text/css"}},
  {{extension=".json" mime_type="application/json"}}
)
log_mode="file"
log_level="INFO"
log_file="{folder}/glewlwyd.log"
cookie_secure=0
admin_scope="g_admin"
profile_scope="g_profile"
user_module_path="/usr/lib/glewlwyd/user"
client_module_path="/usr/lib/glewlwyd/client"
user_auth_scheme_module_path="/usr/lib/glewlwyd/scheme"
plugin_module_path="/usr/lib/glewlwyd/plugin"
hash_algorithm="SHA512"
database={{type="sqlite3" path="{folder}/glewlwyd.sqlite3"}}
"""


@contextmanager
def glewlwyd(folder):
    assert shutil.which("glewlwyd"), "glewlwyd is not on PATH. Run: scripts/setup glewlwyd"
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    with closing(sqlite3.connect(folder / "glewlwyd.sqlite3")) as database:
        database.executescript(Path("/usr/share/dbconfig-common/data/glewlwyd/install/sqlite3").read_text())
    # It serves no file that a link leads to, and Debian's pages consist of links.
    shutil.copytree("/usr/share/glewlwyd/webapp", folder / "webapp", ignore=shutil.ignore_patterns("config.json"))
    shutil.copy("/usr/share/glewlwyd/templates/config.json", folder / "webapp")
    (folder / "glewlwyd.conf").write_text(_GLEWLWYD_CONFIGURATION.format(port=port, folder=folder))
    with (
        subprocess.Popen(["glewlwyd", f"--config-file={folder}/glewlwyd.conf"]) as process,
        httpx.Client(base_url=f"http://127.0.0.1:{port}/api/", timeout=60) as admin,
    ):
        try:
            _log_in_as_admin(admin, process)
            yield Glewlwyd(admin, folder)
        finally:
            process.terminate()


def _log_in_as_admin(admin, process):
    while process.poll() is None:
        try:
            return admin.post("auth/", json={"username": "admin", "password": "password"}).raise_for_status()
        except httpx.ConnectError:
            time.sleep(0.05)
    raise AssertionError(f"glewlwyd has exited with {process.returncode}")
