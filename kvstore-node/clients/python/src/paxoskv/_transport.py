"""Sends requests, and decides which ones may be sent again."""

from __future__ import annotations

import http.client
import json
import os
import socket
import ssl
from dataclasses import dataclass, field, replace
from typing import Any, Callable, TypeVar

from ._answer import _ERRORS, _Answer
from ._deadline import _PacedResponse
from ._endpoint import _Endpoint
from ._errors import OutcomeUnknown, Unavailable
from ._login import _bearer, _Login
from ._pool import _Connection, _now, _Pool

Result = TypeVar("Result")

_JSON = {"Content-Type": "application/json"}
_MAYBE_APPLIED = "; the write may have been applied"


@dataclass(frozen=True)
class _Request:
    method: str
    path: str
    body: bytes | None = None
    headers: dict[str, str] = field(default_factory=dict)
    timeout: float | None = None
    """Replaces the timeout of the client."""
    read_only: bool = False
    """Marks a POST that changes nothing."""

    @property
    def is_write(self) -> bool:
        return self.method != "GET" and not self.read_only


def _post(path: str, body: object, timeout: float | None = None, read_only: bool = False) -> _Request:
    return _Request("POST", path, json.dumps(body).encode(), _JSON, timeout, read_only)


class _Transport:
    """The way to a cluster.

    A write is sent again only if it certainly had no effect: no connection could be opened, or the response says so.
    The conditions of a write play no part in this, because a condition can still hold after the write.
    """

    def __init__(
        self,
        endpoints: list[_Endpoint],
        timeout: float | None,
        context: ssl.SSLContext | None,
        login: _Login,
        pool_size: int,
    ) -> None:
        self.endpoints = endpoints
        self.timeout = timeout
        self.context = context
        self._login = login
        self._pools = {endpoint.url: _Pool(pool_size) for endpoint in endpoints}
        self._preferred = 0

    def close(self) -> None:
        for pool in self._pools.values():
            pool.clear()

    def get(self, path: str) -> Any:
        return self.send(_Request("GET", path)).json()

    def send(self, request: _Request) -> _Answer:
        """Returns the response of the first endpoint that can serve the request. The response may be an error."""
        return self.first_served(lambda endpoint: self._send_with_login(endpoint, request))

    def first_served(self, request: Callable[[_Endpoint], Result]) -> Result:
        """Calls `request` with one endpoint after the other until one is not `Unavailable`."""
        reasons = []
        first = self._preferred
        for number in range(len(self.endpoints)):
            index = (first + number) % len(self.endpoints)
            endpoint = self.endpoints[index]
            try:
                result = request(endpoint)
            except Unavailable as reason:
                last = reason
                reasons.append(f"{endpoint.url}: {reason}")
            except OutcomeUnknown:
                self._preferred = (index + 1) % len(self.endpoints)  # this member may hang
                raise
            else:
                self._preferred = index
                return result
        message = "no endpoint could serve the request: " + "; ".join(reasons)
        raise Unavailable(message, last.status, last.code) from last

    def next_endpoint(self) -> _Endpoint:
        """Prefers the next endpoint from now on, and returns it."""
        self._preferred = index = (self._preferred + 1) % len(self.endpoints)
        return self.endpoints[index]

    def credentials(self, endpoint: _Endpoint, timeout: float | None = None) -> dict[str, str]:
        """Returns the headers that identify the client. Logs in first if that is necessary."""
        if self._login.current_token is not None:
            return _bearer(self._login.current_token())
        headers = self._login.headers
        if headers is None:
            login = _Request("POST", "/api/v1/auth/login", self._login.request, _JSON, timeout, read_only=True)
            answer = self._send_to(endpoint, login)
            # While authentication is disabled, a node rejects logins with one of these codes, depending on its version.
            disabled = answer.code in ("auth_not_enabled", "permission_denied")
            headers = {} if disabled else _bearer(answer.json()["token"])
            self._login.headers = headers
        return headers

    def forget_token(self) -> bool:
        """Makes the next request log in again. Returns False if the client cannot get a new token."""
        if self._login.request is not None:
            self._login.headers = None
        return self._login.request is not None

    def _send_with_login(self, endpoint: _Endpoint, request: _Request) -> _Answer:
        def attempt() -> _Answer:
            headers = {**self.credentials(endpoint, request.timeout), **request.headers}
            return self._send_to(endpoint, replace(request, headers=headers))

        answer = attempt()
        # The token of a function can expire while a request waits.
        again = answer.status == 401 and (self.forget_token() or self._login.current_token is not None)
        return attempt() if again else answer

    def _send_to(self, endpoint: _Endpoint, request: _Request) -> _Answer:
        answer = self._exchange(endpoint, request)
        # A proxy also answers 502, 503 or 504 if the member failed after it had received the request.
        outcome = answer.problem.get("outcome", "unknown" if answer.status >= 500 else "none")
        if request.is_write and outcome != "none":
            raise OutcomeUnknown(f"{endpoint.url}: {answer.reason}{_MAYBE_APPLIED}", answer.status, answer.code)
        return answer.checked() if _ERRORS.get(answer.status) is Unavailable else answer

    def _exchange(self, endpoint: _Endpoint, request: _Request, reuse: bool = True) -> _Answer:
        timeout = self.timeout if request.timeout is None else request.timeout
        pool = self._pools[endpoint.url]
        reused = pool.take(request.is_write) if reuse else None
        connection = reused or self._connect(endpoint, timeout)
        reusable = False
        try:
            connection.link.sock.settimeout(timeout)
            connection.link.response_class = _PacedResponse
            connection.link.request(request.method, endpoint.path + request.path, request.body, request.headers)
            with connection.link.getresponse() as response:
                answer = _Answer(endpoint, response.status, response.headers, response.read())
            # After other errors, the server may not have read the body of the request.
            reusable = not response.will_close and (answer.status < 300 or answer.status in (404, 409, 412))
            return answer
        except (OSError, http.client.HTTPException) as error:
            pool.clear()  # the other connections to this endpoint are probably broken too
            reason = f"no answer: {endpoint.explain(error)}"
            if request.is_write:
                raise OutcomeUnknown(f"{endpoint.url}: {reason}{_MAYBE_APPLIED}") from error
            if reused is None or isinstance(error, socket.timeout):
                raise Unavailable(reason) from error
        finally:
            if reusable:
                pool.give(connection)
            else:
                connection.link.close()
        return self._exchange(endpoint, request, reuse=False)

    def _connect(self, endpoint: _Endpoint, timeout: float | None) -> _Connection:
        try:
            return _Connection(endpoint.connect(timeout, self.context), os.getpid(), _now(), _now())
        except OSError as error:
            raise Unavailable(f"cannot connect: {endpoint.explain(error)}") from error
