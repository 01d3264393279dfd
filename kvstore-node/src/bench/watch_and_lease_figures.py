"""Figures of compare-etcd for watches, leases and pages."""

import argparse
import os
import pathlib
import subprocess
import sys
import time
from collections.abc import Callable
from functools import partial
from typing import Any

import pairs
from etcd_and_paxoskv import Cluster
from noisy_figures import positive
from pairs import Bench, Sample

WARM_UP = 5  # seconds, of the puts around expiring leases
SECONDS = 10
WATCHERS = {100: 8, 10_000: 1}  # watchers, and clients that write
PACED_WATCHERS = 1_000
OWN_STREAMS = ("--watchers-per-stream", 1)
EXPIRING_LEASES = 1_000
IDLE_SECONDS = 30
COMPILERS = ("C1 Compiler", "C2 Compiler")
PUTS = ("--workload", "put", "--clients", 16, "--rate", 300)


def add_options(parser: argparse.ArgumentParser) -> None:
    group = parser.add_argument_group('the figure "watch"')
    group.add_argument("--watchers", type=int, choices=sorted([*WATCHERS, PACED_WATCHERS]), help="only the rows with so many")
    rate = f"puts a second for {PACED_WATCHERS:,} watchers (default: %(default)s)"
    group.add_argument("--watch-rate", type=positive, default=100, help=rate)


def measure(clusters: list[Cluster], figures: list[str], bench: Bench, options: argparse.Namespace) -> None:
    """Prints the rows. `bench` runs `paxoskv bench`."""

    def compare(figure: str, workload: Callable[[Runner], Sample], rounds: int, warm_up: int) -> None:
        def sample(cluster: Cluster, seconds: int) -> Sample:
            print(f"{cluster.name}: {figure}", file=sys.stderr, flush=True)
            return workload(Runner(cluster, bench, seconds, min(SECONDS, options.seconds)))

        if figure in figures:
            pairs.print_figures(pairs.run_warm(sample, clusters, rounds, warm_up))

    for watchers in WATCHERS:
        if options.watchers in (None, watchers):
            compare("watch", partial(watch, watchers), options.rounds, options.warm_up)
    if "watch" in figures and options.watchers in (None, PACED_WATCHERS):
        compare("watch", partial(paced_watch, options.watch_rate, False), options.rounds, options.warm_up)
        if OWN_STREAMS[0] in subprocess.check_output([Cluster.client, "bench", "--help"], text=True):
            compare("watch", partial(paced_watch, options.watch_rate, True), options.rounds, options.warm_up)
        else:
            print("this load generator is too old to count messages, and to give each watcher a stream", file=sys.stderr)
    compare("lease", lease, options.rounds, options.warm_up)
    if options.leases:
        compare("lease", partial(expiring_and_idle_leases, options), 1, min(WARM_UP, options.warm_up))
    for keys in (1_000, options.keys):
        compare("page", partial(page, keys), options.rounds, options.warm_up)


class Runner:
    """Runs workloads on a cluster."""

    def __init__(self, cluster: Cluster, bench: Bench, warm_up: int, seconds: int) -> None:
        self.cluster, self.bench, self.warm_up, self.seconds = cluster, bench, warm_up, seconds

    def __call__(
        self, *more: object, nodes: list[int] | None = None, warm_up: int | None = None, seconds: int | None = None
    ) -> dict[str, Any]:
        warm_up = self.warm_up if warm_up is None else warm_up
        seconds = seconds or self.seconds
        times = ("--warmup", warm_up, "--seconds", seconds, "--server-pids", self.cluster.pids())
        return self.bench(self.cluster.connection(nodes), *times, *more, seconds=warm_up + seconds + 30)


def watch(watchers: int, run: Runner) -> Sample:
    load = ("--workload", "watch", "--watchers", watchers, "--clients", WATCHERS[watchers], "--timeout", 60)
    return watch_rows(f"watch, {watchers:,} watchers of one node", watchers, run(*load, nodes=[0]))


def paced_watch(rate: int, own_streams: bool, run: Runner) -> Sample:
    """Both systems have the same work only if they send as many events a second, and as many messages for each."""
    load = ("--workload", "watch", "--watchers", PACED_WATCHERS, "--rate", rate, "--timeout", 60)
    result = run(*load, "--clients", 8, *(OWN_STREAMS if own_streams else ()))
    streams = "a stream for each" if own_streams else "100 on a stream"
    return watch_rows(f"{PACED_WATCHERS:,} watchers of all nodes, {streams}, {rate} puts a second", PACED_WATCHERS, result)


def watch_rows(name: str, watchers: int, result: dict[str, Any]) -> Sample:
    rows = {
        f"{name}: events/s": result["operations_per_second"] * watchers,
        f"{name}: p99 until the last one has the event, ms": result["latency_ms"]["p99"],
        f"{name}: server CPU s / 10,000 events": result["server_cpu_s_per_10k"] / watchers,
    }
    if "messages_per_event" in result:
        rows[f"{name}: messages for each event"] = result["messages_per_event"]
    return rows


def lease(run: Runner) -> Sample:
    result = run("--workload", "lease", "--clients", 64)
    return {
        "lease grant, put, 8 keepalives, revoke, 64 clients: operations/s": result["operations_per_second"],
        "the same: p99 ms": result["latency_ms"]["p99"],
        "the same: server CPU s / 10,000": result["server_cpu_s_per_10k"],
    }


def expiring_and_idle_leases(options: argparse.Namespace, run: Runner) -> Sample:
    cluster = run.cluster
    puts_p99(run, options)  # not counted: warms up the puts, and lets the servers finish the work of the last load
    before = puts_p99(run, options)
    ttl = run.warm_up + 12
    started = time.monotonic()
    grant(run, EXPIRING_LEASES, "--rate", EXPIRING_LEASES, "--lease-ttl", ttl, seconds=5)
    time.sleep(max(0.0, started + ttl - run.warm_up - 3 - time.monotonic()))  # the leases expire while puts are measured
    storm = puts_p99(run, options)
    after = puts_p99(run, options)
    print(f"{cluster.name}: p99 of puts before, during, after: {before}, {storm}, {after} ms", file=sys.stderr, flush=True)
    name = f"p99 of puts while {EXPIRING_LEASES:,} leases with a key each expire, as a multiple of the usual one"
    rows = {name: storm / min(before, after)}

    without = idle_leader(cluster, options)
    grant(run, options.leases, "--clients", 256, seconds=300)
    used = max(0.0, idle_leader(cluster, options) - without)
    rows[f"CPU of the idle leader for {options.leases:,} leases, without JIT compiler threads, % of a core"] = used
    return rows


def puts_p99(run: Runner, options) -> float:
    return run(*PUTS, "--keys", options.keys)["latency_ms"]["p99"]


def grant(run: Runner, leases: int, *more: object, seconds: int) -> None:
    """Grants leases with a key each, for at most so many seconds. Prints how many it has granted."""
    result = run("--workload", "lease-grant", "--operations", leases, *more, warm_up=0, seconds=seconds)
    print(f"{run.cluster.name}: granted {result['operations']:,} of {leases:,} leases", file=sys.stderr, flush=True)


def idle_leader(cluster: Cluster, options) -> float:
    """The CPU use of the leader without load, in percent of a core."""
    time.sleep(3)  # what the last load left to do
    leader = cluster.leader()
    before, begun = cpu_seconds(cluster.processes[leader]), time.monotonic()
    time.sleep(IDLE_SECONDS if options.seconds >= SECONDS else options.seconds)
    return 100 * (cpu_seconds(cluster.processes[leader]) - before) / (time.monotonic() - begun)


def page(keys: int, run: Runner) -> Sample:
    cpu = run("--workload", "page", "--clients", 16, "--keys", keys, "--skip-load")["server_cpu_s_per_10k"]
    return {f"100 keys by a limit, range of up to {keys:,} keys: server CPU s / 10,000": cpu}


def cpu_seconds(process: subprocess.Popen) -> float:
    """The CPU time of all threads, but without the JIT compiler, which may still work on the code of the last load."""
    ticks = 0
    for thread in pathlib.Path(f"/proc/{process.pid}/task").iterdir():
        name, fields = (thread / "stat").read_text().split("(", 1)[1].rsplit(")", 1)
        if not name.startswith(COMPILERS):
            ticks += int(fields.split()[11]) + int(fields.split()[12])
    return ticks / os.sysconf("SC_CLK_TCK")
