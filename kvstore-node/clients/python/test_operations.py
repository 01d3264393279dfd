"""Tests the requests and results of transactions, history, status, leases and limits."""

import json
import os
import time
import unittest
from datetime import UTC, datetime, timedelta
from unittest import mock
from urllib.parse import parse_qs, urlsplit

from paxoskv import Change, Client, Compare, Delete, Entry, Get, Lease, Member, OperationResult, Put
from test_paxoskv import Answer, WithNode, problem

NUMBERS = {"create_revision": "4", "mod_revision": "5", "version": "2"}


def ok(document: object) -> Answer:
    return 200, {}, json.dumps(document).encode()


class WithAnswers(WithNode):
    def answer_with(self, *answers: Answer) -> None:
        """The node gives these responses in turn, and records the headers and bodies of the requests."""
        self.headers: list[dict[str, str]] = []
        self.bodies: list[object] = []
        self.paths: list[str] = []
        left = iter(answers)

        def answer(method: str, path: str, headers: dict[str, str], body: bytes) -> Answer:
            self.paths.append(path)
            self.headers.append(headers)
            self.bodies.append(json.loads(body) if body.startswith(b"{") else body)
            return next(left)

        self.node.answer = answer


class TxnTest(WithAnswers):
    def test_conditions_operations_and_results(self) -> None:
        results = [{"mod_revision": "6"}, {"deleted": 2}, {"items": [{"key": "a", **NUMBERS}], "more": True}]
        self.answer_with(ok({"succeeded": True, "revision": "6", "results": results}))

        result = self.client.txn(
            [Compare("a", "revision", "==", 5), Compare("a", "value", "!=", b"\xff"), Compare("a", "lease", ">", 171)],
            [Put("a", "", lease=171), Delete(prefix="b"), Get(start="a", end="b", limit=1, keys_only=True)],
            [Get("a")],
        )

        compare = [
            {"key_base64": "YQ==", "operator": "=", "mod_revision": "5"},
            {"key_base64": "YQ==", "operator": "!=", "value_base64": "_w=="},
            {"key_base64": "YQ==", "operator": ">", "lease": "00000000000000ab"},
        ]
        success = [
            {"put": {"key_base64": "YQ==", "value_base64": "", "lease": "00000000000000ab"}},
            {"delete": {"prefix_base64": "Yg=="}},
            {"get": {"start_base64": "YQ==", "end_base64": "Yg==", "limit": 1, "keys_only": True}},
        ]
        failure = [{"get": {"key_base64": "YQ==", "limit": 1000, "keys_only": False}}]
        self.assertEqual([{"compare": compare, "success": success, "failure": failure}], self.bodies)
        self.assertEqual((True, 6), (bool(result), result.revision))
        read = OperationResult(entries=(Entry(b"a", b"", 5, 4, 2),), more=True)
        self.assertEqual((OperationResult(revision=6), OperationResult(deleted=2), read), result.results)

    def test_a_transaction_that_only_reads_continues_at_the_next_endpoint(self) -> None:
        self.answer_with((0, {}, b""), ok({"succeeded": False, "revision": "6", "results": []}))

        result = Client([self.node.url, self.node.url]).txn([Compare("a", "version", ">", 0)], [Get("a")])

        self.assertEqual((False, False, 2), (bool(result), result.succeeded, len(self.bodies)))

    def test_mistakes_are_rejected_before_anything_is_sent(self) -> None:
        for error, message, arguments in [
            (ValueError, "invalid field 'rev'", {"compare": [Compare("a", "rev", "=", 1)]}),
            (ValueError, "invalid operator '>='", {"compare": [Compare("a", "version", ">=", 1)]}),
            (TypeError, "str or bytes, not int", {"compare": [Compare("a", "value", "=", 1)]}),
            (TypeError, "is int, not str", {"compare": [Compare("a", "version", "=", "1")]}),
            (TypeError, "list of Compare, but contains Put", {"compare": [Put("a", "1")]}),
            (TypeError, "success must be a list", {"success": Put("a", "1")}),
            (ValueError, "Delete requires", {"success": [Delete()]}),
            (ValueError, "Delete requires", {"success": [Delete(prefix="")]}),
            (ValueError, "Delete requires", {"success": [Delete("a", prefix="a")]}),
            (ValueError, "Get requires", {"failure": [Get(start="a")]}),
        ]:
            with self.subTest(arguments), self.assertRaisesRegex(error, message):
                self.client.txn(**arguments)
        self.assertEqual([], self.node.requests)


class ReadTest(WithAnswers):
    def test_a_history_names_the_authors_that_it_knows(self) -> None:
        items = [{"mod_revision": "3", "deleted": True, **by} for by in ({"user": "ann"}, {"lease_expired": True}, {})]
        self.node.fault = lambda method, path: ok({"revision": "9", "items": items})
        authors = [(change.user, change.lease_expired) for change in self.client.history("k")]
        self.assertEqual([("ann", False), (None, True), (None, False)], authors)

    def test_history_has_writes_and_deletions_from_all_pages(self) -> None:
        self.answer_with(
            ok({"revision": "7", "items": [{"mod_revision": "7", "deleted": True}], "cursor": "5"}),
            ok({"revision": "8", "items": [{"value": "red", **NUMBERS}], "cursor": "4"}),
        )

        history = list(self.client.history("a", limit=2))

        self.assertEqual([Change(7, b"a", None), Change(5, b"a", Entry(b"a", b"red", 5, 4, 2))], history)
        path = "GET /api/v1/history?key_base64=YQ%3D%3D"
        self.assertEqual([f"{path}&limit=2", f"{path}&limit=1&cursor=5"], self.node.requests)

    def test_a_limit_requests_no_more_than_it_needs(self) -> None:
        for key in b"abcde":
            self.node.write(bytes([key]), b"v")

        self.assertEqual(["a", "b", "c"], [entry.key for entry in self.client.entries(limit=3, page_size=2)])
        self.assertEqual(["GET /api/v1/kv?limit=2", "GET /api/v1/kv?limit=1&cursor=c"], self.node.requests)
        self.assertEqual(["a"], [entry.key for entry in self.client.snapshot(limit=1)[1]])
        self.assertEqual(5, len(list(self.client.entries(limit=50_000, page_size=20_000, stale=True))))
        self.assertEqual("GET /api/v1/kv?consistency=stale&limit=10000", self.node.requests[-1])
        for limit in (0, -1, "3", 1.5):
            with self.assertRaisesRegex(ValueError, "invalid limit"):
                self.client.entries(limit=limit)

    def test_lease_details(self) -> None:
        keys = [{"key": "a"}, {"key_base64": "/w=="}]
        lease = ok({"id": "00000000000000ab", "ttl": "30", "remaining": "12", "keys": keys})
        self.answer_with(lease, problem(404, "lease_not_found"), ok({"leases": ["00000000000000ab"]}))

        self.assertEqual(Lease(171, 30, 12, (b"a", b"\xff")), self.client.get_lease(171))
        self.assertIsNone(self.client.get_lease(172))
        self.assertEqual([171], self.client.leases())
        self.assertEqual("GET /api/v1/leases/00000000000000ab", self.node.requests[0])

    def test_status(self) -> None:
        addresses = {"peer_address": "a:3000", "http_address": "a:4000", "grpc_address": "a:5000"}
        node = {"member_id": "01", "name": "n1"}
        cluster = {"cluster_id": "0c", **node, "role": "follower", "ready": True, "revision": "42", "version": "1.2"}
        cluster["members"] = [{**node, "role": "voter", **addresses}]
        self.answer_with(ok({**cluster, "leader": {"member_id": "02", "name": "n2"}}), ok(cluster))

        status = self.client.status(confirmed=True)

        self.assertEqual(("n1", "follower", "n2", 42), (status.name, status.role, status.leader, status.revision))
        self.assertEqual((Member("01", "n1", "voter", "a:3000", "a:4000", "a:5000"),), status.members)
        self.assertIsNone(self.client.status().leader)
        self.assertEqual(["GET /api/v1/cluster?confirmed=true", "GET /api/v1/cluster"], self.node.requests)

    def test_a_watch_continues_with_a_renewed_token(self) -> None:
        event = b'id: 5\ndata: {"revision": "5", "changes": [{"type": "delete", "key": "a"}]}\n\n'
        self.answer_with((200, {}, b"event: progress\nid: 4\n\n: the token has expired\n\n"), (200, {}, event))
        tokens = iter(["old", "new\n"])

        self.assertEqual(5, next(Client(self.node.url, token=lambda: next(tokens)).watch(prefix="")).revision)
        self.assertEqual(["Bearer old", "Bearer new"], [sent["Authorization"] for sent in self.headers])
        self.assertEqual("4", self.headers[1]["Last-Event-ID"])

    def test_a_watch_continues_after_a_break_inside_a_character(self) -> None:
        event = 'id: 5\n:\ndata: {"revision": "5", "changes": [{"type": "delete", "key": "ä"}]}\n\n'.encode()
        self.answer_with((200, {}, b"event: progress\nid: 4\n\n" + event[: event.index(b"\xa4")]), (200, {}, event))

        self.assertEqual("ä", next(self.client.watch(prefix="")).key)
        self.assertEqual("4", self.headers[1]["Last-Event-ID"])


class PointsInTimeTest(WithAnswers):
    def sent(self) -> str:
        return parse_qs(urlsplit(self.paths[-1]).query)["at"][0]

    def test_the_forms_of_a_point(self) -> None:
        local = datetime.fromisoformat("2026-03-01T09:42").astimezone()
        forms = [
            (7, "7"),
            ("-5m", "-5m"),
            (timedelta(minutes=5), "-300000ms"),
            (timedelta(minutes=-5), "-300000ms"),
            (local, local.isoformat()),
            ("2026-03-01 9:42", local.isoformat()),
        ]
        for point, text in forms:
            self.answer_with(ok({"revision": "41"}))
            self.assertEqual(self.client.revision_at(point), 41)
            self.assertEqual(self.sent(), text)

    def test_an_invalid_point_is_not_sent(self) -> None:
        self.answer_with()

        self.assertRaises(TypeError, self.client.revision_at, 1.5)
        self.assertRaises(TypeError, self.client.get, "a", at=True)
        self.assertRaises(ValueError, self.client.revision_at, "25:00")
        self.assertEqual(self.paths, [])

    @unittest.skipUnless(hasattr(time, "tzset"), "needs time.tzset")
    def test_a_local_time_at_a_change_of_the_clocks_is_not_guessed(self) -> None:
        self.addCleanup(time.tzset)
        with mock.patch.dict(os.environ, TZ="CET-1CEST,M3.5.0,M10.5.0/3"):
            time.tzset()
            for text in ("2026-03-29 02:30", "2026-10-25 02:30"):
                self.assertRaisesRegex(ValueError, "skip or repeat", self.client.revision_at, text)

    def test_reads_send_the_point(self) -> None:
        self.answer_with(problem(404, "key_not_found"), ok({"revision": "4", "items": []}))

        self.assertIsNone(self.client.get("a", at="-1m"))
        self.assertEqual(self.sent(), "-1m")
        self.assertEqual(list(self.client.entries(at="-2m")), [])
        self.assertEqual(self.sent(), "-2m")

    def test_changes_have_times(self) -> None:
        items = [{"mod_revision": "7", "deleted": True, "time": "2026-03-01T10:42:07Z"}, NUMBERS]
        self.answer_with(ok({"revision": "7", "items": items}))

        times = [change.time for change in self.client.history("a")]

        self.assertEqual(times, [datetime(2026, 3, 1, 10, 42, 7, tzinfo=UTC), None])
