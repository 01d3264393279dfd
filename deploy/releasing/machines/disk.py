"""A disk with a volatile write cache, for QEMU's client of the Network Block Device protocol.

With a plain file as its disk, a killed QEMU would keep every write that left the guest, with or without a flush.
The protocol: https://github.com/NetworkBlockDevice/nbd/blob/master/doc/proto.md
"""

import random
import socket
import struct
import threading
from contextlib import suppress
from pathlib import Path

from installations import PATIENCE, require

BLOCK = 4096

GREETING = b"NBDMAGICIHAVEOPT\x00\x01"  # the handshake "fixed newstyle"
OPTION, OPTION_REPLY = struct.Struct(">QII"), struct.Struct(">QIII")
OPTION_REPLY_MAGIC, EXPORT_NAME, UNSUPPORTED = 0x3E889045565A9, 1, 2**31 + 1
EXPORT, HAS_FLAGS_AND_FLUSH = struct.Struct(">QH124x"), 0b101
REQUEST, REPLY = struct.Struct(">IHHQQI"), struct.Struct(">IIQ")
REPLY_MAGIC, INVALID = 0x67446698, 22
READ, WRITE, FLUSH = 0, 1, 3


def receive(connection: socket.socket, size: int) -> bytes:
    data = b""
    while len(data) < size:
        if not (more := connection.recv(size - len(data), socket.MSG_WAITALL)):
            raise EOFError
        data += more
    return data


class Disk:
    """Offsets and lengths are multiples of BLOCK. The cache holds at most each block of the image once."""

    def __init__(self, image: Path) -> None:
        self.image = image
        self.size = image.stat().st_size
        self.cache: dict[int, bytes] = {}
        self.server: threading.Thread | None = None

    def read(self, offset: int, length: int) -> bytes:
        with self.image.open("rb") as medium:
            medium.seek(offset)
            stored = medium.read(length)
        return b"".join(self.cache.get(offset + at, stored[at : at + BLOCK]) for at in range(0, length, BLOCK))

    def write(self, offset: int, data: bytes) -> None:
        for at in range(0, len(data), BLOCK):
            self.cache[offset + at] = data[at : at + BLOCK]

    def flush(self) -> None:
        with self.image.open("r+b") as medium:
            for offset, block in self.cache.items():
                medium.seek(offset)
                medium.write(block)
        self.cache.clear()

    def lose_power(self, surviving_share: float, chance: random.Random) -> None:
        """Call it after the client has ended. A random share of the cached blocks still reaches the medium."""
        if self.server:
            self.server.join(PATIENCE)
            require(not self.server.is_alive(), f"the machine still uses {self.image}")
        self.cache = {offset: block for offset, block in self.cache.items() if chance.random() < surviving_share}
        self.flush()

    def connect(self) -> socket.socket:
        """Returns the client's end of a connection. The disk serves it until it is closed."""
        ours, theirs = socket.socketpair()
        self.server = threading.Thread(target=self.serve, args=(ours,), daemon=True)
        self.server.start()
        return theirs

    def serve(self, connection: socket.socket) -> None:
        with connection, suppress(EOFError, ConnectionError):
            self.negotiate(connection)
            while True:
                self.answer(connection)

    def negotiate(self, connection: socket.socket) -> None:
        connection.sendall(GREETING)
        receive(connection, 4)  # the client's flags
        while True:
            _, option, length = OPTION.unpack(receive(connection, OPTION.size))
            receive(connection, length)
            if option == EXPORT_NAME:
                return connection.sendall(EXPORT.pack(self.size, HAS_FLAGS_AND_FLUSH))
            connection.sendall(OPTION_REPLY.pack(OPTION_REPLY_MAGIC, option, UNSUPPORTED, 0))

    def answer(self, connection: socket.socket) -> None:
        _, _, command, cookie, offset, length = REQUEST.unpack(receive(connection, REQUEST.size))
        written = receive(connection, length) if command == WRITE else b""
        error, data = 0, b""
        if command not in (READ, WRITE, FLUSH) or offset % BLOCK or length % BLOCK or offset + length > self.size:
            error = INVALID
        elif command == READ:
            data = self.read(offset, length)
        elif command == WRITE:
            self.write(offset, written)
        else:
            self.flush()
        connection.sendall(REPLY.pack(REPLY_MAGIC, error, cookie) + data)
