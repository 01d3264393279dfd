"""Figures of compare-etcd for a noisy neighbor: what two quiet clients get while another client floods a member."""

from __future__ import annotations

import argparse
import json
import math
import pathlib
import shutil
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import TypedDict

from etcd_and_paxoskv import Cluster, Etcd, PaxosKv, wait_until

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


def measure(options: argparse.Namespace) -> bool:
    """Prints the tables. Returns whether the quiet clients of PaxosKV had no error and kept their leases."""
    build_client(options)
    print("\n| flood | system | useful/s | requests/s | errors of the flood ", end="")
    print("| quiet client on the same member: p50, p99 ms; errors; lease | on another member |\n" + "|---" * 7 + "|")
    quiet = {}
    for system in (Etcd, PaxosKv):
        if options.flood_system in (None, system.name):
            with system(options.work, 3) as cluster:
                quiet[system.name] = measure_floods(cluster, options)
    if not options.flood_system:
        print("\n| flood | quiet p99, ratio to etcd: same member | another member |\n|---|---|---|")
        for flood in options.floods:
            pairs = zip(quiet[Etcd.name][flood], quiet[PaxosKv.name][flood])
            ratios = [f"**{percentile(paxoskv, 99) / percentile(etcd, 99):.2f}**" for etcd, paxoskv in pairs]
            print(f"| {FLOODS[flood]} | {' | '.join(ratios)} |")
    results = [result for pair in quiet.get(PaxosKv.name, {}).values() for result in pair]
    return all(result["lease_lived"] and not result["errors"] for result in results)


def measure_floods(cluster: Cluster, options: argparse.Namespace) -> dict[str, list[Result]]:
    """Prints a row for each flood, and returns the results of its quiet clients."""
    seconds = options.flood_seconds

    def client(role: str, node: int, warm_up: float, measured: float, *more: str) -> Result:
        return run_client(options, role, cluster.grpc_ports[node], warm_up, measured, *more)

    client("prepare", 0, 0, 0)
    client("small", members(cluster, options)[0], min(FIRST_WARM_UP, options.warm_up), 0)
    results = {}
    useful = 0.0
    for flood in options.floods:
        nodes = members(cluster, options)
        warm_up = max(WARM_UP, min(LONG_WARM_UPS.get(flood, 0), options.warm_up))
        with ThreadPoolExecutor() as threads:
            pace = (HEAD_START + warm_up, seconds, f"-rate={QUIET_RATE}")
            quiet = [threads.submit(client, "quiet", node, *pace) for node in nodes]
            time.sleep(HEAD_START)
            cells = ["–"] * 3
            if flood != "none":
                overload = [f"-rate={OVERLOAD * max(1, useful)}", f"-timeout={OVERLOAD_TIMEOUT}s"]
                overload.append(f"-most-open={options.flood_open}")
                role, more = ("txns", overload) if flood == "overload" else (flood, [])
                noisy = client(role, nodes[0], warm_up, seconds, *more)
                useful = noisy["useful"] / seconds
                cells = [f"{useful:,.0f}", f"{noisy['offered'] / seconds:,.0f}", errors(noisy)]
        results[flood] = [each.result() for each in quiet]
        cells += [quiet_cell(result) for result in results[flood]]
        print(f"| {FLOODS[flood]} | {cluster.name} | {' | '.join(cells)} |", flush=True)
    return results


def members(cluster: Cluster, options: argparse.Namespace) -> tuple[int, int]:
    """Waits until all members have applied the last flood. Returns the member to flood, and another follower."""
    for node in range(3):
        wait_until(f"a write on node {node} of {cluster.name}", partial(cluster.put, node, "drained"))
    other, follower, leader = sorted(range(3), key=lambda node: bool((cluster.state(node) or {}).get("leader")))
    return leader if options.flood_member == "leader" else follower, other


def percentile(result: Result, percent: int) -> float:
    latencies = sorted(result["latencies_ms"] or [math.nan])
    return latencies[math.ceil(len(latencies) * percent / 100) - 1]


def errors(result: Result) -> str:
    return ", ".join(f"{count:,} {code}" for code, count in result["errors"].items()) or "0"


def quiet_cell(result: Result) -> str:
    lease = "lived" if result["lease_lived"] else "**lost**"
    return f"{percentile(result, 50):,.1f}, {percentile(result, 99):,.1f}; {errors(result)}; {lease}"
