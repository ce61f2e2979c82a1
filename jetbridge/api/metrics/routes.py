"""/metrics, in Prometheus' text format."""

from __future__ import annotations

import threading
from functools import cache
from typing import TYPE_CHECKING

from fastapi import APIRouter, Response

from jetbridge.api.call import ContextOf
from jetbridge.api.policy import needs
from jetbridge.api.services import ApiServices
from jetbridge.db.clock import utcnow

if TYPE_CHECKING:
    from jetbridge.api.metrics.collector import Metrics


def router(services: ApiServices) -> APIRouter:
    routes = APIRouter(include_in_schema=False)
    started = utcnow()
    scraping = threading.Lock()

    @cache
    def metrics() -> Metrics:
        from jetbridge.api.metrics.collector import Metrics

        return Metrics(services, started)

    @routes.get("/metrics", dependencies=[needs("jetbridge:metrics")])
    def scrape(context: ContextOf) -> Response:
        with scraping:
            return Response(metrics().scrape(), media_type="text/plain; version=0.0.4")

    return routes
