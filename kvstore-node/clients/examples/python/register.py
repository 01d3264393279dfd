"""Keeps a key with the address of this process while it runs."""

import os
import sys
import time

from connection import connect
from paxoskv import Client, KVError

TTL = 10


def register(client: Client, key: str, address: str) -> None:
    """Returns when the lease is lost."""
    with client.lease(TTL) as lease:
        client.put(key, address, lease=lease.id)
        print("registered", key)
        lease.wait_for_loss()
        print("starting again:", lease.loss, file=sys.stderr)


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
