"""Tests of paxoskv.py against a small server in this process that follows REST v1 as documented."""

import json
import sys
import threading
import time
import unittest
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Callable, Optional
from unittest import mock
from urllib.parse import parse_qs, unquote_to_bytes

from paxoskv import (
    Client,
    Compacted,
    ConditionFailed,
    KVError,
    KVStore,
    LockTimeout,
    OutcomeUnknown,
    Unavailable,
)

Answer = tuple[int, dict[str, str], bytes]


@dataclass
class Stored:
    value: bytes
    revision: int
    create_revision: int
    version: int


def problem(status: int, code: str, outcome: str = "none") -> Answer:
    return status, {}, json.dumps({"status": status, "code": code, "detail": f"because of {code}", "outcome": outcome}).encode()


class FakeNode(ThreadingHTTPServer):
    """The routes of one node over a dict. `before_write` and `fault` let a test step in between."""

    daemon_threads = True

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.data: dict[bytes, Stored] = {}
        self.revision = 1
        self.readiness = 200
        self.requests: list[str] = []
        self.last_event_id: Optional[str] = None
        self.lock = threading.Lock()
        self.before_write: Callable[[], None] = lambda: None
        self.fault: Callable[[str, str], Optional[Answer]] = lambda method, path: None

    def handle_error(self, request: object, address: object) -> None:
        """Clients hang up on requests that they no longer need."""
        if not isinstance(sys.exc_info()[1], ConnectionError):
            super().handle_error(request, address)

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.server_address[1]}"

    def write(self, key: bytes, value: bytes) -> Stored:
        self.revision += 1
        before = self.data.get(key)
        created, version = (before.create_revision, before.version + 1) if before else (self.revision, 1)
        self.data[key] = Stored(value, self.revision, created, version)
        return self.data[key]

    def answer(self, method: str, path: str, headers: dict[str, str], body: bytes) -> Answer:
        path, _, query = path.partition("?")
        if path == "/api/v1/kv":
            return self._range(method, {name: values[0] for name, values in parse_qs(query, encoding="latin-1").items()})
        if path.startswith("/api/v1/kv/"):
            return self._key(method, unquote_to_bytes(path[len("/api/v1/kv/") :]), headers, body)
        return problem(404, "path_not_found")

    def _key(self, method: str, key: bytes, headers: dict[str, str], body: bytes) -> Answer:
        if not key:
            return problem(400, "bad_request")
        if method != "GET":
            self.before_write()
        entry = self.data.get(key)
        if headers.get("If-None-Match") == "*" and entry:
            return problem(412, "precondition_failed")
        if "If-Match" in headers and (entry is None or headers["If-Match"] != f'"{entry.revision}"'):
            return problem(412, "precondition_failed")
        if method == "PUT":
            return 200, describe(self.write(key, body)), b""
        if entry is None:
            return problem(404, "key_not_found")
        if method == "DELETE":
            self.revision += 1
            del self.data[key]
            return 204, {}, b""
        return 200, describe(entry), entry.value

    def _range(self, method: str, options: dict[str, str]) -> Answer:
        prefix, start, end = (options.get(name, "").encode("latin-1") for name in ("prefix", "start", "end"))
        start = max(start, options.get("cursor", "").encode("latin-1"))
        keys = sorted(key for key in self.data if key.startswith(prefix) and key >= start and (not end or key < end))
        if method == "DELETE":
            if not prefix and not (start and end):
                return problem(400, "bad_request")
            for key in keys:
                del self.data[key]
            return 200, {}, json.dumps({"deleted": len(keys), "revision": "9"}).encode()
        if options.get("count_only") == "true":
            return 200, {}, json.dumps({"revision": "9", "count": len(keys)}).encode()
        limit = int(options.get("limit", "1000"))
        page = {"revision": "9", "items": [self._item(key, "keys_only" in options) for key in keys[:limit]]}
        if len(keys) > limit:
            page["cursor"] = keys[limit].decode("latin-1")
        return 200, {}, json.dumps(page).encode()

    def _item(self, key: bytes, key_only: bool) -> dict[str, str]:
        entry = self.data[key]
        item = {
            "create_revision": str(entry.create_revision),
            "mod_revision": str(entry.revision),
            "version": str(entry.version),
        }
        for name, content in [("key", key)] + ([] if key_only else [("value", entry.value)]):
            try:
                item[name] = content.decode("utf-8")
            except UnicodeDecodeError:
                item[name + "_base64"] = "/wA="
        return item


def describe(entry: Stored) -> dict[str, str]:
    return {
        "ETag": f'"{entry.revision}"',
        "X-KV-Create-Revision": str(entry.create_revision),
        "X-KV-Version": str(entry.version),
    }


class _Handler(BaseHTTPRequestHandler):
    server: FakeNode

    def _serve(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", "0")))
        if self.path == "/q/health/ready":
            self.send_response(self.server.readiness)
            self.send_header("Content-Length", "0")
            self.end_headers()
            return
        with self.server.lock:
            self.server.requests.append(f"{self.command} {self.path}")
            self.server.last_event_id = self.headers.get("Last-Event-ID")
            fault = self.server.fault(self.command, self.path)
            status, headers, answer = fault or self.server.answer(self.command, self.path, dict(self.headers), body)
        if status == 0:  # a node that dies before it answers
            self.close_connection = True
            return
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, value)
        if status != 204:
            self.send_header("Content-Length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer)

    do_GET = do_PUT = do_POST = do_DELETE = _serve

    def log_message(self, format: str, *args: object) -> None:
        """Keeps the access log out of the output of the tests."""


@contextmanager
def fake_node() -> Iterator[FakeNode]:
    with FakeNode() as node:
        thread = threading.Thread(target=node.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True)
        thread.start()
        try:
            yield node
        finally:
            node.shutdown()
            thread.join()


class WithNode(unittest.TestCase):
    def setUp(self) -> None:
        self.node = self.start_node()
        self.client = Client(self.node.url, timeout=10)
        self.store = KVStore(self.client)

    def start_node(self) -> FakeNode:
        context = fake_node()
        node = context.__enter__()
        self.addCleanup(context.__exit__, None, None, None)
        return node


class LoginTest(WithNode):
    def test_credentials_are_sent_with_each_request(self) -> None:
        sent: list[Optional[str]] = []
        answer = self.node.answer

        def record(method: str, path: str, headers: dict[str, str], body: bytes) -> Answer:
            sent.append(headers.get("Authorization"))
            return answer(method, path, headers, body)

        with mock.patch.object(self.node, "answer", record):
            Client(self.node.url, user="alice", password="a:b").put("k", "v")
            Client(self.node.url, token="T").get("k")
            self.client.get("k")
        self.assertEqual(sent, ["Basic YWxpY2U6YTpi", "Bearer T", None])


class ClientTest(WithNode):
    def test_an_entry_knows_its_revisions(self) -> None:
        first = self.client.put("k", "1")
        second = self.client.put("k", "2")

        entry = self.client.get("k")

        assert entry is not None
        self.assertEqual(("k", "2", b"2"), (entry.key, entry.text, entry.value))
        self.assertEqual((second, first, 2, 0), (entry.revision, entry.create_revision, entry.version, entry.lease))

    def test_a_missing_key_is_none(self) -> None:
        self.assertIsNone(self.client.get("k"))
        self.assertFalse(self.client.delete("k"))

    def test_an_empty_value_is_stored(self) -> None:
        self.client.put("k", "")

        entry = self.client.get("k")
        assert entry is not None
        self.assertEqual(b"", entry.value)

    def test_conditional_writes(self) -> None:
        revision = self.client.put("k", "1", if_absent=True)
        with self.assertRaisesRegex(ConditionFailed, "precondition_failed"):
            self.client.put("k", "2", if_absent=True)
        self.client.put("k", "2", if_revision=revision)
        with self.assertRaises(ConditionFailed) as caught:
            self.client.put("k", "3", if_revision=revision)
        self.assertEqual((412, "precondition_failed"), (caught.exception.status, caught.exception.code))
        with self.assertRaises(ConditionFailed):
            self.client.delete("k", if_revision=revision)
        with self.assertRaises(ValueError):
            self.client.put("k", "3", if_revision=revision, if_absent=True)

        self.assertEqual(b"2", self.node.data[b"k"].value)

    def test_any_text_is_a_key(self) -> None:
        keys = ["a/b", "/", "//x//", ".", "..", "../up", "a b", "a+b", "%2F", "?revision=7"]
        keys += ["#", "ä€😀", "\n", "&=;", "\0"]
        for key in keys:
            self.client.put(key, key)

        for key in keys:
            entry = self.client.get(key)
            assert entry is not None
            self.assertEqual(key, entry.text)
        self.assertEqual(sorted(keys, key=lambda key: key.encode()), [entry.key for entry in self.client.entries()])
        self.assertIn("GET /api/v1/kv/a%2Fb", self.node.requests)
        self.assertIn("GET /api/v1/kv/a%2Bb", self.node.requests)

    def test_bytes_are_keys_and_values(self) -> None:
        self.client.put(b"\xff\x00", b"\xff\x00")

        (entry,) = self.client.entries()
        self.assertEqual((b"\xff\x00", b"\xff\x00"), (entry.raw_key, entry.value))
        with self.assertRaises(UnicodeDecodeError):
            _ = entry.text

    def test_other_types_are_rejected_before_anything_is_sent(self) -> None:
        with self.assertRaisesRegex(TypeError, "expected str or bytes, not int"):
            self.client.put("k", 7)  # type: ignore[arg-type]
        self.assertEqual([], self.node.requests)

    def test_ranges(self) -> None:
        for key in ("a1", "a2", "a3", "b1"):
            self.client.put(key, key)

        self.assertEqual(["a1", "a2", "a3"], [entry.text for entry in self.client.entries("a", page_size=2)])
        self.assertEqual(["a2", "a3"], [entry.key for entry in self.client.entries(start="a2", end="b", keys_only=True)])
        self.assertEqual(3, self.client.count("a"))
        self.assertEqual(3, self.client.delete_range("a"))
        self.assertEqual(["b1"], list(self.store))
        for bounds in ({}, {"start": "a"}, {"end": "b"}):
            with self.assertRaisesRegex(ValueError, "requires a prefix"):
                self.client.delete_range(**bounds)
        self.assertEqual(1, self.client.delete_range(start="b", end="c"))

    def test_a_snapshot_has_the_revision_of_the_store(self) -> None:
        for key in ("a1", "a2", "b1"):
            self.client.put(key, key)

        revision, entries = self.client.snapshot("a", page_size=1)

        self.assertEqual((9, ["a1", "a2"]), (revision, [entry.key for entry in entries]))
        revision, entries = self.client.snapshot("missing")
        self.assertEqual((9, []), (revision, list(entries)))

    def test_reads_at_an_older_revision_and_stale_reads(self) -> None:
        self.client.get("k", revision=5, stale=True)

        self.assertEqual(["GET /api/v1/kv/k?revision=5&consistency=stale"], self.node.requests)

    def test_an_error_has_the_reason_of_the_node(self) -> None:
        with self.assertRaisesRegex(KVError, r"because of bad_request \(HTTP 400\)") as caught:
            self.client.put("", "v")
        self.assertEqual((400, "bad_request"), (caught.exception.status, caught.exception.code))

    def test_a_path_before_the_routes_is_kept(self) -> None:
        self.node.fault = lambda method, path: problem(404, "key_not_found")

        self.assertIsNone(Client(self.node.url + "/proxied/").get("k"))
        self.assertEqual(["GET /proxied/api/v1/kv/k"], self.node.requests)

    def test_invalid_endpoints_are_rejected(self) -> None:
        for url in ("localhost:port", "ftp://localhost", "http://", "http://localhost?x=1", ""):
            with self.assertRaisesRegex(ValueError, "http://localhost:4000"):
                Client(url)
        with self.assertRaises(ValueError):
            Client([])

    def test_an_endpoint_without_a_port_uses_the_port_of_its_scheme(self) -> None:
        with mock.patch("socket.getaddrinfo", side_effect=OSError("no network")) as connect:
            with self.assertRaisesRegex(Unavailable, "no network"):
                Client(["https://[2001:db8::1]", "http://[2001:db8::1]", "http://a:1"]).get("k")

        addresses = [call.args for call in connect.call_args_list]
        self.assertEqual([("2001:db8::1", 443), ("2001:db8::1", 80), ("a", 1)], addresses)

    def test_the_default_is_the_first_node_on_this_machine(self) -> None:
        self.assertEqual("KVStore(['http://localhost:4000'])", repr(KVStore()))
        self.assertEqual(["http://a:1", "http://b:2"], Client("http://a:1, http://b:2/").endpoints)


class FailureTest(WithNode):
    def test_the_next_endpoint_serves_if_one_cannot(self) -> None:
        with fake_node() as gone:
            gone_url = gone.url
        rejecting = self.start_node()
        rejecting.fault = lambda method, path: problem(503, "no_leader")
        client = Client([gone_url, rejecting.url, self.node.url])

        client.put("k", "v")
        client.put("k", "w")

        self.assertEqual(b"w", self.node.data[b"k"].value)
        self.assertEqual(1, len(rejecting.requests), "the client remembers which endpoint serves")

    def test_without_any_endpoint_nothing_was_written(self) -> None:
        with fake_node() as gone:
            gone_url = gone.url
        self.node.fault = lambda method, path: problem(503, "no_leader")
        with self.assertRaisesRegex(Unavailable, f"{gone_url}: cannot connect.*no_leader"):
            Client([gone_url, self.node.url]).put("k", "v")

    def test_a_write_without_an_answer_is_not_sent_again(self) -> None:
        other = self.start_node()
        by_proxy = [(status, {}, b"upstream connect error") for status in (502, 503, 504)]
        for fault in [(0, {}, b""), problem(504, "unknown_outcome", "unknown"), (500, {}, b""), *by_proxy]:
            self.node.fault = lambda method, path, fault=fault: fault  # type: ignore[misc]
            with self.assertRaisesRegex(OutcomeUnknown, "may have been applied"):
                Client([self.node.url, other.url]).put("k", "v")
        self.assertEqual([], other.requests)

    def test_later_writes_leave_a_node_that_does_not_answer(self) -> None:
        other = self.start_node()
        self.node.fault = lambda method, path: (0, {}, b"")
        client = Client([self.node.url, other.url])

        with self.assertRaises(OutcomeUnknown):
            client.put("k", "1")
        client.put("k", "2")

        self.assertEqual(["PUT /api/v1/kv/k"], other.requests)

    def test_a_read_without_an_answer_is_sent_to_the_next_endpoint(self) -> None:
        other = self.start_node()
        other.write(b"k", b"v")
        self.node.fault = lambda method, path: (0, {}, b"")

        entry = Client([self.node.url, other.url]).get("k")

        assert entry is not None
        self.assertEqual("v", entry.text)

    def test_a_node_that_hangs_is_given_up_after_the_timeout(self) -> None:
        released = threading.Event()
        self.addCleanup(released.set)

        def hang(method: str, path: str) -> Optional[Answer]:
            released.wait()
            return 0, {}, b""

        self.node.fault = hang
        with self.assertRaises(OutcomeUnknown):
            Client(self.node.url, timeout=0.2).put("k", "v")
        released.set()

    def test_answers_of_another_server_are_rejected(self) -> None:
        self.node.fault = lambda method, path: (200, {}, b"<html>")
        with self.assertRaisesRegex(KVError, "PaxosKV node"):
            self.client.get("k")
        with self.assertRaisesRegex(KVError, "PaxosKV node"):
            self.client.count()


class WatchTest(WithNode):
    def setUp(self) -> None:
        super().setUp()
        pause = mock.patch("paxoskv.RETRY_PAUSE", 0)
        pause.start()
        self.addCleanup(pause.stop)

    @staticmethod
    def event(revision: int, *changes: dict[str, str]) -> bytes:
        data = json.dumps({"revision": str(revision), "changes": changes})
        return f": comment\n\nid: {revision}\ndata: {data}\n\n".encode()

    @staticmethod
    def put(key: str, value: str) -> dict[str, str]:
        numbers = {"create_revision": "3", "mod_revision": "3", "version": "1"}
        return {"type": "put", "key": key, "value": value, **numbers}

    def test_a_watch_continues_at_the_next_endpoint(self) -> None:
        other = self.start_node()
        progress = b"event: progress\nid: 2\ndata:\n\n"
        first = progress + self.event(3, self.put("a", "1"), {"type": "delete", "key": "b"})
        self.node.fault = lambda method, path: (200, {}, first)
        other.fault = lambda method, path: (200, {}, self.event(4, self.put("a", "2")))

        changes = Client([self.node.url, other.url]).watch(prefix="", from_revision=2)

        seen = [next(changes) for _ in range(3)]
        self.assertEqual([(3, "a"), (3, "b"), (4, "a")], [(change.revision, change.key) for change in seen])
        self.assertEqual(["1", None, "2"], [change.entry and change.entry.text for change in seen])
        self.assertEqual("3", other.last_event_id)

    def test_a_watch_does_not_continue_in_another_cluster(self) -> None:
        other = self.start_node()
        self.node.fault = lambda method, path: (200, {"X-KV-Cluster-Id": "0a"}, self.event(3, self.put("a", "1")))
        other.fault = lambda method, path: (200, {"X-KV-Cluster-Id": "0b"}, self.event(4, self.put("a", "2")))

        changes = Client([self.node.url, other.url]).watch("a")

        self.assertEqual(3, next(changes).revision)
        self.node.fault = lambda method, path: problem(503, "not_serving")
        self.assertRaisesRegex(Compacted, "cluster 0b", next, changes)

    def test_a_watch_tells_a_restore_from_a_compaction(self) -> None:
        status, headers, body = problem(410, "compacted")
        for cluster, message in ("0b", "began in cluster 0a, but reached cluster 0b"), ("0a", r"\(HTTP 410\)"):
            with self.subTest(cluster):
                start = 200, {"X-KV-Cluster-Id": "0a"}, self.event(3, self.put("a", "1"))
                answers = iter([start])
                gone = status, {**headers, "X-KV-Cluster-Id": cluster}, body
                self.node.fault = lambda method, path, answers=answers, gone=gone: next(answers, gone)

                changes = Client(self.node.url).watch("a")

                self.assertEqual(3, next(changes).revision)
                self.assertRaisesRegex(Compacted, message, next, changes)

    def test_a_compacted_revision_ends_a_watch(self) -> None:
        self.node.fault = lambda method, path: problem(410, "compacted")
        with self.assertRaises(Compacted):
            next(self.client.watch("k", from_revision=1))
        self.assertEqual(["GET /api/v1/watch?key_base64=aw%3D%3D&from_revision=1"], self.node.requests)
        last = b'event: problem\ndata: {"status": 410, "code": "compacted", "detail": "gone"}\n\n'
        self.node.fault = lambda method, path: (200, {}, last)
        with self.assertRaisesRegex(Compacted, "gone"):
            next(self.client.watch("k"))

    def test_a_watch_has_the_changes_after_the_call(self) -> None:
        self.node.fault = lambda method, path: (200, {}, self.event(3, self.put("k", "1")))

        changes = self.client.watch("k")

        self.assertEqual(["GET /api/v1/watch?key_base64=aw%3D%3D"], self.node.requests)
        self.assertEqual(3, next(changes).revision)

    def test_a_watch_that_no_endpoint_can_start(self) -> None:
        with fake_node() as gone:
            gone_url = gone.url
        self.node.fault = lambda method, path: (200, {}, b"<html>")
        with self.assertRaisesRegex(Unavailable, f"{gone_url}: .*{self.node.url}: "):
            next(Client([gone_url, self.node.url]).watch("k"))

    def test_a_watch_survives_nodes_that_cannot_serve_it(self) -> None:
        too_many = b'event: problem\ndata: {"status": 429, "code": "overloaded", "detail": "too many watchers"}\n\n'
        first, second = (self.event(revision, self.put("k", "v")) for revision in (3, 4))
        answers = iter([(200, {}, first), (502, {}, b""), (504, {}, b""), (200, {}, too_many), (200, {}, second)])
        self.node.fault = lambda method, path: next(answers)

        changes = self.client.watch("k")

        self.assertEqual([3, 4], [next(changes).revision for _ in range(2)])
        self.assertEqual("3", self.node.last_event_id)

    def test_a_watch_requires_a_key_or_a_prefix(self) -> None:
        with self.assertRaises(ValueError):
            next(self.client.watch())


class LockTest(WithNode):
    def setUp(self) -> None:
        super().setUp()
        self.lock_answers = iter([problem(409, "locked"), (200, {}, b'{"key": "k", "revision": "7"}')])
        self.node.fault = self.answer

    def answer(self, method: str, path: str) -> Optional[Answer]:
        if path.startswith("/api/v1/locks/") and method == "POST":
            return next(self.lock_answers)
        if path.startswith("/api/v1/locks/") and method == "GET":  # a waiting client may ask for the owner
            return 200, {}, b'{"lease": "00000000000000cd"}'
        if path == "/api/v1/leases":
            return 201, {}, b'{"id": "00000000000000ab", "ttl": "30"}'
        if path.endswith("/keepalive"):
            return 200, {}, b'{"ttl": "30"}'
        return 204, {}, b""

    def test_a_lock_is_held_during_the_block(self) -> None:
        with self.client.lock("a/b", ttl=5) as lock:
            self.assertEqual(7, lock.revision)
            self.assertTrue(lock.is_held())
            while not any(request.endswith("/keepalive") for request in self.node.requests):
                time.sleep(0.01)
        self.assertFalse(lock.is_held())
        self.assertIn("POST /api/v1/locks/a%2Fb?wait=10", self.node.requests)
        self.assertIn("DELETE /api/v1/leases/00000000000000ab", self.node.requests)

    def test_a_lock_that_is_not_free_in_time(self) -> None:
        with self.assertRaises(LockTimeout):
            with self.client.lock("a", timeout=0):
                self.fail("another client holds the lock")
        self.assertEqual("DELETE /api/v1/leases/00000000000000ab", self.node.requests[-1])

    @contextmanager
    def clock(self) -> Iterator[Callable[[float], None]]:
        """Replaces the clock of the client by one that this function moves on."""
        now = [0.0]

        def move(seconds: float) -> None:
            now[0] += seconds

        with mock.patch("paxoskv._now", lambda: now[0]), mock.patch("paxoskv.time.monotonic", lambda: now[0]):
            yield move

    def lock_requests(self) -> list[str]:
        return [request for request in self.node.requests if request.startswith("POST /api/v1/locks/")]

    def test_the_last_wait_for_a_lock_is_one_request(self) -> None:
        self.lock_answers = iter([problem(409, "locked"), (200, {}, b'{"revision": "7"}')])
        with self.clock() as move:

            def wait(method: str, path: str) -> Optional[Answer]:
                move(int(path.partition("?wait=")[2] or 0))
                return self.answer(method, path.partition("?")[0])

            self.node.fault = wait
            with self.assertRaises(LockTimeout):
                with self.client.lock("a", timeout=0.5):
                    self.fail("another client holds the lock")
        self.assertEqual(["POST /api/v1/locks/a?wait=1"], self.lock_requests())

    def test_a_lock_without_an_answer_ends_at_its_timeout(self) -> None:
        with self.clock() as move, self.assertRaises(OutcomeUnknown), mock.patch("paxoskv.RETRY_PAUSE", 0):
            self.lock_answers = (move(0.4) or (502, {}, b"") for _ in range(9))
            with self.client.lock("a", timeout=1):
                self.fail("no node answered")
        self.assertEqual(3, len(self.lock_requests()))

    def test_the_time_of_a_lease_starts_before_its_answer(self) -> None:
        with self.clock() as move:

            def answer_late(method: str, path: str) -> Optional[Answer]:
                move(0.25 if path == "/api/v1/leases" else 0)
                return problem(503, "no_leader") if path.endswith("/keepalive") else self.answer(method, path)

            self.node.fault = answer_late
            with self.client.lock("a", ttl=30) as lock:
                move(26.5)
                self.assertTrue(lock.is_held())
                move(0.25)
                self.assertFalse(lock.is_held())

    def test_a_lock_is_renewed_at_another_node_if_one_hangs(self) -> None:
        other = self.start_node()
        released = threading.Event()
        self.addCleanup(released.set)
        renewed = threading.Event()

        def hang(method: str, path: str) -> Optional[Answer]:
            if path.endswith("/keepalive"):
                released.wait()
                return 0, {}, b""
            return self.answer(method, path)

        def renew(method: str, path: str) -> Optional[Answer]:
            if path.endswith("/keepalive"):
                renewed.set()
            return self.answer(method, path)

        self.node.fault = hang
        other.fault = renew
        with Client([self.node.url, other.url]).lock("a", ttl=2):
            self.assertTrue(renewed.wait(20), "the client's own timeout is longer")

    def test_a_key_with_a_lease(self) -> None:
        self.node.fault = lambda method, path: None
        self.client.put("k", "v", lease=0xAB)
        self.client.put("k", "v", ttl=5)
        self.assertEqual(["PUT /api/v1/kv/k?lease=00000000000000ab", "PUT /api/v1/kv/k?ttl=5"], self.node.requests)


class StoreTest(WithNode):
    def test_a_client_brings_its_own_timeout(self) -> None:
        with self.assertRaises(TypeError):
            KVStore(Client(), 5)

    def test_pop_outlasts_many_conflicts(self) -> None:
        self.store["k"] = "v"
        conflicts = iter(range(1, 102))
        self.node.before_write = lambda: next(conflicts, 0) and self.node.write(b"k", b"theirs")

        self.assertEqual("theirs", self.store.pop("k"))

    def test_items_skip_a_key_that_is_deleted_in_the_meantime(self) -> None:
        self.store.update(a="1", b="2", c="3")
        items, values = iter(self.store.items()), iter(self.store.values())
        self.assertEqual((("a", "1"), "1"), (next(items), next(values)))

        del self.store["b"]

        self.assertEqual(([("c", "3")], ["3"]), (list(items), list(values)))

    def test_it_is_used_like_a_dict(self) -> None:
        store = self.store
        store["b"] = "2"
        store["a"] = "1"
        store["b"] = "3"

        self.assertEqual("3", store["b"])
        self.assertEqual(2, len(store))
        self.assertIn("a", store)
        self.assertNotIn("c", store)
        self.assertNotIn(7, store)
        self.assertEqual(["a", "b"], list(store.keys()))
        self.assertEqual(["1", "3"], list(store.values()))
        self.assertEqual([("a", "1"), ("b", "3")], list(store.items()))
        self.assertEqual("{'a': '1', 'b': '3'}", str(store))
        self.assertEqual({"a": "1", "b": "3"}, store)

        del store["a"]
        self.assertEqual({"b": "3"}, store)
        store.update({"c": "4"}, d="")
        self.assertEqual({"b": "3", "c": "4", "d": ""}, store)
        store.clear()
        self.assertEqual({}, store)

    def test_iterations_leave_out_keys_that_are_not_text(self) -> None:
        self.client.put(b"\xff\x00", "raw")
        self.store["k"] = "v"

        self.assertEqual(["k"], list(self.store))
        self.assertEqual("{'k': 'v'}", str(self.store))

    def test_a_missing_key_raises_key_error(self) -> None:
        self.assertEqual("x", self.store.get("k", "x"))
        with self.assertRaises(KeyError):
            self.store["k"]
        with self.assertRaises(KeyError):
            del self.store["k"]
        with self.assertRaises(KeyError):
            self.store.pop("k")

    def test_pop_and_setdefault(self) -> None:
        self.assertEqual("1", self.store.setdefault("k", "1"))
        self.assertEqual("1", self.store.setdefault("k", "2"))
        self.assertEqual("1", self.store.pop("k"))
        self.assertEqual("none", self.store.pop("k", "none"))
        with self.assertRaises(TypeError):
            self.store.setdefault("k")
        self.assertEqual({}, self.node.data)

    def test_pop_returns_what_it_deletes(self) -> None:
        self.store["k"] = "old"
        others = iter([b"new", None])

        def write_first() -> None:
            value = next(others)
            if value:
                self.node.write(b"k", value)

        self.node.before_write = write_first
        self.assertEqual("new", self.store.pop("k"))

    def test_popitem_returns_what_it_deletes(self) -> None:
        self.store["k"] = "old"
        others = iter([b"new", None])
        self.node.before_write = lambda: (value := next(others)) and self.node.write(b"k", value)  # type: ignore[assignment]

        self.assertEqual(("k", "new"), self.store.popitem())
        with self.assertRaises(KeyError):
            self.store.popitem()

    def test_clear_continues_after_a_key_that_another_client_deletes(self) -> None:
        for key in ("a", "b", "c"):
            self.store[key] = key
        self.node.before_write = lambda: self.node.data.pop(b"a", None)  # type: ignore[assignment]

        self.store.clear()

        self.assertEqual({}, self.node.data)

    def test_setdefault_returns_what_another_client_wrote_first(self) -> None:
        self.node.before_write = lambda: self.node.data or self.node.write(b"k", b"theirs")  # type: ignore[assignment]

        self.assertEqual("theirs", self.store.setdefault("k", "ours"))


if __name__ == "__main__":
    unittest.main()
