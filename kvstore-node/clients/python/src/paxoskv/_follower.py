"""Follows a stream of changes from one member to the next."""

import json
import math
import time
from collections.abc import Generator, Iterator
from contextlib import closing
from dataclasses import replace
from typing import Any

from ._answer import _Answer
from ._arguments import _query
from ._deadline import _Deadline, _Input
from ._errors import Compacted, KVError, Unavailable
from ._model import Change, _entry_of_json, _field, _time_of_json
from ._pool import _now
from ._request import _Request
from ._route import _Target
from ._threads import _LOG, _Signal
from ._transport import RETRY_PAUSE, _Transport

# A member sends something on each watch every 15 seconds, and at most 30 seconds after a change.
WATCH_TIMEOUT = 45.0

# How often a member must show that it is still part of a quorum, in seconds.
_CHECK_INTERVAL = 3.0

# A stream is drained when its reader has waited this long for more, in seconds.
_DRAINED_SECONDS = 0.5

# A watch is stale unless it is known to have all changes that are older than this, in seconds.
_STALE_SECONDS = 10.0

# How long a watch waits for a token that works.
_TOKEN_SECONDS = 30.0


class _Following:
    """What the reader of a watch shares with other threads."""

    def __init__(self) -> None:
        self.stop = _Signal()
        self.error: Exception | None = None
        self._confirmed = -math.inf
        self._warning: _Deadline | None = None

    def is_stale(self) -> bool:
        return self.stop.is_set() or _now() - self._confirmed > _STALE_SECONDS

    def confirm(self, since: float | None = None) -> None:
        """Records that all changes before this time, or before now, were delivered."""
        self.error = self._warning = None
        self._confirmed = _now() if since is None else since

    def fail(self, error: Exception) -> None:
        self.error = error
        self._confirmed = -math.inf
        self._warning = self._warning or _Deadline(_STALE_SECONDS)
        if not self._warning.left() and not self.stop.is_set():
            self._warning = _Deadline(None)
            _LOG.warning("no endpoint serves a watch, retrying: %s", error)


class _Follower:
    def __init__(
        self, transport: _Transport, state: _Following, query: str, first_key: bytes, seen: int = 0, cluster: str = ""
    ) -> None:
        """`seen` is a revision that the `cluster` is known to have."""
        self._transport = transport
        self._state = state
        self._query, self._first_key = query, first_key
        self._watch = _Request("GET", "/api/v1/watch" + query, streams=True, stop=state.stop)
        key = first_key or b"\0"
        count = "/api/v1/kv" + _query(start=key, end=key + b"\0", count_only=True)
        self._probe = _Request("GET", count, timeout=_STALE_SECONDS, stop=state.stop)
        self._seen = seen
        self._cluster = cluster
        self._last = ""
        self._check = _Deadline(None)
        self._goal: tuple[int, float] | None = None
        """A revision that the stream may not have reached yet, and a time at which the cluster had no newer one."""
        self._drained = 0
        """The newest revision that was known when the stream was last found empty."""
        self._lag: KVError | None = None
        self._failed_check: KVError | None = None

    def successor(self, state: _Following, received: int) -> _Follower:
        """Returns a follower at the same position, whose reader has `received` the changes up to this revision."""
        other = _Follower(self._transport, state, self._query, self._first_key, self._seen, self._cluster)
        other._last = self._last and str(max(int(self._last), received))
        return other

    def revisions(self) -> Generator[list[Change]]:
        """Yields an empty list when the watch has started, and then the changes of each revision."""
        answer = self._reopen(0) if self._last else self._open(self._watch)
        starting = True
        while answer is not None and answer.stream is not None:
            with closing(answer.stream):
                if starting:
                    starting = False
                    if answer.stream.first.kind == "progress":
                        self._last = answer.stream.first.id
                    yield []
                try:
                    yield from self._read(answer)
                except Exception as error:
                    if not self._transport.may_pass(error):
                        raise
                    self._state.fail(error)
            if not self._state.stop.is_set():
                self._transport.routes.avoid(answer.target)
            answer = self._reopen(RETRY_PAUSE)

    def _reopen(self, pause: float) -> _Answer | None:
        request = replace(self._watch, headers={"Last-Event-ID": self._last}, timeout=_STALE_SECONDS)
        token = _Deadline(_TOKEN_SECONDS)
        while not self._state.stop.wait(pause):
            pause = RETRY_PAUSE
            try:
                return self._open(request)
            except Exception as error:
                if isinstance(error, Unavailable):
                    token = _Deadline(_TOKEN_SECONDS)
                elif not self._transport.may_pass(error) or not token.left():
                    raise
                self._state.fail(error)
        return None

    def _open(self, request: _Request) -> _Answer:
        answer = self._transport.send(replace(request, doubt=lambda each: self._is_foreign(each.cluster)))
        if answer.code == "compacted":  # a restored cluster lacks the revision whatever its retention is
            self._require_cluster(answer.cluster)
        answer = answer.checked()
        if answer.stream is None:
            raise answer.unexpected("is no stream of events")
        try:
            self._require_cluster(answer.cluster)
        except BaseException:
            answer.stream.close()
            raise
        self._cluster = self._cluster or answer.cluster
        return answer

    def _require_cluster(self, found: str) -> None:
        if self._is_foreign(found):
            raise _other_cluster(f"began in cluster {self._cluster}, but reached cluster {found}")

    def _is_foreign(self, cluster: str) -> bool:
        return bool(self._cluster and cluster and cluster != self._cluster)

    def _read(self, answer: _Answer) -> Iterator[list[Change]]:
        assert answer.stream is not None
        source = answer.stream.source
        source.deadline = _Deadline(None)
        source.meanwhile = lambda: self._meanwhile(answer.target, source)
        self._check = _Deadline(_CHECK_INTERVAL / 3)
        self._goal = self._lag = self._failed_check = None
        self._drained = expected = 0
        with self._state.stop.calls(source.interrupt):
            for event in answer.stream:
                if event.kind == "message":
                    revision = json.loads(event.data)
                    self._seen = max(self._seen, int(revision["revision"]))
                    yield _changes_of(revision)
                    self._reached(int(revision["revision"]))
                    source.received = time.monotonic()  # the time that the caller took is no silence of the member
                elif event.kind == "progress" and event.id:
                    # Behind a load balancer, other members answer the checks.
                    lag = Unavailable(f"the member is lagging: it has revision {event.id} of {expected}")
                    self._lag = lag if int(event.id) < expected else None
                    expected = self._drained  # a newer revision may be younger than the next event in the buffer
                    source.received = time.monotonic()
                self._last = event.id or self._last
        raise Unavailable(f"{answer.endpoint.url} ended the watch")

    def _reached(self, revision: int) -> None:
        if self._goal is not None and revision >= self._goal[0]:
            self._state.confirm(self._goal[1])
            self._goal = None

    def _meanwhile(self, member: _Target, source: _Input) -> float:
        """Leaves a member only when its stream is drained, because no other one may still have those changes."""
        silence = time.monotonic() - source.received
        if source.waited >= _DRAINED_SECONDS:
            if fault := self._failed_check or self._lag:
                raise fault
            if silence > WATCH_TIMEOUT:
                raise Unavailable(f"{member.route.endpoint.url} has sent nothing for {WATCH_TIMEOUT:g} seconds")
            self._drained = self._seen
            self._reached(self._seen)  # the other revisions have changed other keys
        if not self._check.left():
            asked, self._failed_check = _now(), None
            try:
                if self._is_current(member) and silence < WATCH_TIMEOUT * 2 / 3:
                    self._goal = self._goal or (self._seen, asked)
            except KVError as error:
                self._failed_check = error
            self._check = _Deadline(_CHECK_INTERVAL)
        if self._failed_check or self._lag:
            return _DRAINED_SECONDS - source.waited
        return _DRAINED_SECONDS if self._goal else self._check.left()

    def _is_current(self, member: _Target) -> bool:
        """A member that hangs keeps its streams open, but fails a linearizable read. Raises to leave the member."""
        try:
            answer = self._transport.send(replace(self._probe, first=member))
        except Exception as error:
            if isinstance(error, Unavailable) and error.status != 429:
                raise
            return False  # an overload or a missing token says nothing about the stream
        if answer.target != member:
            raise Unavailable(f"{member.route.endpoint.url} no longer serves reads")
        self._require_cluster(answer.cluster)
        if answer.status != 200:
            return False
        revision = int(answer.json()["revision"])
        if revision < self._seen:
            raise _other_cluster(f"has seen revision {self._seen}, but reached a cluster with revision {revision}")
        self._seen = revision
        return True


class _Changes:
    """The source of a `Watch` of changes."""

    def __init__(self, transport: _Transport, query: str, first_key: bytes) -> None:
        self._follower = _Follower(transport, _Following(), query, first_key)

    def __call__(self, state: _Following, last: list[Change]) -> Generator[list[Change]]:
        self._follower = self._follower.successor(state, last[0].revision if last else 0)
        return self._follower.revisions()


def _other_cluster(finding: str) -> Compacted:
    return Compacted(f"the watch {finding}; check the endpoints, and read the keys again", code="compacted")


def _changes_of(revision: dict[str, Any]) -> list[Change]:
    number, written, changes = int(revision["revision"]), _time_of_json(revision), revision["changes"]
    return [
        Change(
            number,
            _field(change, "key"),
            _entry_of_json(change) if change["type"] == "put" else None,
            written,
            ends_revision=change is changes[-1],
        )
        for change in changes
    ]
