"""Turns HTTP responses into results and errors."""

import http.client
import json
from dataclasses import dataclass
from typing import Any

from ._endpoint import _WRONG_PORT, _Endpoint
from ._errors import _ERRORS, ConditionFailed, KVError, _detail_of
from ._events import _Stream
from ._model import Entry
from ._route import _Target


@dataclass(frozen=True)
class _Answer:
    target: _Target
    status: int
    headers: http.client.HTTPMessage
    body: bytes
    sent: float
    """A time of `_now` before the request was sent."""
    stream: _Stream | None
    path: str
    """That of the request, with its query."""

    @property
    def endpoint(self) -> _Endpoint:
        return self.target.route.endpoint

    @property
    def cluster(self) -> str:
        return self.headers.get("X-KV-Cluster-Id", "")

    @property
    def is_stored_result(self) -> bool:
        """Whether it is the final result of an exactly-once write, which may be an error."""
        return "X-KV-Result" in self.headers

    @property
    def problem(self) -> dict[str, Any]:
        """The description of an error by a node. It is empty for a success, and for the error of another server."""
        try:
            problem = json.loads(self.body) if self.status >= 300 else None
        except ValueError:
            return {}
        return problem if isinstance(problem, dict) else {}

    @property
    def code(self) -> str | None:
        return self.problem.get("code")

    @property
    def reason(self) -> str:
        problem = self.problem
        text = _detail_of(problem, self.path) or self.body.decode("utf-8", "replace").strip()[:500]
        reason = f"{text or 'no reason given'} (HTTP {self.status})"
        no_route = self.code == "path_not_found" or (self.status in (404, 405) and "detail" not in problem)
        if no_route and self.endpoint.path:
            return (
                f"{self.endpoint.url} does not serve the API (HTTP {self.status}); remove the path"
                f" {self.endpoint.path!r} from the endpoint, and {_WRONG_PORT}"
            )
        if no_route:
            return f"{self.endpoint.url} does not serve the API: {reason}; {_WRONG_PORT}"
        return reason

    def checked(self) -> _Answer:
        """Raises the error that the response describes, if any."""
        if self.status < 300:
            return self
        raise _ERRORS.get(self.status, KVError)(self.reason, self.status, self.code)

    def json(self) -> Any:
        try:
            return json.loads(self.checked().body)
        except ValueError as error:
            raise self.unexpected("is not JSON") from error

    def revision(self) -> int:
        """The revision of the last write to the key."""
        return int(self._header("ETag").strip('"'))

    def entry(self, key: bytes) -> Entry:
        return Entry(
            raw_key=key,
            value=self.body,
            revision=self.revision(),
            create_revision=int(self._header("X-KV-Create-Revision")),
            version=int(self._header("X-KV-Version")),
            lease=int(self.headers.get("X-KV-Lease", "0"), 16),
        )

    def _header(self, name: str) -> str:
        value = self.checked().headers.get(name)
        if value is None:
            raise self.unexpected("has no revision")
        return value

    def unexpected(self, fault: str) -> KVError:
        return KVError(f"the response of {self.endpoint.url} {fault}; {_WRONG_PORT}", self.status)


def _condition_failed(answer: _Answer, key: bytes, if_revision: int | None) -> ConditionFailed:
    """Explains a failed condition with the arguments of `put` and `delete`."""
    name = key.decode("utf-8", "backslashreplace")
    current = answer.headers.get("ETag", "").strip('"')
    if if_revision is None:
        reason = "exists already, and if_absent is set"
    elif current:
        reason = f"has revision {current}, not {if_revision}; get it again, and pass its revision as if_revision"
    else:
        reason = f"does not exist with revision {if_revision}; to create a key, use put() with if_absent=True"
    return ConditionFailed(f"the key {name!r} {reason} ({answer.code})", answer.status, answer.code)
