"""Works while this process is the leader, and campaigns again when it loses the leadership."""

import os
import sys
import time

from connection import connect
from paxoskv import Client, KVError


def lead(client: Client) -> None:
    with client.lock("elections/scheduler", ttl=10, value=f"process {os.getpid()}") as leadership:
        print("leading with fencing token", leadership.revision)
        while leadership.is_held():
            # Do one step of the work here. Send the token with its writes, as in lock.py.
            leadership.wait_for_loss(1)


def main() -> None:
    client = connect()
    while True:
        try:
            lead(client)
        except KVError as error:
            print("starting again:", error, file=sys.stderr)
            time.sleep(1)


if __name__ == "__main__":
    main()
