"""Follows a stream of changes from one endpoint to the next."""

from __future__ import annotations

import http.client
import itertools
import json
import logging
import time
from collections.abc import Iterable, Iterator
from contextlib import closing
from dataclasses import dataclass, replace
from typing import Any

from ._answer import _ERRORS, _Answer, _detail_of
from ._endpoint import _Endpoint
from ._errors import Compacted, KVError, Unavailable
from ._model import Change, _entry_of_json, _field, _time_of_json
from ._transport import _Transport

# A member sends something on each watch every 15 seconds.
WATCH_TIMEOUT = 45.0

# The pause before a watch or a request for a lock is repeated, in seconds.
RETRY_PAUSE = 0.5

# A watch logs a warning after this many failures in a row.
_FAILURES_TO_WARN = 20


@dataclass
class _Event:
    kind: str = "message"
    id: str = ""
    data: str = ""
    cluster: str = ""


def _watch(transport: _Transport, path: str) -> Iterator[Change]:
    """Starts a watch, and returns its changes."""
    events = transport.first_served(lambda endpoint: _started(_events(transport, endpoint, path, {})))
    return _changes(transport, path, events)


def _started(events: Iterator[_Event]) -> Iterator[_Event]:
    """Waits for the first event. A node sends it at once, with the revision before the first change."""
    first = next(events, None)
    if first is None:
        raise Unavailable("the watch ended before its first event")
    return itertools.chain([first], events)


def _changes(transport: _Transport, path: str, events: Iterator[_Event]) -> Iterator[Change]:
    last = cluster = ""
    failures = 0
    while True:
        try:
            for event in events:
                failures = 0
                cluster = _same_cluster(cluster, event.cluster)
                last = event.id or last
                if event.kind == "message":
                    yield from _changes_of(json.loads(event.data))
        except Unavailable as reason:  # the next endpoint continues
            failures += 1
            if failures == _FAILURES_TO_WARN:
                logging.getLogger("paxoskv").warning("no endpoint serves a watch, retrying: %s", reason)
        except KVError as error:
            if error.code not in ("invalid_token", "login_required") or not transport.forget_token():
                raise
        time.sleep(RETRY_PAUSE)
        events = _events(transport, transport.next_endpoint(), path, {"Last-Event-ID": last})


def _same_cluster(known: str, found: str) -> str:
    """The revisions of another cluster do not continue a watch. Older nodes do not name their cluster."""
    if known and found and known != found:
        advice = "check the endpoints, and read the keys again"
        raise Compacted(f"the watch began in cluster {known}, but reached cluster {found}; {advice}", code="compacted")
    return known or found


def _events(transport: _Transport, endpoint: _Endpoint, path: str, headers: dict[str, str]) -> Iterator[_Event]:
    """Reads server-sent events from one endpoint until the connection ends."""
    timeout = max(transport.timeout or 0, WATCH_TIMEOUT)
    try:
        for may_log_in in (True, False):
            sent = {**transport.credentials(endpoint), **headers}
            with closing(endpoint.connect(timeout, transport.context)) as connection:
                connection.request("GET", endpoint.path + path, headers=sent)
                with connection.getresponse() as response:
                    if response.status == 401 and may_log_in and transport.forget_token():
                        continue
                    if response.status != 200:
                        _Answer(endpoint, response.status, response.headers, response.read()).checked()
                    cluster = response.headers.get("X-KV-Cluster-Id", "")
                    for event in _parse_events(response):
                        yield replace(_unless_problem(event), cluster=cluster)
                    return
    except (OSError, http.client.HTTPException) as error:
        raise Unavailable(f"the connection failed: {endpoint.explain(error)}") from error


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


def _changes_of(revision: dict[str, Any]) -> Iterator[Change]:
    for change in revision["changes"]:
        entry = _entry_of_json(change) if change["type"] == "put" else None
        yield Change(int(revision["revision"]), _field(change, "key"), entry, _time_of_json(revision))
