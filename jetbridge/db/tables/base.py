"""The metadata and the columns that tables share."""

from datetime import datetime

from sqlalchemy import Column, MetaData

from jetbridge.db.types import moment

metadata = MetaData(
    naming_convention={
        "ix": "ix_%(table_name)s_%(column_0_N_name)s",
        "uq": "uq_%(table_name)s_%(column_0_N_name)s",
        "pk": "pk_%(table_name)s",
    }
)


def timestamps() -> list[Column[datetime]]:
    return [Column("created_at", moment()), Column("updated_at", moment())]
