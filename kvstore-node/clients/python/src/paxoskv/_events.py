"""Reads the server-sent events of one response."""

import http.client
import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from ._deadline import _Input
from ._errors import _ERRORS, KVError, Unavailable, _detail_of


@dataclass
class _Event:
    kind: str = "message"
    id: str = ""
    data: str = ""


class _Stream:
    def __init__(self, link: http.client.HTTPConnection, response: http.client.HTTPResponse, source: _Input) -> None:
        """Waits for the first event. A node sends it at once, with the revision before the first change."""
        self.source = source
        self._link = link
        self._response = response
        self._events = map(_unless_problem, _parse_events(response))
        first = next(self._events, None)
        if first is None:
            raise Unavailable("the watch ended before its first event")
        self.first = first

    def __iter__(self) -> Iterator[_Event]:
        yield self.first
        try:
            yield from self._events
        except (OSError, http.client.HTTPException) as error:
            raise Unavailable(f"the connection failed: {error!r}") from error

    def close(self) -> None:
        self._response.close()
        self._link.close()


def _unless_problem(event: _Event) -> _Event:
    if event.kind != "problem":
        return event
    problem = json.loads(event.data)
    status = int(problem["status"])
    raise _ERRORS.get(status, KVError)(f"{_detail_of(problem)} (HTTP {status})", status, problem.get("code"))


def _parse_events(lines: Iterable[bytes]) -> Iterator[_Event]:
    event = _Event()
    for raw in lines:
        if not raw.endswith(b"\n"):  # the connection broke, possibly inside a character
            return
        line = raw.decode("utf-8").rstrip("\r\n")
        name, _, value = line.partition(":")
        value = value.removeprefix(" ")
        if name == "event":
            event.kind = value
        elif name == "id":
            event.id = value
        elif name == "data":
            event.data += value
        elif not line:
            if event.data or event.id:
                yield event
            event = _Event()
