"""Limits the time for a whole response. The timeout of a socket starts again with each byte."""

from __future__ import annotations

import http.client
import io
import socket
import time
from typing import Any

# Each part of this size has the time of the timeout, so that a large response can arrive over a slow link.
_PART_BYTES = 16 << 10


class _PacedInput(io.RawIOBase):
    def __init__(self, link: socket.socket, timeout: float) -> None:
        self._link = link
        self._input = link.makefile("rb", buffering=0)
        self._timeout = timeout
        self._begin_part()

    def _begin_part(self) -> None:
        self._missing = _PART_BYTES
        self._deadline = time.monotonic() + self._timeout

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        left = self._deadline - time.monotonic()
        if left <= 0:
            raise socket.timeout("timed out")
        self._link.settimeout(left)
        count = self._input.readinto(buffer) or 0
        self._link.settimeout(self._timeout)
        self._missing -= count
        if self._missing <= 0:
            self._begin_part()
        return count

    def close(self) -> None:
        self._input.close()
        super().close()


class _PacedResponse(http.client.HTTPResponse):
    """A response that uses the timeout of its socket as a deadline."""

    def __init__(self, sock: socket.socket, debuglevel: int = 0, method: str | None = None) -> None:
        super().__init__(sock, debuglevel, method)
        timeout = sock.gettimeout()
        if timeout is not None:
            self.fp.close()
            self.fp = io.BufferedReader(_PacedInput(sock, timeout))
