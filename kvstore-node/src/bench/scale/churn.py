"""A load like that of Kubernetes, to see whether index, disk and memory stay flat."""

import argparse
import base64
import collections
import dataclasses
import random
import time

from scale.events import Events
from scale.gateway import CheckFailed, Client, Rejected, encoded, prefix_range
from scale.meter import Workers, largest_node, mib, say
from scale.systems import INDEX_BYTES, PaxosKvSystem, System
from scale.writers import Writers

PODS, EVENTS = b"/registry/pods/", b"/registry/events/"
CONTROLLERS = 4
EVENTS_PER_LEASE = 10
SAMPLES_PER_PERIOD = 30

# In periods, the times between two compactions.
LIFETIME = 0.2
WARM_UP = 2

FLAT = 1.2  # the highest ratio of the last peak to the first one


@dataclasses.dataclass
class Peaks:
    """The largest values of all members in one period. Sizes are in bytes; a metric that the nodes lack is 0."""

    keys: float = 0
    leases: float = 0
    index: float = 0
    disk: float = 0
    used: float = 0  # without the free space inside the data file
    memory: float = 0
    heap: float = 0  # see Events.live_heap

    def sample(self, system: System, client: Client) -> None:
        names = ("paxoskv_leases", INDEX_BYTES, "paxoskv_stored_bytes", "paxoskv_space_used_bytes")
        leases, index, disk, used = system.largest(*names)
        self.keys = max(self.keys, client.count(b"/registry/"))
        self.leases = max(self.leases, leases or 0)
        self.index = max(self.index, index or 0)
        self.disk = max(self.disk, disk or 0)
        self.used = max(self.used, used or 0)
        self.memory = max(self.memory, largest_node(system))


def growth(periods: list[Peaks]) -> dict[str, float]:
    """The ratios of the peaks in the last fifth of the time after the warm-up to those in the first fifth."""
    steady = periods[WARM_UP:]
    if len(steady) < 2:
        return {}
    fifth = max(1, len(steady) // 5)
    ratios = {}
    for name in ("index", "disk", "used", "memory", "heap"):
        values = [getattr(peaks, name) for peaks in steady]
        if first := max(values[:fifth]):
            ratios[name] = max(values[-fifth:]) / first
    return ratios


class Controller:
    """Creates pods with new names at a fixed rate, updates them, and deletes the oldest. Each gets a leased event."""

    def __init__(self, client: Client, number: int, options: argparse.Namespace) -> None:
        self.client = client
        self.random = random.Random(f"{options.seed}/{number}")
        self.value_size: int = options.value_size
        self.interval: float = CONTROLLERS / options.churn_rate
        self.ttl = max(2, round(LIFETIME * options.compact_seconds))
        self.pods: collections.deque[bytes] = collections.deque()
        self.created = 0
        self.lease = 0
        self.due = time.monotonic()

    def next_pod(self) -> bool:
        time.sleep(max(0, self.due - time.monotonic()))
        self.due = max(self.due + self.interval, time.monotonic() - 1)  # no long burst after a pause
        name = b"%032x" % self.random.getrandbits(128)
        self.put(PODS + name)
        self.pods.append(PODS + name)
        self.put(self.random.choice(self.pods))
        self.put_event(EVENTS + name)
        if len(self.pods) > self.ttl / self.interval:
            self.client.call("kv/deleterange", {"key": encoded(self.pods.popleft())})
        self.created += 1
        return True

    def put(self, key: bytes, lease: int = 0) -> None:
        value = encoded(self.random.randbytes(self.value_size))
        self.client.call("kv/put", {"key": encoded(key), "value": value, "lease": str(lease)})

    def put_event(self, key: bytes) -> None:
        if self.created % EVENTS_PER_LEASE == 0:
            self.lease = 0
        while True:
            self.lease = self.lease or int(self.client.call("lease/grant", {"TTL": self.ttl})["ID"])
            try:
                return self.put(key, self.lease)
            except Rejected as rejection:
                if "lease not found" not in str(rejection):
                    raise
                self.lease = 0


class Churn:
    """Runs the load, compacts after each period, and prints a row for it."""

    def __init__(self, system: PaxosKvSystem, writers: Writers, options: argparse.Namespace) -> None:
        self.system = system
        self.writers = writers
        self.period: float = options.compact_seconds
        self.count = max(1, round(60 * options.churn / self.period))
        self.controllers = [Controller(system.clients.client(each), each, options) for each in range(CONTROLLERS)]

    def run(self) -> None:
        print("| minute | pods created | keys | leases | index, MiB | disk, MiB | used, MiB | memory, MiB", end="")
        print(f" | live heap, MiB | longest pause of writes, s | {' | '.join(Events.COLUMNS)} |")
        print(f"{'|---' * 13}|", flush=True)
        self.writers.take_longest_pause()
        self.system.take_events()
        with self.system.clients.client(0) as client, Workers([each.next_pod for each in self.controllers]) as workers:
            periods = []
            for number in range(1, self.count + 1):
                revision = client.revision()
                periods.append(self.observe(number, client, workers))
                client.compact(revision)  # Kubernetes also keeps the history of one period
        self.system.wait_for(workers.are_done)
        self.verify()
        judge(growth(periods))

    def observe(self, number: int, client: Client, workers: Workers) -> Peaks:
        peaks = Peaks()
        end = time.monotonic() + self.period
        said = 0.0

        def sample() -> bool:
            nonlocal said
            workers.are_done()
            peaks.sample(self.system, client)
            if (now := time.monotonic()) - said >= 5:
                said = now
                say(f"churn: period {number} of {self.count}, {self.created():,} pods created")
            return now >= end

        self.system.wait_for(sample, self.period / SAMPLES_PER_PERIOD)
        events = self.system.take_events()
        peaks.heap = events.live_heap
        counts = [f"{each:,.0f}" for each in (self.created(), peaks.keys, peaks.leases)]
        sizes = [mib(each) for each in (peaks.index, peaks.disk, peaks.used, peaks.memory, peaks.heap)]
        cells = [f"{number * self.period / 60:.3g}", *counts, *sizes, f"{self.writers.take_longest_pause():.2f}"]
        print(f"| {' | '.join(cells + events.cells())} |", flush=True)
        return peaks

    def created(self) -> int:
        return sum(controller.created for controller in self.controllers)

    def verify(self) -> None:
        """Requires that all events expire with their leases, and that each member has exactly the remaining pods."""
        say("churn: waiting until all leases have expired")
        expected = {pod for controller in self.controllers for pod in controller.pods}
        for node in self.system.nodes:
            with self.system.clients.client_of(node) as client:
                self.verify_member(client, expected)
        print(f"\nAll members have the {len(expected):,} remaining pods, and all events expired with their leases.")

    def verify_member(self, client: Client, expected: set[bytes]) -> None:
        self.system.wait_for(lambda: not client.call("lease/leases", {}).get("leases"), interval=0.5)
        if events := client.count(EVENTS):
            raise CheckFailed(f"{events:,} events outlived their leases")
        answer = client.call("kv/range", {**prefix_range(PODS), "keys_only": True})
        found = {base64.b64decode(kv["key"]) for kv in answer.get("kvs", [])}
        if found != expected:
            raise CheckFailed(f"{len(expected - found):,} pods are missing, and {len(found - expected):,} were deleted")


def judge(ratios: dict[str, float]) -> None:
    if not ratios:
        print(f"The run is too short to show growth: it needs {WARM_UP + 2} compactions.")
        return
    print("Last peak / first peak after the warm-up:", ", ".join(f"{name} {each:.2f}" for name, each in ratios.items()))
    if growing := [name for name, ratio in ratios.items() if ratio > FLAT]:
        raise CheckFailed(f"not flat: {', '.join(growing)} grew by more than {FLAT - 1:.0%}")
