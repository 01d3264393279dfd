"""A writer and the rivals for two locks use etcd's JSON gateway at one Service, and keep their connections.

It runs in a pod. The first line of its input has the host, the credentials, and optionally another name for the header
Host. It answers each line when a new write has succeeded and both locks have an owner.
After the line "stop", it prints a report.
"""

import base64
import http.client
import itertools
import json
import ssl
import tempfile
import threading
import time
from contextlib import suppress
from typing import Any

Json = dict[str, Any]
TTLS = (5, 300)  # a pause outlasts the first, but not the second
STOP = threading.Event()


def encode(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


class Client(threading.Thread):
    def __init__(self, order: Json) -> None:
        super().__init__(daemon=True)
        self.password = order.get("password")
        self.name_header = {"Host": order["name"]} if "name" in order else {}
        self.headers: dict[str, str] = {}
        self.connection = http.client.HTTPConnection(order["host"], 2379, timeout=3)
        if "ca" in order:
            context = ssl.create_default_context(cadata=order["ca"])
            with tempfile.NamedTemporaryFile("w") as file:
                print(order["identity"], file=file, flush=True)
                context.load_cert_chain(file.name)
            self.connection = http.client.HTTPSConnection(order["host"], 2379, timeout=3, context=context)

    def call(self, path: str, **body: object) -> Json:
        if self.password and not self.headers and path != "auth/authenticate":
            login = self.call("auth/authenticate", name="root", password=self.password)
            self.headers = {"Authorization": login["token"]}
        try:
            self.connection.request("POST", f"/v3/{path}", json.dumps(body), self.name_header | self.headers)
            response = self.connection.getresponse()
            answer = dict(json.loads(response.read()))
        except (OSError, ValueError, http.client.HTTPException) as error:
            self.connection.close()
            raise OSError(error) from None
        if response.status != 200 or "error" in answer:
            if "token" in str(answer):
                self.headers = {}
            raise OSError(answer)
        return answer

    def step(self) -> None:
        raise NotImplementedError

    def run(self) -> None:
        while not STOP.wait(0.2):
            with suppress(OSError):
                self.step()


class Writer(Client):
    def __init__(self, order: Json) -> None:
        super().__init__(order)
        self.revisions: dict[str, str] = {}
        self.times: list[float] = []

    def step(self) -> None:
        key = encode(f"w/{time.monotonic_ns()}")
        self.revisions[key] = self.call("kv/put", key=key, value=key)["header"]["revision"]
        self.times.append(time.monotonic())

    def lost(self) -> int:
        stored = self.call("kv/range", key=encode("w/"), range_end=encode("w0"))["kvs"]
        return len(self.revisions.items() - {(one["value"], one["mod_revision"]) for one in stored})


class Rival(Client):
    """Owns its lock for one TTL from the start of each confirmed renewal, and never releases it."""

    def __init__(self, order: Json, ttl: int) -> None:
        super().__init__(order)
        self.ttl, self.key, self.lease = ttl, encode(f"lock/{ttl}"), ""
        self.terms: list[list[float]] = []

    def owns(self) -> bool:
        return bool(self.terms) and time.monotonic() < self.terms[-1][1]

    def step(self) -> None:
        start = time.monotonic()
        if self.owns():
            if int(self.call("lease/keepalive", ID=self.lease)["result"].get("TTL", 0)) > 0:
                self.terms[-1][1] = start + self.ttl
        elif not self.call("kv/range", key=self.key).get("kvs"):
            self.lease = self.call("lease/grant", TTL=self.ttl)["ID"]
            free = {"key": self.key, "target": "CREATE", "create_revision": 0}
            take = {"request_put": {"key": self.key, "lease": self.lease}}
            if self.call("kv/txn", compare=[free], success=[take]).get("succeeded"):
                self.terms.append([time.monotonic(), start + self.ttl])


def main() -> None:
    line = input()
    writer, rivals = Writer(json.loads(line)), [Rival(json.loads(line), ttl) for ttl in TTLS * 2]
    for client in (writer, *rivals):
        client.start()
    while line != "stop":
        written = len(writer.times)
        while len(writer.times) == written or {one.ttl for one in rivals if one.owns()} != set(TTLS):
            time.sleep(0.1)
        print("working", flush=True)
        line = input()
    STOP.set()
    for client in (writer, *rivals):
        client.join()
    locks = [sorted(term for one in rivals if one.ttl == ttl for term in one.terms) for ttl in TTLS]
    report = {
        "acknowledged": len(writer.revisions),
        "lost": writer.lost(),
        "pauses": [round(b - a, 1) for a, b in itertools.pairwise(writer.times) if b - a > 1],
        "owners": [len(terms) for terms in locks],
        "overlaps": sum(b[0] < a[1] for terms in locks for a, b in itertools.combinations(terms, 2)),
    }
    print(json.dumps(report))


if __name__ == "__main__":
    main()
