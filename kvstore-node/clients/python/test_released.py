"""Tests that the names and arguments of the latest release still exist."""

import ast
import functools
import inspect
import unittest

import paxoskv

EXPORTED = """
    Change Client Compacted ConditionFailed Entry KVError KVStore Lock LockTimeout OutcomeUnknown
    Unavailable Compare Delete Get Lease Member OperationResult Put Status TxnResult
    Diff Difference Match RevertResult
    LeaseLost PrefixCopy RenewedLease Watch
    opening
""".split()

OTHER_NAMES = """
    DEFAULT_ENDPOINT LOCK_WAIT RETRY_PAUSE Text WATCH_TIMEOUT
    Change.key Client.endpoints Entry.key Entry.text Difference.key Match.key
    Lock.fence Lock.key Lock.loss PrefixCopy.failure PrefixCopy.revision RenewedLease.id RenewedLease.loss Watch.closed
    Client.__aenter__ Client.__aexit__ PrefixCopy.__aenter__ PrefixCopy.__aexit__
    RenewedLease.__aenter__ RenewedLease.__aexit__ Watch.__aenter__ Watch.__aexit__ Watch.__aiter__ Watch.__anext__
""".split()

# Functions with their arguments. A default of ... is not compared.
SIGNATURES = """
    Change(revision, raw_key, entry, time=None, ends_revision=True, user=None, lease_expired=False)
    Client(endpoints=..., *, timeout=30.0, ssl_context=None, user=None, password="", token=None)
    Client(endpoints=..., timeout=30.0, *, exactly_once=False)
    Client(endpoints=..., timeout=30.0, *, idle_connections=8)
    Client.close(self)
    Client.copy(self, prefix, *, on_change=None, resume_at_fork=False)
    Client.count(self, prefix="", *, start="", end="")
    Client.delete(self, key, *, if_revision=None)
    Client.delete_range(self, prefix="", *, start="", end="")
    Client.diff(self, *, only_deleted=False, include_leased=False, page_size=1000)
    Client.diff(self, prefix=None, *, key=None, since=None, until=None, undo=None)
    Client.entries(self, prefix="", *, at=None, limit=None, stale=False)
    Client.entries(self, prefix="", *, start="", end="", revision=None, keys_only=False, page_size=1000)
    Client.from_env()
    Client.get(self, key, *, at=None)
    Client.get(self, key, *, revision=None, stale=False)
    Client.get_lease(self, lease)
    Client.grant_lease(self, ttl)
    Client.history(self, key, *, limit=None, stale=False, page_size=100)
    Client.lease(self, ttl=30)
    Client.leases(self)
    Client.lock(self, name, *, ttl=30, timeout=None, value="")
    Client.observe(self, name)
    Client.put(self, key, value, *, if_revision=None, if_absent=False, lease=None, ttl=None)
    Client.renew_lease(self, lease, *, timeout=None)
    Client.revert(self, diff)
    Client.revision_at(self, point)
    Client.revoke_lease(self, lease)
    Client.search(self, text, *, limit=None, stale=False, page_size=100)
    Client.search(self, text, *, prefix="", within="keys", ignore_case=False)
    Client.shutdown(self)
    Client.snapshot(self, prefix="", *, limit=None)
    Client.snapshot(self, prefix="", *, start="", end="", page_size=1000)
    Client.status(self, *, confirmed=False)
    Client.txn(self, compare=..., success=..., failure=...)
    Client.watch(self, key=None, *, prefix=None, from_revision=None)
    Compare(key, field, operator, operand)
    Delete(key=None, prefix=None, start=None, end=None)
    Diff.is_atomic(self)
    Difference(raw_key, change, action, before, after)
    Entry(raw_key, value, revision, create_revision, version, lease=0)
    Get(key=None, prefix=None, start=None, end=None, limit=1000, keys_only=False)
    KVError(message, status=None, code=None)
    KVStore(endpoints=..., timeout=30.0)
    KVStore.clear(self)
    KVStore.items(self)
    KVStore.pop(self, key, *default)
    KVStore.popitem(self)
    KVStore.setdefault(self, key, default=None)
    KVStore.values(self)
    Lease(id, ttl, remaining, raw_keys)
    LeaseLost(message, status=None, code=None)
    Lock(client, lease, ttl, requested)
    Lock.is_held(self)
    Lock.on_loss(self, action)
    Lock.stop(self)
    Lock.txn(self, compare=..., success=...)
    Lock.wait_for_loss(self, timeout=None)
    Match(raw_key, size, revision, create_revision, version, lease, excerpt)
    Member(member_id, name, role, peer_address, http_address, grpc_address)
    OperationResult(revision=0, deleted=0, entries=..., more=False)
    PrefixCopy.close(self)
    PrefixCopy.entries(self)
    PrefixCopy.get(self, key)
    PrefixCopy.is_stale(self)
    PrefixCopy.snapshot(self)
    PrefixCopy.wait_for_revision(self, revision, timeout)
    Put(key, value, lease=None)
    RenewedLease.close(self)
    RenewedLease.is_held(self)
    RenewedLease.on_loss(self, action)
    RenewedLease.wait_for_loss(self, timeout=None)
    RevertResult(reverted, skipped, left)
    Status(cluster_id, member_id, name, role, leader, ready, revision, version, members, raw)
    TxnResult(succeeded, revision, results)
    Watch.close(self)
    Watch.is_stale(self)
    Watch.poll(self, timeout)
""".strip().splitlines()


def find(name: str) -> object:
    return functools.reduce(getattr, name.split("."), paxoskv)


class NamesTest(unittest.TestCase):
    def test_released_names_exist(self) -> None:
        self.assertEqual([], [name for name in EXPORTED if name not in paxoskv.__all__])
        for name in EXPORTED + OTHER_NAMES:
            with self.subTest(name):
                self.assertIsNotNone(find(name))

    def test_released_arguments_are_accepted(self) -> None:
        for line in SIGNATURES:
            name, _, arguments = line.strip().partition("(")
            with self.subTest(name):
                released = ast.parse(f"def released({arguments}: pass").body[0].args
                self.assert_accepts(inspect.signature(find(name)), released)

    def assert_accepts(self, current: inspect.Signature, released: ast.arguments) -> None:
        positional = [argument.arg for argument in released.args]
        keywords = [argument.arg for argument in released.kwonlyargs]
        required = positional[: len(positional) - len(released.defaults)]
        current.bind(*required)
        current.bind(**dict.fromkeys(positional + keywords))
        for name, value in current.bind(*positional).arguments.items():
            self.assertEqual(name, value)
        if released.vararg:
            current.bind(*positional, None)
        optional = positional[len(required) :] + keywords
        for name, default in zip(optional, released.defaults + released.kw_defaults, strict=True):
            if default.value is not ...:
                self.assertEqual(default.value, current.parameters[name].default, name)
