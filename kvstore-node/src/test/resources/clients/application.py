"""The application of the fault tests in Python. Application.java describes its tasks, and runtimes.py starts it."""

import os
import select
import sys
import threading
import time
import traceback
from pathlib import Path

from paxoskv import Client, Compacted, OutcomeUnknown, Unavailable

ENDPOINTS, TIMEOUT, TTL = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
FAILURES = {Compacted: "compacted", Unavailable: "unavailable", OutcomeUnknown: "unknown"}

# A watch reports a change only when these copies have it too.
COPIES: list = []

# The client of 0.2.0 has no renewed leases, no on_loss and no shutdown.
POLLS = not hasattr(Client, "lease")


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


def watch(client: Client, task: str, key: str, revision: int, slow: bool) -> None:
    for change in client.watch(key, from_revision=revision):
        for copy in COPIES:
            assert copy.wait_for_revision(change.revision, 600) and copy.get(key).revision >= change.revision
        say(task, f"change {change.revision}")
        while slow and not Path("resume").exists():
            time.sleep(0.1)


def hold_and_poll(client: Client, task: str, verb: str, key: str) -> None:
    name = key if verb == "lock" else f"leases/{os.getpid()}"
    with client.lock(name, ttl=TTL) as lock:
        say(task, f"held {lock.revision}" if verb == "lock" else f"held {next(client.entries(name + '/')).lease:016x}")
        while lock.is_held():
            time.sleep(0.1)
        say(task, "lost")


def perform(client: Client, task: str, verb: str, key: str, revision: str = "") -> None:
    if verb == "get":
        entry = client.get(key)
        say(task, f"value {entry and entry.text}")
    elif verb == "put":
        client.put(key, task)
    elif verb == "try":
        with client.lock(key, ttl=TTL, timeout=2):
            pass
    elif verb in ("watch", "slow"):
        watch(client, task, key, int(revision), verb == "slow")
    elif verb in ("lease", "lock") and POLLS:
        hold_and_poll(client, task, verb, key)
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


def serve(client: Client, tasks: int) -> None:
    """Waits for tasks in select, which lets other greenlets run."""
    rest = ""
    while select.select([tasks], [], []) and (received := os.read(tasks, 4096)):
        *lines, rest = (rest + received.decode()).split("\n")
        for line in lines:
            threading.Thread(target=run, args=(client, *line.split()), daemon=True).start()
    if not POLLS:
        client.shutdown()
