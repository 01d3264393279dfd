"""Lets coroutines wait for the threads of the client. A cancellation ends only the wait, so it loses no result."""

import functools
import inspect
from collections.abc import Callable, Iterator
from contextlib import AbstractAsyncContextManager, AbstractContextManager, contextmanager, suppress
from typing import Any, Self, cast

from ._errors import LeaseLost
from ._threads import _aside, _Signal, _Task

# How long a canceled entry waits for its cleanup, in seconds. The program may exit next, which would end that thread.
_CLEANUP_SECONDS = 1.0


async def _until(signal: _Signal, seconds: float | None = None) -> None:
    import asyncio  # other programs need not pay for this import

    loop = asyncio.get_running_loop()
    woken = asyncio.Event()

    def wake() -> None:
        with suppress(RuntimeError):  # the loop is closed
            loop.call_soon_threadsafe(woken.set)

    if seconds is not None:
        loop.call_later(seconds, woken.set)
    with signal.calls(wake):
        await woken.wait()


class _AsyncExit:
    """Gives a context manager `async with`. Its exit runs to the end even if the task is canceled."""

    __exit__: Callable[..., None]

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *error: object) -> None:
        await _leave(self.__exit__)


async def _leave(leave: Callable[[], None]) -> None:
    leaving = _Task("exit", leave)
    await _until(leaving.done)
    leaving.result()


class _Block[Resource]:
    """A generator as a context manager for `with` and `async with`, or as a decorator."""

    def __init__(self, steps: Callable[[_Signal], Iterator[Resource]]) -> None:
        """The signal tells the generator that its entry was canceled."""
        self._steps = steps
        self._canceled = _Signal()
        self._manager = contextmanager(steps)(self._canceled)

    def __enter__(self) -> Resource:
        return self._manager.__enter__()

    def __exit__(self, *error: object) -> None:
        try:
            self._manager.__exit__(None, None, None)
        except LeaseLost:
            if not any(error):  # it must not hide the exception of the block
                raise

    async def __aenter__(self) -> Resource:
        entering = _Task("enter", self.__enter__)

        def undo() -> None:
            self._canceled.set()
            with suppress(Exception):  # an entry that has failed holds nothing
                entering.result()
                self.__exit__()

        try:
            await _until(entering.done)
        except BaseException as error:
            undone = _aside("exit", undo)
            if not isinstance(error, GeneratorExit):
                await _until(undone, _CLEANUP_SECONDS)
            raise
        return entering.result()

    async def __aexit__(self, *error: object) -> None:
        await _leave(functools.partial(self.__exit__, *error))

    def __call__[Function: Callable[..., Any]](self, function: Function) -> Function:
        def call(*arguments: Any, **options: Any) -> Any:
            with _Block(self._steps):
                return function(*arguments, **options)

        async def call_async(*arguments: Any, **options: Any) -> Any:
            async with _Block(self._steps):
                return await function(*arguments, **options)

        return cast(Function, functools.wraps(function)(call_async if inspect.iscoroutinefunction(function) else call))


def opening[Resource](
    method: Callable[..., AbstractContextManager[Resource]], /, *arguments: Any, **options: Any
) -> AbstractAsyncContextManager[Resource]:
    """Calls `watch`, `observe`, `copy` or `lease` of a client for `async with`, without blocking the event loop.

    If the task is canceled meanwhile, the result is closed as soon as it arrives.
    """

    def steps(canceled: _Signal) -> Iterator[Resource]:
        with method(*arguments, **options) as resource:
            yield resource

    return _Block(steps)
