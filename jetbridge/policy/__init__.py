"""Authorisation: the policy rules and their evaluation by oslo.policy."""
