"""Delays TCP connections on loopback, as a network between zones does. Unlike netem, it needs no root and no module."""

import contextlib
import queue
import socket
import threading
import time

HOST = "127.0.0.1"
PIECE_BYTES = 64 << 10
MOST_PIECES = 256  # under way in one direction
CONNECT_LIMIT = 5.0


class DelayedPort:
    """Passes the connections of a port on to another one. Each direction takes at least half of the round trip."""

    def __init__(self, port: int, target: int, round_trip_ms: float) -> None:
        self.target, self.delay = target, round_trip_ms / 2000
        self.listener = socket.create_server((HOST, port))
        threading.Thread(target=self.accept, daemon=True).start()

    def close(self) -> None:
        """Open connections end with the processes that have them."""
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()

    def accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self.serve, args=(self.listener.accept()[0],), daemon=True).start()

    def serve(self, caller: socket.socket) -> None:
        with contextlib.suppress(OSError), caller, socket.create_connection((HOST, self.target), CONNECT_LIMIT) as node:
            for end in (caller, node):
                end.settimeout(None)
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            back = threading.Thread(target=self.carry, args=(node, caller), daemon=True)
            back.start()
            self.carry(caller, node)
            back.join()

    def carry(self, source: socket.socket, sink: socket.socket) -> None:
        """Reads on while earlier pieces wait, so that their delays do not add up."""
        pieces: queue.Queue[tuple[float, bytes] | None] = queue.Queue(MOST_PIECES)

        def receive() -> None:
            with contextlib.suppress(OSError):
                while piece := source.recv(PIECE_BYTES):
                    pieces.put((time.monotonic() + self.delay, piece))
            pieces.put(None)

        threading.Thread(target=receive, daemon=True).start()
        while waiting := pieces.get():
            due, piece = waiting
            if (early := due - time.monotonic()) > 0:
                time.sleep(early)
            with contextlib.suppress(OSError):  # the other direction ends the connection
                sink.sendall(piece)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)
