"""Keeps a copy of the keys with a prefix. The client lists them again after a compaction."""

import sys
import threading

from connection import connect


def main() -> None:
    changed = threading.Event()
    with connect().copy("services/", on_change=lambda changes: changed.set()) as services:
        while True:
            if changed.wait(5):
                changed.clear()
                print({entry.key: entry.text for entry in services.entries()})
            elif services.is_stale():
                print("the copy may be out of date:", services.failure, file=sys.stderr)


if __name__ == "__main__":
    main()
