"""Runs programs that fork and fail over. TEST_PYTHON names an interpreter that has gevent and eventlet."""

import itertools
import os
import queue
import re
import signal
import subprocess
import sys
import tempfile
import threading
import time
import unittest
import warnings
from concurrent.futures import ProcessPoolExecutor
from contextlib import suppress
from pathlib import Path
from unittest import mock

from paxoskv import Client, _Forks
from test_failover import LIMIT, WithMembers
from test_following import put, started
from test_operations import ok

PROGRAMS = Path(__file__).resolve().parents[2] / "src/test/resources/clients"
GREEN_PYTHON = os.environ.get("TEST_PYTHON", "")


def fork() -> int:
    """Forks although threads run, as a server that preloads its application does."""
    with warnings.catch_warnings():
        warnings.filterwarnings("ignore", r"This process .* is multi-threaded, use of fork\(\)", DeprecationWarning)
        return os.fork()


@unittest.skipUnless(hasattr(os, "fork"), "needs fork")
class RuntimeTest(WithMembers):
    def setUp(self) -> None:
        super().setUp()
        self.patch("_Failover._patience", lambda _: LIMIT)

    def test_threads(self) -> None:
        self.check(sys.executable, "threads")

    @unittest.skipUnless(GREEN_PYTHON, "needs TEST_PYTHON")
    def test_other_runtimes(self) -> None:
        for runtime in "no-hook", "gevent", "gevent-after-fork", "eventlet":
            with self.subTest(runtime):
                self.setUp()
                self.check(GREEN_PYTHON, runtime)

    @unittest.skipUnless(GREEN_PYTHON, "needs TEST_PYTHON")
    def test_gevent_beside_native_threads(self) -> None:
        self.all_answer(lambda *_: time.sleep(0.05))  # a socket needs its hub only if it must wait
        for runtime in "thread-pool", "unpatched-threads":
            with self.subTest(runtime):
                self.run_program(GREEN_PYTHON, "native_threads.py", runtime)

    def test_a_listener_is_resumed_except_in_a_child_that_it_forks(self) -> None:
        def resumed_in_child() -> int:
            if not (child := fork()):
                os._exit((copy._on_change is not None) + timers.start_new_thread.call_count)
            return os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])

        self.patch("_thread", timers := mock.Mock())
        found = queue.SimpleQueue()
        copy = self.client.copy(
            "", on_change=lambda changes: changes and found.put(resumed_in_child()), resume_at_fork=True
        )
        self.streams.get(timeout=LIMIT).emit(10, put("k"))
        self.assertEqual((0, 2), (found.get(timeout=LIMIT), resumed_in_child()))

    def test_a_child_that_never_uses_a_copy_does_nothing(self) -> None:
        self.patch("_thread", timers := mock.Mock())
        copy = self.client.copy("", on_change=lambda _: None)
        if not (child := fork()):
            os._exit(timers.start_new_thread.call_count + threading.active_count() - 1)
        self.assertEqual(0, os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
        copy.close()

    def test_the_first_use_in_a_child_resumes_the_copy_with_its_listener(self) -> None:
        told: list[str] = []
        copy = self.client.copy("", on_change=lambda changes: told.extend(change.key for change in changes))
        self.streams.get(timeout=LIMIT)
        if not (child := fork()):
            try:
                copy.get("k")
                self.until(lambda: told == ["k"])
                os._exit(0)
            finally:
                os._exit(1)
        self.streams.get(timeout=LIMIT).emit(10, put("k"))
        self.assertEqual(0, os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
        self.assertEqual([], told, "only the stream of the child had the change")

    def test_a_worker_of_the_default_start_method_uses_the_client_that_it_gets(self) -> None:
        self.client.put("k", "parent")
        with ProcessPoolExecutor(1) as pool:
            pool.submit(Client.put, self.client, "k", "worker").result(LIMIT)
        self.assertEqual("worker", self.client.get("k").text)

    def test_a_finalizer_may_use_the_client_inside_the_fork_hook(self) -> None:
        forks = _Forks()
        forks.add_heir(heir := mock.Mock(_after_fork=mock.Mock(side_effect=forks.notice)))
        forks._process = forks._begun = 0
        self.assertIsNone(started(forks.notice).result(LIMIT))
        heir._after_fork.assert_called_once()

    def check(self, python: str, runtime: str) -> None:
        ids = itertools.count(1)
        self.node.revision = 9
        self.all_answer(lambda _, path: re.search("leases|sessions", path) and ok({"id": str(next(ids)), "ttl": 600}))
        self.run_program(python, "forking.py", runtime)
        self.assertEqual(6, len(self.positions), "each process has three streams, and none of them breaks")
        self.assertEqual(2, self.node.requests.count("POST /api/v1/sessions"))
        revoked = [request.rpartition("/")[2] for request in self.node.requests if request.startswith("DELETE")]
        self.assertEqual([1, 3, 2], list(map(int, revoked)), "the lease, the child's session, and the parent's")

    def run_program(self, python: str, program: str, runtime: str) -> None:
        self.members[1].hangs = lambda method, path: path.endswith("/hangs")
        self.positions: dict = {}
        command = [python, "-B", PROGRAMS / program, runtime, self.node.url, self.members[1].url]
        variables = {**os.environ, "PYTHONPATH": str(Path(__file__).resolve().parent), "EVENTLET_NO_GREENDNS": "yes"}
        with tempfile.TemporaryFile("w+") as errors:
            with subprocess.Popen(command, env=variables, stderr=errors, start_new_session=True) as process:
                try:
                    self.until(lambda: self.feed_streams() or process.poll() is not None)
                finally:
                    with suppress(OSError):
                        os.killpg(process.pid, signal.SIGKILL)
            errors.seek(0)
            output = errors.read()
        self.assertEqual((0, False), (process.returncode, "Traceback" in output), output)

    def feed_streams(self) -> None:
        while not self.streams.empty():
            stream = self.streams.get()
            first = re.search(r"from_revision=(\d+)", stream.path)
            self.positions[stream] = int(stream.headers["Last-Event-ID"] or (int(first[1]) - 1 if first else 9))
        for stream, (key, stored) in itertools.product(self.positions, self.node.data.copy().items()):
            if stored.revision > self.positions[stream] and f"prefix={key.decode()[0]}" in stream.path:
                self.positions[stream] = stored.revision
                with suppress(OSError):
                    stream.emit(stored.revision, put(key.decode()))
