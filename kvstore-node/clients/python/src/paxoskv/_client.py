"""The operations of a client."""

import functools
import math
import os
import ssl
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from ._answer import _Answer, _condition_failed
from ._arguments import (
    Duration,
    Point,
    Text,
    _author_of,
    _base64,
    _bytes,
    _if_match,
    _key_or_prefix,
    _lease_id,
    _limit_of,
    _point_of,
    _query,
    _quoted,
    _range,
    _seconds,
    _timeout_of,
    _ttl_of,
)
from ._blocks import _AsyncExit, _Block
from ._copy import PrefixCopy
from ._deadline import _Deadline
from ._endpoint import DEFAULT_ENDPOINT, _endpoints_of
from ._environment import _arguments_of
from ._follower import _Changes
from ._forks import _FORKS
from ._keeper import _RELEASE_SECONDS, _grant, _Keeper
from ._lease import RenewedLease
from ._lock import Lock, _hold
from ._login import _Login
from ._mirror import _leaders
from ._model import (
    Change,
    Entry,
    Lease,
    ListedChange,
    Match,
    Status,
    _entry_of_json,
    _lease_of_json,
    _listed_change_of_json,
    _match_of_json,
    _status_of_json,
    _version_of_json,
)
from ._request import _post, _Request
from ._sessions import _Sessions
from ._threads import _aside, _Signal
from ._transport import _Transport
from ._txn import Compare, Delete, Get, Put, TxnResult, _txn_part, _txn_result_of_json
from ._undo import _Undo
from ._watch import Watch

# A node rejects larger pages.
_MAX_PAGE_SIZE = 10_000
_MAX_SEARCH_PAGE_SIZE = 1000

_MAX_SEARCH_BYTES = 256


class Client(_Undo, _AsyncExit):
    """A client of a cluster."""

    def __init__(
        self,
        endpoints: str | Iterable[str] = DEFAULT_ENDPOINT,
        timeout: Duration | None = 30.0,
        *,
        ssl_context: ssl.SSLContext | None = None,
        user: str | None = None,
        password: str = "",
        token: str | Callable[[], str] | None = None,
        idle_connections: int = 8,
        exactly_once: bool = False,
    ) -> None:
        """Creates a client. It connects when the first request is sent.

        `endpoints` are HTTP addresses of members, as a list or separated by commas. `timeout` limits a whole
        call. `ssl_context` holds the CA and the client certificate for HTTPS, which it also makes the default
        scheme. `user` and `password`, or a `token`, log in to clusters with authentication. `token` can be a
        function, which each request calls to get the current one. Between requests, up to
        `idle_connections` stay open to each endpoint.

        With `exactly_once`, the client retries `put`, `delete`, `delete_range` and `txn` until its timeout, and the
        cluster applies each of them once.
        """
        if idle_connections < 0:
            raise ValueError(f"idle_connections must not be negative (got {idle_connections})")
        nodes = _endpoints_of(endpoints, tls=ssl_context is not None)
        login = _Login(user, password, token, nodes)
        self._transport = _Transport(nodes, _timeout_of(timeout), ssl_context, login, idle_connections)
        self._sessions = _Sessions(self._transport) if exactly_once else None

    @classmethod
    def from_env(cls, **arguments: Any) -> Client:
        """Creates a client from PAXOSKV_ENDPOINTS and the other variables of the command line.

        `arguments` are those of `Client`, and take precedence.
        """
        given = _arguments_of(os.environ, arguments)
        if "user" in arguments or "token" in arguments:
            given = {name: value for name, value in given.items() if name not in ("user", "password", "token")}
        return cls(**{**given, **arguments})

    @property
    def endpoints(self) -> list[str]:
        return [endpoint.url for endpoint in self._transport.endpoints]

    def close(self) -> None:
        """Closes the idle connections and the client session. A later request opens new ones.

        Watches and locks continue: see `shutdown`.
        """
        if self._sessions is not None:
            self._sessions.close()
        self._transport.close()

    def shutdown(self) -> None:
        """Ends all watches, copies, renewed leases, locks and waits for locks, within 5 seconds, and then closes.

        Owners learn of their loss first. Their actions of `on_loss` have up to 2 seconds before the release.
        """
        _FORKS.notice()
        deadline = _Deadline(self._transport.within(_RELEASE_SECONDS))
        for done in [_aside("shutdown", action) for action in self._transport.at_shutdown]:
            done.wait(deadline.left())
        if self._sessions is not None:
            _aside("shutdown", self._sessions.close).wait(deadline.left())
        self.close()

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def __repr__(self) -> str:
        return f"Client({self.endpoints!r})"

    def _change(self, request: _Request) -> _Answer:
        """Sends a request that may change keys."""
        if self._sessions is not None and request.is_write:
            return self._sessions.send(request)
        return self._transport.send(request)

    # --- one key

    def get(
        self, key: Text, *, revision: int | None = None, at: Point | None = None, stale: bool = False
    ) -> Entry | None:
        """Returns a key with its value, or None if it does not exist.

        `revision` reads the store as it was at an older revision. `stale` reads what the member knows, without asking
        other members: faster, but possibly out of date. `at` reads the store at a point in time: see `revision_at`.
        """
        query = _query(revision=revision, at=_point_of(at), consistency="stale" if stale else None)
        answer = self._transport.send(_Request("GET", f"/api/v1/kv/{_quoted(key)}{query}"))
        return None if answer.code == "key_not_found" else answer.entry(_bytes(key))

    def put(
        self,
        key: Text,
        value: Text,
        *,
        if_revision: int | None = None,
        if_absent: bool = False,
        lease: int | None = None,
        ttl: Duration | None = None,
    ) -> int:
        """Writes a key and returns the revision of the write.

        The key is deleted when its `lease` ends, or after its `ttl`.

        With `if_revision`, the key is written only if its last write had this revision; with `if_absent`, only if it
        does not exist. Otherwise `ConditionFailed` is raised.
        """
        if if_absent and if_revision is not None:
            raise ValueError("if_absent and if_revision exclude each other")
        headers = {"If-None-Match": "*"} if if_absent else _if_match(if_revision)
        query = _query(lease=None if lease is None else _lease_id(lease), ttl=None if ttl is None else _ttl_of(ttl))
        answer = self._change(_Request("PUT", f"/api/v1/kv/{_quoted(key)}{query}", _bytes(value), headers))
        if answer.code == "precondition_failed":
            raise _condition_failed(answer, _bytes(key), if_revision)
        return answer.revision()

    def delete(self, key: Text, *, if_revision: int | None = None) -> bool:
        """Deletes a key. Returns False if it does not exist. For `if_revision`, see `put`."""
        answer = self._change(_Request("DELETE", f"/api/v1/kv/{_quoted(key)}", None, _if_match(if_revision)))
        if answer.code == "precondition_failed":
            raise _condition_failed(answer, _bytes(key), if_revision)
        if answer.code == "key_not_found":
            return False
        answer.checked()
        return True

    def history(
        self, key: Text, *, limit: int | None = None, stale: bool = False, page_size: int = 100
    ) -> Iterator[Change]:
        """Returns up to `limit` writes and deletions of a key, newest first, as far back as undo reaches.

        A `stale` history ends at the last compaction.
        """
        options = {"key_base64": _base64(key), "consistency": "stale" if stale else None}
        _, items = self._pages("/api/v1/history", options, limit, page_size)
        return (_version_of_json(item, _bytes(key)) for item in items)

    def revision_at(self, point: Point) -> int:
        """Returns the revision that the store had at a point in time.

        A point is a revision, a datetime, a timedelta before now, or a text such as '10:42' or '-5m'. Raises
        `Compacted` if the point is before all that undo reaches. `get` and `entries` end at the last compaction.
        """
        return int(self._transport.get("/api/v1/revision" + _query(at=_point_of(point)))["revision"])

    # --- ranges

    def entries(
        self,
        prefix: Text = "",
        *,
        start: Text = "",
        end: Text = "",
        revision: int | None = None,
        at: Point | None = None,
        keys_only: bool = False,
        limit: int | None = None,
        stale: bool = False,
        page_size: int = 1000,
    ) -> Iterator[Entry]:
        """Returns up to `limit` entries of a range in the order of their keys. All of them are of the same revision.

        `start` is the first key and `end` the first one that is not included. Pages are requested when they are needed.
        """
        options = {"revision": revision, "keys_only": keys_only or None, "consistency": "stale" if stale else None}
        options["at"] = _point_of(at)
        _, items = self._pages("/api/v1/kv", {**_range(prefix, start, end), **options}, limit, page_size)
        return (_entry_of_json(item) for item in items)

    def snapshot(
        self, prefix: Text = "", *, start: Text = "", end: Text = "", limit: int | None = None, page_size: int = 1000
    ) -> tuple[int, Iterator[Entry]]:
        """Returns the revision of the store, and up to `limit` entries of a range at this revision.

        To keep a copy of the range up to date, read all entries, then `watch` from the next revision on.
        """
        revision, items = self._pages("/api/v1/kv", _range(prefix, start, end), limit, page_size)
        return revision, (_entry_of_json(item) for item in items)

    def changes(
        self,
        prefix: Text | None = None,
        *,
        key: Text | None = None,
        since: Point | None = None,
        until: Point | None = None,
        author: str | None = None,
        limit: int | None = None,
        page_size: int = 1000,
    ) -> Iterator[ListedChange]:
        """Returns up to `limit` changes of a prefix, a `key` or all keys, oldest first, with their times and authors.

        They are those after the point `since` and up to `until`, by default all that undo reaches. For the points, see
        `revision_at`. Only an administrator may name another user as the `author`.
        """
        period = {"from": _point_of(since), "to": _point_of(until)}
        options = {**_key_or_prefix(key, prefix), **period, "author": _author_of(author)}
        _, items = self._pages("/api/v1/changes", options, limit, page_size)
        return (_listed_change_of_json(item) for item in items)

    def search(
        self,
        text: Text,
        *,
        prefix: Text = "",
        within: str = "keys",
        ignore_case: bool = False,
        limit: int | None = None,
        stale: bool = False,
        page_size: int = 100,
    ) -> Iterator[Match]:
        """Returns up to `limit` matches of a text `within` "keys", "values" or "both", in the order of their keys.

        `ignore_case` applies to UTF-8 letters. Each page shows the newest revision, and only keys that the user may
        read. There is no index, so narrow the search of a large store with a `prefix`.
        """
        wanted = _bytes(text)
        if not 1 <= len(wanted) <= _MAX_SEARCH_BYTES:
            raise ValueError(f"the text to find must have 1 to {_MAX_SEARCH_BYTES} bytes (got {len(wanted)})")
        if within not in ("keys", "values", "both"):
            raise ValueError(f"invalid within {within!r}: expected 'keys', 'values' or 'both'")
        options = {"q": wanted, "prefix": _bytes(prefix) or None, "in": within, "ignore_case": bool(ignore_case)}
        options["consistency"] = "stale" if stale else None
        _, items = self._pages("/api/v1/search", options, limit, min(page_size, _MAX_SEARCH_PAGE_SIZE))
        return (_match_of_json(item) for item in items)

    def _pages(
        self, path: str, options: dict[str, Any], limit: int | None, page_size: int
    ) -> tuple[int, Iterator[dict[str, str]]]:
        """Requests the first page at once, and returns its revision with the items of all pages."""

        def read(left: float, cursor: str | None) -> Any:
            size = min(left, page_size, _MAX_PAGE_SIZE)
            return self._transport.get(path + _query(**options, limit=size, cursor=cursor))

        def items(page: Any, left: float) -> Iterator[dict[str, str]]:
            while True:
                yield from page["items"]
                left -= len(page["items"])
                if left <= 0 or not page.get("cursor"):
                    return
                page = read(left, page["cursor"])

        total = _limit_of(limit) or math.inf
        first = read(total, None)
        return int(first["revision"]), items(first, total)

    def count(self, prefix: Text = "", *, start: Text = "", end: Text = "") -> int:
        """Returns the number of keys in a range."""
        return int(self._transport.get("/api/v1/kv" + _query(**_range(prefix, start, end), count_only=True))["count"])

    def delete_range(self, prefix: Text = "", *, start: Text = "", end: Text = "") -> int:
        """Deletes all keys of a range at once and returns their number. Requires a prefix, or start and end."""
        given = _range(prefix, start, end)
        if "prefix" not in given and len(given) < 2:
            raise ValueError("delete_range requires a prefix, or start and end")
        return int(self._change(_Request("DELETE", "/api/v1/kv" + _query(**given))).json()["deleted"])

    # --- transactions and changes

    def txn(
        self,
        compare: Iterable[Compare] = (),
        success: Iterable[Put | Delete | Get] = (),
        failure: Iterable[Put | Delete | Get] = (),
    ) -> TxnResult:
        """Runs the operations of `success` if all conditions hold, otherwise those of `failure`.

        They run in order and in one revision. A failed condition raises no error: the result is false.
        """
        body = {
            "compare": _txn_part("compare", compare, Compare),
            "success": _txn_part("success", success, Put, Delete, Get),
            "failure": _txn_part("failure", failure, Put, Delete, Get),
        }
        read_only = all("get" in operation for operation in body["success"] + body["failure"])
        return _txn_result_of_json(self._change(_post("/api/v1/txn", body, repeatable=read_only)).json())

    def watch(
        self, key: Text | None = None, *, prefix: Text | None = None, from_revision: int | None = None
    ) -> Watch[Change]:
        """Returns the changes of a key, or of all keys with a prefix, in order. It waits for more until it is closed.

        It starts with the changes of `from_revision`, or with the next change after this call. If its member fails or
        hangs, it continues at another one; no change is lost or repeated. Raises `Unavailable` if no endpoint can
        serve the watch at its start, and `Compacted` if the changes are no longer available.
        """
        if (key is None) == (prefix is None):
            raise ValueError("watch requires either a key or a prefix")
        query = _query(
            key_base64=None if key is None else _base64(key),
            prefix=None if prefix is None else _bytes(prefix),
            from_revision=from_revision,
        )
        return Watch(self._transport, _Changes(self._transport, query, _bytes(key or prefix or "")))

    def copy(
        self,
        prefix: Text,
        *,
        on_change: Callable[[list[Change]], object] | None = None,
        resume_at_fork: bool = False,
    ) -> PrefixCopy:
        """Lists the keys with a prefix, and keeps this copy current until it is closed.

        `on_change` runs in the thread of the copy: with all keys, and then with the changes of each revision. After a
        compaction, the copy lists the keys again, and passes the differences.

        In a forked child, the copy and `on_change` rest until the child uses the copy. With `resume_at_fork`, they
        continue in each child, also in one that only listens.
        """
        return PrefixCopy(self._transport, _bytes(prefix), on_change, resume_at_fork)

    # --- leases and locks

    def lease(self, ttl: Duration = 30) -> RenewedLease:
        """Creates a lease, and renews it until it is closed or lost."""
        seconds = _ttl_of(ttl)
        lease, requested = _grant(self._transport, seconds, math.inf)
        return RenewedLease(_Keeper(self._transport, lease, seconds, requested))

    def grant_lease(self, ttl: Duration) -> int:
        """Creates a lease that ends after its `ttl` unless it is renewed, and returns its id."""
        return int(self._transport.send(_post("/api/v1/leases", {"ttl": str(_ttl_of(ttl))})).json()["id"], 16)

    def renew_lease(self, lease: int, *, timeout: Duration | None = None) -> int:
        """Starts the time of a lease again, and returns it in seconds. Raises KVError if the lease has ended.

        `timeout` replaces the timeout of the client.
        """
        path = f"/api/v1/leases/{_lease_id(lease)}/keepalive"
        request = _Request("POST", path, timeout=_timeout_of(timeout), repeatable=True, unknown_too=True, patience=0.5)
        return int(self._transport.send(request).json()["ttl"])

    def revoke_lease(self, lease: int) -> None:
        """Ends a lease and deletes its keys."""
        self._transport.send(_Request("DELETE", f"/api/v1/leases/{_lease_id(lease)}")).checked()

    def get_lease(self, lease: int) -> Lease | None:
        """Returns a lease with its remaining time and its keys, or None if it has ended."""
        answer = self._transport.send(_Request("GET", f"/api/v1/leases/{_lease_id(lease)}"))
        return None if answer.code == "lease_not_found" else _lease_of_json(answer.json())

    def leases(self) -> list[int]:
        """Returns the ids of all leases."""
        return [int(lease, 16) for lease in self._transport.get("/api/v1/leases")["leases"]]

    def lock(self, name: Text, *, ttl: Duration = 30, timeout: Duration | None = None, value: str = "") -> _Block[Lock]:
        """Holds a lock during `with` or `async with`. Raises `LockTimeout` if another client holds it for `timeout`.

        If this process ends, the lock is released after its `ttl`. The last wait is rounded up to a whole second,
        and the call ends at most 3 seconds after the timeout. Observers see the `value`.

        The end of the block raises `LeaseLost` if the lock was lost, unless the block raises an exception itself, has
        called `on_loss`, or has learned of the loss from the `Lock`.
        """

        def steps(canceled: _Signal) -> Iterator[Lock]:
            patience = math.inf if timeout is None else _seconds("timeout", timeout)
            if not isinstance(value, str):
                raise TypeError(f"the value of a lock is str, not {type(value).__name__}")
            yield from _hold(self, name, value, _ttl_of(ttl), patience, canceled)

        return _Block(steps)

    def observe(self, name: Text) -> Watch[Entry | None]:
        """Returns the owner of a lock, which is the leader of an election, and then each next one. None means nobody.

        The `text` of the entry is the owner's value, and its `create_revision` the fencing token.
        """
        return Watch(self._transport, functools.partial(_leaders, self._transport, _bytes(name)))

    # --- the cluster

    def status(self, *, confirmed: bool = False) -> Status:
        """Returns what the first node that responds knows. With `confirmed`, a quorum confirms the list of members."""
        return _status_of_json(self._transport.get("/api/v1/cluster" + _query(confirmed=bool(confirmed))))
