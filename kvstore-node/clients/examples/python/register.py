"""Keeps a key with the address of this process while it runs."""

import os
import sys
import time

from connection import connect
from paxoskv import Client, KVError, OutcomeUnknown, Unavailable

TTL = 10


def register(client: Client, key: str, address: str) -> None:
    """Raises KVError when the lease has ended."""
    lease = client.grant_lease(TTL)
    client.put(key, address, lease=lease)
    print("registered", key)
    while True:
        time.sleep(TTL / 5)
        try:
            client.renew_lease(lease, timeout=TTL / 5)
        except (Unavailable, OutcomeUnknown) as error:
            print("renewal failed:", error, file=sys.stderr)


def main() -> None:
    client = connect()
    while True:
        try:
            register(client, f"services/web/{os.getpid()}", "localhost:8080")
        except KVError as error:
            print("starting again:", error, file=sys.stderr)
            time.sleep(1)


if __name__ == "__main__":
    main()
