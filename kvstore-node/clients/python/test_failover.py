"""Tests calls while members hang, refuse, or belong to another cluster. No member that hangs ever answers."""

import json
import queue
import socket
import ssl
import threading
from collections.abc import Callable
from unittest import mock

from paxoskv import Client, OutcomeUnknown, Unavailable
from test_operations import ok
from test_paxoskv import FakeNode, WithNode, _Handler, problem

LIMIT = 60


class _MemberHandler(_Handler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def _serve(self) -> None:
        node = self.server
        if node.hangs(self.command, self.path):
            node.ignored.put(f"{self.command} {self.path}")
            self.rfile.read()
        elif self.headers.get("X-KV-Cluster-Id", "*") not in ("*", node.cluster):
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            self._begin(503, problem(503, "wrong_cluster")[2])
        elif node.obstructed and self.headers.get("X-KV-Failover") == "true":
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            node.ignored.put("sent back")
            self._begin(503, problem(503, "not_serving")[2], {"X-KV-Failover": "true"})
        elif self.path.startswith("/api/v1/watch") and not node.fault("GET", self.path):
            self._begin(200, b"event: progress\nid: 9\n\n")
            self.ended = threading.Event()
            node.streams.put(self)
            try:
                self.rfile.read()
            finally:
                self.ended.set()
        else:
            super()._serve()

    do_GET = do_PUT = do_POST = do_DELETE = _serve

    def _begin(self, status: int, body: bytes, headers: dict[str, str] | None = None) -> None:
        self.send_response(status)
        for name, value in (headers or {}).items():
            self.send_header(name, value)
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(body)

    def end_headers(self) -> None:
        self.send_header("X-KV-Cluster-Id", self.server.cluster)
        super().end_headers()

    def emit(self, revision: int, *changes: dict[str, str]) -> None:
        self.wfile.write(f"id: {revision}\ndata: {json.dumps({'revision': revision, 'changes': changes})}\n\n".encode())

    def end(self) -> None:
        self.connection.shutdown(socket.SHUT_RDWR)


class WithMembers(WithNode):
    def setUp(self) -> None:
        self.streams: queue.SimpleQueue[_MemberHandler] = queue.SimpleQueue()
        self.ignored: queue.SimpleQueue[str] = queue.SimpleQueue()
        self.members = [self.start_node() for _ in range(3)]
        self.node = self.members[0]
        for member in self.members:
            member.RequestHandlerClass = _MemberHandler
            member.data, member.streams, member.ignored = self.node.data, self.streams, self.ignored
            member.cluster, member.hangs, member.obstructed = "0a", lambda method, path: False, False
        self.client = self.connect()
        self.patch("RETRY_PAUSE", 0.01)

    def connect(self, timeout: float = LIMIT, **options: object) -> Client:
        client = Client([member.url for member in self.members], timeout, **options)
        self.addCleanup(client.shutdown)
        return client

    def patch(self, name: str, value: object) -> None:
        patch = mock.patch("paxoskv." + name, value)
        patch.start()
        self.addCleanup(patch.stop)

    def freeze(self, *members: FakeNode) -> None:
        self.patch("_Failover._patience", lambda _: 0.05)
        for member in members:
            member.hangs = lambda method, path: True

    def all_answer(self, fault: Callable) -> None:
        for member in self.members:
            member.fault = fault

    def until(self, condition: Callable[[], object]) -> None:
        self.assertTrue(any(condition() or threading.Event().wait(0.01) for _ in range(100 * LIMIT)))


class FailoverTest(WithMembers):
    def test_reads_pass_members_that_hang(self) -> None:
        self.client.put("k", "v")
        self.freeze(*self.members[:2])
        for client in self.client, self.connect(timeout=None):
            self.assertEqual("v", client.get("k").text)

    def test_a_write_is_sent_only_to_a_member_that_answers(self) -> None:
        self.freeze(*self.members[:2])
        self.client.put("k", "v")
        self.assertEqual(["PUT /api/v1/kv/k"], self.members[2].requests)

    def test_a_rejected_write_passes_a_member_that_hangs(self) -> None:
        self.client.count()
        self.node.fault = lambda method, path: problem(503, "no_leader")
        self.freeze(self.members[1])
        self.client.put("k", "v")
        self.assertIn("PUT /api/v1/kv/k", self.members[2].requests)

    def test_a_member_that_is_not_ready_is_the_last_resort_of_a_write(self) -> None:
        self.patch("_Failover._patience", lambda _: LIMIT)
        self.node.readiness = self.members[1].readiness = 503
        self.client.put("k", "1")
        self.assertEqual([0, 0, 1], [len(member.requests) for member in self.members])
        self.members[2].readiness = 503
        self.connect().put("k", "2")
        self.freeze(self.members[2])
        self.connect().put("k", "3")
        self.assertEqual(3, self.node.data[b"k"].version)

    def test_a_write_that_is_sent_back_goes_to_the_next_member_and_waits_there(self) -> None:
        self.patch("_Failover._patience", lambda _: LIMIT)
        for member in self.members:
            member.obstructed = True
        self.client.put("k", "v")
        self.assertEqual(1, self.ignored.qsize())
        self.assertEqual([0, 1, 0], [len(member.requests) for member in self.members])

    def test_a_member_that_has_sent_a_write_back_is_the_last_resort(self) -> None:
        self.patch("_Failover._patience", lambda _: LIMIT)
        self.node.obstructed = True
        for member in self.members[1:]:
            member.fault = lambda method, path: problem(503, "no_leader")
        self.client.put("k", "v")
        self.assertEqual(1, self.ignored.qsize())
        self.assertEqual(["PUT /api/v1/kv/k"], self.node.requests)

    def test_a_write_that_hangs_goes_to_no_other_member(self) -> None:
        for member in self.members:
            member.hangs = lambda method, path: method == "PUT"
        self.assertRaises(OutcomeUnknown, self.connect(timeout=2).put, "k", "v")
        self.assertEqual(1, self.ignored.qsize())

    def test_a_member_that_has_refused_is_asked_again_while_others_hang(self) -> None:
        self.freeze(*self.members[1:])
        refusals = iter([problem(503, "no_leader")] * 2)
        self.node.fault = lambda method, path: next(refusals, None)
        self.assertIsNone(self.client.get("k"))

    def test_every_call_ends_with_its_cause_if_all_members_hang(self) -> None:
        self.freeze(*self.members)
        client = self.connect(timeout=0.1)
        for call in client.get, client.delete, client.watch, client.copy, client.observe, client.lease:
            with self.subTest(call), self.assertRaises(Unavailable) as caught:
                call("5")
            self.assertIsInstance(caught.exception.__cause__, Unavailable)

    def test_the_timeout_covers_dns(self) -> None:
        answered = threading.Event()
        self.addCleanup(answered.set)
        with mock.patch("socket.getaddrinfo", lambda *_, **__: answered.wait(LIMIT) and []):
            with self.assertRaises(Unavailable) as caught:
                Client(self.node.url, 0.05).put("k", "v")
        self.assertIsInstance(caught.exception.__cause__.__cause__, TimeoutError)

    def test_a_handshake_that_hangs_is_passed(self) -> None:
        self.freeze()
        with socket.create_server(("127.0.0.1", 0)) as silent:
            endpoints = [f"https://127.0.0.1:{silent.getsockname()[1]}", self.node.url]
            self.assertEqual(0, Client(endpoints, None, ssl_context=ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)).count())

    def test_each_address_of_a_name_is_a_member(self) -> None:
        self.freeze(*self.members[:2])

        def connect(address: tuple[str, int], timeout: float) -> socket.socket:
            link = socket.socket()
            link.connect(self.members[int(address[0])].server_address)
            return link

        addresses = [(0, 0, 0, "", (number, 1)) for number in "012"]
        with mock.patch("socket.getaddrinfo", return_value=addresses), mock.patch("socket.create_connection", connect):
            Client("kv.test:1").put("k", "v")
            self.assertEqual("v", Client("kv.test:1").get("k").text)

    def test_another_cluster_is_used_only_if_it_has_most_addresses(self) -> None:
        for member in self.members:
            member.fault = lambda method, path, member=member: ok({"count": int(member.cluster, 16)})
        self.client.count()
        self.node.cluster = "0b"
        self.assertEqual(0x0A, self.client.count())
        self.members[1].cluster = self.members[2].cluster = "0b"
        with self.assertLogs("paxoskv"):
            self.assertEqual(0x0B, self.client.count())

    def test_the_last_token_stands_in_for_a_missing_one(self) -> None:
        client = Client(self.node.url, token=mock.Mock(side_effect=[FileNotFoundError, "A", OSError, "\n", "B"]))
        self.node.answer = lambda method, path, headers, body: ok({"count": ord(headers["Authorization"][-1])})
        self.assertRaises(FileNotFoundError, client.count)
        self.assertEqual(b"AAAB", bytes(client.count() for _ in range(4)))

    def test_calls_work_when_python_starts_no_more_threads(self) -> None:
        self.patch("_spawn", mock.Mock(side_effect=RuntimeError))
        self.assertEqual(2, self.client.put("k", "v"))
