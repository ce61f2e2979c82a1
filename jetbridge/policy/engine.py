"""Evaluates the policy rules, with the operator's overrides, through oslo.policy."""

from __future__ import annotations

import difflib
import logging
import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import cache, lru_cache, partial
from pathlib import Path
from types import MappingProxyType

import yaml

from jetbridge.errors import Forbidden, InvalidConfiguration
from jetbridge.files.watched import WatchedFile
from jetbridge.model.context import RequestContext
from jetbridge.policy.rules import NEED_PASSWORD, RULES

logger = logging.getLogger(__name__)


class Policy:
    """One immutable set of rules. Raises ``ValueError`` for overrides that cannot be evaluated."""

    def __init__(self, overrides: Mapping[str, str]) -> None:
        from oslo_config import cfg
        from oslo_policy import policy

        rules = policy.Rules.from_dict({**RULES, **overrides})
        for name, text in overrides.items():
            # oslo.policy turns a check that it cannot parse into "!".
            if str(rules[name]).count("!") > text.count("!"):
                raise ValueError(f"rule {name} has the invalid check {text!r}. Write one such as role:member")
            if re.search(r"\bhttps?:", text):
                raise ValueError(f"rule {name} has an HTTP check, which is not supported")
            if "%" in re.sub(r"%\((project_id|user_id)\)s", "", text):
                raise ValueError(f"rule {name} is {text!r}. Only %(project_id)s and %(user_id)s can be substituted")
        options = cfg.ConfigOpts()
        options([], default_config_files=[], default_config_dirs=[], use_env=False)
        self._enforcer = policy.Enforcer(options, rules=rules, use_conf=False)
        try:
            self._enforcer.check_rules(raise_on_violation=True)
        except policy.InvalidDefinitionError as error:
            raise ValueError(f"a rule refers to itself or to an undefined rule. {error}") from None
        # A list of servers asks the same questions for every server.
        self._decide = lru_cache(maxsize=8192)(self._enforce)

    def allows(self, context: RequestContext, rule: str, project: str, user: str) -> bool:
        if rule not in RULES:
            raise KeyError(f"{rule} is not in jetbridge.policy.rules")
        caller, owner, delegation = (context.project, context.user), (project, user), context.delegation
        # A rule can refuse a role, so fewer roles do not always mean fewer rights.
        if delegation and (rule in NEED_PASSWORD or not self._decide(rule, caller, delegation.user_roles, owner)):
            return False
        return self._decide(rule, caller, context.roles, owner)

    def _enforce(self, rule: str, caller: tuple[str, str], roles: frozenset[str], owner: tuple[str, str]) -> bool:
        credentials = {
            "project_id": caller[0],
            "user_id": caller[1],
            "roles": sorted(roles),
            "is_admin": rule != "context_is_admin" and self._decide("context_is_admin", caller, roles, caller),
        }
        return bool(self._enforcer.enforce(rule, {"project_id": owner[0], "user_id": owner[1]}, credentials))


@cache
def default_policy() -> Policy:
    return Policy({})


def policy_source(path: str | None, defaults: Mapping[str, str]) -> Callable[[], Policy]:
    """Return a function that gives the policy now in force. Raises ``InvalidConfiguration``.

    ``defaults`` replace those of ``RULES``, and the file overrides both.
    """
    if path is not None:
        return WatchedFile(Path(path).expanduser(), partial(read_policy_file, defaults=defaults)).current
    return cache(partial(Policy, defaults)) if defaults else default_policy


def _parse_rules(data: bytes) -> dict[str, str]:
    overrides = yaml.safe_load(data) or {}
    if not isinstance(overrides, dict):
        raise ValueError('it is not a mapping. Write lines such as "os_compute_api:servers:create": "role:member"')
    for name, check in overrides.items():
        if not isinstance(name, str) or not isinstance(check, str):
            raise ValueError(f"rule {name} is {check!r}. Write its name and its check in quotes")
        if not name.isprintable():
            raise ValueError(f"rule {name!r} has an invisible character, as joined files can. Type it again")
    return overrides


def read_policy_file(path: Path, defaults: Mapping[str, str] = MappingProxyType({})) -> Policy:
    """Read a YAML or JSON file of overrides. Raises ``InvalidConfiguration``."""
    try:
        overrides = _parse_rules(path.read_bytes())
        loaded = Policy({**defaults, **overrides})
    except yaml.reader.ReaderError as error:
        reason = f"[oslo_policy]policy_file={path} is not UTF-8 text at byte {error.position}; save the file as UTF-8"
        raise InvalidConfiguration(reason=reason) from None
    except (OSError, ValueError, yaml.YAMLError) as error:
        raise InvalidConfiguration(reason=f"[oslo_policy]policy_file={path}: {error}") from None
    referenced = set(re.findall(r"rule:([^\s)]+)", " ".join(overrides.values())))
    for name in sorted(overrides.keys() - RULES.keys() - referenced):
        near = difflib.get_close_matches(name, RULES, n=1, cutoff=0.9)
        if near and near[0].startswith("jetbridge:"):  # Nova's file has no such rule, so this one is misspelt
            raise InvalidConfiguration(
                reason=f"[oslo_policy]policy_file={path}: there is no rule {name}; did you mean {near[0]}?"
            )
        logger.warning(
            "%s: Jetbridge does not check rule %s%s", path, name, f"; did you mean {near[0]}?" if near else ""
        )
    return loaded


def allowed(context: RequestContext, rule: str, project: str | None = None, user: str | None = None) -> bool:
    """Whether the rule grants access to an object of ``project`` and ``user``, which default to the caller's."""
    return (context.policy or default_policy()).allows(
        context, rule, context.project if project is None else project, context.user if user is None else user
    )


def require(context: RequestContext, rule: str, project: str | None = None, user: str | None = None) -> None:
    """Raise ``Forbidden`` unless ``allowed``. The message names the rule and a role that would satisfy it."""
    if allowed(context, rule, project, user):
        return
    if context.delegation and rule in NEED_PASSWORD:
        raise Forbidden(f"Policy doesn't allow {rule} with an application credential. Log in with a password.")
    if allowed(context, rule, project, context.user):
        error = Forbidden(f"Policy doesn't allow {rule} to be performed: only the owner or an administrator may.")
        raise error.with_sentence("refused.owner")
    for role in ("reader", "member", "admin", "service"):
        if allowed(replace(context, roles=context.roles | {role}), rule, project, user):
            error = Forbidden(f"Policy doesn't allow {rule} to be performed: it needs the role {role}.")
            raise error.with_sentence("refused.policy")
    is_for_its_project = allowed(context, rule, context.project, user)
    code = "refused.other_project" if is_for_its_project else "refused.policy"
    raise Forbidden(f"Policy doesn't allow {rule} to be performed.").with_sentence(code)
