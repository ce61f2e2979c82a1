"""An empty router, kept because ``jetbridge.api.compute_lists`` was a released module."""

from __future__ import annotations

from fastapi import APIRouter

router = APIRouter(tags=["lists"])
