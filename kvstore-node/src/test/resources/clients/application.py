"""The application of the fault tests in Python. Application.java describes its tasks."""

from __future__ import annotations

import os
import sys
import threading
import traceback
from pathlib import Path

from paxoskv import Client, Compacted, OutcomeUnknown, Unavailable

ENDPOINTS, TIMEOUT, TTL = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
FAILURES = {Compacted: "compacted", Unavailable: "unavailable", OutcomeUnknown: "unknown"}


def connect() -> Client:
    return Client(ENDPOINTS, timeout=TIMEOUT, token=Path("token").read_text)


def say(task: str, text: str) -> None:
    os.write(sys.stdout.fileno(), f"{task} {text}\n".encode())


def work(client: Client, task: str, name: str) -> None:
    turn = 0
    while not Path("stop").exists():
        turn += 1
        with client.lock(name, ttl=TTL) as lock:
            say(task, f"begin {lock.revision}")
            lost = lock.wait_for_loss(TTL + 1 if turn % 9 == 5 else 0.3)
            say(task, "lost" if lost else f"end {lock.revision}")


def perform(client: Client, task: str, verb: str, key: str, revision: str = "") -> None:
    if verb == "get":
        entry = client.get(key)
        say(task, f"value {entry and entry.text}")
    elif verb == "put":
        client.put(key, task)
    elif verb == "try":
        with client.lock(key, ttl=TTL, timeout=2):
            pass
    elif verb == "watch":
        for change in client.watch(key, from_revision=int(revision)):
            say(task, f"change {change.revision}")
    elif verb == "lease":
        lease = client.lease(TTL)
        lease.on_loss(lambda: say(task, "lost"))
        say(task, f"held {lease.id:016x}")
    elif verb == "lock":
        with client.lock(key, ttl=TTL) as lock:
            lock.on_loss(lambda: say(task, "lost"))
            say(task, f"held {lock.revision}")
            threading.Event().wait()  # the release is up to the shutdown of the client
    elif verb == "work":
        work(client, task, key)
    else:
        raise ValueError(verb)


def run(running: Client, task: str, client: str, *words: str) -> None:
    try:
        perform(connect() if client == "new" else running, task, *words)
        say(task, "ended ok")
    except Exception as error:
        traceback.print_exc()
        say(task, f"ended {next((name for kind, name in FAILURES.items() if isinstance(error, kind)), 'failed')}")


def main() -> None:
    client = connect()
    for line in sys.stdin:
        threading.Thread(target=run, args=(client, *line.split()), daemon=True).start()
    client.shutdown()


if __name__ == "__main__":
    main()
