"""The rule for forks: a child shares no connection with its parent, and continues none of its requests.

Threads end at a fork, but the greenlets of gevent and eventlet run on in the child. They find their sockets dead, each
`_Signal` set and each `_Deadline` over, and so they end too. An object that is of use in the child is an `_Heir`.
"""

import os
import socket
import threading
from contextlib import suppress
from typing import Protocol
from weakref import WeakSet


class _Heir(Protocol):
    def _after_fork(self) -> None:
        """Replaces its locks and signals. It must not wait, because other greenlets would then run before an exec."""


class _Forks:
    def __init__(self) -> None:
        self._process = self._begun = os.getpid()
        self._guards: dict[int, threading.RLock] = {}
        self._sockets: WeakSet[socket.socket] = WeakSet()
        self._heirs: WeakSet[_Heir] = WeakSet()

    def add_socket(self, link: socket.socket) -> None:
        self._sockets.add(link)

    def add_heir(self, heir: _Heir) -> None:
        self.notice()
        self._heirs.add(heir)

    def notice(self) -> None:
        """Applies the rule once in each child. Each use calls it too, as a server in C may fork without the hook."""
        process = os.getpid()
        if self._process == process:
            return
        with self._guards.setdefault(process, threading.RLock()):
            if self._begun != process:  # a finalizer or a signal handler may call this method again
                self._begun = process
                self._drop_sockets()
                for heir in list(self._heirs):
                    heir._after_fork()
                self._process = process

    def _drop_sockets(self) -> None:
        """A shutdown would also hit the parent, and the number of a closed descriptor would go to another file."""
        if descriptors := [link.fileno() for link in self._sockets if link.fileno() >= 0]:
            dead, other_end = os.pipe()
            for descriptor in descriptors:
                with suppress(OSError):
                    os.dup2(dead, descriptor, inheritable=False)
            os.close(other_end)
            os.close(dead)
        self._sockets = WeakSet()


_FORKS = _Forks()

if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_FORKS.notice)
