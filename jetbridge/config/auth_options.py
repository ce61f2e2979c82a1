"""Options for authentication and authorisation."""

from __future__ import annotations

from oslo_config import cfg

from jetbridge.config.service_options import ServiceUrl, service_settings
from jetbridge.config.setting import Setting

KEYSTONE = "keystone_authtoken"
PEM = "the path of a PEM file"


def _setting(group: str, option: cfg.Opt, expects: str) -> Setting:
    return Setting(group, f"{group}_{option.dest}", option, expects)


_SERVICE_USER = service_settings(KEYSTONE, endpoint="", example="", project_name="The service user's project.")

SETTINGS = (
    _setting(
        "api", cfg.StrOpt("ssl_cert_file", help="Serve HTTPS with this certificate chain. SIGHUP reloads it."), PEM
    ),
    _setting("api", cfg.StrOpt("ssl_key_file", help="The certificate's private key, without a passphrase."), PEM),
    _setting("api", cfg.StrOpt("ssl_ca_file", help="The authority that the generated clouds.yaml trusts."), PEM),
    _setting(
        "api",
        cfg.Opt(
            "public_endpoint",
            type=ServiceUrl(),
            help="The API's address for clients: a load balancer, or the certificate's name.",
        ),
        "a URL without a path, such as https://gpu.example.org:8774",
    ),
    _setting(
        "api",
        cfg.BoolOpt(
            "enable_instance_password", help="Repeat a request's adminPass in the response. None is ever generated."
        ),
        "true or false",
    ),
    *(each for each in _SERVICE_USER if each.name not in ("endpoint_override", "auth_type", "valid_interfaces")),
    _setting(
        "oslo_limit",
        cfg.StrOpt(
            "endpoint_id", help="The compute endpoint's id in Keystone. If set, device quotas come from unified limits."
        ),
        "an id from `openstack endpoint list`",
    ),
    _setting(KEYSTONE, cfg.StrOpt("auth_type", choices=["password"], help="How the service user logs in."), "password"),
    _setting(
        KEYSTONE,
        cfg.Opt(
            "www_authenticate_uri", type=ServiceUrl(), help="Keystone's address for clients, if it is not auth_url."
        ),
        "a URL such as https://controller:5000/v3",
    ),
    _setting(
        KEYSTONE,
        cfg.StrOpt(
            "interface", choices=["public", "internal", "admin"], help="The Keystone endpoint that validates tokens."
        ),
        "public, internal or admin",
    ),
    _setting(
        KEYSTONE,
        cfg.IntOpt(
            "token_cache_time", min=1, help="Seconds for which a validated token is cached, even if it is revoked."
        ),
        "a number of seconds",
    ),
    _setting(
        KEYSTONE, cfg.ListOpt("service_token_roles", help="A service token needs one of these roles."), "role names"
    ),
    Setting(
        "oslo_policy",
        "policy_file",
        cfg.StrOpt("policy_file", help="YAML file that overrides policy rules. Changes apply without a restart."),
        "the path of a file",
    ),
)
