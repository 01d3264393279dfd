"""Lets native threads work beside the monkey patches of gevent."""

import _thread
import importlib
import queue
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any


def _gevent_has_patched(module: str) -> bool:
    is_patched = getattr(sys.modules.get("gevent.monkey"), "is_module_patched", None)
    return bool(is_patched and is_patched(module))


def _current_hub() -> Any:
    """The event loop of gevent in this native thread, or None. A patched socket works only where it was made."""
    return sys.modules["gevent"].get_hub() if _gevent_has_patched("socket") else None


def _needs_greenlets() -> bool:
    """After `patch_all(thread=False)`, which grequests calls, a new thread cannot share a socket with this one."""
    return _gevent_has_patched("socket") and not _gevent_has_patched("threading")


def _queue_in_hub() -> queue.SimpleQueue[Any]:
    """A queue on which a thread can wait for its own greenlets."""
    return importlib.import_module("gevent.queue").Queue() if _needs_greenlets() else queue.SimpleQueue()


def _wakeup() -> tuple[Callable[[], object], Callable[[float], object]]:
    """Returns a function that wakes a thread without taking a lock, and one in which that thread waits some seconds."""
    if _needs_greenlets():  # gevent has still replaced the queue, with one that no other native thread can wake
        event = importlib.import_module("gevent.event").Event()
        return event.set, event.wait
    woken: queue.SimpleQueue[None] = queue.SimpleQueue()

    def wait(seconds: float) -> None:
        with suppress(queue.Empty):
            woken.get(timeout=seconds)

    return lambda: woken.put(None), wait


class _Timer:
    """Runs work in a new thread after a delay, if Python still starts threads. Unlike `Thread.start`, it never waits.

    A worker of gunicorn applies the patches of gevent after its fork. A native thread that works meanwhile, or that
    creates its hub together with the main thread, can deadlock the process. So the patches cancel the timer, and their
    end starts it again, as a greenlet. The work must be safe to repeat.
    """

    def __init__(self, seconds: float, work: Callable[[], object]) -> None:
        self._seconds = seconds
        self._work = work
        self._generation = 0
        getattr(sys.modules.get("gevent.events"), "subscribers", []).append(self._on_gevent_event)

    @staticmethod
    def prepare() -> None:
        """Loads the events of gevent before a fork, because an import in the fork hook could wait for a lock."""
        if "gevent" in sys.modules:
            with suppress(ImportError):
                importlib.import_module("gevent.events")

    def start(self) -> None:
        with suppress(RuntimeError):
            _thread.start_new_thread(self._run, (self._generation, time.sleep))  # patches may replace time.sleep

    def _run(self, generation: int, sleep: Callable[[float], object]) -> None:
        sleep(self._seconds)
        if generation == self._generation:
            self._work()

    def _on_gevent_event(self, event: object) -> None:
        events = sys.modules["gevent.events"]
        if isinstance(event, events.GeventWillPatchAllEvent):
            self._generation += 1
        elif isinstance(event, events.GeventDidPatchAllEvent):
            self.start()
