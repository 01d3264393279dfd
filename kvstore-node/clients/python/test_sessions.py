"""Tests exactly-once writes against members that keep the results of client sessions."""

import itertools
import pickle
from concurrent.futures import ThreadPoolExecutor

from paxoskv import ConditionFailed, Get, KVError, OutcomeUnknown, Put, Unavailable
from test_failover import LIMIT, WithMembers
from test_following import started
from test_operations import ok
from test_paxoskv import Answer, FakeNode, problem

LOST = (0, {}, b"")
ENDED = problem(410, "session_ended", "unknown")


class SessionTest(WithMembers):
    def setUp(self) -> None:
        super().setUp()
        self.patch("_Failover._patience", lambda _: LIMIT)
        self.patch("_ATTEMPT_SECONDS", LIMIT)
        self.patch("_REVOKE_SECONDS", LIMIT)
        self.ids = map(str, itertools.count(1))
        self.sessions: dict[str, dict[str, Answer]] = {}
        self.attempts: list[str] = []
        self.instead = iter(())
        for member in self.members:
            member.answer = self.answer
        self.client = self.connect(exactly_once=True)

    def answer(self, method: str, path: str, headers: dict[str, str], body: bytes) -> Answer:
        if path == "/api/v1/sessions":
            session = next(self.ids)
            self.sessions[session] = {}
            return ok({"id": session})
        if "/leases/" in path:
            found = (self.sessions.pop if method == "DELETE" else self.sessions.get)(path.split("/")[4], None)
            return problem(404, "lease_not_found") if found is None else ok({})
        if path.startswith("/api/v1/txn"):
            return ok({"succeeded": "X-KV-Once" in headers, "revision": 1, "results": []})
        if not path.endswith("once=true"):
            return FakeNode.answer(self.node, method, path, headers, body)
        self.attempts.append(headers["X-KV-Once"])
        session, number, _ = headers["X-KV-Once"].split("/")
        if (results := self.sessions.get(session)) is None:
            return ENDED
        status, fields, text = results.get(number) or FakeNode.answer(self.node, method, path, headers, body)
        results[number] = status, {**fields, "X-KV-Result": "first"}, text
        return next(self.instead, results[number])

    def test_a_write_is_repeated_until_it_has_its_first_result(self) -> None:
        self.instead = iter([LOST, (502, {}, b""), *[problem(503, "no_leader")] * 4, problem(429, "session_full")])
        self.assertEqual(2, self.client.put("k", "v"))
        self.assertEqual(["1/1/1"] * 8, self.attempts)
        self.instead = iter([LOST])
        self.assertRaises(ConditionFailed, self.client.put, "k", "v", if_absent=True)
        for delete in self.client.delete, self.client.delete_range:
            self.client.put("k", "v")
            self.instead = iter([LOST])
            self.assertEqual(1, delete("k"))

    def test_a_write_leaves_a_member_that_hangs(self) -> None:
        self.patch("_ATTEMPT_SECONDS", 0.05)
        self.node.hangs = lambda method, path: method == "PUT"
        self.assertEqual(2, self.client.put("k", "v"))

    def test_only_writes_with_the_option_use_a_session(self) -> None:
        self.connect().put("k", "v")
        self.client.get("k")
        self.assertFalse(self.client.txn(success=[Get("k")]) or self.sessions)
        self.assertTrue(self.client.txn(success=[Put("k", "v")]))

    def test_only_a_write_that_had_no_effect_moves_to_a_new_session(self) -> None:
        self.instead = iter([LOST, ENDED])
        self.assertRaisesRegex(OutcomeUnknown, "session_ended", self.client.put, "k", "1")
        self.client.put("k", "2")
        self.sessions.clear()
        self.client.put("k", "3")
        self.assertEqual(["1/1/1", "1/1/1", "2/1/1", "2/2/2", "3/1/1"], self.attempts)

    def test_only_a_stored_error_ends_the_doubt(self) -> None:
        denied = problem(403, "denied")
        full = 507, {"X-KV-Result": "repeated"}, b"{}"
        for answers, kind in ([denied], KVError), ([LOST, denied], OutcomeUnknown), ([LOST, full], KVError):
            self.instead = iter(answers)
            self.assertIs(kind, type(started(self.client.put, "k", "v").result(LIMIT)))

    def test_the_timeout_leaves_the_outcome_open_only_after_a_lost_response(self) -> None:
        clock = [0]
        self.patch("time.monotonic", lambda: clock[0])

        def late_refusals():
            clock[0] += LIMIT
            yield from itertools.repeat(problem(503, "no_leader"))

        self.instead = itertools.chain([LOST], late_refusals())
        self.assertRaises(OutcomeUnknown, self.client.put, "k", "v")
        self.all_answer(lambda method, path: problem(503, "no_leader"))
        self.patch("time.sleep", lambda seconds: next(late_refusals()))
        self.assertRaises(Unavailable, self.client.put, "k", "v")

    def test_an_idle_session_is_renewed_or_replaced(self) -> None:
        for now in 0, 59, 61, 200:
            self.patch("_now", lambda now=now: now)
            if now == 200:
                self.sessions.clear()
            self.client.put("k", "v")
        self.assertEqual(["1/1/1", "1/2/2", "1/3/3", "2/1/1"], self.attempts)
        self.assertEqual(2, self.node.requests.count("POST /api/v1/leases/1/keepalive"))

    def test_threads_share_a_session_and_an_unpickled_client_does_not(self) -> None:
        with ThreadPoolExecutor(4) as threads:
            self.assertEqual(8, len(set(threads.map(self.client.put, "abcdefgh", "abcdefgh"))))
        with pickle.loads(pickle.dumps(self.client)) as other:
            other.put("k", "v")
        self.assertEqual((["1"], "2/1/1"), (list(self.sessions), self.attempts[-1]))

    def test_an_unfinished_write_holds_back_the_mark_and_the_end_of_its_session(self) -> None:
        self.all_answer(lambda method, path: LOST if "slow" in path else None)
        slow = started(self.client.put, "slow", "v")
        self.until(lambda: self.sessions)
        self.client.put("k", "v")
        self.client.close()
        self.all_answer(lambda method, path: None)
        self.assertEqual((3, ["1/2/1", "1/1/1"], {}), (slow.result(LIMIT), self.attempts, self.sessions))

    def test_the_first_session_waits_for_a_member_that_restarts(self) -> None:
        refusals = iter([problem(503, "sessions_unavailable")] * 4)
        self.all_answer(lambda method, path: next(refusals, None))
        self.assertEqual(2, self.client.put("k", "v"))

    def test_attempts_get_ever_more_time_and_a_large_one_gets_all(self) -> None:
        limits: list[float] = []

        def time_out(transport, request) -> None:
            limits.append(request.timeout)
            raise OutcomeUnknown("timed out")

        client = self.connect(timeout=30, exactly_once=True)
        client.put("k", "v")
        self.patch("_ATTEMPT_SECONDS", 2)
        self.patch("time.monotonic", lambda: sum(limits))
        self.patch("_Transport.send", time_out)
        for size in 0, 1 << 20:
            self.assertRaises(OutcomeUnknown, client.put, "k", bytes(size))
        self.assertEqual([2, 4, 8, 16, 30], limits)
