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
