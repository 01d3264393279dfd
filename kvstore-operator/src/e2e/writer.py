"""Writes numbered keys through the Service of a cluster, and then looks for each acknowledged write on each member.

It runs in a pod. The first line of its input has the host, the credentials and the seconds between the writes of a
client. The second one has the addresses of the members, and ends the writes.
An address can end with a port, and the credentials can have a token instead of a certificate.
It prints "writing" when each client has written, and at the end a report.
"""

import http.client
import itertools
import json
import ssl
import sys
import tempfile
import threading
import time
import urllib.parse
from collections import Counter
from collections.abc import Iterable

CLIENTS = 12  # so that each member is likely to get a connection from the Service
TIMEOUT = 2
LONGEST_RUN = 3600
HEADERS: dict[str, str] = {}


class Connection(http.client.HTTPSConnection):
    default_port = 4000


def login(secret: dict[str, str]) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=secret["ca.crt"])
    context.check_hostname = False  # members are read by their addresses
    if "token" in secret:
        HEADERS["Authorization"] = f"Bearer {secret['token']}"
        return context
    with tempfile.NamedTemporaryFile("w") as file:
        print(secret["tls.crt"], secret["tls.key"], sep="\n", file=file, flush=True)
        context.load_cert_chain(file.name)
    return context


def value_of(key: str) -> str:
    return key.ljust(256, ".")


class Client(threading.Thread):
    """Sends each write once, and opens a new connection after a failure."""

    def __init__(self, host: str, context: ssl.SSLContext, prefix: str, interval: float, stop: threading.Event) -> None:
        super().__init__(daemon=True)
        self.connection = Connection(host, timeout=TIMEOUT, context=context)
        self.prefix, self.interval, self.stop = prefix, interval, stop
        self.revisions: dict[str, str] = {}
        self.times: list[float] = []
        self.failures: Counter[str] = Counter()

    def run(self) -> None:
        for number in range(int(LONGEST_RUN / self.interval)):
            failure = self.put(f"{self.prefix}{number}")
            if failure:
                self.failures[failure] += 1
                self.connection.close()
            if self.stop.wait(self.interval) and not failure:
                return

    def put(self, key: str) -> str | None:
        try:
            self.connection.request("PUT", f"/api/v1/kv/{key}", value_of(key), HEADERS)
            response = self.connection.getresponse()
            response.read()
        except (OSError, http.client.HTTPException) as error:
            return type(error).__name__
        if response.status not in (200, 201):
            return f"HTTP {response.status}"
        self.revisions[key] = response.headers["ETag"].strip('"')
        self.times.append(time.monotonic())
        return None


def stored(address: str, context: ssl.SSLContext, prefix: str) -> dict[str, str]:
    """The revision of each key that has the right value on this member."""
    connection = Connection(address, timeout=30, context=context)
    query, found = {"prefix": prefix}, {}
    while True:
        connection.request("GET", "/api/v1/kv?" + urllib.parse.urlencode(query), headers=HEADERS)
        response = connection.getresponse()
        page = json.load(response)
        if response.status != 200:
            sys.exit(f"cannot read from {address}: {page}")
        found.update({one["key"]: one["mod_revision"] for one in page["items"] if one["value"] == value_of(one["key"])})
        if not page.get("cursor"):
            return found
        query = {"cursor": page["cursor"]}


def longest_pause(times: Iterable[float]) -> float:
    ordered = sorted(times)
    return round(max((later - earlier for earlier, later in itertools.pairwise(ordered)), default=0), 2)


def main() -> None:
    order = json.loads(input())
    context, prefix, stop = login(order["secret"]), f"writer/{time.time_ns()}/", threading.Event()
    clients = [Client(order["host"], context, f"{prefix}{n}/", order["interval"], stop) for n in range(CLIENTS)]
    for client in clients:
        client.start()
    deadline = time.monotonic() + 60
    while not all(client.times for client in clients):
        if time.monotonic() > deadline:
            sys.exit(f"cannot write: {[client.failures for client in clients]}")
        time.sleep(0.1)
    print("writing", flush=True)

    members = json.loads(input())
    stop.set()
    for client in clients:
        client.join(60)
        if client.is_alive():
            sys.exit(f"writes have not resumed: {client.failures}")
    acknowledged = {write for client in clients for write in client.revisions.items()}
    lost = {key for address in members for key, _ in acknowledged - stored(address, context, prefix).items()}
    report = {
        "acknowledged": len(acknowledged),
        "lost": len(lost),
        "failed": sum((client.failures for client in clients), Counter[str]()),
        "pause_of_all": longest_pause(moment for client in clients for moment in client.times),
        "pause_of_one": max(longest_pause(client.times) for client in clients),
    }
    print(json.dumps(report))


if __name__ == "__main__":
    main()
