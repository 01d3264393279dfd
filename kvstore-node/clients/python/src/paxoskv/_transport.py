"""Sends requests with the credentials of the client."""

import ssl
from dataclasses import replace
from typing import Any

from ._answer import _Answer
from ._deadline import _Deadline
from ._endpoint import _Endpoint
from ._errors import KVError, Unavailable
from ._failover import _Failover
from ._forks import _FORKS
from ._login import _bearer, _Login
from ._request import _JSON, _Request
from ._route import _Routes
from ._threads import _LOG, _Actions

# The pause before a watch or a request for a lock is repeated, in seconds.
RETRY_PAUSE = 0.5

_ANY_CLUSTER = "*"


class _Transport:
    """The way to a cluster."""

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
        self.routes = _Routes(endpoints, pool_size)
        self.at_shutdown = _Actions()
        self._login = login
        self._cluster = _ANY_CLUSTER

    def close(self) -> None:
        for route in self.routes.in_order():
            route.pool.clear()

    def within(self, seconds: float) -> float:
        """Returns this time, or the timeout of the client if that is shorter."""
        return seconds if self.timeout is None else min(seconds, self.timeout)

    def get(self, path: str) -> Any:
        headers = {"X-KV-Erased": "mark"} if path.startswith(("/api/v1/diff", "/api/v1/history")) else {}
        return self.send(_Request("GET", path, headers=headers)).json()

    def send(self, request: _Request) -> _Answer:
        """Returns the response of the first member that can serve the request. The response may be an error."""
        _FORKS.notice()
        deadline = _Deadline(self.timeout if request.timeout is None else request.timeout)
        answer = self._call(request, deadline)
        # The token of a function can expire while a request waits.
        again = answer.status == 401 and (self._forget_token() or self._login.current_token is not None)
        return self._call(request, deadline) if again else answer

    def _call(self, request: _Request, deadline: _Deadline) -> _Answer:
        """Passes over nodes of another cluster, unless that has replaced the known one, as after a restore."""
        expected = self._cluster
        headers = {"X-KV-Cluster-Id": expected, **self._credentials(request, deadline), **request.headers}
        failover = _Failover(self.routes, self.context, replace(request, headers=headers), deadline)
        try:
            answer = failover.run()
        except Unavailable:
            if expected == _ANY_CLUSTER or not failover.cluster_was_replaced():
                raise
            if self._cluster == expected:
                self._cluster = _ANY_CLUSTER
                _LOG.warning("cluster %s was replaced by another one, which the client uses from now on", expected)
            return self._call(request, deadline)
        if self._cluster == expected == _ANY_CLUSTER:
            self._cluster = answer.cluster or _ANY_CLUSTER
        return answer

    def may_pass(self, error: Exception) -> bool:
        """Whether a repeatable request can succeed later. The function for the token may raise anything."""
        has_function = self._login.current_token is not None
        if not isinstance(error, KVError):
            return has_function
        if error.status == 401:
            return has_function or (self._login.request is not None and error.code != "login_failed")
        return isinstance(error, Unavailable) or error.status == 500

    def _credentials(self, request: _Request, deadline: _Deadline) -> dict[str, str]:
        """Returns the headers that identify the client. Logs in first if that is necessary."""
        if self._login.current_token is not None:
            return self._login.of_function(self._login.current_token)
        headers = self._login.headers
        if headers is None:
            login = _Request("POST", "/api/v1/auth/login", self._login.request, _JSON, repeatable=True)
            login = replace(login, patience=request.patience, stop=request.stop)
            answer = _Failover(self.routes, self.context, login, deadline).run()
            # While authentication is disabled, a node rejects logins with one of these codes, depending on its version.
            disabled = answer.code in ("auth_not_enabled", "permission_denied")
            headers = {} if disabled else _bearer(answer.json()["token"])
            self._login.headers = headers
        return headers

    def _forget_token(self) -> bool:
        """Makes the next request log in again. Returns False if the client cannot get a new token."""
        if self._login.request is not None:
            self._login.headers = None
        return self._login.request is not None
