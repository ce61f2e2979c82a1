"""The CLI's error type and exit codes."""

from __future__ import annotations

from jetbridge.client.errors import FAILURE, NOT_FOUND, UNREACHABLE, USAGE, ClientError

__all__ = ["FAILURE", "NOT_FOUND", "UNREACHABLE", "USAGE", "CliError"]

CliError = ClientError
"""Ends the command with ``error: ...`` on stderr, and with ``code`` as the exit code.

It is the client's error, so that one ``except`` covers a command's own checks and its requests.
"""
