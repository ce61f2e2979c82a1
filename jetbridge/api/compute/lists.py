"""The list of migrations."""

from __future__ import annotations

from fastapi import APIRouter

router = APIRouter(tags=["lists"])
