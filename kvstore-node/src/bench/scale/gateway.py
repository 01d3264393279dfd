"""Clients of etcd's JSON gateway, which etcd and PaxosKV both serve. They keep connections open, and fail over."""

import base64
import http.client
import json
import multiprocessing
import time
from typing import Any

Json = dict[str, Any]

TIMEOUT = 30.0  # seconds; longer than the servers' own timeout, so that the servers decide
PATIENCE = 60.0  # seconds in which a request is retried
RETRY_PAUSE = 0.01


class CheckFailed(Exception):
    """A step did not complete, or its result is wrong."""


class Rejected(CheckFailed):
    """An error of a server that a retry does not change."""


class Unavailable(Exception):
    """A request failed, and may succeed later or at another member. It may have taken effect."""


def encoded(data: bytes) -> str:
    return base64.b64encode(data).decode()


def prefix_range(prefix: bytes) -> Json:
    """The fields of a request for all keys with a prefix."""
    return {"key": encoded(prefix), "range_end": encoded(prefix[:-1] + bytes([prefix[-1] + 1]))}


class Endpoints:
    """The client ports of a cluster, and which are in service, as a load balancer knows. Forked processes share it."""

    def __init__(self, ports: list[int]) -> None:
        self.ports = ports
        self.in_service = multiprocessing.RawArray("b", [1] * len(ports))
        self.retries = multiprocessing.Value("q", 0)

    def client(self, home: int, patience: float = PATIENCE) -> Client:
        """A client that prefers one member, and uses the following ones while that one fails."""
        count = len(self.ports)
        return Client(self, [(home + offset) % count for offset in range(count)], patience)

    def client_of(self, node: int) -> Client:
        """A client that uses only one member."""
        return Client(self, [node], PATIENCE)


class Client:
    """Sends one request at a time, and retries it. So each request must be safe to repeat."""

    def __init__(self, endpoints: Endpoints, nodes: list[int], patience: float) -> None:
        self.endpoints = endpoints
        self.nodes = nodes
        self.patience = patience
        self.connections = {
            node: http.client.HTTPConnection("127.0.0.1", endpoints.ports[node], timeout=TIMEOUT) for node in nodes
        }
        self.attempts = 0  # of the last request

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *_: object) -> None:
        for connection in self.connections.values():
            connection.close()

    def call(self, path: str, request: Json) -> Json:
        body = json.dumps(request).encode()
        end = time.monotonic() + self.patience
        self.attempts = 0
        while True:
            nodes = self.usable_nodes()
            node = nodes[self.attempts % len(nodes)]
            self.attempts += 1
            try:
                return self.post(node, path, body)
            except Unavailable as failure:
                if time.monotonic() > end:
                    raise CheckFailed(f"{path} failed for {self.patience:.0f} s: {failure}") from None
            with self.endpoints.retries.get_lock():
                self.endpoints.retries.value += 1
            time.sleep(RETRY_PAUSE)

    def usable_nodes(self) -> list[int]:
        usable = [node for node in self.nodes if self.endpoints.in_service[node]] or self.nodes
        for node in set(self.nodes).difference(usable):
            self.connections[node].close()
        return usable

    def post(self, node: int, path: str, body: bytes) -> Json:
        connection = self.connections[node]
        try:
            connection.request("POST", f"/v3/{path}", body, {"Content-Type": "application/json"})
            response = connection.getresponse()
            content = response.read()
        except (OSError, http.client.HTTPException) as failure:
            connection.close()
            raise Unavailable(repr(failure)) from None
        if response.status == 200:
            answer: Json = json.loads(content)
            return answer
        text = content.decode(errors="replace").strip()
        if response.status >= 500 or "too many requests" in text:
            raise Unavailable(text)
        raise Rejected(f"{path} was rejected: {text}")

    def count(self, prefix: bytes) -> int:
        """The number of keys with a prefix."""
        return int(self.call("kv/range", {**prefix_range(prefix), "count_only": True}).get("count", 0))

    def revision(self) -> int:
        """A revision that contains all acknowledged writes."""
        return int(self.call("kv/range", {"key": encoded(b"ready")})["header"]["revision"])

    def compact(self, revision: int) -> None:
        """Succeeds also if the cluster has compacted further by itself."""
        try:
            self.call("kv/compaction", {"revision": revision})
        except Rejected as rejection:
            if not is_compacted(rejection):
                raise


def is_compacted(rejection: Rejected) -> bool:
    return "has been compacted" in str(rejection)
