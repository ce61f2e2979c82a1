"""Runs the read-only queries of ``jetbridge sql``.

The prefixes ``nova.`` and ``nova_api.`` are removed, so that queries written for Nova run on Jetbridge's database.
For the same reason, the MySQL client's ``\\G`` and ``\\g`` end a statement, as a semicolon does.
"""

from __future__ import annotations

import contextlib
import difflib
import re
import sqlite3
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Literal
from urllib.parse import quote

from sqlalchemy.engine import URL
from sqlalchemy.exc import DBAPIError

from jetbridge.db.engine import Database
from jetbridge.db.retry import first_line
from jetbridge.db.tables import metadata
from jetbridge.db.url import parse
from jetbridge.errors import DatabaseUnusable, InvalidQuery

READ_ONLY_KEYWORDS = ("SELECT", "WITH", "EXPLAIN")

# Literals, quoted identifiers and comments are single tokens, so their contents are not interpreted.
_TOKEN = re.compile(
    r"""
      (?P<literal> '(?:[^']|'')*' )
    | (?P<quoted>  "(?:[^"]|"")*" | `(?:[^`]|``)*` )
    | (?P<comment> --[^\n]* | /\*.*?\*/ )
    | (?P<end>     ; | \\[gG] )
    | (?P<open>    ['"`] | /\* )
    | (?P<code>    (?:(?!--|/\*|\\[gG])[^'"`;])+ )
    """,
    re.VERBOSE | re.DOTALL,
)
_PREFIX = re.compile(r"(?<![\w.$])(?:nova_api|nova)\s*\.\s*(?=[\w\"`*])", re.IGNORECASE)
_QUOTED_PREFIX = re.compile(r"(?<![\w.$])([\"`])(?:nova_api|nova)\1\s*\.\s*(?=[\w\"`])", re.IGNORECASE)


@dataclass(frozen=True)
class QueryResult:
    columns: tuple[str, ...]
    rows: tuple[tuple[Any, ...], ...]


@dataclass(frozen=True)
class _Token:
    kind: Literal["literal", "quoted", "comment", "end", "code"]
    text: str


def run_query(url: str, query: str) -> QueryResult:
    """Run one read-only query on the database at the SQLAlchemy ``url``.

    Raises ``InvalidQuery`` for anything but a single SELECT, WITH or EXPLAIN and for a query that the database refuses.
    Raises ``DatabaseUnusable`` if the database cannot be opened.
    """
    text = prepared(query)
    parsed = parse(url)
    if parsed.get_backend_name() == "sqlite":
        return _run_on_sqlite(parsed, text)
    return _run_on_server(url, text)


def prepared(query: str) -> str:
    """Validate a query, and strip its terminator and table prefixes. Raises ``InvalidQuery``."""
    tokens = list(_tokenize(query))
    code = [token for token in tokens if token.kind != "comment" and token.text.strip()]
    while code and code[-1].kind == "end":
        code.pop()
    if not code:
        raise InvalidQuery(reason="it is empty; write for example SELECT address, status FROM pci_devices")
    if any(token.kind == "end" for token in code):
        raise InvalidQuery(reason="it holds more than one statement; run them one by one")
    word = re.match(r"[\s(]*(\w*)", code[0].text)
    keyword = word[1].upper() if word else ""
    if code[0].kind != "code" or keyword not in READ_ONLY_KEYWORDS:
        raise InvalidQuery(
            reason=f"it begins with {keyword or code[0].text.strip()!r}; only {', '.join(READ_ONLY_KEYWORDS)} are run, since jetbridge sql "
            "never changes anything"
        )
    if any(token.kind == "code" and re.search(r"\binto\s+(outfile|dumpfile)\b", token.text, re.I) for token in code):
        raise InvalidQuery(reason="INTO OUTFILE writes a file; let the shell redirect the output instead")
    if any(token.kind == "comment" and re.match(r"/\*M?!", token.text) for token in tokens):
        raise InvalidQuery(reason="MariaDB executes comments like /*! */; remove them")
    return _without_prefixes([token for token in tokens if token.kind != "end"])


def asks_for_vertical(query: str) -> bool:
    """Return whether the query ends with the terminator that prints one column on each line."""
    return _Token("end", r"\G") in _tokenize(query)


def _tokenize(query: str) -> Iterator[_Token]:
    for match in _TOKEN.finditer(query):
        kind = match.lastgroup
        if kind == "open":
            raise InvalidQuery(reason=f"{match[0]} at character {match.start() + 1} is never closed")
        yield _Token(kind, match[0])  # type: ignore[arg-type]


def _without_prefixes(tokens: Sequence[_Token]) -> str:
    # A prefix and its table can be quoted separately, and so be in different tokens. Replace literals and comments with
    # placeholders, rewrite the whole text, then restore them.
    masked_texts: list[str] = []
    text = ""
    for token in tokens:
        if token.kind in ("literal", "comment"):
            text += f"\0{len(masked_texts)}\0"
            masked_texts.append(token.text)
        else:
            text += token.text.replace("\0", "")
    text = _QUOTED_PREFIX.sub("", _PREFIX.sub("", text))
    return re.sub("\0(\\d+)\0", lambda match: masked_texts[int(match[1])], text).strip()


def _run_on_sqlite(url: URL, query: str) -> QueryResult:
    path = Path(url.database or "")
    if not path.is_file():
        raise DatabaseUnusable(
            url=str(url), reason="the file does not exist; give the state folder of a service that has run"
        )
    with contextlib.closing(_opened_for_reading(url, path)) as connection:
        try:
            return _result(connection.execute(query))
        except (sqlite3.Error, sqlite3.Warning) as error:
            raise InvalidQuery(reason=_with_hint(str(error), query)) from error


def _opened_for_reading(url: URL, path: Path) -> sqlite3.Connection:
    connection = sqlite3.connect(f"file:{quote(str(path.absolute()))}?mode=ro", uri=True, timeout=5.0)
    try:
        connection.execute("PRAGMA schema_version")  # SQLite opens the file only on the first statement
    except sqlite3.Error as error:
        connection.close()
        raise DatabaseUnusable(url=str(url), reason=str(error)) from error
    return connection


def _run_on_server(url: str, query: str) -> QueryResult:
    # Use a read-only connection: both servers then refuse all writes, even those made by functions.
    database = Database(url)
    try:
        with database.read_once() as connection:
            driver = connection.connection.cursor()
            try:
                if database.kind == "postgresql":
                    # A pipeline uses the extended protocol, in which the server refuses a second statement.
                    with driver.connection.pipeline():
                        driver.execute(query)
                else:
                    driver.execute(query)
                return _result(driver)
            except connection.dialect.loaded_dbapi.Error as error:
                raise InvalidQuery(reason=_with_hint(_error_message(error), query)) from error
            finally:
                driver.close()
    except DBAPIError as error:
        raise DatabaseUnusable(url=database.shown_url, reason=first_line(error)) from error
    finally:
        database.close()


def _error_message(error: Exception) -> str:
    # PyMySQL's errors are (code, text). psycopg's text continues with the position in the query.
    text = error.args[1] if len(error.args) == 2 else str(error)
    return str(text).splitlines()[0]


def _result(cursor: Any) -> QueryResult:
    columns = tuple(str(column[0]) for column in cursor.description or ())
    return QueryResult(columns, tuple(tuple(row) for row in cursor.fetchall()))


_READ_ONLY = re.compile(r"readonly database|read-only transaction|READ ONLY transaction")
_NO_TABLE = re.compile(
    r"no such table: (?:\w+\.)?(\w+)|relation \"(?:\w+\.)?(\w+)\" does not|Table '(?:[^'.]+\.)?(\w+)' doesn't"
)
_NO_COLUMN = re.compile(
    r"no such column: (?:\w+\.)*(\w+)|column \"?(?:\w+\.)*(\w+)\"? does not|Unknown column '(?:\w+\.)*(\w+)'"
)


def _with_hint(message: str, query: str) -> str:
    if _READ_ONLY.search(message):
        return "it would change the database, and jetbridge sql never changes anything"
    table = _NO_TABLE.search(message)
    if table:
        return f"{message}; {_suggestion(table[table.lastindex or 0], metadata.tables, 'the tables are')}"
    column = _NO_COLUMN.search(message)
    if column:
        return message + _column_hint(column[column.lastindex or 0], query)
    return message


def _column_hint(word: str, query: str) -> str:
    """Suggest a similar column name, and list the columns of the tables that the query names."""
    words = set(re.findall(r"\w+", query.lower()))
    named_tables = {name: table.columns.keys() for name, table in metadata.tables.items() if name in words}
    names = {column for columns in named_tables.values() for column in columns}
    near = difflib.get_close_matches(word, sorted(names), n=1)
    text = f"; did you mean {near[0]}?" if near else ""
    return text + "".join(
        f"; the columns of {name} are {', '.join(columns)}" for name, columns in sorted(named_tables.items())
    )


def _suggestion(word: str, known: Any, otherwise: str) -> str:
    near = difflib.get_close_matches(word, sorted(known), n=1)
    return f"did you mean {near[0]}?" if near else f"{otherwise} {', '.join(sorted(known))}"
