"""Measures steps, prints their progress, and limits their time."""

import contextlib
import dataclasses
import pathlib
import signal
import sys
import threading
import time
from collections.abc import Callable, Iterator

from scale.events import Events
from scale.gateway import CheckFailed
from scale.systems import System
from scale.writers import Writers

MIB = 1 << 20
SAMPLE_INTERVAL = 0.05  # seconds
PROGRESS_INTERVAL = 5.0


def say(text: str) -> None:
    print(f"{time.strftime('%H:%M:%S')} {text}", file=sys.stderr, flush=True)


def resident(pid: int) -> int:
    """The resident memory of a process in bytes; 0 if it has ended."""
    try:
        lines = pathlib.Path(f"/proc/{pid}/status").read_text().splitlines()
    except OSError:
        return 0
    return sum(int(line.split()[1]) * 1024 for line in lines if line.startswith("VmRSS:"))


def largest_node(system: System) -> int:
    return max((resident(process.pid) for process in system.processes if process.returncode is None), default=0)


def mib(size: float | None) -> str:
    return f"{size / MIB:,.1f}" if size else "–"


@contextlib.contextmanager
def time_limit(seconds: float) -> Iterator[None]:
    """Fails whatever the main thread does when the time is up."""

    def expire(*_: object) -> None:
        raise CheckFailed(f"not complete after {seconds:.0f} s")

    signal.signal(signal.SIGALRM, expire)
    signal.setitimer(signal.ITIMER_REAL, seconds)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0)


class Workers:
    """Threads that repeat a task until it returns False. The first failure, or the end of the block, ends them all."""

    def __init__(self, tasks: list[Callable[[], bool]]) -> None:
        self.ended = threading.Event()
        self.failures: list[Exception] = []
        self.threads = [threading.Thread(target=self.repeat, args=(task,), daemon=True) for task in tasks]

    def __enter__(self) -> Workers:
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.ended.set()

    def repeat(self, task: Callable[[], bool]) -> None:
        try:
            while not self.ended.is_set() and task():
                pass
        except Exception as failure:
            self.failures.append(failure)
            self.ended.set()

    def are_done(self) -> bool:
        """Whether all threads have ended. Raises the failure of one."""
        done = not any(thread.is_alive() for thread in self.threads)
        if self.failures:
            raise self.failures[0]
        return done


@dataclasses.dataclass
class Row:
    """The figures of a step. Memory is in bytes."""

    system: str
    step: str
    seconds: float | None = None
    node_memory: int = 0
    tool_memory: int = 0
    pause: float = 0
    retries: int = 0
    events: Events | None = None
    own_cpu: float = 0  # seconds that this script used, without the writers
    result: str = ""

    HEADER = (
        "| step | system | time, s | peak memory of a node, MiB | of the command, MiB | longest pause of writes, s"
        f" | retried requests | {' | '.join(Events.COLUMNS)} | CPU of this script, s | result |\n{'|---' * 12}|"
    )

    def __str__(self) -> str:
        figures = ["–"] * 9
        if self.seconds is not None:
            memory = [mib(self.node_memory), mib(self.tool_memory)]
            figures = [f"{self.seconds:,.1f}", *memory, f"{self.pause:.2f}", f"{self.retries:,}"]
            figures += [*(self.events.cells() if self.events else ["–"] * 3), f"{self.own_cpu:,.1f}"]
        result = " ".join(self.result.replace("|", "/").split())
        return f"| {' | '.join([self.step, self.system, *figures, result])} |"


class Meter:
    """Fills the row of one step. The step's preparation and verification are not measured."""

    def __init__(self, row: Row, writers: Writers) -> None:
        self.row = row
        self.writers = writers
        self.activity = "preparing"  # for the progress output
        self.watched: System | None = None

    @contextlib.contextmanager
    def showing_progress(self) -> Iterator[None]:
        """Prints the activity at intervals, and samples the memory of the watched system."""
        started = time.monotonic()
        due = started

        def sample() -> bool:
            nonlocal due
            if system := self.watched:
                self.row.node_memory = max(self.row.node_memory, largest_node(system))
                if tool := system.tool:
                    self.row.tool_memory = max(self.row.tool_memory, resident(tool.pid))
            if (now := time.monotonic()) >= due:
                due = now + PROGRESS_INTERVAL
                say(f"{self.row.system}: {self.row.step}: {now - started:.0f} s, {self.activity}")
            time.sleep(SAMPLE_INTERVAL)
            return True

        with Workers([sample]):
            yield

    @contextlib.contextmanager
    def measuring(self, system: System) -> Iterator[None]:
        """Measures the time of the block, the memory and the events of this system, and the pauses of the writers."""
        self.writers.take_longest_pause()
        retries = self.writers.system.clients.retries
        retries_before = retries.value
        self.activity, self.watched = "running", system
        self.row.node_memory = largest_node(system)
        system.take_events()
        started, cpu_before = time.monotonic(), time.process_time()
        yield
        seconds = time.monotonic() - started
        self.row.pause = self.writers.take_longest_pause()
        self.row.events, self.row.own_cpu = system.take_events(), time.process_time() - cpu_before
        self.row.seconds, self.row.retries = seconds, retries.value - retries_before
        self.activity, self.watched = "verifying", None

    def count(self, done: int, total: int, what: str) -> None:
        self.activity = f"{done:,} of {total:,} {what}"
