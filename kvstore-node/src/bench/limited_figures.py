"""Figures of compare-etcd under a CPU limit: the start of one node, and its first seconds under a light load."""

import argparse
import json
import subprocess
import sys
import time

import control_groups
import pairs
from etcd_and_paxoskv import SYSTEMS, Cluster
from light_load_figures import CLIENTS
from pairs import CLIENT_WARM_UP, LEAST_PAIRS

RATE = 100
FAILED = "failed puts"


def cores(text: str) -> float:
    if not 0.01 <= float(text) <= 1024:
        raise argparse.ArgumentTypeError("expected 0.01 to 1024 cores")
    return float(text)


def obstacle() -> str | None:
    """Why this process cannot limit a node; None if it can."""
    return control_groups.obstacle(control_groups.cpu_group(1))


def measure(options: argparse.Namespace) -> None:
    """Prints the table. Each sample has a new node, and the other system begins each pair."""
    rounds = max(LEAST_PAIRS, options.rounds)
    samples = pairs.run(lambda new: sample(new(options.work, 1, options.certificates), options), SYSTEMS, rounds)
    failed = [pairs.rounded(sum(each.pop(FAILED) for each in of_system)) for of_system in samples]
    pairs.print_header(f"one node with {options.cpus:g} cores", "etcd : PaxosKV")
    pairs.print_figures(samples)
    pairs.print_row(f"{FAILED}, in all runs", " : ".join(f"{count:,.0f}" for count in failed))


def sample(cluster: Cluster, options: argparse.Namespace) -> dict[str, float]:
    print(f"{cluster.name}: limited", file=sys.stderr, flush=True)
    with control_groups.cpu_group(options.cpus) as group:
        cluster.wrapper = control_groups.wrapper(group)
        started = time.monotonic()
        with cluster:
            start = {"ms until the first linearizable read": 1000 * (cluster.ready_at - started)}
            return start | first_puts(cluster, options.seconds) | {"resident MiB": cluster.resident_mib()}


def first_puts(cluster: Cluster, seconds: int) -> dict[str, float]:
    """Puts that time out are a result here, so the exit code of the load generator does not matter."""
    command = [
        *(Cluster.client, "bench", "-o", "json", *cluster.connection(), "--workload", "put", "--skip-load"),
        *("--clients", CLIENTS, "--rate", RATE, "--warmup", CLIENT_WARM_UP, "--seconds", seconds),
    ]
    words = [str(word) for word in command]
    run = subprocess.run(words, capture_output=True, text=True, timeout=2 * seconds + 120, check=False)
    if not run.stdout:
        raise RuntimeError(f"paxoskv bench failed:\n{run.stderr[-1000:]}")
    result = json.loads(run.stdout)
    latencies = {f"then {RATE} puts a second: {name} ms": result["latency_ms"][name] for name in ("p50", "p99")}
    return latencies | {FAILED: result["errors"]}
