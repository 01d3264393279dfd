"""Shows that the checks of scale-check fail for wrong results. ScaleCheckIT runs this."""

import contextlib
import io
import pathlib
import tempfile
import time
import unittest

from scale.churn import Peaks, growth, judge
from scale.dataset import Dataset
from scale.events import EventLogs, Events
from scale.gateway import CheckFailed
from scale.meter import Workers, time_limit
from scale.writers import require_writes, write_next


class FixedAnswer:
    def __init__(self, answer, attempts=1):
        self.answer, self.attempts = answer, attempts

    def call(self, path, request):
        return self.answer


def failed_comparison(version, attempts):
    return FixedAnswer({"responses": [{"response_range": {"kvs": [{"version": str(version)}]}}]}, attempts)


class ChecksTest(unittest.TestCase):
    def test_page_must_have_exactly_its_keys_and_values(self):
        dataset = Dataset(10, 100, seed=1)
        kvs = [{"key": dataset.key(number), "value": dataset.value(number)} for number in range(4)]
        dataset.require_page({"kvs": kvs[:3]}, range(3))
        wrong_value = [kvs[0], {**kvs[1], "value": kvs[2]["value"]}, kvs[2]]
        for wrong in ([], kvs[:2], kvs, kvs[1:], wrong_value):
            with self.assertRaises(CheckFailed):
                dataset.require_page({"kvs": wrong}, range(3))

    def test_keys_are_loaded_once_in_random_order(self):
        order = list(Dataset(1000, 1, seed=1).shuffled())
        self.assertNotEqual(order, list(range(1000)))
        self.assertEqual(sorted(order), list(range(1000)))

    def test_writer_accepts_only_its_own_earlier_attempt(self):
        write_next(failed_comparison(8, attempts=2), 0, 7)
        for version, attempts in ((6, 1), (6, 2), (8, 1), (9, 2)):
            with self.assertRaisesRegex(CheckFailed, f"7 acknowledged writes, but its key has version {version}"):
                write_next(failed_comparison(version, attempts), 0, 7)

    def test_member_must_have_acknowledged_writes(self):
        member = FixedAnswer({"kvs": [{"version": "7"}]})
        require_writes(member, [7])
        with self.assertRaises(CheckFailed):
            require_writes(member, [8])

    def test_growth_after_the_warm_up_fails(self):
        leaking = growth([Peaks(index=100 + 5 * period, disk=min(period, 2), memory=9) for period in range(12)])
        self.assertEqual(leaking, {"index": 155 / 115, "disk": 1, "memory": 1})
        with contextlib.redirect_stdout(io.StringIO()), self.assertRaisesRegex(CheckFailed, "not flat: index grew"):
            judge(leaking)

    def test_each_event_counts_once_when_its_line_is_complete(self):
        lines = (
            "GC(1) Pause Young (Normal) (G1 Evacuation Pause) 88M->49M(100M) 6.5ms\n"
            "GC(2) Concurrent Mark Cycle 70.879ms\n"
            "n1: is the leader with ballot 2\n"
            "GC(2) Pause Remark 53M->53M(96M) 12,25ms\n"
            "GC(3) Pause Full (G1 Compaction Pause) 90M->"
        )
        with tempfile.TemporaryDirectory() as name:
            file, logs = pathlib.Path(name, "node0.log"), EventLogs(pathlib.Path(name))
            file.write_text(lines)
            self.assertEqual(logs.take(), Events(1, 2, 12.25, 49 << 20))
            file.write_text(lines + "30M(96M) 300.0ms\n")
            self.assertEqual(logs.take(), Events(0, 1, 300, 30 << 20))
            self.assertEqual(logs.take(), Events())

    def test_pause_of_the_native_executable_counts(self):
        with tempfile.TemporaryDirectory() as name:
            pathlib.Path(name, "node0.log").write_text("[1.2s] GC(3) Pause Full GC (Forced) 9.00M->2.50M 5.1ms\n")
            self.assertEqual(EventLogs(pathlib.Path(name)).take(), Events(0, 1, 5.1, 2 << 20))

    def test_missing_metric_has_no_ratio(self):
        self.assertEqual(growth([Peaks(disk=5, memory=9)] * 4), {"disk": 1, "memory": 1})

    def test_failure_of_a_worker_fails_the_step(self):
        def fail():
            raise CheckFailed("rejected")

        with self.assertRaisesRegex(CheckFailed, "rejected"), Workers([fail]) as workers:
            workers.threads[0].join()
            workers.are_done()

    def test_time_limit_ends_a_wait(self):
        with self.assertRaisesRegex(CheckFailed, "not complete"), time_limit(0.01):
            time.sleep(600)
