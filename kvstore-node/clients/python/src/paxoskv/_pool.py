"""Keeps connections open between requests."""

import select
import time
import weakref
from collections import deque
from contextlib import suppress
from dataclasses import dataclass, field

from ._endpoint import _Link
from ._forks import _FORKS
from ._green import _current_hub

# A server or proxy may close an idle connection just when a request is sent. A read is then sent again, but the outcome
# of a write is unknown. Therefore a write takes only a connection that was idle for less than any usual idle timeout.
_WRITE_IDLE_SECONDS = 1.0
# A firewall forgets an idle connection without closing it, and a read would then wait for its whole timeout.
_READ_IDLE_SECONDS = 5.0

# Connections are replaced after this time, so that a busy client follows changes of DNS and of its certificate.
_CONNECTION_SECONDS = 60.0


def _now() -> float:
    """A time in seconds. On Linux, it continues while the machine is suspended, like the time of a lease."""
    clock = getattr(time, "CLOCK_BOOTTIME", None)
    return time.monotonic() if clock is None else time.clock_gettime(clock)


@dataclass(eq=False)
class _Connection:
    link: _Link
    opened: float
    last_used: float
    hub: object = field(default_factory=_current_hub)

    def is_usable(self, idle_limit: float) -> bool:
        now = _now()
        recent = now - self.last_used < idle_limit and now - self.opened < _CONNECTION_SECONDS
        return recent and not self._has_input()

    def _has_input(self) -> bool:
        """An idle connection has input if the other side has closed it."""
        if not hasattr(select, "poll"):
            return bool(select.select([self.link.sock], [], [], 0)[0])
        poll = select.poll()  # unlike select, it accepts descriptors above 1023
        poll.register(self.link.sock, select.POLLIN)
        return bool(poll.poll(0))


class _Pool:
    """The idle connections to one endpoint.

    It relies on the atomic operations of a deque instead of a lock, which a fork could inherit in the locked state.
    """

    def __init__(self, size: int) -> None:
        self._size = size
        self._idle: deque[_Connection] = deque()
        weakref.finalize(self, _close_idle, self._idle, 0)
        _FORKS.add_heir(self)

    def _after_fork(self) -> None:
        self.clear()

    def __reduce__(self) -> tuple[type[_Pool], tuple[int]]:
        """A pickled or copied client starts without connections."""
        return _Pool, (self._size,)

    def take(self, address: str, for_write: bool) -> _Connection | None:
        """Removes the connection that was used last and that this thread can still use."""
        idle_limit = _WRITE_IDLE_SECONDS if for_write else _READ_IDLE_SECONDS
        hub = _current_hub()
        for connection in reversed(self._idle.copy()):
            if connection.hub is not hub:
                continue
            try:
                self._idle.remove(connection)
            except ValueError:  # another thread was faster
                continue
            if connection.link.address == address and connection.is_usable(idle_limit):
                return connection
            connection.link.close()
        return None

    def give(self, connection: _Connection) -> None:
        """Keeps a connection whose last response was read completely."""
        connection.last_used = _now()
        self._idle.append(connection)
        _close_idle(self._idle, self._size)

    def clear(self) -> None:
        _close_idle(self._idle, 0)


def _close_idle(idle: deque[_Connection], keep: int) -> None:
    with suppress(IndexError):  # another thread took the last one
        while len(idle) > keep:
            with suppress(ValueError):  # gevent has destroyed its hub; the socket closes with its last reference
                idle.popleft().link.close()
