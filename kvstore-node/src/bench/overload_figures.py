"""Figures of compare-etcd for overload: what a cluster still serves when a client offers ten times its capacity."""

from __future__ import annotations

import argparse
import contextlib
import os
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

import limited_figures
import noisy_figures as noisy
from etcd_and_paxoskv import Cluster, Etcd, PaxosKv

PROTOCOLS = {"grpc": "gRPC", "http": "HTTP/1.1"}
PROBES = ("-rate=5", "-timeout=3s")


def add_options(parser: argparse.ArgumentParser) -> None:
    group = parser.add_argument_group('the figure "overload"')
    group.add_argument("--flood-protocol", choices=PROTOCOLS, help="default: both")


def obstacle() -> str | None:
    if len(os.sched_getaffinity(0)) < 2:
        return "the clients need a processor of their own"
    return noisy.obstacle() or limited_figures.obstacle()


def measure(options: argparse.Namespace) -> bool:
    """Prints the table. Returns whether the quiet clients of PaxosKV had no error and kept their leases."""
    noisy.build_client(options)
    print(f"\n| nodes with {options.cpus:g} cores | system | capacity/s | offered/s | useful/s ", end="")
    print("| errors of the flood | cores of the flood | quiet client: p50, p99 ms; errors; lease ", end="")
    print("| probes: p99 ms; errors |\n" + "|---" * 9 + "|")
    fair = True
    for protocol in PROTOCOLS:
        for system in (Etcd, PaxosKv):
            if options.flood_system in (None, system.name) and options.flood_protocol in (None, protocol):
                quiet = sample(system(options.work, 3), protocol, options)
                fair &= system is Etcd or (quiet["lease_lived"] and not quiet["errors"])
    return fair


def sample(cluster: Cluster, protocol: str, options: argparse.Namespace) -> noisy.Result:
    """Starts the cluster, prints its row, and returns the result of the quiet client."""
    role = "txns" if protocol == "grpc" else "gateway" if isinstance(cluster, Etcd) else "rest"
    ports = cluster.http_ports if role == "rest" else cluster.grpc_ports
    processors = sorted(os.sched_getaffinity(0))
    half = len(processors) // 2
    with contextlib.ExitStack() as stack:
        groups = [stack.enter_context(limited_figures.cpu_group(options.cpus, node)) for node in range(3)]
        stack.enter_context(cluster)
        node = noisy.members(cluster, options)[0]
        if isinstance(cluster, PaxosKv) and not cluster.executable:  # a JVM would compile for minutes within its limit
            noisy.run_client(options, role, ports[node], options.warm_up, 0)
        for group, process in zip(groups, cluster.processes):
            stack.callback(process.kill)  # a flooded node is slow to stop
            (group / "cgroup.procs").write_text(str(process.pid))
            pin = ["taskset", "-a", "-c", "-p", ",".join(map(str, processors[:half])), str(process.pid)]
            subprocess.run(pin, check=True, stdout=subprocess.DEVNULL)
        stack.callback(os.sched_setaffinity, 0, processors)
        os.sched_setaffinity(0, processors[half:])
        cells, quiet = overload(role, ports[node], cluster.grpc_ports[node], options)
    print(f"| {PROTOCOLS[protocol]} | {cluster.name} | {' | '.join(cells)} |", flush=True)
    return quiet


def overload(role: str, port: int, quiet_port: int, options: argparse.Namespace) -> tuple[list[str], noisy.Result]:
    """The capacity is what 256 open requests get beside the same quiet client and probes."""
    seconds = options.flood_seconds

    def run(warm_up: float, *more: str) -> tuple[noisy.Result, noisy.Result, noisy.Result]:
        with ThreadPoolExecutor() as threads:
            times = (noisy.HEAD_START + warm_up, seconds)
            quiet = threads.submit(noisy.run_client, options, "quiet", quiet_port, *times, f"-rate={noisy.QUIET_RATE}")
            probes = threads.submit(noisy.run_client, options, "probe", port, *times, *PROBES)
            time.sleep(noisy.HEAD_START)
            return noisy.run_client(options, role, port, warm_up, seconds, *more), quiet.result(), probes.result()

    capacity = max(1, run(noisy.WARM_UP)[0]["useful"]) / seconds
    onset = noisy.LONG_WARM_UPS["overload"]
    flood, quiet, probes = run(onset, f"-rate={noisy.OVERLOAD * capacity}", f"-timeout={noisy.OVERLOAD_TIMEOUT}s")
    useful = flood["useful"] / seconds
    return [
        f"{capacity:,.0f}",
        f"{flood['offered'] / seconds:,.0f}",
        f"{useful:,.0f} (**{useful / capacity:.0%}**)",
        noisy.errors(flood),
        f"{flood['cpu_seconds'] / (onset + seconds):.2f}",
        noisy.quiet_cell(quiet),
        f"{noisy.percentile(probes, 99):,.0f}; {noisy.errors(probes)}",
    ], quiet
