"""Tests watches, copies and observers."""

import queue
import sys
import threading
from concurrent.futures import Future

from paxoskv import Compacted, KVError
from test_failover import LIMIT, WithMembers
from test_operations import ok
from test_paxoskv import problem


def put(key: str, value: str = "", created: int = 3) -> dict[str, object]:
    return {"type": "put", "key": key, "value": value, "create_revision": created, "mod_revision": 10, "version": 1}


def delete(key: str) -> dict[str, str]:
    return {"type": "delete", "key": key}


def started(work, *arguments) -> Future:
    """The future has the result or the error as its result."""
    outcome = Future()

    def run() -> None:
        try:
            outcome.set_result(work(*arguments))
        except Exception as error:
            outcome.set_result(error)

    threading.Thread(target=run, daemon=True).start()
    return outcome


class WithStreams(WithMembers):
    def setUp(self) -> None:
        super().setUp()
        self.patch("_CHECK_INTERVAL", 10 * LIMIT)
        self.patch("_DRAINED_SECONDS", 0.005)
        self.patch("_Failover._patience", lambda _: LIMIT)

    def stream(self):
        return self.streams.get(timeout=LIMIT)


class WatchTest(WithStreams):
    def test_another_thread_stops_a_watch_that_waits(self) -> None:
        for stop in (lambda watch: watch.close()), (lambda watch: self.client.shutdown()):
            watch = self.client.watch("k")
            changes = started(list, watch)
            self.until(lambda watch=watch: watch._reader.source.gi_running)
            stop(watch)
            self.assertEqual([], changes.result(LIMIT))
            self.assertTrue(self.stream().ended.wait(LIMIT))

    def test_a_watch_outlasts_close_of_its_client_and_ends_when_it_is_dropped(self) -> None:
        with self.client:
            watch = self.client.watch("k")
        stream = self.stream()
        stream.emit(10, put("k"))
        self.assertEqual(10, next(watch).revision)
        watch.poll(0)
        del watch
        self.assertTrue(stream.ended.wait(LIMIT))

    def test_a_poll_that_times_out_loses_nothing(self) -> None:
        watch = self.client.watch(prefix="")
        self.assertEqual([], watch.poll(0.01))
        self.stream().emit(10, put("a"), delete("b"))
        self.assertEqual([("a", False), ("b", True)], [(each.key, each.ends_revision) for each in watch.poll(LIMIT)])

    def test_a_watch_leaves_a_member_that_hangs(self) -> None:
        self.patch("_CHECK_INTERVAL", 0.03)
        watch = self.client.watch("k")
        self.freeze(self.stream().server)
        watch.poll(0)
        self.assertEqual("9", self.stream().headers["Last-Event-ID"])

    def test_a_watch_leaves_a_stream_that_lags_behind_a_load_balancer(self) -> None:
        self.patch("_CHECK_INTERVAL", 0.03)
        self.all_answer(lambda method, path: ok({"revision": "20"}) if "count_only" in path else None)
        watch = self.client.watch("k")
        watch.poll(0)
        self.until(lambda: len(self.node.requests) > 2)
        self.stream().wfile.write(b"event: progress\nid: 12\n\n" * 2)
        self.assertEqual("12", self.stream().headers["Last-Event-ID"])

    def test_a_slow_reader_is_no_lagging_member(self) -> None:
        self.patch("_CHECK_INTERVAL", 0)
        self.all_answer(lambda method, path: ok({"revision": "20"}) if "count_only" in path else None)
        watch = self.client.watch("k")
        stream = self.stream()
        stream.wfile.write(b"event: progress\nid: 12\n\n" * 2)
        stream.emit(13, put("k"))
        self.assertEqual([13], [change.revision for change in watch.poll(LIMIT)])
        self.until(lambda: watch.poll(0) or len(self.node.requests) > 15)
        self.assertTrue(self.streams.empty())

    def test_a_watch_delivers_what_has_arrived_before_it_leaves_a_member(self) -> None:
        self.patch("_CHECK_INTERVAL", 0)
        self.all_answer(lambda method, path: problem(503, "no_leader") if "count_only" in path else None)
        watch = self.client.watch("k")
        self.stream().emit(10, put("k", "v" * 20_000))
        self.assertEqual([10], [change.revision for change in watch.poll(LIMIT)])
        watch.poll(0)
        self.assertEqual("10", self.stream().headers["Last-Event-ID"])

    def test_a_watch_that_still_delivers_old_changes_is_stale(self) -> None:
        self.patch("_now", lambda: 0)
        self.patch("_CHECK_INTERVAL", 0.03)
        self.all_answer(lambda method, path: ok({"revision": "20"}) if "count_only" in path else None)
        watch = self.client.watch("k")
        stream = self.stream()
        stream.emit(10, put("k"))
        stream.emit(11, put("k"))
        self.patch("_now", lambda: 11)
        self.assertEqual([10, 11, True], [next(watch).revision, next(watch).revision, watch.is_stale()])
        self.until(lambda: not watch.poll(0) and not watch.is_stale())

    def test_a_watch_ends_if_the_revision_goes_back(self) -> None:
        self.patch("_CHECK_INTERVAL", 0.03)
        watch = self.client.watch("k")
        self.stream().emit(50, put("k"))
        watch.poll(LIMIT)
        self.assertRaisesRegex(Compacted, "revision 50, but .* revision 9", watch.poll, LIMIT)

    def test_a_watch_waits_for_a_new_token_but_not_for_ever(self) -> None:
        watch = self.connect(token=lambda: "T").watch("k")
        self.all_answer(lambda method, path: problem(401, "invalid_token"))
        self.stream().end()
        watch.poll(0)
        self.until(lambda: len(self.members[1].requests) > 4)
        self.assertTrue(watch.is_stale())
        self.all_answer(lambda method, path: None)
        stream = self.stream()
        self.patch("_TOKEN_SECONDS", 0)
        self.all_answer(lambda method, path: problem(401, "invalid_token"))
        stream.end()
        self.assertRaisesRegex(KVError, "invalid_token", watch.poll, LIMIT)

    def test_a_watch_that_keeps_failing_logs_one_warning(self) -> None:
        self.patch("_STALE_SECONDS", 0.2)
        with self.assertLogs("paxoskv") as log, self.client.watch("k") as watch:
            self.all_answer(lambda method, path: problem(503, "no_leader"))
            self.stream().end()
            watch.poll(0)
            self.until(lambda: log.output)
            asked = len(self.node.requests)
            self.until(lambda: len(self.node.requests) > asked + 2)
        self.assertRegex("\n".join(log.output), r"\AWARNING:paxoskv:no endpoint serves a watch.*\Z")


class CopyTest(WithStreams):
    def test_a_copy_is_stale_until_it_has_listed_again(self) -> None:
        told = queue.SimpleQueue()
        self.node.write(b"p/kept", b"")
        copy = self.client.copy("p/", on_change=lambda changes: told.put({c.key: bool(c.entry) for c in changes}))
        stream = self.stream()
        self.assertIn("from_revision=10", stream.path)
        stream.emit(10, put("p/gone", "1"))
        self.assertTrue(copy.wait_for_revision(10, LIMIT))

        self.all_answer(lambda method, path: problem(410, "compacted") if "watch" in path else problem(403, "denied"))
        stream.end()
        self.until(lambda: copy.failure and copy.failure.code == "denied")
        self.assertEqual((True, "1"), (copy.is_stale(), copy.get("p/gone").text))
        self.node.write(b"p/new", b"")
        self.all_answer(lambda method, path: None)

        expected = [{"p/kept": True}, {"p/gone": True}, {"p/gone": False, "p/new": True}]
        self.assertEqual(expected, [told.get(timeout=LIMIT) for _ in expected])
        self.assertEqual((False, ["p/kept", "p/new"]), (copy.is_stale(), [entry.key for entry in copy.entries()]))
        copy.close()
        self.assertTrue(copy.is_stale() and self.stream().ended.wait(LIMIT))

    def test_a_copy_outlasts_an_error_of_its_listener(self) -> None:
        for listener in (lambda changes: changes[0]), (lambda changes: changes or sys.exit()):
            with self.assertLogs("paxoskv"), self.client.copy("", on_change=listener) as copy:
                self.stream().emit(10, put("a"))
                self.assertTrue(copy.wait_for_revision(10, LIMIT))

    def test_an_observer_sees_each_leader_once(self) -> None:
        leaders = self.client.observe("e")
        stream = self.stream()
        first, second = put("e/b", "first", 10), put("e/a", "second", 11)
        for revision, change in enumerate([first, second, first, delete("e/b"), delete("e/a")], 10):
            stream.emit(revision, change)
        seen = [leader and leader.text for _ in range(4) for leader in leaders.poll(LIMIT)]
        self.assertEqual([None, "first", "second", None], seen)
