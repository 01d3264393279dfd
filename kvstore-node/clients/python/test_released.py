"""Tests that programs written for a release keep working. Add to these lists; never remove from them."""

import ast
import functools
import inspect
import unittest
from urllib.parse import unquote_to_bytes

import paxoskv
from paxoskv import Client, KVStore, OutcomeUnknown, TokenConflict, Unavailable
from test_paxoskv import Answer, WithNode

EXPORTED = """
    Change Client Compacted ConditionFailed Entry KVError KVStore Lock LockTimeout OutcomeUnknown TokenConflict
    Unavailable Compare Delete Get Lease Member OperationResult Put Status TxnResult
    Diff Difference Match RevertResult
    LeaseLost PrefixCopy RenewedLease Watch
    opening
""".split()

OTHER_NAMES = """
    DEFAULT_ENDPOINT DEFAULT_URL LOCK_WAIT RETRY_PAUSE Text Value WATCH_TIMEOUT
    Change.key Client.endpoints Client.url Entry.key Entry.text Difference.key Match.key
    Lock.fence Lock.key Lock.loss PrefixCopy.failure PrefixCopy.revision RenewedLease.id RenewedLease.loss Watch.closed
    Client.__aenter__ Client.__aexit__ PrefixCopy.__aenter__ PrefixCopy.__aexit__
    RenewedLease.__aenter__ RenewedLease.__aexit__ Watch.__aenter__ Watch.__aexit__ Watch.__aiter__ Watch.__anext__
""".split()

# For each release, its functions with their arguments. A default of ... is not compared.
SIGNATURES = {
    "6ede42f": """
        KVError(message, status=None)
        TokenConflict(message, status=None)
        Client(url=..., timeout=30.0)
        Client.get(self, key)
        Client.get_bytes(self, key)
        Client.next_token(self)
        Client.set(self, key, value, token)
        Client.keys(self)
        KVStore(url=..., timeout=30.0, *, attempts=..., first_pause=..., longest_pause=..., sleep=...)
        KVStore.items(self)
        KVStore.values(self)
    """,
    "e026921": """
        KVError(message, status=None, code=None)
        Entry(raw_key, value, revision, create_revision, version, lease=0)
        Change(revision, raw_key, entry)
        Client(endpoints=..., *, timeout=30.0, ssl_context=None, user=None, password="", token=None)
        Client.get(self, key, *, revision=None, stale=False)
        Client.put(self, key, value, *, if_revision=None, if_absent=False, lease=None, ttl=None)
        Client.delete(self, key, *, if_revision=None)
        Client.entries(self, prefix="", *, start="", end="", revision=None, keys_only=False, page_size=1000)
        Client.snapshot(self, prefix="", *, start="", end="", page_size=1000)
        Client.count(self, prefix="", *, start="", end="")
        Client.delete_range(self, prefix="", *, start="", end="")
        Client.watch(self, key=None, *, prefix=None, from_revision=None)
        Client.grant_lease(self, ttl)
        Client.renew_lease(self, lease, *, timeout=None)
        Client.revoke_lease(self, lease)
        Client.lock(self, name, *, ttl=30, timeout=None)
        Lock(client, lease, ttl, requested)
        Lock.is_held(self)
        Lock.stop(self)
        KVStore(endpoints=...)
        KVStore.pop(self, key, *default)
        KVStore.popitem(self)
        KVStore.clear(self)
        KVStore.setdefault(self, key, default=None)
    """,
    "2a2e3c3f": """
        Change(revision, raw_key, entry, time=None)
        Client(endpoints=..., timeout=30.0, *, idle_connections=8)
        Client.close(self)
        Client.from_env()
        Client.get(self, key, *, at=None)
        Client.entries(self, prefix="", *, at=None, limit=None, stale=False)
        Client.snapshot(self, prefix="", *, limit=None)
        Client.history(self, key, *, limit=None, stale=False, page_size=100)
        Client.revision_at(self, point)
        Client.get_lease(self, lease)
        Client.leases(self)
        Client.status(self, *, confirmed=False)
        Client.txn(self, compare=..., success=..., failure=...)
        Compare(key, field, operator, operand)
        Get(key=None, prefix=None, start=None, end=None, limit=1000, keys_only=False)
        Put(key, value, lease=None)
        Delete(key=None, prefix=None, start=None, end=None)
        OperationResult(revision=0, deleted=0, entries=..., more=False)
        TxnResult(succeeded, revision, results)
        Lease(id, ttl, remaining, raw_keys)
        Member(member_id, name, role, peer_address, http_address, grpc_address)
        Status(cluster_id, member_id, name, role, leader, ready, revision, version, members, raw)
    """,
    "04b18252": """
        Client.diff(self, prefix=None, *, key=None, since=None, until=None, undo=None)
        Client.diff(self, *, only_deleted=False, include_leased=False, page_size=1000)
        Client.revert(self, diff)
        Client.search(self, text, *, prefix="", within="keys", ignore_case=False)
        Client.search(self, text, *, limit=None, stale=False, page_size=100)
        Difference(raw_key, change, action, before, after)
        Match(raw_key, size, revision, create_revision, version, lease, excerpt)
        RevertResult(reverted, skipped, left)
    """,
    "039cfb60": """
        Change(revision, raw_key, entry, time=None, ends_revision=True)
        Client.copy(self, prefix, *, on_change=None)
        Client.lease(self, ttl=30)
        Client.lock(self, name, *, ttl=30, timeout=None, value="")
        Client.observe(self, name)
        Client.shutdown(self)
        Diff.is_atomic(self)
        LeaseLost(message, status=None, code=None)
        Lock.on_loss(self, action)
        Lock.txn(self, compare=..., success=...)
        Lock.wait_for_loss(self, timeout=None)
        PrefixCopy.close(self)
        PrefixCopy.entries(self)
        PrefixCopy.get(self, key)
        PrefixCopy.is_stale(self)
        PrefixCopy.snapshot(self)
        PrefixCopy.wait_for_revision(self, revision, timeout)
        RenewedLease.close(self)
        RenewedLease.is_held(self)
        RenewedLease.on_loss(self, action)
        RenewedLease.wait_for_loss(self, timeout=None)
        Watch.close(self)
        Watch.is_stale(self)
        Watch.poll(self, timeout)
    """,
    "daab74b1": """
        Change(revision, raw_key, entry, time=None, ends_revision=True, user=None, lease_expired=False)
        Client(endpoints=..., timeout=30.0, *, exactly_once=False)
    """,
    "2d8d786d": """
        Client.copy(self, prefix, *, on_change=None, resume_at_fork=False)
    """,
}


def find(name: str) -> object:
    return functools.reduce(getattr, name.split("."), paxoskv)


class NamesTest(unittest.TestCase):
    def test_released_names_exist(self) -> None:
        self.assertEqual([], [name for name in EXPORTED if name not in paxoskv.__all__])
        for name in EXPORTED + OTHER_NAMES:
            with self.subTest(name):
                self.assertIsNotNone(find(name))

    def test_released_arguments_are_accepted(self) -> None:
        for release, lines in SIGNATURES.items():
            for line in lines.strip().splitlines():
                name, _, arguments = line.strip().partition("(")
                with self.subTest(release=release, function=name):
                    released = ast.parse(f"def released({arguments}: pass").body[0].args
                    self.assert_accepts(inspect.signature(find(name)), released)

    def assert_accepts(self, current: inspect.Signature, released: ast.arguments) -> None:
        positional = [argument.arg for argument in released.args]
        keywords = [argument.arg for argument in released.kwonlyargs]
        required = positional[: len(positional) - len(released.defaults)]
        current.bind(*required)
        current.bind(**dict.fromkeys(positional + keywords))
        for name, value in current.bind(*positional).arguments.items():
            self.assertIn((value, name), [(name, name), ("url", "endpoints")])
        if released.vararg:
            current.bind(*positional, None)
        optional = positional[len(required) :] + keywords
        for name, default in zip(optional, released.defaults + released.kw_defaults, strict=True):
            if default.value is not ...:
                self.assertEqual(default.value, current.parameters[name].default, name)

    def test_url_names_the_endpoint(self) -> None:
        self.assertEqual("http://localhost:4000", Client().url)
        self.assertEqual(["http://a:1"], Client(url="http://a:1/").endpoints)
        self.assertEqual("http://a:1", KVStore(url="http://a:1").client.url)
        with self.assertRaises(TypeError):
            Client("http://a:1", url="http://b:1")
        with self.assertRaises(TypeError):
            KVStore(Client(), 5)


class TokenRoutesTest(WithNode):
    def setUp(self) -> None:
        super().setUp()
        self.node.answer = self.answer

    def answer(self, method: str, path: str, headers: dict[str, str], body: bytes) -> Answer:
        token = str(self.node.revision + 1)
        if path == "/kvstore_next":
            return 200, {}, token.encode()
        if path == "/kvstore_keys":
            return 200, {}, b'["a", "b"]'
        name, _, query = path.removeprefix("/kvstore/").partition("?")
        key = unquote_to_bytes(name)
        if method == "GET":
            return (200, {}, self.node.data[key].value) if key in self.node.data else (404, {}, b"key not found\n")
        if query != f"token={token}":
            return 409, {}, b"token conflict"
        self.node.write(key, body)
        return 200, {}, b""

    def test_a_write_uses_up_its_token(self) -> None:
        token = self.client.next_token()
        self.assertIsNone(self.client.set("a/b", b"\xff", token))

        with self.assertRaisesRegex(TokenConflict, "token conflict") as caught:
            self.client.set("a/b", "other", token)
        self.assertEqual(409, caught.exception.status)
        self.assertEqual((2, 3), (token, self.client.next_token()))
        self.assertEqual(b"\xff", self.client.get_bytes("a/b"))
        self.assertIsNone(self.client.get_bytes("missing"))
        self.assertEqual(["a", "b"], self.client.keys())

    def test_a_failed_write_is_not_sent_again(self) -> None:
        other = self.start_node()
        for status, error in [(503, Unavailable), (504, OutcomeUnknown), (500, OutcomeUnknown), (0, OutcomeUnknown)]:
            self.node.fault = lambda method, path, status=status: (status, {}, b"no leader")
            with self.subTest(status), self.assertRaises(error):
                Client([self.node.url, other.url]).set("k", "v", 2)
        self.assertEqual([], other.requests)


class StoreTest(WithNode):
    def test_conflicts_end_after_the_attempts(self) -> None:
        self.store["k"] = "v"
        self.node.before_write = lambda: self.node.write(b"k", b"theirs")
        pauses: list[float] = []
        store = KVStore(self.node.url, 10, attempts=5, first_pause=1, longest_pause=3, sleep=pauses.append)

        with self.assertRaisesRegex(TokenConflict, "gave up after 5 attempts"):
            store.pop("k")

        self.assertEqual(5, self.node.requests.count("DELETE /api/v1/kv/k"))
        self.assertEqual(4, len(pauses))
        for pause, limit in zip(pauses, (1, 2, 3, 3), strict=False):
            self.assertTrue(0 <= pause <= limit, pauses)
        with self.assertRaises(ValueError):
            KVStore(attempts=0)

    def test_without_these_arguments_conflicts_have_no_limit(self) -> None:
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
