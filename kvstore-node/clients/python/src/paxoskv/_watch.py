"""An endless iterator that any thread can stop."""

from __future__ import annotations

import weakref
from collections import deque
from collections.abc import Generator
from concurrent import futures
from contextlib import suppress
from typing import Any, Generic, TypeVar

from ._arguments import Duration, _seconds
from ._deadline import _Deadline
from ._follower import _Following
from ._threads import _spawn
from ._transport import _Transport

Result = TypeVar("Result")


class Watch(Generator[Result, None, None], Generic[Result]):
    """The result of `Client.watch` and `Client.observe`. One thread at a time reads it, and any thread may close it.

    It receives, reconnects and checks its member only while it is read.
    """

    def __init__(self, transport: _Transport, state: _Following, source: Generator[list[Result], None, None]) -> None:
        self._state = state
        self._source = source
        self._reading: futures.Future[list[Result]] | None = None

        def close() -> None:
            transport.at_shutdown.discard(close)
            state.stop.set()
            with suppress(ValueError):  # the thread that reads closes the connection
                source.close()

        self._close = close
        self._items: deque[Result] = deque()
        transport.at_shutdown.add(close)
        weakref.finalize(self, close)
        self._receive()
        state.confirm()

    def __next__(self) -> Result:
        while not self.closed:
            if self._items:
                return self._items.popleft()
            self._receive()
        raise StopIteration

    def poll(self, timeout: Duration) -> list[Result]:
        """Returns the rest of this revision or all of the next one; nothing after the timeout, or if it is closed."""
        deadline = _Deadline(_seconds("timeout", timeout))
        while not self._items and not self.closed:
            self._reading = self._reading or _read_ahead(self._source, self._state)
            if futures.wait([self._reading], deadline.left()).done:
                self._receive()
            elif not deadline.left():
                break
        items, self._items = self._items, deque()
        return [] if self.closed else list(items)

    def _receive(self) -> None:
        reading, self._reading = self._reading, None
        try:
            self._items.extend(reading.result() if reading else _next_batch(self._source, self._state))
        except BaseException:
            self.close()
            raise

    @property
    def closed(self) -> bool:
        return self._state.stop.is_set()

    def is_stale(self) -> bool:
        """Whether it may be behind: it has lost its member, or may lack changes that are 10 seconds old."""
        return self._state.is_stale()

    def close(self) -> None:
        """Ends the iteration, also in a thread that waits."""
        self._close()

    def send(self, value: None) -> Result:
        return next(self)

    def throw(self, *error: Any) -> Result:
        self.close()
        return self._source.throw(*error)[0]

    def __enter__(self) -> Watch[Result]:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()


def _next_batch(source: Generator[list[Result], None, None], state: _Following) -> list[Result]:
    try:
        return next(source)
    except Exception:
        if state.stop.is_set():
            return []
        raise
    finally:
        if state.stop.is_set():
            with suppress(ValueError):  # the thread that has stopped it does the same
                source.close()


def _read_ahead(source: Generator[list[Result], None, None], state: _Following) -> futures.Future[list[Result]]:
    """The thread does not refer to the watch, so a watch that is dropped still ends."""
    batch: futures.Future[list[Result]] = futures.Future()

    def read() -> None:
        try:
            batch.set_result(_next_batch(source, state))
        except Exception as error:
            batch.set_exception(error)

    _spawn("watch", read)
    return batch
