"""Makes writes happen exactly once. Each has a number in a client session, under which the cluster keeps its result."""

import itertools
import math
import os
import random
import threading
import time
from contextlib import suppress
from dataclasses import replace

from ._answer import _Answer
from ._attempt import _MAYBE_APPLIED
from ._deadline import _Deadline
from ._errors import KVError, OutcomeUnknown, Unavailable
from ._forks import _FORKS
from ._pool import _now
from ._request import _post, _Request
from ._transport import RETRY_PAUSE, _Transport

# The TTL of a session is three timeouts of the client, within these limits in seconds.
_SESSION_TTLS = 60, 3600

# The seconds for the first attempt of a write. They double whenever they were too few.
_ATTEMPT_SECONDS = 2.0

# An attempt also gets the time to send its body over a link with this many bytes per second.
_SLOW_LINK = 32 << 10

# The seconds to revoke a session. After them, it expires by itself.
_REVOKE_SECONDS = 1.0


class _Session:
    """A client session. It has the id and the lifetime of a lease."""

    def __init__(self, transport: _Transport) -> None:
        self._transport = transport
        self.ttl = math.ceil(min(max(3 * (transport.timeout or math.inf), _SESSION_TTLS[0]), _SESSION_TTLS[1]))
        self._id = ""
        self._renewed = -math.inf
        self._renewing = threading.RLock()
        self._guard = threading.RLock()
        self._numbers = itertools.count(1)
        self._unfinished: set[int] = set()
        self._retired = False
        self._process = os.getpid()

    def begin(self) -> int | None:
        """Returns the sequence number for a write, or None if the session is retired."""
        with self._guard:
            if self._retired:
                return None
            self._unfinished.add(number := next(self._numbers))
            return number

    def header(self, number: int) -> str:
        with self._guard:
            return f"{self._id}/{number}/{min(self._unfinished)}"

    def finish(self, number: int | None = None, retire: bool = False) -> None:
        """A retired session is revoked after its last write, whose outcome would else be unknown."""
        with self._guard:
            self._unfinished.discard(number or 0)
            self._retired |= retire
            if self._unfinished or not self._retired or not self._id or self._process != os.getpid():
                return
            path, self._id = f"/api/v1/leases/{self._id}", ""
        with suppress(Exception):
            self._transport.send(_Request("DELETE", path, timeout=_REVOKE_SECONDS, repeatable=True))

    def prepare(self, deadline: _Deadline) -> None:
        """Opens or renews the session if that is due. One thread does so for all."""
        if not self._renewing.acquire(timeout=deadline.left()):
            raise Unavailable("timed out while another thread opened or renewed the client session")
        try:
            if _now() - self._renewed > self.ttl / 3:
                self._renewed = (self._renew if self._id else self._open)(deadline.left()).sent
        finally:
            self._renewing.release()

    def _open(self, timeout: float) -> _Answer:
        def refuses(answer: _Answer) -> bool:
            return answer.code == "sessions_unavailable"

        request = _post("/api/v1/sessions", {"ttl": str(self.ttl)}, repeatable=True)
        answer = self._transport.send(replace(request, timeout=timeout, doubt=refuses))
        self._id = answer.json()["id"]
        return answer

    def _renew(self, timeout: float) -> _Answer:
        request = _Request("POST", f"/api/v1/leases/{self._id}/keepalive", timeout=timeout, repeatable=True)
        answer = self._transport.send(request)
        if answer.code == "lease_not_found" or answer.status == 403:
            raise KVError(f"the client session has ended: {answer.reason}", answer.status, "session_ended")
        return answer.checked()


class _Sessions:
    """The current session of a client, which its threads share. A forked or unpickled client has its own."""

    def __init__(self, transport: _Transport) -> None:
        self._transport = transport
        self._after_fork()
        _FORKS.add_heir(self)

    def __reduce__(self) -> tuple[type[_Sessions], tuple[_Transport]]:
        return _Sessions, (self._transport,)

    def _after_fork(self) -> None:
        self._guard = threading.RLock()
        self._session = _Session(self._transport)

    def close(self) -> None:
        _FORKS.notice()
        self._session.finish(retire=True)

    def send(self, request: _Request) -> _Answer:
        _FORKS.notice()
        write = _SessionWrite(self._transport, request)
        while True:
            with self._guard:
                while (number := self._session.begin()) is None:
                    self._session = _Session(self._transport)
                session = self._session
            try:
                if (answer := write.run(session, number)) is not None:
                    return answer
            finally:
                session.finish(number)


class _SessionWrite:
    """The attempts of one write. Once one may have been applied, the write stays with its session and number."""

    def __init__(self, transport: _Transport, request: _Request) -> None:
        self._transport = transport
        self._request = replace(request, path=request.path + ("&" if "?" in request.path else "?") + "once=true")
        self._deadline = _Deadline(transport.timeout)
        self._limit = min(_ATTEMPT_SECONDS, self._deadline.left() / 3) + len(request.body or b"") / _SLOW_LINK
        self._pause = RETRY_PAUSE / 32
        self._in_doubt = False
        self._refusal: Unavailable | None = None
        """The last reason that a member gave. The final attempt may have too little time to get one."""

    def run(self, session: _Session, number: int) -> _Answer | None:
        """Returns the result, or None if the write has had no effect and needs a new session."""
        while True:
            try:
                return self._attempt(session, number)
            except Exception as error:
                status, code = (error.status, error.code) if isinstance(error, KVError) else (None, None)
                if ended := code == "session_ended":
                    session.finish(retire=True)
                    if not self._in_doubt and self._back_off():
                        return None
                else:
                    self._in_doubt |= isinstance(error, OutcomeUnknown)
                    if isinstance(error, Unavailable) and code:
                        self._refusal = error
                    if self._may_pass(error, status, code) and self._back_off():
                        continue
                reason = str(error).removesuffix(_MAYBE_APPLIED)
                if self._in_doubt:
                    raise OutcomeUnknown(reason + _MAYBE_APPLIED, status, code) from error
                if ended:
                    raise Unavailable("the client session has ended before the write", status, code) from error
                if isinstance(error, Unavailable) and not code and self._refusal:
                    raise self._refusal from error
                raise

    def _attempt(self, session: _Session, number: int) -> _Answer:
        session.prepare(self._deadline)
        left = self._deadline.left()
        # A next attempt with less time than this one would be of no use to a slow write.
        limit = _Deadline(min(self._limit if self._limit <= left / 2 else left, session.ttl / 3))
        headers = {**self._request.headers, "X-KV-Once": session.header(number)}
        try:
            answer = self._transport.send(replace(self._request, headers=headers, timeout=limit.left()))
        finally:
            self._limit *= 1 if limit.left() else 2
        # Any other error says nothing about the earlier attempts.
        return answer if answer.is_stored_result or not self._in_doubt else answer.checked()

    def _may_pass(self, error: Exception, status: int | None, code: str | None) -> bool:
        if code == "result_released":
            return False
        if isinstance(error, (Unavailable, OutcomeUnknown)) or status == 500:
            return True
        return self._in_doubt and self._transport.may_pass(error)

    def _back_off(self) -> bool:
        """Returns whether time is left for another attempt."""
        time.sleep(min(self._pause * random.SystemRandom().uniform(0.5, 1), self._deadline.left()))
        self._pause = min(2 * self._pause, RETRY_PAUSE)
        return self._deadline.left() > 0
