"""Sends a request to one member."""

import http.client
import math
import socket
import ssl
import threading
import time
from collections.abc import Callable
from contextlib import ExitStack
from typing import Any, cast

from ._answer import _Answer
from ._deadline import _Deadline, _Input
from ._errors import _ERRORS, OutcomeUnknown, Unavailable
from ._events import _Stream
from ._pool import _Connection, _now
from ._request import _FAILOVER, _Request
from ._route import _Route, _Target

_MAYBE_APPLIED = "; the write may have been applied"

# Nothing can interrupt a thread that connects, so it ends by itself also in a call without a timeout.
_CONNECT_SECONDS = 60.0

_READINESS = _Request("GET", "/q/health/ready", doubt=lambda answer: True)


class _Attempt:
    """One thread at a time connects and exchanges. Any thread may cancel."""

    def __init__(self, route: _Route, request: _Request, deadline: _Deadline) -> None:
        self.route = route
        self.address = ""
        self.ready = True
        self.found_closed = False
        """Whether it failed only because an idle connection was no longer open."""
        self.sent_back = False
        """Whether the member could have kept the write, but another one may serve it sooner."""
        self._request = request
        self._deadline = deadline
        self._reused = False
        self._guard = threading.Lock()
        self._canceled = False
        self._unused: _Connection | None = None
        self._source: _Input | None = None

    @property
    def target(self) -> _Target:
        return _Target(self.route, self.address)

    def silence(self) -> float:
        """The seconds since the last byte of the response."""
        source = self._source
        return math.inf if source is None else time.monotonic() - source.received

    def reuse(self, address: str) -> bool:
        connection = self.route.pool.take(address, self._request.is_write)
        self._reused = connection is not None
        if connection is not None:
            self.address = address
            self._keep(connection)
        return self._reused

    def connect(self, choose: Callable[[list[str]], str], context: ssl.SSLContext | None) -> None:
        endpoint = self.route.endpoint
        try:
            self.address = choose(self.route.resolve())
            link = endpoint.connect(self.address, _Deadline(min(self._deadline.left(), _CONNECT_SECONDS)), context)
        except OSError as error:
            raise Unavailable(f"cannot connect: {endpoint.explain(error)}") from error
        self._keep(_Connection(link, _now(), _now()))

    def _keep(self, connection: _Connection) -> None:
        with self._guard:
            if self._canceled:
                connection.link.close()
            else:
                self._unused = connection

    def probe(self, context: ssl.SSLContext | None) -> None:
        """A member that hangs accepts connections, and a write to it would have an unknown outcome."""
        self.ready = self._exchange(_READINESS, None).status < 500  # a proxy may not have this path
        if not self.reuse(self.address):
            self.connect(lambda _: self.address, context)

    def cancel(self) -> None:
        with self._guard:
            self._canceled = True
            if self._unused is not None:
                self._unused.link.close()
                self._unused = None
            if self._source is not None:
                self._source.interrupt()

    def exchange(self, meanwhile: Callable[[], float] | None = None) -> _Answer:
        """Returns the response, which may be an error. Raises `Unavailable` if another member may be asked."""
        return self._exchange(self._request, meanwhile)

    def _exchange(self, request: _Request, meanwhile: Callable[[], float] | None) -> _Answer:
        with self._guard:
            connection = self._unused
            if connection is None or not self._deadline.left():
                raise Unavailable("timed out before the request was sent")
            self._unused = None
            self._source = source = _Input(connection.link.sock, self._deadline)
        source.meanwhile = meanwhile or source.meanwhile
        url = self.route.endpoint.url
        try:
            answer = self._send(request, connection, source)
        except (OSError, http.client.HTTPException) as error:
            if not self._canceled:
                self.route.pool.clear()  # the other connections to this endpoint are probably broken too
            reason = f"no answer: {self.route.endpoint.explain(error)}"
            if request.is_write:
                raise OutcomeUnknown(f"{url}: {reason}{_MAYBE_APPLIED}") from error
            self.found_closed = self._reused and not isinstance(error, socket.timeout)
            raise Unavailable(reason) from error
        if answer.status < 300 or answer.is_stored_result:
            return answer
        # A proxy also answers 502, 503 or 504 if the member failed after it had received the request.
        outcome = answer.problem.get("outcome", "unknown" if answer.status >= 500 else "none")
        if request.is_write and outcome != "none":
            raise OutcomeUnknown(f"{url}: {answer.reason}{_MAYBE_APPLIED}", answer.status, answer.code)
        self.sent_back = _FAILOVER in request.headers and _FAILOVER in answer.headers
        doubted = request.doubt is not None and request.doubt(answer)
        return answer.checked() if _ERRORS.get(answer.status) is Unavailable and not doubted else answer

    def _send(self, request: _Request, connection: _Connection, source: _Input) -> _Answer:
        link, sent = connection.link, _now()
        with ExitStack() as cleanup:
            for step in source.close, link.close, self._detach:
                cleanup.callback(step)
            link.deadline = self._deadline
            link.response_class = cast(Any, source.response)
            link.request(request.method, self.route.endpoint.path + request.path, request.body, request.headers)
            response = cleanup.enter_context(link.getresponse())
            stream = _Stream(link, response, source) if request.streams and response.status == 200 else None
            body = b"" if stream else response.read()
            # After other errors, the server may not have read the body of the request.
            reusable = not response.will_close and (response.status < 300 or response.status in (404, 409, 412))
            if self._detach() and (stream or reusable):
                cleanup.pop_all()
                if not stream:
                    response.close()
                    self.route.pool.give(connection)
            return _Answer(self.target, response.status, response.headers, body, sent, stream, self._request.path)

    def _detach(self) -> bool:
        """Takes the connection out of the reach of `cancel`. Returns False if that came first."""
        with self._guard:
            self._source = None
            return not self._canceled
