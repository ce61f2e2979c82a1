"""Middleware that every API request passes through."""
