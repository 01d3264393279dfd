"""Limits the time for a whole call. The timeout of a socket starts again with each byte."""

import http.client
import io
import math
import os
import socket
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any

# Sockets and locks reject very long timeouts, so a longer wait has several parts.
_LONGEST_WAIT = 86400.0

# Each part of this size starts the timeout again, so that a large response can arrive over a slow link.
_PART_BYTES = 16 << 10


class _Deadline:
    def __init__(self, seconds: float | None) -> None:
        """None means no limit. In a forked child, the time is over."""
        self._process = os.getpid()
        self._seconds = math.inf if seconds is None else seconds
        self.restart()

    def restart(self) -> None:
        self._end = time.monotonic() + self._seconds

    def left(self) -> float:
        if self._process != os.getpid():
            return 0.0
        return min(max(0.0, self._end - time.monotonic()), _LONGEST_WAIT)

    def socket_timeout(self) -> float:
        if left := self.left():
            return left
        raise TimeoutError("timed out")


class _Input(io.RawIOBase):
    """The bytes of a response, up to a deadline."""

    def __init__(self, link: socket.socket, deadline: _Deadline) -> None:
        self._link = link
        self._file = link.makefile("rb", buffering=0)  # keeps the socket open until the response is closed
        self._missing = _PART_BYTES
        self.deadline = deadline
        self.received = -math.inf
        self.waited = 0.0
        """The seconds for which the reader has waited in vain since the last bytes."""
        self.meanwhile: Callable[[], float] = lambda: math.inf
        """Runs before each wait for bytes, and returns the seconds after which it must run again."""

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        while True:
            wait = min(max(self.meanwhile(), 0.001), self.deadline.socket_timeout())
            self._link.settimeout(wait)
            try:
                count = self._link.recv_into(buffer)
            except TimeoutError as error:
                if error.errno is not None:  # TCP has given up
                    raise
                self.waited += wait
            else:
                self._count(count)
                return count

    def _count(self, received: int) -> None:
        self.received = time.monotonic()
        self.waited = 0.0
        self._missing -= received
        if self._missing <= 0:
            self._missing = _PART_BYTES
            self.deadline.restart()

    def response(self, sock: socket.socket, debuglevel: int = 0, method: str | None = None) -> http.client.HTTPResponse:
        response = http.client.HTTPResponse(sock, debuglevel, method)
        response.fp.close()
        response.fp = io.BufferedReader(self)
        return response

    def interrupt(self) -> None:
        """Wakes the thread that reads. The method of a TLS socket would take its session away from that thread."""
        link = self._link
        with suppress(OSError), socket.fromfd(link.fileno(), link.family, socket.SOCK_STREAM) as duplicate:
            if link.fileno() >= 0:  # after a close, the descriptor may have been that of another socket
                duplicate.shutdown(socket.SHUT_RDWR)

    def close(self) -> None:
        self.meanwhile = lambda: math.inf  # a cycle of references would keep a dropped client connected
        self._file.close()
        super().close()
