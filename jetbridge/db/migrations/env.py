"""Alembic's entry point, for ``runner`` and for ``alembic revision --autogenerate``.

.venv/bin/alembic -x url=sqlite:////tmp/new.sqlite3 -c jetbridge/db/migrations/alembic.ini revision --autogenerate -m "why"
"""

from __future__ import annotations

from alembic import context

from jetbridge.db.engine import Database
from jetbridge.db.tables import metadata
from jetbridge.db.types import MARIADB


def main() -> None:
    if connection := context.config.attributes.get("connection"):
        # The runner holds the transaction. SQLite can roll back schema changes, although Alembic assumes it cannot.
        transactional = connection.dialect.name not in MARIADB
        context.configure(connection=connection, target_metadata=metadata, transactional_ddl=transactional)
        context.run_migrations()
        return
    database = Database(context.get_x_argument(as_dictionary=True)["url"])
    with database.engine.connect() as connection:
        context.configure(connection=connection, target_metadata=metadata, render_as_batch=True)
        with context.begin_transaction():
            context.run_migrations()


main()
