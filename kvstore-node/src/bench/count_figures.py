"""Figures of compare-etcd that depend little on the machine: the frames, syncs and context switches of an operation."""

import argparse
import contextlib
import pathlib
import re
import sys
import time
import urllib.request
from collections.abc import Callable, Sequence
from functools import partial
from typing import NamedTuple

import pairs
from etcd_and_paxoskv import Cluster, Etcd, PaxosKv
from pairs import Bench, Sample

KEYS = 1000
IDLE_SECONDS = 2
METRICS = {
    Etcd.name: {"syncs": "etcd_disk_wal_fsync_duration_seconds_count"},
    PaxosKv.name: {"syncs": "paxoskv_journal_sync_seconds_count", "frames": "paxoskv_peer_sent_frames_total"},
}


class Load(NamedTuple):
    """A row of the table."""

    workload: str
    clients: int
    member: str


LOADS = [
    Load(workload, clients, member)
    for workload in ("put", "get")
    for clients, member in ((1, "leader"), (1, "follower"), (64, "all"))
]


def measure(clusters: Sequence[Cluster], bench: Bench, options: argparse.Namespace) -> None:
    """Prints the table. The clusters have their keys."""
    counts = ("peer frames (PaxosKV)", "syncs of the log", "voluntary context switches")
    pairs.print_header("one operation", "clients", "member", *counts, "server CPU µs", "p50 ms", "p99 ms")
    keys = min(KEYS, options.keys)
    idle = {cluster: idle_rates(cluster) for cluster in clusters}

    def warm_sample(load: Load, cluster: Cluster, warm_up: int) -> Sample:
        print(f"{cluster.name}: counts of a {load.workload}, {load.member}", file=sys.stderr, flush=True)
        if warm_up:
            run(cluster, bench, load, keys, warm_up)
        return for_operation(cluster, idle[cluster], partial(run, cluster, bench, load, keys, options.seconds))

    for load in LOADS:
        samples = pairs.run_warm(partial(warm_sample, load), clusters, options.rounds, options.warm_up)
        cells = (pairs.cell(samples, name) for name in ("syncs", "switches", "cpu", "p50", "p99"))
        pairs.print_row(*load, pairs.cell(samples[1:], "frames"), *cells)


def run(cluster: Cluster, bench: Bench, load: Load, keys: int, seconds: int) -> Sample:
    """Has no warm-up, whose operations the load generator would not report."""
    nodes = {"leader": [cluster.leader()], "follower": [cluster.follower()], "all": None}[load.member]
    result = bench(
        cluster.connection(nodes),
        *("--workload", load.workload, "--clients", load.clients, "--keys", keys, "--skip-load"),
        *("--warmup", 0, "--seconds", seconds, "--server-pids", cluster.pids()),
        seconds=seconds,
    )
    figures = {name: result[name] for name in ("operations", "seconds")}
    return {**figures, **result["latency_ms"], "cpu": 100 * result["server_cpu_s_per_10k"]}


def idle_rates(cluster: Cluster) -> Sample:
    """The counts of a second without clients."""
    counter = Counts(cluster)
    time.sleep(IDLE_SECONDS)
    seconds, counts = counter.read()
    return {name: count / seconds for name, count in counts.items()}


def for_operation(cluster: Cluster, idle: Sample, load: Callable[[], Sample]) -> Sample:
    """Adds the counts to the figures of a load. Heartbeats count, except while the load generator starts and ends."""
    counter = Counts(cluster)
    figures = load()
    seconds, counts = counter.read()
    unloaded = seconds - figures["seconds"]
    return figures | {
        name: round(max(0.0, count - idle[name] * unloaded) / figures["operations"], 2)
        for name, count in counts.items()
    }


class Counts:
    """Counts for all nodes together, from now on."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.metrics, self.switches, self.started = metrics(cluster), switches(cluster), time.monotonic()

    def read(self) -> tuple[float, Sample]:
        """The seconds and the counts so far. Linux no longer shows the switches of a thread that has ended."""
        seconds = time.monotonic() - self.started
        switched = sum(count - self.switches.get(thread, 0) for thread, count in switches(self.cluster).items())
        counts = {name: count - self.metrics[name] for name, count in metrics(self.cluster).items()}
        return seconds, counts | {"switches": switched}


def metrics(cluster: Cluster) -> Sample:
    ports, path = (cluster.grpc_ports, "metrics") if isinstance(cluster, Etcd) else (cluster.http_ports, "q/metrics")
    pages = ""
    for port in ports:
        url = f"{cluster.scheme}://127.0.0.1:{port}/{path}"
        with urllib.request.urlopen(url, timeout=30, context=cluster.tls) as page:
            pages += page.read().decode()
    sums: Sample = {}
    for name, metric in METRICS[cluster.name].items():
        if not (values := re.findall(rf"^{metric}(?:{{.*}})? (\S+)$", pages, re.MULTILINE)):
            raise RuntimeError(f"{cluster.name} has no metric {metric}")
        sums[name] = sum(map(float, values))
    return sums


def switches(cluster: Cluster) -> dict[str, int]:
    """The voluntary context switches of each thread."""
    counts = {}
    for process in cluster.processes:
        for thread in pathlib.Path(f"/proc/{process.pid}/task").iterdir():
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                words = (thread / "status").read_text().split()
                counts[thread.name] = int(words[words.index("voluntary_ctxt_switches:") + 1])
    return counts
