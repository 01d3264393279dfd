"""Figures of compare-etcd for overload: what a cluster still serves when a client offers ten times its capacity."""

import argparse
import contextlib
import os
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import NamedTuple

import control_groups
import limited_figures
import noisy_figures as noisy
import pairs
from etcd_and_paxoskv import Cluster, Etcd, PaxosKv

PROTOCOLS = {"grpc": "gRPC", "http": "HTTP/1.1"}
REQUESTS = {"txns": noisy.FLOODS["txns"], "small": noisy.FLOODS["small"], "gets": "linearizable gets of one key"}
PROBES = ("-rate=5", "-timeout=3s")


class Round(NamedTuple):
    """One overload of one system."""

    figures: pairs.Sample
    flood: noisy.Result
    quiet: noisy.Result
    probes: noisy.Result


def add_options(parser: argparse.ArgumentParser) -> None:
    group = parser.add_argument_group('the figure "overload"')
    group.add_argument("--flood-protocol", choices=PROTOCOLS, help="default: both")
    only_grpc = "small and gets exist only for gRPC (default: %(default)s)"
    group.add_argument("--flood-request", choices=REQUESTS, default="txns", help=only_grpc)


def obstacle() -> str | None:
    if len(os.sched_getaffinity(0)) < 2:
        return "the clients need a processor of their own"
    return noisy.obstacle() or limited_figures.obstacle()


def measure(options: argparse.Namespace) -> bool:
    """Prints the tables. Returns whether the quiet clients of PaxosKV had no error and kept their leases."""
    noisy.build_client(options)
    fair = True
    for protocol in PROTOCOLS if options.flood_request == "txns" else ["grpc"]:
        if options.flood_protocol not in (None, protocol):
            continue
        systems = noisy.systems(options)
        rounds = pairs.run(partial(sample, protocol, options), systems, options.rounds)
        figures, floods, quiet, probes = zip(*(zip(*of_system, strict=False) for of_system in rounds), strict=False)
        title = f"{REQUESTS[options.flood_request]} over {PROTOCOLS[protocol]}, nodes with {options.cpus:g} cores"
        pairs.print_header(title, " : ".join(system.name for system in systems))
        pairs.print_figures(figures)
        for name, results in (("flood", floods), ("quiet client", quiet), ("probes", probes)):
            sums = [noisy.errors(each, leases=results is quiet) for each in results]
            pairs.print_row(f"{name}: errors in all rounds", " : ".join(sums))
        fair &= noisy.is_fair(quiet, options)
    return fair


def sample(protocol: str, options: argparse.Namespace, system: type[Cluster]) -> Round:
    """Floods a new cluster."""
    print(f"{system.name}: overload over {PROTOCOLS[protocol]}", file=sys.stderr, flush=True)
    cluster = system(options.work, 3)
    role = options.flood_request if protocol == "grpc" else "gateway" if isinstance(cluster, Etcd) else "rest"
    ports = cluster.http_ports if role == "rest" else cluster.grpc_ports
    processors = sorted(os.sched_getaffinity(0))
    half = len(processors) // 2
    with contextlib.ExitStack() as stack:
        groups = [stack.enter_context(control_groups.cpu_group(options.cpus, node)) for node in range(3)]
        stack.enter_context(cluster)
        node = noisy.members(cluster, options)[0]
        if role == "gets":
            noisy.run_client(options, "prepare", ports[node], 0, 0)
        if isinstance(cluster, PaxosKv) and not cluster.executable:  # a JVM would compile for minutes within its limit
            noisy.run_client(options, role, ports[node], options.warm_up, 0)
        for group, process in zip(groups, cluster.processes, strict=False):
            stack.callback(process.kill)  # a flooded node is slow to stop
            (group / "cgroup.procs").write_text(str(process.pid))
            pin = ["taskset", "-a", "-c", "-p", ",".join(map(str, processors[:half])), str(process.pid)]
            subprocess.run(pin, check=True, stdout=subprocess.DEVNULL)
        stack.callback(os.sched_setaffinity, 0, processors)
        os.sched_setaffinity(0, processors[half:])
        return overload(role, ports[node], cluster.grpc_ports[node], options)


def overload(role: str, port: int, quiet_port: int, options: argparse.Namespace) -> Round:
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
    figures = {
        "capacity a second": capacity,
        "offered a second": flood["offered"] / seconds,
        "useful a second": flood["useful"] / seconds,
        "useful, % of the capacity": 100 * flood["useful"] / seconds / capacity,
        "cores of the flood": flood["cpu_seconds"] / (onset + seconds),
        "quiet client: p50 ms": noisy.percentile(quiet, 50),
        "quiet client: p99 ms": noisy.percentile(quiet, 99),
        "probes: p99 ms": noisy.percentile(probes, 99),
    }
    return Round(figures, flood, quiet, probes)
