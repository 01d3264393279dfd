"""Figures of compare-etcd after a start: a new cluster under load, and a follower beside busy nodes."""

import argparse
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import pairs
from etcd_and_paxoskv import SYSTEMS, Cluster, wait_until
from pairs import CLIENT_WARM_UP, LEAST_PAIRS, Bench

PUTS = ("--workload", "put", "--clients", 64, "--skip-load")
BUSY_SECONDS = 15


def measure(bench: Bench, options: argparse.Namespace) -> None:
    """Prints the table. Each sample has a new cluster, and the other system begins each pair."""

    def sample(system: type[Cluster]) -> dict[str, float]:
        with system(options.work, 3, options.certificates) as cluster:
            print(f"{cluster.name}: start", file=sys.stderr, flush=True)
            return first_seconds(cluster, bench, options) | restart(cluster, bench, options)

    samples = pairs.run(sample, SYSTEMS, max(LEAST_PAIRS, options.rounds))
    pairs.print_header("after a start", "etcd : PaxosKV")
    pairs.print_figures(samples)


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
