"""Writes to a resource while it holds a lock. The resource rejects the tokens of earlier owners."""

import sqlite3
from contextlib import closing

from connection import connect


def save_report(database: sqlite3.Connection, token: int, text: str) -> None:
    """Checks the fencing token and writes in one step, because the lock can expire at any time."""
    with database:
        database.execute(
            "CREATE TABLE IF NOT EXISTS report (id INTEGER PRIMARY KEY, token, text)"
        )
        written = database.execute(
            "INSERT INTO report VALUES (1, :token, :text)"
            " ON CONFLICT (id) DO UPDATE SET token = :token, text = :text WHERE token <= :token",
            {"token": token, "text": text},
        )
    if written.rowcount == 0:
        raise RuntimeError(f"the lock was lost: fencing token {token} is outdated")


def main() -> None:
    with connect().lock("locks/report", ttl=10) as lock:
        with closing(sqlite3.connect("report.db")) as database:
            save_report(database, lock.revision, "done")
        print("fencing token", lock.revision)


if __name__ == "__main__":
    main()
