"""Python client for PaxosKV. Requires Python 3.15 or later and nothing else.

    from paxoskv import Client, Compare, KVStore, Put

    client = Client(["http://localhost:4000", "http://localhost:4001", "http://localhost:4002"])
    client.put("color", "blue")
    entry = client.get("color")                       # entry.text, entry.value, entry.revision, ...
    client.put("color", "red", if_revision=entry.revision)
    client.txn([Compare("color", "value", "=", "red")], [Put("a", "1"), Put("b", "2")])
    revision, entries = client.snapshot(prefix="co")  # the entries, and the revision of the store at this time
    for change in client.watch(prefix="co", from_revision=revision + 1):  # until you leave the loop
        print(change.revision, change.key, "deleted" if change.entry is None else change.entry.text)
    with client.lock("backup") as lock:               # one owner at a time, in the whole cluster
        ...                                           # lock.revision grows with each owner

    store = KVStore(client)                           # the same store as a dict of text
    store["color"] = "green"

Endpoints
    Any member serves any request. If a member hangs, is down or cannot serve, the client sends the request to the
    next endpoint. It never resends a write whose response was lost, because that write may have been applied: it
    raises `OutcomeUnknown`. The exceptions are `revert`, whose requests are safe to repeat, and the writes of a
    `Client(..., exactly_once=True)`, which the cluster applies once however often they arrive.

Text, bytes and durations
    Keys and values can be `str`, which is stored as UTF-8, or `bytes`. A duration is a number of seconds, a
    `timedelta`, or a text such as "1m30s".

Threads, forks and asyncio
    Many threads can use a client, which reuses its connections. In a forked child, copies and watches continue at
    their first use, and leases and locks stay with the parent. `async for` and `async with` work too.

    In the child, `is_held` says whether the parent still holds a lease or a lock, and only the parent runs `on_loss`.
    The `on_change` of a copy gets all changes since the fork, and repeats a call that the fork has interrupted. If
    `on_change` itself forks, it is never called in that child. If a thread other than the main thread forks, end the
    child with `os._exit`, because the thread of a copy would keep it alive.

    A client can be pickled, unless it has an `ssl_context`, or a lambda as its `token`. A worker that inherits no
    objects must create its own watches, copies, renewed leases and locks.

gevent and eventlet
    Apply the monkey patches before you import this module. A child may also call gevent's `patch_all()` right after
    the fork, as a worker of gunicorn does, if the parent imported gevent before it called `copy`.

    Under gevent, only the native thread that has opened a watch can read it, and others get `greenlet.error`. For
    this reason, `poll` and `async for` do not work after `patch_all(thread=False)`, which grequests calls. Create
    copies and renewed leases outside gevent's thread pool, because their greenlets stop there when the task ends.
"""

from ._blocks import opening
from ._client import Client
from ._copy import PrefixCopy
from ._errors import (
    Compacted,
    ConditionFailed,
    KVError,
    LeaseLost,
    LockTimeout,
    OutcomeUnknown,
    Unavailable,
)
from ._lease import RenewedLease
from ._lock import Lock
from ._model import Change, Entry, Lease, ListedChange, Match, Member, RevisionInfo, Status
from ._store import KVStore
from ._txn import Compare, Delete, Get, OperationResult, Put, TxnResult
from ._undo import Diff, Difference, ErasedHistory, RevertResult
from ._watch import Watch

__version__ = "0.5.0"

__all__ = [
    "Change",
    "Client",
    "Compacted",
    "Compare",
    "ConditionFailed",
    "Delete",
    "Diff",
    "Difference",
    "Entry",
    "ErasedHistory",
    "Get",
    "KVError",
    "KVStore",
    "Lease",
    "LeaseLost",
    "ListedChange",
    "Lock",
    "LockTimeout",
    "Match",
    "Member",
    "OperationResult",
    "OutcomeUnknown",
    "PrefixCopy",
    "Put",
    "RenewedLease",
    "RevertResult",
    "RevisionInfo",
    "Status",
    "TxnResult",
    "Unavailable",
    "Watch",
    "opening",
]
