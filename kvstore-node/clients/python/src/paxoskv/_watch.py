"""An endless iterator that any thread can stop."""

import functools
import weakref
from collections import deque
from collections.abc import Callable, Generator
from contextlib import suppress
from typing import Any

from ._arguments import Duration, _seconds
from ._blocks import _AsyncExit, _until
from ._deadline import _Deadline
from ._follower import _Following
from ._forks import _FORKS
from ._threads import _Signal, _Task
from ._transport import _Transport

# Starts the batches of a watch. After a fork, the list has the last item that was received, if there is one.
type _Source[Result] = Callable[[_Following, list[Result]], Generator[list[Result]]]


class _Reader[Result]:
    """Receives the items of a watch. It does not refer to the `Watch`, so one that is dropped still ends."""

    def __init__(self, transport: _Transport, start: _Source[Result]) -> None:
        self.items: deque[Result] = deque()
        self._transport = transport
        self._start = start
        self._last: list[Result] = []
        self._closed = False
        self._begin()
        _FORKS.add_heir(self)

    def _begin(self) -> None:
        self.state = _Following()
        self.source = self._start(self.state, self._last)
        self._reading: _Task[list[Result]] | None = None
        self._transport.at_shutdown.add(self.close)

    def _after_fork(self) -> None:
        if not self._closed:
            self._begin()

    def read_ahead(self) -> _Signal:
        """Lets a thread wait for the next batch. After the signal, `receive` does not wait."""
        read = functools.partial(_next_batch, self.source, self.state)
        self._reading = self._reading or _Task("watch", read, endless=True)
        return self._reading.done

    def receive(self) -> None:
        state, reading, self._reading = self.state, self._reading, None
        try:
            if reading:
                reading.done.wait()
            if state is self.state:  # a greenlet can wake up in a child
                batch = reading.result() if reading else _next_batch(self.source, state)
                self._last = batch[-1:] or self._last
                self.items += batch
        except BaseException:
            if state is self.state:
                self.close()
            raise

    def close(self) -> None:
        self._closed = True
        self._transport.at_shutdown.discard(self.close)
        self.state.stop.set()
        with suppress(ValueError):  # the thread that reads closes the connection
            self.source.close()


class Watch[Result](Generator[Result], _AsyncExit):
    """The result of `Client.watch` and `Client.observe`, for `for` and `async for`.

    One thread or task at a time reads it, and any may close it. It receives, reconnects and checks its member only
    while it is read. A canceled read leaves its change for the next one.
    """

    def __init__(self, transport: _Transport, start: _Source[Result]) -> None:
        self._reader = _Reader(transport, start)
        weakref.finalize(self, self._reader.close)
        self._reader.receive()
        self._reader.state.confirm()

    def __next__(self) -> Result:
        while not self.closed:
            if self._reader.items:
                return self._reader.items.popleft()
            self._reader.receive()
        raise StopIteration

    def __aiter__(self) -> Watch[Result]:
        return self

    async def __anext__(self) -> Result:
        while not self.closed:
            if self._reader.items:
                return self._reader.items.popleft()
            if (arrived := self._reader.read_ahead()).is_set():
                self._reader.receive()
            else:
                await _until(arrived)
        raise StopAsyncIteration

    def poll(self, timeout: Duration) -> list[Result]:
        """Returns the rest of this revision or all of the next one; nothing after the timeout, or if it is closed."""
        deadline, reader = _Deadline(_seconds("timeout", timeout)), self._reader
        while not self.closed and not reader.items:
            if (arrived := reader.read_ahead()).is_set():
                reader.receive()
            elif not arrived.wait(deadline.left()) and not deadline.left():
                break
        items, reader.items = reader.items, deque()
        return [] if self.closed else list(items)

    @property
    def closed(self) -> bool:
        _FORKS.notice()
        return self._reader.state.stop.is_set()

    def is_stale(self) -> bool:
        """Whether it may be behind: it has lost its member, or may lack changes that are 10 seconds old."""
        return self._reader.state.is_stale()

    def close(self) -> None:
        """Ends the iteration, also in a thread or task that waits."""
        self._reader.close()

    def send(self, value: None) -> Result:
        return next(self)

    def throw(self, *error: Any) -> Result:
        self.close()
        return self._reader.source.throw(*error)[0]

    def __enter__(self) -> Watch[Result]:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()


def _next_batch[Result](source: Generator[list[Result]], state: _Following) -> list[Result]:
    try:
        batch = next(source)
        return [] if state.stop.is_set() else batch
    except Exception:
        if state.stop.is_set():
            return []
        raise
    finally:
        if state.stop.is_set():
            with suppress(ValueError):  # the thread that has stopped it does the same
                source.close()
