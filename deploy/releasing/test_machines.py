"""Tests the parts of check-kernels that decide whether a lost write is noticed. It boots nothing."""

import random
import tempfile
import unittest
from pathlib import Path

from installations import Failure
from machines import disk
from machines.disk import BLOCK, FLUSH, READ, WRITE
from machines.power import require_survival


class DiskTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.image = Path(directory.name, "disk")
        self.image.write_bytes(bytes(64 * BLOCK))
        self.disk = disk.Disk(self.image)
        self.cable = self.disk.connect()
        self.addCleanup(self.cable.close)
        disk.receive(self.cable, len(disk.GREETING))
        self.cable.sendall(bytes(4) + disk.OPTION.pack(0, disk.EXPORT_NAME, 0))
        self.export = disk.EXPORT.unpack(disk.receive(self.cable, disk.EXPORT.size))

    def request(self, command, offset=0, data=b"", length=0):
        self.cable.sendall(disk.REQUEST.pack(0, 0, command, 7, offset, length or len(data)) + data)
        return disk.REPLY.unpack(disk.receive(self.cable, disk.REPLY.size))[1]

    def blocks_after_cut(self, surviving_share):
        self.cable.close()
        self.disk.lose_power(surviving_share, random.Random(1))
        return self.image.read_bytes()[::BLOCK]

    def test_asks_the_guest_for_flushes(self):
        self.assertEqual(self.export, (64 * BLOCK, 0b101))

    def test_keeps_only_flushed_writes(self):
        self.request(WRITE, 0, b"a" * 2 * BLOCK)
        self.request(FLUSH)
        self.request(WRITE, BLOCK, b"b" * 2 * BLOCK)
        self.request(READ, 0, length=4 * BLOCK)
        self.assertEqual(disk.receive(self.cable, 4 * BLOCK)[::BLOCK], b"abb\0")
        self.assertEqual(self.blocks_after_cut(0)[:4], b"aa\0\0")

    def test_tears_an_unflushed_write(self):
        self.request(WRITE, 0, b"a" * 64 * BLOCK)
        self.assertEqual(set(self.blocks_after_cut(0.5)), set(b"a\0"))

    def test_rejects_partial_blocks_and_writes_beyond_the_end(self):
        self.assertEqual(self.request(WRITE, 63 * BLOCK, bytes(BLOCK)), 0)
        self.assertEqual(self.request(WRITE, 64 * BLOCK, bytes(BLOCK)), disk.INVALID)
        self.assertEqual(self.request(WRITE, 512, bytes(BLOCK)), disk.INVALID)
        self.assertEqual(self.request(WRITE, 0, bytes(512)), disk.INVALID)


class SurvivalTest(unittest.TestCase):
    def test_an_unacknowledged_write_may_survive(self):
        require_survival("node", {"a": "1"}, {"a": "1", "b": "2"})

    def test_a_missing_key_and_a_wrong_value_are_losses(self):
        with self.assertRaisesRegex(Failure, "lost 2 of 3"):
            require_survival("node", {"a": "1", "b": "2", "c": "3"}, {"a": "1", "b": "other"})
