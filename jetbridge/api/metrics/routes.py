"""/metrics, in Prometheus' text format."""

from __future__ import annotations

import threading
from typing import TYPE_CHECKING

from fastapi import APIRouter, Request, Response

from jetbridge.api.call import ContextOf
from jetbridge.api.health.problems import Health
from jetbridge.api.policy import needs
from jetbridge.db.clock import utcnow

if TYPE_CHECKING:
    from jetbridge.api.metrics.collector import Metrics


router = APIRouter()


class Scraper:
    """Holds one application's counters. It imports Prometheus' client at the first scrape, to keep start-up short."""

    def __init__(self, health: Health) -> None:
        self._health = health
        self._started = utcnow()
        self._lock = threading.Lock()
        self._metrics: Metrics | None = None

    def scrape(self) -> bytes:
        from jetbridge.api.metrics.collector import Metrics

        with self._lock:
            self._metrics = self._metrics or Metrics(self._health, self._started)
            return self._metrics.scrape()


@router.get("/metrics", dependencies=[needs("jetbridge:metrics")])
def scrape(request: Request, context: ContextOf) -> Response:
    """Return the metrics in Prometheus' text format."""
    return Response(request.app.state.scraper.scrape(), media_type="text/plain; version=0.0.4")
