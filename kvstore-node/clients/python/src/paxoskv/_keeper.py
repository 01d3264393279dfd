"""Renews a lease, and knows when its owner can no longer rely on it."""

import math
import mmap
import os
import threading
from collections.abc import Callable
from dataclasses import replace
from typing import Any

from ._answer import _Answer
from ._arguments import _lease_id
from ._deadline import _Deadline
from ._errors import KVError, LeaseLost, Unavailable
from ._forks import _FORKS
from ._pool import _now
from ._request import _post, _Request
from ._threads import _LOG, _Signal, _spawn
from ._transport import RETRY_PAUSE, _Transport

# An owner relies on this share of the TTL. The rest is its time to stop before the lease can expire.
_TRUSTED_SHARE = 0.9

# A cluster raises shorter TTLs to this.
_SHORTEST_TTL = 2

# The limit for a release in seconds. After it, the lease ends by itself.
_RELEASE_SECONDS = 5.0


def _for_lease(request: _Request, ttl: int, timeout: float) -> _Request:
    """Leaves time to ask all members within a TTL. A 401 or a 404 counts only if no member knows better."""
    return replace(
        request,
        repeatable=True,
        unknown_too=True,
        urgent=True,
        timeout=timeout,
        patience=min(max(ttl, _SHORTEST_TTL) / 20, 0.5),
        doubt=lambda answer: answer.status in (401, 404),
    )


def _insist(transport: _Transport, request: _Request) -> _Answer:
    """Repeats a request until its timeout, unless no node listens or the failure will not pass."""
    deadline = _Deadline(request.timeout)
    while True:
        try:
            return transport.send(replace(request, timeout=deadline.left())).checked()
        except Exception as error:
            nobody = isinstance(error, Unavailable) and error.status is None
            if nobody or not transport.may_pass(error) or deadline.left() <= 2 * RETRY_PAUSE:
                raise
            if (request.stop or _Signal()).wait(RETRY_PAUSE):
                raise


def _grant(transport: _Transport, ttl: int, timeout: float, canceled: _Signal | None = None) -> tuple[int, float]:
    """Returns a new lease, and a time before its start. A lease whose response is not used expires without keys."""
    stop = _Signal()
    request = _for_lease(_post("/api/v1/leases", {"ttl": str(ttl)}), ttl, transport.within(timeout))
    transport.at_shutdown.add(stop.set)
    try:
        with (canceled or _Signal()).calls(stop.set):
            answer = _insist(transport, replace(request, doubt=None, urgent=False, stop=stop))
    finally:
        transport.at_shutdown.discard(stop.set)
    return int(answer.json()["id"], 16), answer.sent


class _Keeper:
    """A loss is final and ends the renewals, so the lease expires even if its owner never releases it.

    A forked child neither renews nor releases the lease. It sees in shared memory whether its parent holds it.
    """

    def __init__(self, transport: _Transport, lease: int, ttl: int, requested: float, waiting: bool = False) -> None:
        self.transport = transport
        self.lease = lease
        self.ttl = max(ttl, _SHORTEST_TTL)
        self.loss: LeaseLost | None = None
        self.ended = ended = _Signal()
        self.waiting = waiting
        """A contender relies on nothing yet, so only the cluster decides whether its lease has expired."""
        self._renewed: Any = memoryview(mmap.mmap(-1, 8)).cast("d")
        self._renewed[0] = requested
        self._failure: Exception | None = None
        self._guard = threading.RLock()
        self._listeners: list[threading.Thread] = []
        self._released = False
        self._owner = os.getpid()
        transport.at_shutdown.add(self._shut_down)
        _FORKS.add_heir(self)
        _spawn("lease", lambda: self._keep(ended))

    @property
    def _inherited(self) -> bool:
        return self._owner != os.getpid()

    def _after_fork(self) -> None:
        self._guard = threading.RLock()
        self.ended = self.ended.for_child()

    def left(self) -> float:
        return float(self._renewed[0]) + self.ttl * _TRUSTED_SHARE - _now()

    def is_held(self) -> bool:
        """Reads the clock, so it is right also after a pause of the process."""
        _FORKS.notice()
        if not self.waiting and self.left() <= 0:
            if self._inherited:
                self.lose("the parent process no longer holds it")
            else:
                self.lose("no member has renewed it in time", self._failure)
        return not self.ended.is_set()

    def lose(self, reason: str, cause: Exception | None = None) -> None:
        with self._guard:
            if not self.ended.is_set():
                problem = (cause.status, cause.code) if isinstance(cause, KVError) else (None, None)
                self.loss = LeaseLost(f"lease {_lease_id(self.lease)} is lost: {reason}", *problem)
                self.loss.__cause__ = cause
                self._end()

    def _end(self) -> None:
        shared, self._renewed = self._renewed, [self._renewed[0]]  # frees the mapping
        if not self._inherited:
            shared[0] = -math.inf
        self.ended.set()

    def require(self) -> None:
        if not self.is_held():
            loss = self.loss or LeaseLost(f"lease {_lease_id(self.lease)} was released")
            raise LeaseLost(str(loss), loss.status, loss.code) from loss.__cause__

    def wait(self, seconds: float = math.inf) -> bool:
        """Does not depend on a thread that sends requests. Wakes each second, as timers stand still in a suspend."""
        deadline = _Deadline(seconds)
        while self.is_held() and deadline.left():
            self.ended.wait(min(deadline.left(), self.left(), 1))
        return not self.is_held()

    def on_loss(self, action: Callable[[], object]) -> None:
        _FORKS.notice()
        ended = self.ended

        def listen() -> None:
            self.wait()
            try:
                if self.loss is not None and ended is self.ended:  # not in a forked child
                    action()
            except Exception:
                _LOG.exception("an action of on_loss failed")

        self._listeners.append(_spawn("loss", listen))

    def _keep(self, ended: _Signal) -> None:
        pause = self._renewed[0] + self.ttl / 5 - _now()
        while not ended.wait(pause) and self.is_held():
            try:
                self.renew(30 if self.waiting else min(30, self.left()))
                pause = self._renewed[0] + self.ttl / 5 - _now()
            except Exception as error:  # the function for the token may raise anything
                self._failure = error
                pause = min(self.ttl / 20, RETRY_PAUSE)

    def renew(self, timeout: float = 30) -> None:
        request = _Request("POST", f"/api/v1/leases/{_lease_id(self.lease)}/keepalive", stop=self.ended)
        answer = self.transport.send(_for_lease(request, self.ttl, min(self.ttl, timeout)))
        try:
            if int(answer.json().get("ttl", 0)) <= 0:
                raise answer.unexpected("has no TTL")
        except KVError as error:
            if error.code == "lease_not_found":
                self.lose("it has expired or was revoked", error)
            raise
        with self._guard:
            if self.is_held():  # the check records an expiry that this response must not hide
                self._renewed[0], self._failure = max(self._renewed[0], answer.sent), None

    def stop(self) -> None:
        _FORKS.notice()
        self.transport.at_shutdown.discard(self._shut_down)
        with self._guard:
            if self.is_held():
                self._end()

    def release(self, timeout: float = _RELEASE_SECONDS) -> None:
        if self._released or self._inherited:
            return
        self.stop()
        request = _Request("DELETE", f"/api/v1/leases/{_lease_id(self.lease)}")
        try:
            _insist(self.transport, _for_lease(request, self.ttl, self.transport.within(timeout)))
        except Exception as error:
            _LOG.debug("lease %s was not revoked, and ends by itself: %s", _lease_id(self.lease), error)
        self._released = True

    def _shut_down(self) -> None:
        deadline = _Deadline(self.transport.within(_RELEASE_SECONDS))
        notice = _Deadline(deadline.left() * 0.4)
        self.lose("the client was shut down")
        for listener in list(self._listeners):
            if listener is not threading.current_thread():
                listener.join(notice.left())
        self.release(deadline.left())
