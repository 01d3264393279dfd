"""Holds a lock, and notices its loss."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from typing import Protocol

from ._arguments import Text, _base64, _query
from ._contender import _LOCK_GRACE, _Contender
from ._deadline import _Deadline
from ._keeper import _for_lease, _grant, _Keeper
from ._lease import _Held
from ._model import Entry
from ._request import _Request
from ._threads import _aside, _Signal, _spawn
from ._transport import _Transport
from ._txn import Compare, Delete, Get, Put, TxnResult

# How often an owner reads the key of its lock, in seconds.
_KEY_INTERVAL = 1.0


class _Transactor(Protocol):
    """What a lock needs of a `Client`."""

    _transport: _Transport

    def txn(
        self, compare: Iterable[Compare], success: Iterable[Put | Delete | Get], failure: Iterable[Put | Delete | Get]
    ) -> TxnResult: ...


class Lock(_Held):
    """A lock that this process holds. Threads renew its lease, and check that its key exists."""

    def __init__(self, client: _Transactor, lease: int, ttl: int, requested: float, *, _waiting: bool = False) -> None:
        super().__init__(_Keeper(client._transport, lease, ttl, requested, _waiting))
        self.revision = 0
        """Grows with each owner. Send it along with writes to other systems, which can then reject an earlier owner."""
        self.lease = lease
        """Keys with this lease end with the lock."""
        self.raw_key = b""
        self._client = client

    @property
    def key(self) -> str:
        """The key whose existence is the lock."""
        return self.raw_key.decode("utf-8")

    @property
    def fence(self) -> Compare:
        """A condition that holds only while this lock is held."""
        return Compare(self.raw_key, "create_revision", "=", self.revision)

    def txn(self, compare: Iterable[Compare] = (), success: Iterable[Put | Delete | Get] = ()) -> TxnResult:
        """Like `Client.txn`, but if the lock is gone, it writes nothing and raises `LeaseLost`."""
        self._require()
        result = self._client.txn([self.fence, *compare], success, [Get(self.raw_key, keys_only=True)])
        if result:
            return result
        self._found(next(iter(result.results[0].entries), None))
        self._require()
        return replace(result, results=())

    def stop(self) -> None:
        """Stops renewing the lease."""
        self._keeper.stop()

    def _found(self, entry: Entry | None) -> None:
        if entry is None or (entry.create_revision, entry.lease) != (self.revision, self.lease):
            self._keeper.lose(f"the key {self.key!r} of its lock was deleted or replaced")

    def _check_key(self) -> None:
        keeper, ended = self._keeper, self._keeper.ended
        request = _Request("GET", "/api/v1/kv" + _query(key_base64=_base64(self.raw_key)), stop=ended)
        request = replace(_for_lease(request, keeper.ttl, 5), urgent=False)
        while not keeper.wait(_KEY_INTERVAL) and not ended.is_set():
            with suppress(Exception):  # whether a failure lasts too long is up to the renewals
                answer = keeper.transport.send(request)
                self._found(None if answer.code == "key_not_found" else answer.entry(self.raw_key))


def _hold(client: _Transactor, name: Text, value: str, ttl: int, timeout: float, canceled: _Signal) -> Iterator[Lock]:
    patience, limit = _Deadline(timeout), _Deadline(max(timeout, 0) + _LOCK_GRACE)
    lease, requested = _grant(client._transport, ttl, limit.left(), canceled)
    lock = Lock(client, lease, ttl, requested, _waiting=True)
    try:
        with canceled.calls(lock.stop):
            lock.raw_key, lock.revision = _Contender(lock._keeper, name, value, patience, limit).acquire()
    except BaseException:
        _aside("release", lock._keeper.release).wait(limit.left())
        raise
    try:
        _spawn("lock", lock._check_key)
        yield lock
    finally:
        lock._keeper.release()
    if not lock._told and lock.loss is not None:
        lock._require()
