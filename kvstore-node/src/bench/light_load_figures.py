"""Figures of compare-etcd for lightly loaded clusters: idle, at fixed rates, and behind Kubernetes' API server."""

import argparse
import functools
import itertools
import statistics
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor

import pairs
from api_server import OBJECTS, ApiServer, config_map, send
from certificates import Certificates
from etcd_and_paxoskv import Cluster, Etcd, PaxosKv
from pairs import LEAST_PAIRS, Bench, Sample

FIGURES = ("idle", "rates", "kubernetes")
CLIENTS = 16
API_RATE = 200

# Puts a load on one system for some seconds.
Load = Callable[[int], Sample]


def measure(figures: Sequence[str], bench: Bench, options: argparse.Namespace) -> None:
    """Prints the table. `bench` runs `paxoskv bench`."""
    pairs.print_header("load", "CPU of three nodes, % of a core", "resident MiB of a node", "p50 ms", "p99 ms")
    if "idle" in figures or "rates" in figures:
        with (
            Etcd(options.work, 3, options.certificates) as etcd,
            PaxosKv(options.work, 3, options.certificates) as paxoskv,
        ):
            clusters = (etcd, paxoskv)
            if "idle" in figures:
                compare("idle", [functools.partial(idle, cluster) for cluster in clusters], options)
            for rate in options.rates if "rates" in figures else ():
                loads = [functools.partial(puts, cluster, bench, rate, options.keys) for cluster in clusters]
                compare(f"{rate:,} puts a second", loads, options)
    if "kubernetes" in figures:
        measure_kubernetes(options)


def measure_kubernetes(options: argparse.Namespace) -> None:
    certificates = options.certificates or Certificates(options.work / "tls")
    with (
        Etcd(options.work, 3, certificates, users=False) as etcd,
        PaxosKv(options.work, 3, certificates, users=False) as paxoskv,
        ApiServer(etcd, options.work / "api-etcd") as on_etcd,
        ApiServer(paxoskv, options.work / "api-PaxosKV") as on_paxoskv,
    ):
        loads = [functools.partial(objects, etcd, on_etcd), functools.partial(objects, paxoskv, on_paxoskv)]
        compare(f"API server with TLS, {API_RATE} requests a second", loads, options)


def compare(label: str, loads: Sequence[Load], options: argparse.Namespace) -> None:
    """Warms up both systems together. Then they take turns, and the other one begins each pair."""
    print(label, file=sys.stderr, flush=True)
    with ThreadPoolExecutor() as threads:
        list(threads.map(lambda load: load(options.warm_up), loads))
    samples = pairs.run(lambda load: load(options.seconds), loads, max(LEAST_PAIRS, options.rounds))
    pairs.print_row(label, *(pairs.cell(samples, name) for name in ("cpu", "mib", "p50", "p99")))


def idle(cluster: Cluster, seconds: int) -> Sample:
    before = cluster.cpu_seconds()
    time.sleep(seconds)
    return {"cpu": 100 * (cluster.cpu_seconds() - before) / seconds, "mib": cluster.resident_mib()}


def puts(cluster: Cluster, bench: Bench, rate: int, keys: int, seconds: int) -> Sample:
    result = bench(
        cluster.connection(),
        *("--workload", "put", "--clients", CLIENTS, "--rate", rate, "--keys", keys, "--skip-load"),
        *("--warmup", pairs.later_warm_up, "--seconds", seconds, "--server-pids", cluster.pids()),
        seconds=pairs.later_warm_up + seconds,
    )
    cpu = result["server_cpu_s_per_10k"] * result["operations_per_second"] / 100
    return {"cpu": cpu, "mib": cluster.resident_mib()} | {name: result["latency_ms"][name] for name in ("p50", "p99")}


def lives_of_objects(prefix: str) -> Iterator[tuple[str, str, dict[str, object] | None]]:
    """Requests that create ConfigMaps of 1 to 8 KiB, and read and update each twice before they delete it."""
    for number in itertools.count():
        name, kib = f"{prefix}-{number}", 1 + number % 8
        yield "POST", OBJECTS, config_map(name, "a" * kib)
        for content in "bc":
            yield "GET", f"{OBJECTS}/{name}", None
            yield "PUT", f"{OBJECTS}/{name}", config_map(name, content * kib)
        yield "DELETE", f"{OBJECTS}/{name}", None


def objects(cluster: Cluster, server: ApiServer, seconds: int) -> Sample:
    """The latencies are those of the API server, from the moment at which a request was due."""
    started, before = time.monotonic(), cluster.cpu_seconds()

    def client(number: int) -> list[float]:
        connection, latencies = server.connect(), []
        turns = range(number, seconds * API_RATE, CLIENTS)
        for turn, request in zip(turns, lives_of_objects(f"o{started:.0f}-{number}"), strict=False):
            due = started + turn / API_RATE
            time.sleep(max(0.0, due - time.monotonic()))
            status, answer = send(connection, *request)
            if status >= 300:
                raise RuntimeError(f"{request[0]} {request[1]} failed with {status}: {answer[:300]!r}")
            latencies.append(1000 * (time.monotonic() - due))
        return latencies

    with ThreadPoolExecutor(CLIENTS) as threads:
        latencies = list(itertools.chain.from_iterable(threads.map(client, range(CLIENTS))))
    cpu = 100 * (cluster.cpu_seconds() - before) / seconds
    p50, p99 = statistics.median(latencies), statistics.quantiles(latencies, n=100)[98]
    return {"cpu": cpu, "mib": cluster.resident_mib(), "p50": p50, "p99": p99}
