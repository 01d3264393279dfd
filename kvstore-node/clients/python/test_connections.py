"""Tests that connections are reused, and that this never sends a write twice."""

import copy
import pickle
import select
import socket
import threading
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

from paxoskv import Client, Compare, Get, OutcomeUnknown, Put, Unavailable, _Deadline, _Input
from test_paxoskv import WithNode, _Handler, problem

NO_ANSWER = (0, {}, b"")


class ConnectionTest(WithNode):
    def setUp(self) -> None:
        super().setUp()
        self.accepted: list[socket.socket] = []
        self.opened: list[socket.socket] = []
        self.now = 0.0
        self.on_connection = lambda: None
        test = self

        class KeepAlive(_Handler):
            protocol_version = "HTTP/1.1"
            disable_nagle_algorithm = True

            def setup(self) -> None:
                super().setup()
                test.accepted.append(self.connection)
                test.on_connection()

        def connect(*arguments: object, create=socket.create_connection) -> socket.socket:
            self.opened.append(connection := create(*arguments))
            return connection

        self.node.RequestHandlerClass = KeepAlive
        for patch in mock.patch("paxoskv._now", lambda: self.now), mock.patch("socket.create_connection", connect):
            patch.start()
            self.addCleanup(patch.stop)
        self.addCleanup(self.client.close)

    def open_connections(self) -> int:
        return sum(connection.fileno() >= 0 for connection in self.opened)

    def fail_once(self) -> None:
        faults = iter([NO_ANSWER])
        self.node.fault = lambda method, path: next(faults, None)

    def test_requests_share_one_connection(self) -> None:
        self.client.put("k", "v")
        self.assertIsNone(self.client.get("missing"))
        self.assertTrue(self.client.delete("k"))
        self.assertEqual(0, self.client.count())

        self.assertEqual(1, len(self.opened))

    def test_a_write_does_not_take_a_connection_that_the_node_has_closed(self) -> None:
        self.client.put("k", "1")
        self.accepted[0].shutdown(socket.SHUT_RDWR)
        select.select(self.opened, [], [], 60)

        self.client.put("k", "2")

        self.assertEqual((2, 2), (len(self.opened), self.node.data[b"k"].version))

    def test_a_write_on_a_connection_that_breaks_is_not_sent_again(self) -> None:
        other = self.start_node()
        writes = [
            lambda client: client.put("k", "v"),
            lambda client: client.put("k", "v", if_absent=True),
            lambda client: client.put("k", "v", if_revision=2),
            lambda client: client.delete("k"),
            lambda client: client.delete_range("k"),
            lambda client: client.grant_lease(5),
            lambda client: client.txn([Compare("k", "version", "=", 0)], [Put("k", "v")]),
            lambda client: client.txn([], [Get("k")], [Put("k", "v")]),
        ]
        for number, write in enumerate(writes, 1):
            with self.subTest(number), Client([self.node.url, other.url]) as client:
                client.get("k")
                self.fail_once()
                self.assertRaises(OutcomeUnknown, write, client)
                self.assertEqual((number, 2 * number), (len(self.opened), len(self.node.requests)))
        self.assertEqual([], other.requests)

    def test_only_large_parts_of_a_response_extend_the_timeout(self) -> None:
        sender, receiver = socket.socketpair()
        with sender, receiver, mock.patch("paxoskv.time.monotonic", lambda: self.now):
            with mock.patch("paxoskv._PART_BYTES", 10), _Input(receiver, _Deadline(30)) as response:
                sender.sendall(bytes(100))
                for self.now, size in (20, 10), (40, 10), (60, 9):
                    self.assertEqual(bytes(size), response.read(size))
                self.now = 70
                self.assertRaises(TimeoutError, response.read, 1)

    def test_the_outcome_in_a_response_counts_more_than_its_status(self) -> None:
        self.node.fault = lambda method, path: problem(429, "overloaded", "unknown")
        self.assertRaises(OutcomeUnknown, self.client.put, "k", "v")

    def test_a_read_on_a_connection_that_breaks_is_sent_once_more(self) -> None:
        self.client.put("k", "v")
        self.fail_once()
        self.assertEqual("v", self.client.get("k").text)

        self.node.fault = lambda method, path: NO_ANSWER
        self.assertRaises(Unavailable, self.client.get, "k")
        self.assertEqual(4, self.node.requests.count("GET /api/v1/kv/k"))

    def test_reads_take_connections_that_were_idle_for_longer_than_writes_do(self) -> None:
        counts = []
        for idle, request in [(0, "delete"), (0.5, "delete"), (2, "delete"), (4, "get"), (6, "get")]:
            self.now += idle
            getattr(self.client, request)("k")
            counts.append(len(self.opened))

        self.assertEqual([1, 1, 2, 2, 3], counts)
        self.assertEqual(1, self.open_connections())

    def test_a_busy_connection_is_replaced_after_a_minute(self) -> None:
        for self.now in range(0, 76, 4):
            self.client.get("k")

        self.assertEqual(2, len(self.opened))

    def test_threads_get_their_own_responses_and_few_connections_stay(self) -> None:
        all_connected = threading.Barrier(6)
        self.on_connection = lambda: len(self.accepted) <= 6 and all_connected.wait(60)

        with Client(self.node.url, idle_connections=2) as client:

            def write_and_read(name: str) -> list[str]:
                return [client.put(name, name * count) and client.get(name).text for count in range(1, 6)]

            with ThreadPoolExecutor(6) as threads:
                read = list(threads.map(write_and_read, "abcdef"))

            self.assertEqual([[name * count for count in range(1, 6)] for name in "abcdef"], read)
            self.assertLessEqual(self.open_connections(), 2)
        self.assertEqual(0, self.open_connections())

    def test_reuse_can_be_disabled(self) -> None:
        client = Client(self.node.url, idle_connections=0)
        client.get("k")
        client.get("k")

        self.assertEqual((2, 0), (len(self.opened), self.open_connections()))

    def test_a_copy_of_a_client_opens_its_own_connection(self) -> None:
        self.client.put("k", "v")
        for other in pickle.loads(pickle.dumps(self.client)), copy.deepcopy(self.client):
            with other:
                self.assertEqual("v", other.get("k").text)

        self.assertEqual(3, len(self.opened))

    def test_a_client_that_is_dropped_closes_its_connections(self) -> None:
        Client(self.node.url).get("k")

        self.assertEqual((1, 0), (len(self.opened), self.open_connections()))

    def test_each_request_has_its_own_timeout(self) -> None:
        self.node.fault = lambda method, path: (200, {}, b'{"ttl": "5", "deleted": 0}')
        with Client(self.node.url, "2m") as client, mock.patch("paxoskv.time.monotonic", lambda: 0):
            client.renew_lease(1, timeout="100s")
            self.assertEqual(100, self.opened[0].gettimeout())
            client.delete_range("k")
            self.assertEqual(120, self.opened[0].gettimeout())
