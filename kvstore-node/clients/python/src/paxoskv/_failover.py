"""Asks one member after the other, without waiting for one that hangs."""

import queue
import ssl
import threading
from collections.abc import Callable
from contextlib import nullcontext
from dataclasses import replace

from ._answer import _Answer
from ._attempt import _Attempt
from ._deadline import _Deadline
from ._errors import OutcomeUnknown, Unavailable, _Unanswered
from ._green import _queue_in_hub
from ._request import _FAILOVER, _Request
from ._route import _Route, _Routes
from ._threads import _aside_in_hub

# How often a caller that reads a response itself looks at the other attempts, in seconds.
_GLANCE = 0.05

_MAX_OPEN_ATTEMPTS = 8


class _Failover:
    """One call. Attempts stay open when the next one starts, so a slow member can still serve it.

    The attempts of a write only connect and ask for readiness side by side. The caller sends it on one connection at a
    time, and on the next only if it certainly had no effect. Its conditions play no part in this, because they can
    still hold afterwards.

    The usual call takes an idle connection, and needs no thread. Other attempts have one, which also puts DNS and the
    TLS handshake under the deadline.
    """

    def __init__(self, routes: _Routes, context: ssl.SSLContext | None, request: _Request, deadline: _Deadline) -> None:
        self._routes = routes
        self._order = routes.in_order(request.first)
        self._context = context
        self._request = request
        self._deadline = deadline
        self._timeout = deadline.left()
        self._next = _Deadline(0)
        self._round: list[_Attempt] = []
        self._open: list[_Attempt] = []
        self._unready: list[_Attempt] = []
        self._guard = threading.Lock()
        self._over = False
        self._reports: queue.SimpleQueue[tuple[_Attempt, _Answer | Exception | None] | None] = _queue_in_hub()
        self._failures: dict[tuple[int, str], Unavailable] = {}
        self._doubted: _Answer | None = None
        self._result: _Answer | Exception | None = None

    def run(self) -> _Answer:
        stop = self._request.stop
        try:
            with stop.calls(lambda: self._reports.put(None)) if stop else nullcontext():
                self._start(self._order[0], reuse=not self._request.streams)
                while self._result is None:
                    self._step(min(self._next.left(), self._deadline.left()))
        finally:
            self._end()
        if isinstance(self._result, Exception):
            raise self._result
        return self._result

    def cluster_was_replaced(self) -> bool:
        """Whether most addresses, or all at which something listens, have answered for another cluster."""
        failures = self._failures.values()
        foreign = sum(failure.code == "wrong_cluster" for failure in failures)
        refused = sum(isinstance(failure.__cause__, ConnectionRefusedError) for failure in failures)
        return foreign > 0 and (2 * foreign > self._members() or foreign + refused >= self._members())

    def _members(self) -> int:
        return sum(len(route.addresses) or 1 for route in self._order)

    def _patience(self) -> float:
        return min(self._request.patience, self._timeout / (max(self._members(), 3) + 1))

    def _start(self, route: _Route, reuse: bool = False) -> None:
        if len(self._open) >= _MAX_OPEN_ATTEMPTS:
            self._open.pop(0).cancel()
        request = self._request
        if request.is_write and not self._round and not self._failures and self._routes.has_choice():
            request = replace(request, headers={**request.headers, _FAILOVER: "true"})
        attempt = _Attempt(route, request, self._deadline)
        self._round.append(attempt)
        self._open.append(attempt)
        self._next = _Deadline(self._patience())
        reused = reuse and route.addresses and attempt.reuse(self._choose(attempt, route.addresses))

        def work() -> _Answer | None:
            if not reused:
                attempt.connect(lambda addresses: self._choose(attempt, addresses), self._context)
            if self._needs_probe(attempt):
                attempt.probe(self._context)
            return None if request.is_write else attempt.exchange()

        if reused and request.meanwhile is None and not self._needs_probe(attempt):
            self._report(attempt, lambda: None if request.is_write else attempt.exchange(self._glance))
        else:
            _aside_in_hub("request", lambda: self._report(attempt, work))

    def _needs_probe(self, attempt: _Attempt) -> bool:
        routes = self._routes
        return self._request.is_write and routes.has_choice() and not routes.has_answered_lately(attempt.target)

    def _choose(self, attempt: _Attempt, addresses: list[str]) -> str:
        first = self._request.first.address if self._request.first else None
        with self._guard:
            asked = {other.address for other in self._round if other.route is attempt.route and other is not attempt}
            attempt.address = min(addresses, key=lambda address: (address in asked, address != first))
            return attempt.address

    def _report(self, attempt: _Attempt, work: Callable[[], _Answer | None]) -> None:
        outcome = _outcome_of(work)
        with self._guard:
            if self._over:
                _discard(outcome)
            else:
                self._reports.put((attempt, outcome))

    def _glance(self) -> float:
        if self._result is None:
            self._step(0)
        if self._result is not None:
            self._end()
        return _GLANCE

    def _step(self, wait: float) -> None:
        try:
            report = self._reports.get(timeout=wait) if wait or not self._reports.empty() else None
        except queue.Empty:
            report = None
        if report is not None:
            self._judge(*report)
        elif self._request.stop and self._request.stop.is_set():
            self._result = Unavailable("the request was stopped")
        elif not self._deadline.left():
            self._give_up()
        elif not self._next.left():
            self._after_silence()

    def _judge(self, attempt: _Attempt, outcome: _Answer | Exception | None) -> None:
        if attempt not in self._open:
            _discard(outcome)
            return
        if outcome is None and not attempt.ready:
            self._unready.append(attempt)
            self._move_on()
            return
        if outcome is None:  # a write has its connection
            outcome = _outcome_of(attempt.exchange)
        self._open.remove(attempt)
        attempt.cancel()
        if isinstance(outcome, Unavailable):
            self._failed(attempt, outcome)
        elif isinstance(outcome, _Answer) and self._request.doubt and self._request.doubt(outcome):
            _discard(outcome)
            self._doubted = outcome
        else:
            self._result = outcome
            if isinstance(outcome, OutcomeUnknown):
                self._routes.prefer(attempt.target)  # those before it have failed too
                self._routes.avoid(attempt.target)
            elif self._request.first != attempt.target:
                self._routes.prefer(attempt.target)
            return
        self._move_on()

    def _move_on(self) -> None:
        if self.cluster_was_replaced() or not (self._ask_next() or self._open):
            self._give_up()
        elif len(self._unready) >= len(self._open):
            self._last_resort()

    def _last_resort(self) -> None:
        """A member that is not ready can keep a write until an election has ended."""
        if self._unready:
            attempt = self._unready.pop(0)
            attempt.ready = True
            self._reports.put((attempt, None))

    def _failed(self, attempt: _Attempt, reason: Unavailable) -> None:
        address = f" ({attempt.address})" if len(attempt.route.addresses) > 1 and attempt.address else ""
        self._failures[self._routes.position(attempt.route), attempt.route.endpoint.url + address] = reason
        if attempt.sent_back:  # the member is asked again, after the others
            self._routes.avoid(attempt.target)
            self._order = self._order[1:] + self._order[:1]
        if attempt.found_closed or attempt.sent_back:
            self._round = [other for other in self._round if other is not attempt]

    def _ask_next(self) -> bool:
        for route in self._order if self._deadline.left() else ():
            if sum(attempt.route is route for attempt in self._round) < max(1, len(route.addresses)):
                self._start(route)
                return True
        return False

    def _after_silence(self) -> None:
        patience = self._patience()
        if self._request.meanwhile is not None:
            self._request.meanwhile()
        elif all(attempt.silence() >= patience for attempt in self._open) and not self._ask_next():
            # While some members hang, those that have refused may have elected a leader.
            self._round = [] if self._request.urgent and len(self._round) == len(self._open) else list(self._open)
            self._result = self._doubted
            self._last_resort()
        self._next = _Deadline(patience)

    def _give_up(self) -> None:
        for attempt in self._open:
            cause = TimeoutError("timed out")
            reason = Unavailable(f"no answer: {attempt.route.endpoint.explain(cause)}")
            reason.__cause__ = cause
            self._failed(attempt, reason)
            self._routes.avoid(attempt.target)
        if self._doubted is not None:
            self._result = self._doubted
            return
        last = max(reversed(self._failures.values()), key=lambda failure: failure.status is not None)
        reasons = "; ".join(f"{member}: {failure}" for (_, member), failure in sorted(self._failures.items()))
        kind = _Unanswered if self._request.unknown_too else Unavailable
        self._result = kind("no endpoint could serve the request: " + reasons, last.status, last.code)
        self._result.__cause__ = last

    def _end(self) -> None:
        with self._guard:
            self._over = True
        for attempt in self._open:
            attempt.cancel()
        while not self._reports.empty():
            if report := self._reports.get():
                _discard(report[1])


def _outcome_of(work: Callable[[], _Answer | None]) -> _Answer | Exception | None:
    try:
        return work()
    except Exception as error:  # the thread of the caller raises it
        return error


def _discard(outcome: object) -> None:
    if isinstance(outcome, _Answer) and outcome.stream:
        outcome.stream.close()
