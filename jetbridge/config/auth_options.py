"""Options for authentication and authorisation."""

from __future__ import annotations

from oslo_config import cfg

from jetbridge.config.setting import Setting

SETTINGS = (
    Setting(
        "oslo_policy",
        "policy_file",
        cfg.StrOpt("policy_file", help="YAML file that overrides policy rules. Changes apply without a restart."),
        "the path of a file",
    ),
)
