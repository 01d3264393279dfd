"""Keeps a copy of the keys with a prefix, and lists them again after a compaction."""

import sys
import time

from connection import connect
from paxoskv import Client, Compacted, Unavailable


def list_and_watch(client: Client, prefix: str) -> None:
    revision, listed = client.snapshot(prefix=prefix)
    entries = {entry.key: entry.text for entry in listed}
    print(entries)
    for change in client.watch(prefix=prefix, from_revision=revision + 1):
        if change.entry is None:
            entries.pop(change.key, None)
        else:
            entries[change.key] = change.entry.text
        print(entries)


def main() -> None:
    client = connect()
    while True:
        try:
            list_and_watch(client, "services/")
        except (Compacted, Unavailable) as error:
            print("starting again:", error, file=sys.stderr)
            time.sleep(1)


if __name__ == "__main__":
    main()
