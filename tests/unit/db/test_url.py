"""Parsing database URLs and masking their passwords."""

from __future__ import annotations

import pytest

from jetbridge.db.nova import NovaDatabase
from jetbridge.db.url import parse, shown, without_password, without_passwords
from jetbridge.errors import DatabaseUnusable


@pytest.mark.parametrize(
    ("text", "driver"),
    [
        ("postgresql://u@h/d", "postgresql+psycopg"),
        ("postgres://u@h/d", "postgresql+psycopg"),
        ("postgresql+psycopg2://u@h/d", "postgresql+psycopg"),  # as in other services' configuration files
        ("mysql+pymysql://u@h/d", "mariadb+pymysql"),
        ("mysql+mysqldb://u@h/d", "mariadb+pymysql"),
        ("mariadb://u@h/d", "mariadb+pymysql"),
        (" sqlite:////x/y.sqlite3\n", "sqlite"),
    ],
)
def test_the_scheme_selects_the_installed_driver(text: str, driver: str) -> None:
    assert parse(text).drivername == driver


def test_mariadb_connections_always_use_utf8mb4() -> None:
    assert parse("mysql+pymysql://u@h/d?charset=utf8").query["charset"] == "utf8mb4"


@pytest.mark.parametrize(
    ("text", "public"),
    [
        ("postgresql://u:secret@h:5433/d", "postgresql://u:***@h:5433/d"),
        ("postgresql://u@h/d?password=secret&sslmode=require", "postgresql://u@h/d?password=***&sslmode=require"),
        ("mariadb://u:sec%40ret@h/d", "mariadb://u:***@h/d"),
        ("sqlite:////x/y.sqlite3", "sqlite:////x/y.sqlite3"),
    ],
)
def test_a_password_is_not_shown(text: str, public: str) -> None:
    assert shown(parse(text)) == public


@pytest.mark.parametrize(
    "text",
    [
        "postgresql://u:secret@h/d",
        "postgresql://u:se@secret/x@h/d",
        "postgresql://u:secret:secret@h",
        "u:secret@h",
        "nonsense://h/d?sslpassword=secret",
        " postgresql+x://u:secret@h/d",
        "postgresql://u:\nsecret@h/d",
    ],
)
def test_a_password_in_a_malformed_url_is_masked(text: str) -> None:
    assert "secret" not in without_password(text)


@pytest.mark.parametrize("parameter", ["sslmode=require", "read_timeout=soon", "ssl_ca=/no/such.pem"])
def test_a_nova_url_with_a_parameter_that_the_driver_rejects_is_reported(parameter: str) -> None:
    with pytest.raises(DatabaseUnusable, match="its URL can't be used") as caught:
        NovaDatabase(f"mysql://u:secret@127.0.0.1:1/d?{parameter}").aggregate_metadata()
    assert "secret" not in str(caught.value)


def test_passwords_of_all_urls_in_a_sentence_are_masked() -> None:
    message = "from http://a:secret@h/x to http://b:secret@h/y: no host"
    assert without_passwords(message) == "from http://a:***@h/x to http://b:***@h/y: no host"


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("postgresql://u:pass@secret@h/d", "Write / as %2F and @ as %40"),
        ("postgresql://u:secret@h", "it names no database"),
        ("mssql+pyodbc://u:secret@h/d", "mssql is not supported"),
        ("mysql+pymysql://u:secret@h/d?charset=utf8&plugin=dbcounter", "Remove plugin="),
        ("postgresql://u:secret@h:port/d", "not a database URL"),
    ],
)
def test_an_invalid_url_is_reported_without_its_password(text: str, message: str) -> None:
    with pytest.raises(DatabaseUnusable, match=message) as caught:
        parse(text)
    assert "secret" not in str(caught.value)
    assert "secret" not in str(caught.value.__cause__)
