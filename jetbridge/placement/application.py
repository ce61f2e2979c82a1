"""Loads upstream Placement as a WSGI application on an SQLite file. Only the process that serves it imports this.

It ignores the machine's placement.conf, policy.yaml and OS_PLACEMENT_* variables.
"""

from __future__ import annotations

import os
from collections.abc import Callable
from pathlib import Path
from typing import Any

from oslo_config import cfg
from placement import conf as placement_conf
from placement import db_api, deploy
from placement.db.sqlalchemy import migration

from jetbridge.db.sqlite_file import prepare, tune_engine, url_of

Application = Callable[..., Any]

CONFLICT_RETRIES = 1
"""Placement's default of 10 over-allocates, because it retries a conflicting write without rechecking capacity.

With 1, the client gets the conflict and sends a new request, which is checked again.
"""


class _IsolatedConfig(cfg.ConfigOpts):
    """Finds no files, so that an unrelated policy.yaml in the home directory or /etc is not loaded."""

    def find_file(self, name: str) -> None:
        return None


def load_application(database: Path) -> Application:
    """Return the application, after upgrading the schema. A new file gets it directly from Placement's models."""
    for name in [name for name in os.environ if name.startswith("OS_PLACEMENT_")]:
        del os.environ[name]
    config = _IsolatedConfig()
    placement_conf.register_opts(config)
    config.set_default("connection", url_of(database), group="placement_database")
    config([], project="placement", default_config_files=[], default_config_dirs=[])
    config.set_override("auth_strategy", "noauth2", group="api")
    config.set_override("allocation_conflict_retry_count", CONFLICT_RETRIES, group="placement")
    fresh = prepare(database)
    db_api.configure(config)
    # Otherwise there is a pause after each transaction, for eventlet's sake.
    db_api.placement_context_manager.configure(thread_checkin=False)
    engine = db_api.get_placement_engine()
    tune_engine(engine)
    if fresh:
        migration.create_schema(engine)
        migration.stamp("head")
    else:
        migration.upgrade("head")
    application: Application = deploy.loadapp(config)
    return application
