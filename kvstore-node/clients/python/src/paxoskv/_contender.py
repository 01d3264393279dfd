"""Waits for a lock. Its request is safe to repeat, because a lease has one place in the queue."""

import math
from dataclasses import replace

from ._arguments import Text, _bytes, _lease_id, _query, _quoted
from ._deadline import _Deadline
from ._errors import KVError, LockTimeout, Unavailable
from ._keeper import _for_lease, _Keeper
from ._model import _entry_of_json, _field
from ._request import _post, _Request
from ._threads import _LOG
from ._transport import RETRY_PAUSE

# One request waits for a lock for at most this time, in seconds.
LOCK_WAIT = 10

# The seconds that the requests for a lock have beyond its timeout, which may be 0.
_LOCK_GRACE = 3.0

# How often a contender makes sure that it does not wait at a member that hangs, in seconds.
_OWNER_INTERVAL = 2.0


class _Contender:
    def __init__(self, keeper: _Keeper, name: Text, value: str, patience: _Deadline, limit: _Deadline) -> None:
        """The wait ends with the `patience`, and its requests with the `limit`."""
        self._keeper = keeper
        self._transport = keeper.transport
        self._name = name
        self._path = f"/api/v1/locks/{_quoted(name)}"
        self._body = {"lease": _lease_id(keeper.lease), **({"value": value} if value else {})}
        self._patience = patience
        self._limit = limit
        self._explained = False

    def acquire(self) -> tuple[bytes, int]:
        """Returns the key and its revision. Gives up after failures for both the TTL and the client's timeout."""
        outage: _Deadline | None = None
        while True:
            wait = 0 if outage else math.ceil(min(LOCK_WAIT, self._patience.left()))
            try:
                if (acquired := self._ask(wait)) is not None:
                    self._keeper.waiting = False
                    self._keeper.require()
                    return acquired
                outage = None
            except Exception as error:
                self._keeper.require()
                outage = outage or _Deadline(max(self._keeper.ttl, self._transport.timeout or 30))
                over = not outage.left() or not (self._patience.left() or (wait and self._limit.left()))
                if over or not self._transport.may_pass(error):
                    raise
                # A wait ends when the certificate of its connection expires. A new one may have a renewed certificate.
                self._transport.close()
                self._keeper.ended.wait(0 if wait else min(RETRY_PAUSE, self._patience.left()))

    def _hurried(self, request: _Request, timeout: float) -> _Request:
        request = _for_lease(request, self._keeper.ttl, min(timeout, self._limit.left()))
        return replace(request, stop=self._keeper.ended, doubt=None, urgent=False)

    def _ask(self, wait: int) -> tuple[bytes, int] | None:
        request = _post(f"{self._path}?wait={wait}", self._body)
        if wait:
            request = replace(self._hurried(request, wait + 1), patience=_OWNER_INTERVAL, meanwhile=self._check_owner)
        else:
            request = self._hurried(request, LOCK_WAIT)
        try:
            owner = self._transport.send(request).json()
        except KVError as error:
            if error.code == "lease_not_found":
                self._keeper.renew(self._limit.left())
                raise Unavailable("the lease has lost its place in the queue", error.status, error.code) from error
            if error.code != "locked":
                raise
            self._still_locked(error)
            return None
        if self._keeper.left() < self._keeper.ttl / 2:
            self._keeper.renew(self._limit.left())
        return _field(owner, "key"), int(owner["revision"])

    def _check_owner(self) -> None:
        request = self._hurried(_Request("GET", self._path), min(_OWNER_INTERVAL, self._patience.left() + 1))
        answer = self._transport.send(request)
        if answer.status != 200 or answer.json().get("lease") == self._body["lease"]:
            raise Unavailable("the member does not hand over the lock")

    def _still_locked(self, error: KVError) -> None:
        if not self._patience.left():
            reason = self._blocking_key() or f"another client holds the lock {self._name!r}"
            raise LockTimeout(reason, error.status, error.code) from error
        if not self._explained and (blocked := self._blocking_key()):
            _LOG.warning(blocked)
        self._explained = True

    def _blocking_key(self) -> str | None:
        """The oldest key below the name of a lock owns it. Describes it if it has no lease, and so never expires."""
        path = "/api/v1/kv" + _query(prefix=_bytes(self._name) + b"/", keys_only=True)
        try:
            page = self._transport.send(self._hurried(_Request("GET", path), _OWNER_INTERVAL)).json()
        except KVError:
            return None
        owner = min(map(_entry_of_json, page["items"]), key=lambda entry: entry.create_revision, default=None)
        if owner is None or owner.lease:
            return None
        key = owner.raw_key.decode("utf-8", "backslashreplace")
        advice = "delete the key, or give the lock another name"
        return f"the key {key!r} has no lease and blocks the lock {self._name!r}; {advice}"
