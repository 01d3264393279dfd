"""Figures of compare-etcd for a noisy neighbor: what two quiet clients get while another client floods a member."""

import argparse
import contextlib
import json
import math
import pathlib
import shutil
import statistics
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import NamedTuple, TypedDict

import pairs
from etcd_and_paxoskv import SYSTEMS, Cluster, Etcd, PaxosKv, wait_until

# In the order of a run: floods that leave work behind are last.
FLOODS = {
    "none": "none",
    "small": "puts of 256 bytes",
    "lists": "lists of 5,000 keys",
    "watches": "events for 1,000 watchers",
    "large": "puts of 100 kB",
    # A client on the same processors can offer ten times the capacity only with requests that are cheap to send.
    "txns": "transactions of 100 puts",
    "overload": "the same at ten times that rate",
}
QUIET_RATE = 50
WATCHED_RATE = 300  # puts a second; without a rate, the system that takes more puts would have less time for events
OVERLOAD = 10
OVERLOAD_TIMEOUT = 2  # seconds; shorter than the warm-up, so that requests expire during the whole measurement
HEAD_START = 0.3  # seconds in which the quiet clients get their leases
WARM_UP = 3
# In the first seconds of a JVM, and of a new kind of load, its compilers take about a third of two cores.
FIRST_WARM_UP = 20
LONG_WARM_UPS = {"large": 6, "txns": 8, "overload": 10}


class Result(TypedDict):
    """The output of clients/go/neighbor."""

    offered: int
    useful: int
    errors: dict[str, int]
    latencies_ms: list[float]
    lease_lived: bool
    cpu_seconds: float


class Round(NamedTuple):
    """One flood of one system."""

    figures: pairs.Sample
    quiet: list[Result]


def floods(text: str) -> list[str]:
    names = set(text.split(","))
    if unknown := names - set(FLOODS):
        raise argparse.ArgumentTypeError(f'unknown flood "{min(unknown)}"; the floods are {",".join(FLOODS)}')
    if "overload" in names:
        names.add("txns")  # measures the capacity
    return [name for name in FLOODS if name in names]


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("must be at least 1")
    return int(text)


def add_options(parser: argparse.ArgumentParser) -> None:
    group = parser.add_argument_group('the figure "noisy"')
    default = "default: %(default)s"
    group.add_argument("--floods", type=floods, default=",".join(FLOODS), help=default)
    group.add_argument("--flood-system", choices=(Etcd.name, PaxosKv.name), help="default: both")
    group.add_argument("--flood-member", choices=("follower", "leader"), default="follower", help=default)
    group.add_argument("--flood-connections", type=positive, default=4, help=default)
    # With tens of thousands of waiting calls, the figure measures the client, which shares the processors.
    most_open = f"open requests of the overload, beyond which it skips requests; 0 for any number ({default})"
    group.add_argument("--flood-open", type=int, default=4096, help=most_open)
    group.add_argument("--flood-seconds", type=positive, default=6, help=f"measured seconds ({default})")


def obstacle() -> str | None:
    return None if shutil.which("go") else "go was not found on the PATH"


def build_client(options: argparse.Namespace) -> None:
    sources = pathlib.Path(__file__).parent / "clients/go/neighbor"
    subprocess.run(["go", "build", "-o", options.work.resolve() / "neighbor", "."], cwd=sources, check=True)


def run_client(
    options: argparse.Namespace, role: str, port: int, warm_up: float, measured: float, *more: str
) -> Result:
    command = [options.work.resolve() / "neighbor", f"-role={role}", f"-connections={options.flood_connections}"]
    command += [f"-endpoint=127.0.0.1:{port}", f"-warm-up={warm_up}s", f"-measure={measured}s"]
    result: Result = json.loads(subprocess.check_output([*command, *more], timeout=warm_up + measured + 90))
    return result


def systems(options: argparse.Namespace) -> list[type[Cluster]]:
    return [system for system in SYSTEMS if options.flood_system in (None, system.name)]


def measure(options: argparse.Namespace) -> bool:
    """Prints the table. Returns whether the quiet clients of PaxosKV had no error and kept their leases."""
    build_client(options)
    fair = True
    capacities: dict[str, float] = {}
    with contextlib.ExitStack() as stack:
        clusters = [stack.enter_context(system(options.work, 3)) for system in systems(options)]
        for cluster in clusters:
            run_client(options, "prepare", cluster.grpc_ports[0], 0, 0)
            port = cluster.grpc_ports[members(cluster, options)[0]]
            run_client(options, "small", port, min(FIRST_WARM_UP, options.warm_up), 0)
        titles = ("useful work a second", "quiet p99 on the same member, ms", "on another member, ms")
        pairs.print_header("flood", *titles, "errors and lost leases of the quiet clients, in all rounds")
        for flood in options.floods:
            rounds = pairs.run(partial(sample, flood, clusters, capacities, options), clusters, options.rounds)
            samples = [[each.figures for each in of_system] for of_system in rounds]
            quiet = [[result for each in of_system for result in each.quiet] for of_system in rounds]
            cells = [pairs.cell(samples, name) for name in ("useful", "same", "other")]
            pairs.print_row(FLOODS[flood], *cells, " : ".join(errors(each, leases=True) for each in quiet))
            fair &= is_fair(quiet, options)
            for cluster, of_system in zip(clusters, samples, strict=False) if flood == "txns" else ():
                capacities[cluster.name] = statistics.median(each["useful"] for each in of_system)
    return fair


def sample(
    flood: str, clusters: list[Cluster], capacities: dict[str, float], options: argparse.Namespace, cluster: Cluster
) -> Round:
    for other in clusters:
        if other is not cluster:
            members(other, options)  # the rest of its last flood would take the processors
    ports = [cluster.grpc_ports[node] for node in members(cluster, options)]
    print(f"{cluster.name}: flood {flood}", file=sys.stderr, flush=True)
    seconds, warm_up = options.flood_seconds, max(WARM_UP, min(LONG_WARM_UPS.get(flood, 0), options.warm_up))
    role, more = flood, []
    if flood == "watches":
        more = [f"-rate={WATCHED_RATE}"]
    if flood == "overload":
        role, rate = "txns", OVERLOAD * max(1, capacities[cluster.name])
        more = [f"-rate={rate}", f"-timeout={OVERLOAD_TIMEOUT}s", f"-most-open={options.flood_open}"]
    figures = {}
    with ThreadPoolExecutor() as threads:
        pace = (HEAD_START + warm_up, seconds, f"-rate={QUIET_RATE}")
        clients = [threads.submit(run_client, options, "quiet", port, *pace) for port in ports]
        time.sleep(HEAD_START)
        if flood != "none":
            noisy = run_client(options, role, ports[0], warm_up, seconds, *more)
            figures["useful"] = noisy["useful"] / seconds
            print(f"  {noisy['offered'] / seconds:,.0f} requests/s; errors: {errors([noisy])}", file=sys.stderr)
    quiet = [each.result() for each in clients]
    return Round(figures | {"same": percentile(quiet[0], 99), "other": percentile(quiet[1], 99)}, quiet)


def members(cluster: Cluster, options: argparse.Namespace) -> tuple[int, int]:
    """Waits until all members have applied the last flood. Returns the member to flood, and another follower."""
    for node in range(3):
        wait_until(f"a write on node {node} of {cluster.name}", partial(cluster.put, node, "drained"))
    other, follower, leader = sorted(range(3), key=lambda node: bool((cluster.state(node) or {}).get("leader")))
    return leader if options.flood_member == "leader" else follower, other


def percentile(result: Result, percent: int) -> float:
    latencies = sorted(result["latencies_ms"] or [math.inf])
    return latencies[math.ceil(len(latencies) * percent / 100) - 1]


def errors(results: Sequence[Result], leases: bool = False) -> str:
    """The sums of each kind of error, and if asked of the lost leases."""
    counts: Counter[str] = Counter()
    for result in results:
        counts.update({**result["errors"], "**leases lost**": int(leases and not result["lease_lived"])})
    return ", ".join(f"{pairs.rounded(count):,.0f} {kind}" for kind, count in counts.items() if count) or "0"


def is_fair(quiet: Sequence[Sequence[Result]], options: argparse.Namespace) -> bool:
    """Whether the quiet clients of PaxosKV, which is the last system, had no error and kept their leases."""
    return options.flood_system == Etcd.name or all(each["lease_lived"] and not each["errors"] for each in quiet[-1])
