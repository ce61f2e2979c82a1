"""Adds, changes and withdraws the rules that admit people by a claim."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from jetbridge import limits
from jetbridge.config.settings import Settings
from jetbridge.db import admittance
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, NotFound
from jetbridge.identity.claims import last_day, parse_rule
from jetbridge.identity.directory import Accounts, Edit, check_user
from jetbridge.identity.expiry import parse_expiry
from jetbridge.identity.views import iso_time
from jetbridge.model.admittance import AdmissionRule, Term, rule_id
from jetbridge.views.sign_on import AdmissionRuleView


def require_provider(settings: Settings) -> None:
    if not settings.sso_issuer:
        raise Conflict(
            "This service has no single sign-on. An administrator adds it with `jetbridge init --sso ISSUER`."
        )


def admit(edit: Edit, text: str, project: str | None, expires: str | None) -> AdmissionRuleView:
    """Add a rule, or change the values that are not None. An empty ``project`` gives each newcomer their own.

    The rule's accounts get its date. Those that have expired get it at their next sign-in, if the rule still fits them.
    """
    claim, value = parse_rule(text)
    key, rules = rule_id(claim, value), admittance.rules(edit.conn, withdrawn=False)
    rule = replace(rules.get(key) or AdmissionRule(key, claim, value, None, None, False, edit.now), changed_at=edit.now)
    limits.ADMISSION_RULES.check(rules.keys() | {key})
    if project is not None:
        check_user("user", project or "project", ["member"])
        rule = replace(rule, project=project or None)
    if expires is not None:
        rule = replace(rule, expires_at=parse_expiry(expires, edit.now))
        for term in admittance.terms(edit.conn, rule_id=key).values():
            if last_day(term.expires_at) > edit.now:
                admittance.save(edit.conn, replace(term, expires_at=rule.expires_at, changed_at=edit.now))
    admittance.save(edit.conn, rule)
    return _view(rule, admittance.terms(edit.conn, rule_id=key), edit.accounts())


def withdraw(edit: Edit, text: str) -> None:
    """Admit nobody else by this rule. Its accounts keep their dates."""
    rule = admittance.rules(edit.conn, withdrawn=False).get(rule_id(*parse_rule(text)))
    if rule is None:
        raise NotFound(f"There is no rule {text!r}. `jetbridge user admit` lists the rules.")
    admittance.save(edit.conn, replace(rule, withdrawn=True, changed_at=edit.now))


def listing(conn: Connection, accounts: Accounts) -> list[AdmissionRuleView]:
    rules, terms = admittance.rules(conn, withdrawn=False), admittance.terms(conn)
    return [_view(rule, terms, accounts) for rule in sorted(rules.values(), key=lambda rule: rule.text)]


def _view(rule: AdmissionRule, terms: Mapping[str, Term], accounts: Accounts) -> AdmissionRuleView:
    followers = {term.user_id for term in terms.values() if term.rule_id == rule.id}
    return {
        "rule": rule.text,
        "project": rule.project,
        "expires_at": iso_time(rule.expires_at),
        "users": sorted(name for name, account in accounts.items() if account.entry.principal.user_id in followers),
    }
