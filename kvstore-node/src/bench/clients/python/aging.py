"""The Python client of ../../aging-check. It gets its work as JSON, and prints the number of calls by kind and outcome.

While less than a third of the calls were interrupted, each call gets a random moment within the usual time of its kind,
at which its connection is cut. The library may then repeat the call over a new connection.
"""

import collections
import contextlib
import json
import random
import re
import socket
import ssl
import sys
import threading
import time
import weakref
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from paxoskv import Client, KVError, Put

WORKERS = 4
TTL = 3
LATEST_MOMENT = 0.2  # seconds


def watch(client: Client, key: str) -> None:
    next(client.watch(key, from_revision=client.put(key, "value")))


def lock(client: Client, key: str) -> None:
    with client.lock(key.replace("/", "-"), ttl=TTL, timeout=60):
        pass


# The weight and the function of each kind.
KINDS: dict[str, tuple[int, Callable[[Client, str], object]]] = {
    "get": (500, lambda client, key: client.get(key)),
    "put": (120, lambda client, key: client.put(key, "value")),
    "delete": (40, lambda client, key: client.delete(key)),
    "txn": (50, lambda client, key: client.txn(success=[Put(key, "value")])),
    "list": (60, lambda client, _: list(client.entries("small/", limit=20, page_size=10))),
    "history": (40, lambda client, key: list(client.history(key, limit=5))),
    "watch": (100, watch),
    "keepalive": (50, lambda client, _: client.renew_lease(client.grant_lease(TTL))),
    "lock": (35, lock),
    "large-list": (5, lambda client, _: list(client.entries("large/"))),
}


class Worker:
    """Makes one call at a time."""

    def __init__(self, work: dict[str, Any], number: int) -> None:
        self.work = work
        self.random = random.Random(f"{work['seed']}/{number}")
        self.kinds = [name for name in KINDS if re.search(work["only"], name) for _ in range(KINDS[name][0])]
        self.usual = dict.fromkeys(KINDS, LATEST_MOMENT)
        self.outcomes: collections.Counter[str] = collections.Counter()
        self.calls = 0
        self.interrupted = 0
        self.sockets: list[weakref.ref[ssl.SSLSocket]] = []
        self.tls = ssl.create_default_context(cafile=work["ca"])
        connected = self.connected

        class KnownSocket(ssl.SSLSocket):
            def do_handshake(self, block: bool = False) -> None:
                connected(self)
                super().do_handshake(block)

        self.tls.sslsocket_class = KnownSocket

    def connected(self, connection: ssl.SSLSocket) -> None:
        self.outcomes["all connected"] += 1
        self.sockets.append(weakref.ref(connection))

    def cut(self) -> None:
        self.interrupted += 1
        while self.sockets:
            if connection := self.sockets.pop()():
                with contextlib.suppress(OSError):  # it is closed already
                    socket.socket.shutdown(connection, socket.SHUT_RDWR)

    def run(self) -> collections.Counter[str]:
        calls, connections = self.work["calls"] / WORKERS, self.work["connections"] / WORKERS
        while self.kinds and (self.calls < calls or self.outcomes["all connected"] < connections):
            endpoint = f"https://127.0.0.1:{self.random.choice(self.work['ports'])}"
            with Client(endpoint, ssl_context=self.tls, user="root", password=self.work["password"]) as client:
                for _ in range(self.random.randint(1, 30)):
                    kind = self.random.choice(self.kinds)
                    self.outcomes[f"{kind} {self.call(client, kind)}"] += 1
                    self.calls += 1
        return self.outcomes

    def call(self, client: Client, kind: str) -> str:
        before = self.interrupted
        timer = threading.Timer(self.random.random() * self.usual[kind], self.cut)
        if 3 * self.interrupted < self.calls:
            timer.start()
        begun = time.monotonic()
        failure = ""
        try:
            KINDS[kind][1](client, f"small/{self.random.randrange(200)}")
        except KVError as error:
            failure = repr(error)
        timer.cancel()
        if timer.is_alive():
            timer.join()
        if self.interrupted > before:
            return "interrupted"
        if failure:
            print(f"{kind}: {failure}", file=sys.stderr)
            return "failed"
        self.usual[kind] = min(time.monotonic() - begun, LATEST_MOMENT)
        return "ok"


def main() -> None:
    workers = [Worker(json.loads(sys.argv[1]), number) for number in range(WORKERS)]
    with ThreadPoolExecutor(WORKERS) as threads:
        for outcomes in threads.map(Worker.run, workers):
            for outcome, count in outcomes.items():
                print(outcome, count)


if __name__ == "__main__":
    main()
