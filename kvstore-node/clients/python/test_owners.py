"""Tests that leases and locks survive faults, and that their owners learn of a loss. The tests move the clock."""

import pickle
import threading
from unittest import mock

from paxoskv import Compare, LeaseLost, Put, Unavailable
from test_failover import LIMIT, WithMembers
from test_following import started
from test_operations import NUMBERS, ok
from test_paxoskv import Answer, Stored, describe, problem

OWNER = {"key": "job/ab", "lease": "00000000000000ab", "revision": "4"}


class WithOwners(WithMembers):
    def setUp(self) -> None:
        super().setUp()
        self.now = 0.0
        self.patch("_now", lambda: self.now)
        self.patch("_KEY_INTERVAL", 0.01)
        self.answers = {
            "/keepalive": ok({"ttl": "2"}),
            "/leases": ok({"id": "ab"}),
            "/locks/": ok(OWNER),
            "/kv?": self.key(created=4),
        }
        self.all_answer(lambda method, path: next(answer for part, answer in self.answers.items() if part in path))

    @staticmethod
    def key(created: int) -> Answer:
        return 200, {**describe(Stored(b"", 8, created, 1)), "X-KV-Lease": "ab"}, b""

    def requests(self, part: str) -> int:
        return sum(part in request for member in self.members for request in member.requests)


class OwnerTest(WithOwners):
    def await_renewal(self, held) -> None:
        self.now += 1
        self.until(lambda: held._keeper.left() > 1)

    def test_a_lock_is_acquired_renewed_and_released_past_two_members_that_hang(self) -> None:
        self.freeze(*self.members[:2])
        with self.client.lock("job", ttl=2) as lock:
            self.members[1].hangs = lambda method, path: False
            self.freeze(self.members[2])
            self.await_renewal(lock)
            self.node.hangs = lambda method, path: False
            self.freeze(self.members[1])
        self.assertIsNone(lock.loss)
        self.assertTrue(self.requests("DELETE"))

    def test_a_lease_survives_a_rejected_token_and_one_node_that_denies_it(self) -> None:
        with self.client.lease(2) as lease:
            self.answers["/keepalive"] = problem(401, "invalid_token")
            self.until(lambda: self.requests("/keepalive") > 3)
            self.answers["/keepalive"] = ok({"ttl": "2"})
            self.await_renewal(lease)
            self.patch("_Failover._patience", lambda _: LIMIT)
            self.node.fault = lambda method, path: problem(404, "lease_not_found")
            self.await_renewal(lease)
            self.assertTrue(lease.is_held())

    def test_an_owner_is_told_of_each_kind_of_loss(self) -> None:
        for part, answer, reason in [
            ("/kv?", problem(404, "key_not_found"), "deleted"),
            ("/kv?", self.key(created=7), "replaced"),
            ("/keepalive", problem(404, "lease_not_found"), "revoked"),
        ]:
            told = threading.Event()
            with self.client.lock("job", ttl=2) as lock, mock.patch.dict(self.answers, {part: answer}):
                lock.on_loss(told.set)
                self.assertTrue(told.wait(LIMIT))
                self.assertRaisesRegex(LeaseLost, reason, lock.txn)

    def test_the_end_of_a_block_reports_a_loss_after_the_release(self) -> None:
        with self.assertRaisesRegex(LeaseLost, "renewed it in time"), self.client.lock("job", ttl=2) as lock:
            self.assertTrue(lock.is_held() and lock.loss is None and not lock.wait_for_loss(0))
            self.now = 1.8
        self.assertTrue(self.requests("DELETE"))

    def test_the_end_of_a_block_reports_no_loss_that_the_program_knows(self) -> None:
        for learn in (
            lambda lock: lock.is_held(),
            lambda lock: lock.loss,
            lambda lock: lock.wait_for_loss(),
            lambda lock: lock.on_loss(lambda: None),
            lambda lock: self.assertRaises(LeaseLost, lock.txn),
        ):
            with self.client.lock("job", ttl=2) as lock:
                self.now += 2
                learn(lock)
            self.assertIsInstance(lock.loss, LeaseLost)

    def test_a_loss_does_not_hide_the_exception_of_the_block(self) -> None:
        with self.assertRaises(KeyError), self.client.lock("job", ttl=2):
            self.now = 1.8
            raise KeyError

    def test_a_loss_comes_before_the_expiry_and_is_final(self) -> None:
        self.answers["/keepalive"] = problem(503, "no_leader")
        with self.client.lease(2) as lease:
            self.until(lambda: self.requests("/keepalive") > 3)
            self.assertFalse(lease.wait_for_loss(0))
            self.now = 1.8
            self.assertIsInstance(lease.loss.__cause__, Unavailable)
            self.answers["/keepalive"] = ok({"ttl": "2"})
            self.now = 0
            self.assertFalse(lease.is_held())

    def test_the_renewals_end_with_a_loss_that_nobody_asks_about(self) -> None:
        self.answers["/keepalive"] = problem(503, "no_leader")
        others = set(threading.enumerate())
        with self.client.lease(2):
            (renewals,) = (each for each in set(threading.enumerate()) - others if each.name == "paxoskv-lease")
            self.now = 1.8
            self.until(lambda: not renewals.is_alive())

    def test_a_shutdown_tells_the_owner_before_it_releases(self) -> None:
        releases = []
        with self.client.lock("job") as lock:
            self.client.close()
            pickle.loads(pickle.dumps(self.client)).shutdown()
            self.assertTrue(lock.is_held())
            lock.on_loss(lambda: releases.append(self.requests("DELETE")))
            self.client.shutdown()
            self.assertEqual(([0], True), (releases, self.requests("DELETE") > 0))

    def test_a_waiter_gets_the_lock_although_its_member_hangs(self) -> None:
        self.patch("LOCK_WAIT", 600)
        self.freeze()
        for member in self.members:
            member.hangs = lambda method, path: "wait=600" in path
        block = self.client.lock("job")
        self.assertEqual("job/ab", started(block.__enter__).result(LIMIT).key)
        block.__exit__(None, None, None)

    def test_a_wait_ends_with_its_lease_or_its_client(self) -> None:
        self.answers["/locks/"] = ok({**OWNER, "lease": "cd"})
        for member in self.members:
            member.hangs = lambda method, path: "wait=" in path
        for end in self.client.shutdown, lambda: self.answers.update({"/keepalive": problem(404, "lease_not_found")}):
            waiter = started(self.client.lock("job", ttl=2).__enter__)
            self.ignored.get(timeout=LIMIT)
            end()
            self.assertIsInstance(waiter.result(LIMIT), LeaseLost)

    def test_the_timeout_of_a_lock_also_limits_its_grant(self) -> None:
        self.patch("_LOCK_GRACE", 0.1)
        self.freeze(*self.members)
        waiter = started(self.connect(timeout=None).lock("job", timeout=0).__enter__)
        self.assertIsInstance(waiter.result(LIMIT), Unavailable)

    def test_a_fenced_transaction_tells_a_loss_from_another_condition(self) -> None:
        def failed(*items: dict[str, str]) -> Answer:
            return ok({"succeeded": False, "revision": "9", "results": [{"items": items}]})

        self.answers["/txn"] = failed({**OWNER, **NUMBERS})
        with self.client.lock("job") as lock:
            self.assertEqual(Compare(b"job/ab", "create_revision", "=", 4), lock.fence)
            self.assertFalse(lock.txn([Compare("k", "version", "=", 1)], [Put("k", "v")]))
            self.answers["/txn"] = failed()
            self.assertRaises(LeaseLost, lock.txn, success=[Put("k", "v")])
