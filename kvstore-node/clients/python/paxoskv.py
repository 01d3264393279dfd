"""Python client for PaxosKV. Requires Python 3.9 or later and nothing else.

    from paxoskv import Client, KVStore

    client = Client(["http://localhost:4000", "http://localhost:4001", "http://localhost:4002"])
    client.put("color", "blue")
    entry = client.get("color")                       # entry.text, entry.value, entry.revision, ...
    client.put("color", "red", if_revision=entry.revision)
    for entry in client.entries(prefix="co"):
        print(entry.key, entry.text)
    revision, entries = client.snapshot(prefix="co")  # the entries, and the revision of the store at this time
    for change in client.watch(prefix="co", from_revision=revision + 1):       # all later changes, until you stop reading
        print(change.revision, change.key, "deleted" if change.entry is None else change.entry.text)
    with client.lock("backup") as lock:               # one owner at a time, in the whole cluster
        ...                                           # lock.revision grows with each owner

    store = KVStore()                                 # the same store as a dict of text
    store["color"] = "green"

Endpoints
    Any member serves any request. If a member cannot be reached or cannot serve, the client sends the request to the next
    endpoint. It never sends a write again whose answer was lost, because that write may have been applied: it raises
    `OutcomeUnknown`.

Text and bytes
    Keys and values can be `str`, which is stored as UTF-8, or `bytes`.

Threads
    A client can be used by many threads. Each request has a connection of its own.
"""

from __future__ import annotations

import base64
import http.client
import itertools
import json
import math
import random
import ssl
import threading
import time
import urllib.parse
from collections.abc import ItemsView, Iterable, Iterator, MutableMapping, ValuesView
from contextlib import closing, contextmanager
from dataclasses import dataclass
from typing import Any, Callable, Optional, TypeVar, Union

__all__ = [
    "Change",
    "Client",
    "Compacted",
    "ConditionFailed",
    "Entry",
    "KVError",
    "KVStore",
    "Lock",
    "LockTimeout",
    "OutcomeUnknown",
    "TokenConflict",
    "Unavailable",
]

DEFAULT_ENDPOINT = "http://localhost:4000"
DEFAULT_URL = DEFAULT_ENDPOINT  # deprecated

# A member sends something on each watch every 15 seconds.
WATCH_TIMEOUT = 45.0

# The pause before a watch or a request for a lock is repeated, in seconds.
RETRY_PAUSE = 0.5

# One request waits for a lock for at most this time, in seconds.
LOCK_WAIT = 10

Text = Union[str, bytes]
Value = Text  # deprecated
Result = TypeVar("Result")


class KVError(Exception):
    """A request failed. `status` is the HTTP status and `code` names the problem; both are None if there was no answer."""

    def __init__(self, message: str, status: Optional[int] = None, code: Optional[str] = None) -> None:
        super().__init__(message)
        self.status = status
        self.code = code


class ConditionFailed(KVError):
    """The key is not in the expected state. Nothing was written."""


class TokenConflict(ConditionFailed):
    """Deprecated. Another write has used the token of `Client.set`, or `KVStore` has used all of its `attempts`."""


class Compacted(KVError):
    """The requested revision is no longer available. Read a `snapshot`, then watch from the revision after it."""


class LockTimeout(KVError):
    """Another client held the lock for all of the time."""


class Unavailable(KVError):
    """No endpoint could serve the request. Nothing was written."""


class OutcomeUnknown(KVError):
    """The answer to a write was lost or came too late. The write may have been applied: read before you write again."""


# The errors for some HTTP statuses. Another member may be able to serve a request that was `Unavailable`.
_ERRORS: dict[int, type[KVError]] = {
    410: Compacted,
    412: ConditionFailed,
    429: Unavailable,
    502: Unavailable,
    503: Unavailable,
    504: Unavailable,
}


@dataclass(frozen=True)
class Entry:
    """A key with its value. `value` is empty if only keys were requested."""

    raw_key: bytes
    value: bytes
    revision: int
    """The revision of the last write to the key."""
    create_revision: int
    version: int
    """The number of writes since the key was created."""
    lease: int = 0

    @property
    def key(self) -> str:
        """The key as text. Raises UnicodeDecodeError if it is not UTF-8."""
        return self.raw_key.decode("utf-8")

    @property
    def text(self) -> str:
        """The value as text. Raises UnicodeDecodeError if it is not UTF-8."""
        return self.value.decode("utf-8")


@dataclass(frozen=True)
class Change:
    """A write or a deletion of a key."""

    revision: int
    raw_key: bytes
    entry: Optional[Entry]
    """The key with its new value; None if it was deleted."""

    @property
    def key(self) -> str:
        """The key as text. Raises UnicodeDecodeError if it is not UTF-8."""
        return self.raw_key.decode("utf-8")


@dataclass(frozen=True)
class _Answer:
    status: int
    headers: http.client.HTTPMessage
    body: bytes

    def json(self) -> Any:
        try:
            return json.loads(self.body)
        except ValueError:
            raise KVError("the answer is not JSON; is this the HTTP address of a PaxosKV node?", self.status) from None


class _Endpoint:
    """The address of one node."""

    def __init__(self, url: str) -> None:
        parts = urllib.parse.urlsplit(url)
        if parts.scheme not in ("http", "https") or not parts.hostname or parts.query or parts.fragment:
            raise ValueError(f"invalid endpoint {url!r}: expected a URL such as {DEFAULT_ENDPOINT}")
        self.url = url.rstrip("/")
        self.path = parts.path.rstrip("/")
        self._secure = parts.scheme == "https"
        self._host = parts.hostname
        self._port = parts.port or (443 if self._secure else 80)

    def connect(self, timeout: float, context: Optional[ssl.SSLContext]) -> http.client.HTTPConnection:
        """Opens a connection. Raises OSError if that fails."""
        if self._secure:
            connection: http.client.HTTPConnection = http.client.HTTPSConnection(
                self._host, self._port, timeout=timeout, context=context
            )
        else:
            connection = http.client.HTTPConnection(self._host, self._port, timeout=timeout)
        connection.connect()
        return connection


class Client:
    """A client of a cluster."""

    def __init__(
        self,
        endpoints: Union[str, Iterable[str]] = DEFAULT_ENDPOINT,
        timeout: float = 30.0,
        *,
        ssl_context: Optional[ssl.SSLContext] = None,
        user: Optional[str] = None,
        password: str = "",
        token: Optional[str] = None,
        url: Optional[str] = None,
    ) -> None:
        """Creates a client. It connects when the first request is sent.

        `endpoints` are HTTP addresses of members, as a list or separated by commas. `timeout`, in seconds, limits each step
        of a request. `ssl_context` holds the CA and the client certificate for https endpoints. `user` and `password`, or a
        `token`, log in to clusters with authentication. `url` is a deprecated name for one endpoint.
        """
        if url is not None:
            if endpoints != DEFAULT_ENDPOINT:
                raise TypeError("endpoints and url exclude each other")
            endpoints = [url]
        urls = endpoints.split(",") if isinstance(endpoints, str) else endpoints
        self._endpoints = [_Endpoint(url.strip()) for url in urls]
        if not self._endpoints:
            raise ValueError("at least one endpoint is required")
        self._timeout = timeout
        self._context = ssl_context
        self._credentials: dict[str, str] = {}
        if user is not None:
            pair = base64.b64encode(f"{user}:{password}".encode("utf-8")).decode("ascii")
            self._credentials = {"Authorization": f"Basic {pair}"}
        elif token is not None:
            self._credentials = {"Authorization": f"Bearer {token}"}
        self._preferred = 0

    @property
    def endpoints(self) -> list[str]:
        return [endpoint.url for endpoint in self._endpoints]

    def __repr__(self) -> str:
        return f"Client({self.endpoints!r})"

    # --- one key

    def get(self, key: Text, *, revision: Optional[int] = None, stale: bool = False) -> Optional[Entry]:
        """Returns a key with its value, or None if it does not exist.

        `revision` reads the store as it was at an older revision. `stale` reads what the member knows, without asking other
        members: faster, but possibly out of date.
        """
        query = _query(revision=revision, consistency="stale" if stale else None)
        answer = self._request("GET", _path_of(key) + query, missing=True)
        return None if answer is None else _entry_of(_bytes(key), answer)

    def put(
        self,
        key: Text,
        value: Text,
        *,
        if_revision: Optional[int] = None,
        if_absent: bool = False,
        lease: Optional[int] = None,
        ttl: Optional[int] = None,
    ) -> int:
        """Writes a key and returns the revision of the write.

        The key is deleted when its `lease` ends, or after `ttl` seconds.

        With `if_revision`, the key is written only if its last write had this revision; with `if_absent`, only if it does not
        exist. Otherwise `ConditionFailed` is raised.
        """
        if if_absent and if_revision is not None:
            raise ValueError("if_absent and if_revision exclude each other")
        headers = {"If-None-Match": "*"} if if_absent else _if_match(if_revision)
        query = _query(lease=None if lease is None else _lease_id(lease), ttl=ttl)
        answer = self._request("PUT", _path_of(key) + query, _bytes(value), headers)
        return _revision_of(_existing(answer))

    def delete(self, key: Text, *, if_revision: Optional[int] = None) -> bool:
        """Deletes a key. Returns False if it does not exist. For `if_revision`, see `put`."""
        return self._request("DELETE", _path_of(key), None, _if_match(if_revision), missing=True) is not None

    # --- ranges

    def entries(
        self,
        prefix: Text = "",
        *,
        start: Text = "",
        end: Text = "",
        revision: Optional[int] = None,
        keys_only: bool = False,
        page_size: int = 1000,
    ) -> Iterator[Entry]:
        """Returns the entries of a range in the order of their keys. All of them are of the same revision.

        `start` is the first key and `end` the first one that is not included. Pages are requested when they are needed.
        """
        options = {**_range(prefix, start, end), "revision": revision, "keys_only": keys_only or None}
        return self._pages(options, page_size)[1]

    def snapshot(
        self, prefix: Text = "", *, start: Text = "", end: Text = "", page_size: int = 1000
    ) -> tuple[int, Iterator[Entry]]:
        """Returns the revision of the store, and the entries of a range at this revision.

        To keep a copy of the range up to date, read all entries, then `watch` from the next revision on.
        """
        return self._pages(_range(prefix, start, end), page_size)

    def _pages(self, options: dict[str, Any], size: int) -> tuple[int, Iterator[Entry]]:
        first = self._json("GET", "/api/v1/kv" + _query(**options, limit=size))

        def entries() -> Iterator[Entry]:
            page = first
            while True:
                yield from (_entry_of_json(item) for item in page["items"])
                if not page.get("cursor"):
                    return
                page = self._json("GET", "/api/v1/kv" + _query(**options, limit=size, cursor=page["cursor"]))

        return int(first["revision"]), entries()

    def count(self, prefix: Text = "", *, start: Text = "", end: Text = "") -> int:
        """Returns the number of keys in a range."""
        return int(self._json("GET", "/api/v1/kv" + _query(**_range(prefix, start, end), count_only=True))["count"])

    def delete_range(self, prefix: Text = "", *, start: Text = "", end: Text = "") -> int:
        """Deletes all keys of a range at once and returns their number. Requires a prefix, or start and end."""
        given = _range(prefix, start, end)
        if "prefix" not in given and len(given) < 2:
            raise ValueError("delete_range requires a prefix, or start and end")
        return int(self._json("DELETE", "/api/v1/kv" + _query(**given))["deleted"])

    # --- changes

    def watch(
        self, key: Optional[Text] = None, *, prefix: Optional[Text] = None, from_revision: Optional[int] = None
    ) -> Iterator[Change]:
        """Returns the changes of a key, or of all keys with a prefix, in order. It waits for new ones, and never ends.

        It starts with the changes of `from_revision`, or with the next change after this call. If the connection breaks, it
        continues at another endpoint; no change is lost or repeated. Raises `Unavailable` if no endpoint can serve the watch
        at its start, and `Compacted` if the changes are no longer available.
        """
        if (key is None) == (prefix is None):
            raise ValueError("watch requires either a key or a prefix")
        options = {"prefix": _bytes(prefix)} if prefix is not None else {"key_base64": _base64(key or b"")}
        path = "/api/v1/watch" + _query(**options, from_revision=from_revision)
        return self._changes(path, self._first_served(lambda endpoint: self._started(self._events(endpoint, path))))

    @staticmethod
    def _started(events: Iterator[_Event]) -> Iterator[_Event]:
        """Waits for the first event. A node sends it at once, with the revision before the first change."""
        first = next(events, None)
        if first is None:
            raise Unavailable("the watch ended before its first event")
        return itertools.chain([first], events)

    def _changes(self, path: str, events: Iterator[_Event]) -> Iterator[Change]:
        last = ""
        while True:
            try:
                for event in events:
                    last = event.id or last
                    if event.kind == "message":
                        yield from _changes_of(json.loads(event.data))
            except Unavailable:
                pass  # the next endpoint continues
            time.sleep(RETRY_PAUSE)
            self._preferred = (self._preferred + 1) % len(self._endpoints)
            events = self._events(self._endpoints[self._preferred], path, {"Last-Event-ID": last})

    def _events(self, endpoint: _Endpoint, path: str, headers: Optional[dict[str, str]] = None) -> Iterator[_Event]:
        """Reads server-sent events from one endpoint until the connection ends."""
        try:
            with closing(endpoint.connect(max(self._timeout, WATCH_TIMEOUT), self._context)) as connection:
                connection.request("GET", endpoint.path + path, headers={**self._credentials, **(headers or {})})
                response = connection.getresponse()
                if response.status != 200:
                    _checked(_Answer(response.status, response.headers, response.read()))
                for event in _parse_events(response):
                    if event.kind == "problem":
                        raise _error_of(json.loads(event.data))
                    yield event
        except (OSError, http.client.HTTPException) as error:
            raise Unavailable(f"the connection failed: {error or type(error).__name__}") from error

    # --- leases and locks

    def grant_lease(self, ttl: int) -> int:
        """Creates a lease that ends after `ttl` seconds unless it is renewed, and returns its id."""
        return int(self._json("POST", "/api/v1/leases", {"ttl": str(ttl)})["id"], 16)

    def renew_lease(self, lease: int, *, timeout: Optional[float] = None) -> int:
        """Starts the time of a lease again, and returns it in seconds. Raises KVError if the lease has ended.

        `timeout` replaces the timeout of the client.
        """
        return int(self._json("POST", f"/api/v1/leases/{_lease_id(lease)}/keepalive", timeout=timeout)["ttl"])

    def revoke_lease(self, lease: int) -> None:
        """Ends a lease and deletes its keys."""
        self._request("DELETE", f"/api/v1/leases/{_lease_id(lease)}")

    @contextmanager
    def lock(self, name: Text, *, ttl: int = 30, timeout: Optional[float] = None) -> Iterator[Lock]:
        """Holds a lock while the `with` block runs. Raises `LockTimeout` if another client holds it for `timeout` seconds.

        If this process ends, the lock is released after `ttl` seconds. The last wait is rounded up to a whole second.
        """
        requested = _now()
        lease = self.grant_lease(ttl)
        lock = Lock(self, lease, ttl, requested)
        try:
            lock.revision = self._acquire(name, lease, math.inf if timeout is None else _now() + timeout)
            yield lock
        finally:
            lock.stop()
            try:
                self.revoke_lease(lease)
            except KVError:
                pass  # it ends by itself

    def _acquire(self, name: Text, lease: int, deadline: float) -> int:
        path = "/api/v1/locks/" + urllib.parse.quote(_bytes(name), safe="")
        body = {"lease": _lease_id(lease)}
        while True:
            wait = math.ceil(min(LOCK_WAIT, max(0.0, deadline - _now())))
            try:
                return int(self._json("POST", f"{path}?wait={wait}", body, timeout=self._timeout + wait)["revision"])
            except OutcomeUnknown:
                if _now() >= deadline:
                    raise
                time.sleep(RETRY_PAUSE)  # a retry is safe: the lease has one place in the queue
            except KVError as error:
                if error.code != "locked":
                    raise
                if _now() >= deadline:
                    raise LockTimeout(str(error), error.status, error.code) from None

    # --- deprecated: the token routes

    @property
    def url(self) -> str:
        """Deprecated: use `endpoints`."""
        return self._endpoints[0].url

    def get_bytes(self, key: Text) -> Optional[bytes]:
        """Deprecated: use `get`. Returns the value of a key, or None if it does not exist."""
        answer = self._token_route("GET", "/kvstore/" + urllib.parse.quote(_bytes(key), safe=""))
        return None if answer.status == 404 and answer.body.strip() == b"key not found" else _checked(answer).body

    def keys(self) -> list[str]:
        """Deprecated: use `entries`. Returns all keys that are UTF-8."""
        keys = _checked(self._token_route("GET", "/kvstore_keys")).json()
        if not isinstance(keys, list) or not all(isinstance(key, str) for key in keys):
            raise KVError("the answer is not a list of keys; is this the HTTP address of a PaxosKV node?")
        return keys

    def next_token(self) -> int:
        """Deprecated: use `put` with `if_revision`. Returns the token for the next `set`."""
        body = _checked(self._token_route("GET", "/kvstore_next")).body
        try:
            return int(body)
        except ValueError:
            raise KVError("the answer is no token; is this the HTTP address of a PaxosKV node?") from None

    def set(self, key: Text, value: Text, token: int) -> None:
        """Deprecated: use `put`. Writes a key, or deletes it if the value is empty. Raises `TokenConflict`."""
        path = f"/kvstore/{urllib.parse.quote(_bytes(key), safe='')}?token={token:d}"
        try:
            answer = self._token_route("PUT", path, _bytes(value))
        except OutcomeUnknown as error:
            if error.status == 503:  # on these routes, it means that nothing was done
                raise Unavailable(str(error).removesuffix("; the write may have been applied"), 503) from None
            raise
        if answer.status == 409:
            raise TokenConflict(_reason_of(answer), answer.status)
        _checked(answer)

    def _token_route(self, method: str, path: str, body: Optional[bytes] = None) -> _Answer:
        return self._first_served(lambda endpoint: self._send(endpoint, method, path, body, {}, self._timeout))

    # --- requests

    def _json(
        self, method: str, path: str, body: Optional[dict[str, str]] = None, timeout: Optional[float] = None
    ) -> Any:
        content = None if body is None else json.dumps(body).encode("utf-8")
        headers = None if body is None else {"Content-Type": "application/json"}
        return _existing(self._request(method, path, content, headers, timeout=timeout)).json()

    def _request(
        self,
        method: str,
        path: str,
        body: Optional[bytes] = None,
        headers: Optional[dict[str, str]] = None,
        *,
        missing: bool = False,
        timeout: Optional[float] = None,
    ) -> Optional[_Answer]:
        """Sends a request to the first endpoint that can serve it.

        With `missing`, returns None if the key does not exist.
        """
        limit = self._timeout if timeout is None else timeout
        answer = self._first_served(lambda endpoint: self._send(endpoint, method, path, body, headers or {}, limit))
        return None if missing and answer.status == 404 and _code_of(answer) == "key_not_found" else _checked(answer)

    def _first_served(self, request: Callable[[_Endpoint], Result]) -> Result:
        """Calls `request` with one endpoint after the other until one is not `Unavailable`."""
        reasons = []
        first = self._preferred
        for number in range(len(self._endpoints)):
            index = (first + number) % len(self._endpoints)
            endpoint = self._endpoints[index]
            try:
                result = request(endpoint)
            except Unavailable as reason:
                last = reason
                reasons.append(f"{endpoint.url}: {reason}")
            except OutcomeUnknown:
                self._preferred = (index + 1) % len(self._endpoints)  # this member may hang: use another one from now on
                raise
            else:
                self._preferred = index
                return result
        raise Unavailable("no endpoint could serve the request: " + "; ".join(reasons), last.status, last.code) from last

    def _send(
        self,
        endpoint: _Endpoint,
        method: str,
        path: str,
        body: Optional[bytes],
        headers: dict[str, str],
        timeout: float,
    ) -> _Answer:
        try:
            connection = endpoint.connect(timeout, self._context)
        except OSError as error:
            raise Unavailable(f"cannot connect: {error}") from error
        try:
            sent = {"Connection": "close", **self._credentials, **headers}
            connection.request(method, endpoint.path + path, body=body, headers=sent)
            response = connection.getresponse()
            answer = _Answer(response.status, response.headers, response.read())
        except (OSError, http.client.HTTPException) as error:
            reason = f"no answer: {error or type(error).__name__}"
            if method == "GET":
                raise Unavailable(reason) from error
            raise OutcomeUnknown(f"{endpoint.url}: {reason}; the write may have been applied") from error
        finally:
            connection.close()
        # A proxy also answers 502, 503 or 504 if the member failed after it had received the request.
        if method != "GET" and answer.status >= 500 and _problem_of(answer).get("outcome") != "none":
            message = f"{endpoint.url}: {_reason_of(answer)}; the write may have been applied"
            raise OutcomeUnknown(message, answer.status, _code_of(answer))
        return _checked(answer) if _ERRORS.get(answer.status) is Unavailable else answer


class Lock:
    """A lock that this process holds. A thread renews its lease."""

    def __init__(self, client: Client, lease: int, ttl: int, requested: float) -> None:
        self.revision = 0
        """Grows with each owner. Send it along with writes to other systems, which can then reject an earlier owner."""
        self._client = client
        self._lease = lease
        self._ttl = ttl
        self._renewed = requested
        self._stopped = threading.Event()
        threading.Thread(target=self._renew, name="paxoskv-lock", daemon=True).start()

    def is_held(self) -> bool:
        """Whether the lock cannot have ended yet. Check this before a step that must not run twice at a time."""
        return not self._stopped.is_set() and _now() - self._renewed < self._ttl

    def stop(self) -> None:
        """Stops renewing the lease."""
        self._stopped.set()

    def _renew(self) -> None:
        """Renews the lease. The limits leave enough time to try other members if some do not answer."""
        pause = self._ttl / 5
        while not self._stopped.wait(pause):
            started = _now()
            try:
                self._client.renew_lease(self._lease, timeout=self._ttl / 6)
                self._renewed = started
                pause = self._ttl / 5
            except (Unavailable, OutcomeUnknown):
                pause = self._ttl / 20
            except KVError:
                self.stop()  # the lease has ended


class KVStore(MutableMapping[str, str]):
    """A store as a dict of text.

    Each lookup is a linearizable read. Each write of a key is atomic, including `pop`, `popitem` and `setdefault`.
    An iteration has the keys that existed when it started, except those that are not UTF-8. `items` and `values` read
    each value when they reach it, and skip keys that were deleted in the meantime.
    """

    def __init__(
        self,
        endpoints: Union[str, Iterable[str], Client] = DEFAULT_ENDPOINT,
        timeout: float = 30.0,
        *,
        url: Optional[str] = None,
        attempts: Optional[int] = None,
        first_pause: Optional[float] = None,
        longest_pause: Optional[float] = None,
        sleep: Optional[Callable[[float], object]] = None,
    ) -> None:
        """Uses a client, or creates one with these `endpoints` and this `timeout`.

        The other arguments are deprecated. With any of the last four, `pop` and `setdefault` raise `TokenConflict` after
        `attempts` (100) conflicts with other writers. Between them, they `sleep` for a random time. Its limit doubles from
        `first_pause` (0.01) up to `longest_pause` (0.5) seconds.
        """
        if attempts is not None and attempts < 1:
            raise ValueError(f"attempts must be 1 or more (got {attempts})")
        if isinstance(endpoints, Client) and (url is not None or timeout != 30.0):
            raise TypeError("a client has its own endpoints and timeout: pass them to Client")
        self.client = endpoints if isinstance(endpoints, Client) else Client(endpoints, timeout, url=url)
        self._limited = any(given is not None for given in (attempts, first_pause, longest_pause, sleep))
        self._attempts = attempts or 100
        self._first_pause = 0.01 if first_pause is None else first_pause
        self._longest_pause = 0.5 if longest_pause is None else longest_pause
        self._sleep = time.sleep if sleep is None else sleep

    def _tries(self) -> Iterator[None]:
        """Yields before each attempt of a conditional write."""
        for attempt in itertools.count(1):
            yield
            if not self._limited:
                continue
            if attempt >= self._attempts:
                raise TokenConflict(f"gave up after {attempt} attempts: other clients wrote the key first", 409)
            self._sleep(random.uniform(0, min(self._longest_pause, self._first_pause * 2 ** min(attempt - 1, 30))))

    def items(self) -> ItemsView[str, str]:
        return _Items(self)

    def values(self) -> ValuesView[str]:
        return _Values(self)

    def __getitem__(self, key: str) -> str:
        entry = self.client.get(key)
        if entry is None:
            raise KeyError(key)
        return entry.text

    def __setitem__(self, key: str, value: Text) -> None:
        self.client.put(key, value)

    def __delitem__(self, key: str) -> None:
        if not self.client.delete(key):
            raise KeyError(key)

    def __contains__(self, key: object) -> bool:
        return isinstance(key, str) and self.client.get(key) is not None

    def __iter__(self) -> Iterator[str]:
        return (key for key in map(_text_key, self.client.entries(keys_only=True)) if key is not None)

    def __len__(self) -> int:
        return self.client.count()

    def __str__(self) -> str:
        return str(dict(self.items()))

    def __repr__(self) -> str:
        return f"KVStore({self.client.endpoints!r})"

    def pop(self, key: str, *default: Any) -> Any:
        """Deletes a key and returns its value. Without the key, returns `default`, or raises KeyError if there is none."""
        if len(default) > 1:
            raise TypeError(f"pop accepts a key and one default (got {len(default)} defaults)")
        tries = self._tries()
        while True:
            next(tries)
            entry = self.client.get(key)
            if entry is None:
                if default:
                    return default[0]
                raise KeyError(key)
            value = entry.text
            try:
                if self.client.delete(key, if_revision=entry.revision):
                    return value
            except ConditionFailed:
                pass  # another client wrote the key: read it again

    def popitem(self) -> tuple[str, str]:
        """Deletes a key and returns it with its value. Raises KeyError if the store is empty."""
        while True:
            key = next(iter(self), None)
            if key is None:
                raise KeyError("the store is empty")
            try:
                return key, self.pop(key)
            except KeyError:
                pass  # another client deleted the key: take the next one

    def clear(self) -> None:
        """Deletes the keys that exist now, one after the other."""
        for key in list(self):
            self.client.delete(key)

    def setdefault(self, key: str, default: Optional[Text] = None) -> str:
        """Returns the value of a key. If the key does not exist, sets it to `default` first."""
        if default is None:
            raise TypeError("setdefault requires a default of type str or bytes")
        tries = self._tries()
        while True:
            next(tries)
            entry = self.client.get(key)
            if entry is not None:
                return entry.text
            try:
                self.client.put(key, default, if_absent=True)
                return _bytes(default).decode("utf-8")
            except ConditionFailed:
                pass  # another client created the key: read it


class _Items(ItemsView[str, str]):
    _mapping: KVStore

    def __iter__(self) -> Iterator[tuple[str, str]]:
        for key in self._mapping:
            value = self._mapping.get(key)
            if value is not None:
                yield key, value


class _Values(ValuesView[str]):
    _mapping: KVStore

    def __iter__(self) -> Iterator[str]:
        return (value for _, value in self._mapping.items())

    def __contains__(self, value: object) -> bool:
        return any(value == each for each in self)


def _now() -> float:
    """A time in seconds. On Linux, it continues while the machine is suspended, like the time of a lease."""
    clock = getattr(time, "CLOCK_BOOTTIME", None)
    return time.monotonic() if clock is None else time.clock_gettime(clock)


def _bytes(text: Text) -> bytes:
    if isinstance(text, str):
        return text.encode("utf-8")
    if isinstance(text, bytes):
        return text
    raise TypeError(f"expected str or bytes, not {type(text).__name__}")


def _text_key(entry: Entry) -> Optional[str]:
    try:
        return entry.key
    except UnicodeDecodeError:
        return None


def _lease_id(lease: int) -> str:
    return f"{lease:016x}"


def _path_of(key: Text) -> str:
    return "/api/v1/kv/" + urllib.parse.quote(_bytes(key), safe="")


def _range(prefix: Text, start: Text, end: Text) -> dict[str, bytes]:
    given = {"prefix": _bytes(prefix), "start": _bytes(start), "end": _bytes(end)}
    return {name: key for name, key in given.items() if key}


def _query(**options: Any) -> str:
    given = {
        name: "true" if value is True else value for name, value in options.items() if value is not None and value is not False
    }
    return "?" + urllib.parse.urlencode(given, quote_via=urllib.parse.quote) if given else ""


def _if_match(revision: Optional[int]) -> dict[str, str]:
    return {} if revision is None else {"If-Match": f'"{revision:d}"'}


def _existing(answer: Optional[_Answer]) -> _Answer:
    assert answer is not None, "only requests with missing=True return None"
    return answer


def _revision_of(answer: _Answer) -> int:
    return int(_header(answer, "ETag").strip('"'))


def _header(answer: _Answer, name: str) -> str:
    value = answer.headers.get(name)
    if value is None:
        raise KVError(f"the answer has no {name} header; is this the HTTP address of a PaxosKV node?", answer.status)
    return value


def _entry_of(key: bytes, answer: _Answer) -> Entry:
    return Entry(
        raw_key=key,
        value=answer.body,
        revision=_revision_of(answer),
        create_revision=int(_header(answer, "X-KV-Create-Revision")),
        version=int(_header(answer, "X-KV-Version")),
        lease=int(answer.headers.get("X-KV-Lease", "0"), 16),
    )


def _entry_of_json(item: dict[str, str]) -> Entry:
    return Entry(
        raw_key=_field(item, "key"),
        value=_field(item, "value"),
        revision=int(item["mod_revision"]),
        create_revision=int(item["create_revision"]),
        version=int(item["version"]),
        lease=int(item.get("lease", "0"), 16),
    )


def _field(item: dict[str, str], name: str) -> bytes:
    """A field that is in base64 if it is not UTF-8."""
    encoded = item.get(name + "_base64")
    return item.get(name, "").encode("utf-8") if encoded is None else base64.b64decode(encoded)


def _base64(text: Text) -> str:
    return base64.urlsafe_b64encode(_bytes(text)).decode("ascii")


@dataclass
class _Event:
    kind: str = "message"
    id: str = ""
    data: str = ""


def _parse_events(lines: Iterable[bytes]) -> Iterator[_Event]:
    event = _Event()
    for line in lines:
        name, _, value = line.decode("utf-8").rstrip("\r\n").partition(":")
        value = value[1:] if value.startswith(" ") else value
        if name == "event":
            event.kind = value
        elif name == "id":
            event.id = value
        elif name == "data":
            event.data += value
        elif not name and not value:  # an empty line ends an event; a line that starts with a colon is a comment
            if event.data or event.id:
                yield event
            event = _Event()


def _changes_of(revision: dict[str, Any]) -> Iterator[Change]:
    for change in revision["changes"]:
        entry = _entry_of_json(change) if change["type"] == "put" else None
        yield Change(int(revision["revision"]), _field(change, "key"), entry)


def _error_of(problem: dict[str, Any]) -> KVError:
    status = int(problem["status"])
    return _ERRORS.get(status, KVError)(str(problem.get("detail")), status, problem.get("code"))


def _problem_of(answer: _Answer) -> dict[str, Any]:
    try:
        problem = json.loads(answer.body)
    except ValueError:
        return {}
    return problem if isinstance(problem, dict) else {}


def _code_of(answer: _Answer) -> Optional[str]:
    return _problem_of(answer).get("code")


def _reason_of(answer: _Answer) -> str:
    detail = _problem_of(answer).get("detail") or answer.body.decode("utf-8", "replace").strip()[:500] or "no reason given"
    return f"{detail} (HTTP {answer.status})"


def _checked(answer: _Answer) -> _Answer:
    if answer.status < 300:
        return answer
    raise _ERRORS.get(answer.status, KVError)(_reason_of(answer), answer.status, _code_of(answer))
