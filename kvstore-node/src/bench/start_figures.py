"""Figures of compare-etcd after a start: a new cluster under load, and a follower beside busy nodes."""

from __future__ import annotations

import argparse
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from etcd_and_paxoskv import Cluster, Etcd, PaxosKv, wait_until
from light_load_figures import CLIENT_WARM_UP, LEAST_PAIRS, Bench, cell

PUTS = ("--workload", "put", "--clients", 64, "--skip-load")
BUSY_SECONDS = 15


def measure(bench: Bench, options: argparse.Namespace) -> None:
    """Prints the table. Each sample has a new cluster, and the other system begins each pair."""
    samples: list[list[dict[str, float]]] = [[], []]
    for pair in range(max(LEAST_PAIRS, options.rounds)):
        for system in (pair % 2, 1 - pair % 2):
            with (Etcd, PaxosKv)[system](options.work, 3, options.certificates) as cluster:
                print(f"{cluster.name}: start", file=sys.stderr, flush=True)
                samples[system].append(first_seconds(cluster, bench, options) | restart(cluster, bench, options))
    print("\n| after a start | etcd : PaxosKV |\n|---|---|")
    for name in samples[0][0]:
        etcd, paxoskv = ([sample[name] for sample in of_system] for of_system in samples)
        print(f"| {name} | {cell(etcd, paxoskv)} |", flush=True)


def first_seconds(cluster: Cluster, bench: Bench, options: argparse.Namespace) -> dict[str, float]:
    result = bench(
        cluster.connection(),
        *PUTS,
        *("--keys", options.keys, "--warmup", CLIENT_WARM_UP, "--seconds", options.seconds),
        *("--server-pids", cluster.pids()),
        seconds=CLIENT_WARM_UP + options.seconds,
    )
    return {
        "puts a second of a new cluster, 64 clients": result["operations_per_second"],
        "server CPU s / 10,000 of these puts": result["server_cpu_s_per_10k"],
    }


def restart(cluster: Cluster, bench: Bench, options: argparse.Namespace) -> dict[str, float]:
    follower = cluster.follower()
    others = [node for node in range(3) if node != follower]
    before = max(cluster.revision(node) for node in range(3))
    more = ("--keys", options.keys, "--warmup", 0, "--seconds", BUSY_SECONDS)
    with ThreadPoolExecutor() as threads:
        load = threads.submit(bench, cluster.connection(others), *PUTS, *more, seconds=BUSY_SECONDS)
        wait_until("the first write of the load", lambda: load.done() or cluster.revision(others[0]) > before)
        time.sleep(1)
        seconds = cluster.kill_and_restart(follower)
        load.result()
    if seconds > BUSY_SECONDS - 1:
        print(f"{cluster.name}: the load ended before the follower was ready", file=sys.stderr, flush=True)
    return {"seconds until a killed follower serves a linearizable read, beside this load": seconds}
