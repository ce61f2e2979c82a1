"""Backups, exports, restores and adoption."""
