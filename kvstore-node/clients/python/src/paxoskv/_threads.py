"""Starts and stops work in the background."""

import logging
import math
import os
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from ._deadline import _Deadline
from ._green import _current_hub, _needs_greenlets, _wakeup

_LOG = logging.getLogger("paxoskv")



def _spawn(name: str, work: Callable[[], object]) -> threading.Thread:
    def run() -> None:
        try:
            work()
        finally:
            threading.current_thread()  # registers a greenlet that has outlived a fork, whose end would print an error
            if _needs_greenlets():
                _current_hub().destroy(destroy_loop=True)  # its descriptors would outlive the thread

    thread = threading.Thread(target=run, name="paxoskv-" + name, daemon=True)
    thread.start()
    return thread


def _aside(name: str, work: Callable[[], object]) -> _Signal:
    """Starts work that has a deadline, and returns its end. If Python starts no thread, as at exit, it runs here."""
    done = _Signal()

    def run() -> None:
        try:
            work()
        finally:
            done.set()

    try:
        _spawn(name, run)
    except RuntimeError:
        run()
    return done


def _aside_in_hub(name: str, work: Callable[[], object]) -> None:
    """Like `_aside`, for work whose sockets the caller also uses."""
    if _needs_greenlets():
        sys.modules["gevent"].spawn(work)
    else:
        _aside(name, work)


class _Actions:
    """Functions to call at an event. A forked or unpickled copy does not have those of its origin."""

    def __init__(self) -> None:
        self._processes: dict[Callable[[], object], int] = {}

    def __reduce__(self) -> tuple[type[_Actions], tuple[()]]:
        return _Actions, ()

    def add(self, action: Callable[[], object]) -> None:
        self._processes[action] = os.getpid()

    def discard(self, action: Callable[[], object]) -> None:
        self._processes.pop(action, None)

    def __iter__(self) -> Iterator[Callable[[], object]]:
        return (action for action, process in self._processes.copy().items() if process == os.getpid())


class _Signal:
    """An event that can also interrupt other waits. It has no lock, so a handler of a Unix signal may set it.

    In a forked child it counts as set, which ends the work of the parent there.
    """

    def __init__(self) -> None:
        self._set = False
        self._process = os.getpid()
        self._actions = _Actions()

    def is_set(self) -> bool:
        return self._set or self._process != os.getpid()

    def for_child(self) -> _Signal:
        """Returns a signal in the state that this one had before the fork."""
        signal = _Signal()
        signal._set = self._set
        return signal

    def set(self) -> None:
        self._set = True
        for action in self._actions:
            action()

    @contextmanager
    def calls(self, action: Callable[[], object]) -> Iterator[None]:
        """Calls an action at least once if the signal is set before the block ends."""
        self._actions.add(action)
        try:
            if self._set:
                action()
            yield
        finally:
            self._actions.discard(action)

    def wait(self, seconds: float = math.inf) -> bool:
        deadline = _Deadline(seconds)
        wake, wait = _wakeup()
        with self.calls(wake):
            while not self.is_set() and deadline.left():
                wait(deadline.left())
        return self.is_set()


class _Task[Outcome]:
    """Work in a thread. Unlike a future, it keeps nothing of a wait that has ended."""

    def __init__(self, name: str, work: Callable[[], Outcome], endless: bool = False) -> None:
        """Work that may be `endless` never runs in the calling thread: see `_aside`."""
        self.done = _Signal()
        self._error: BaseException | None = None
        (_spawn if endless else _aside)(name, lambda: self._run(work))

    def _run(self, work: Callable[[], Outcome]) -> None:
        try:
            self._result = work()
        except BaseException as error:
            self._error = error
        self.done.set()

    def result(self) -> Outcome:
        self.done.wait()
        if self._error is not None:
            raise self._error
        return self._result
