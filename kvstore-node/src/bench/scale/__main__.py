"""Load a large store, do what operators do with it, and measure each step.

Prints its progress on standard error, and a Markdown table on standard output. Exits with 1 if a step fails or has a
wrong result. The nodes and commands have their default settings and timeouts. The steps:

  load      write each key once, in random order
  backup    save a snapshot from a follower
  restore   restore it as another cluster of one member, until that serves reads
  restart   stop and start each member in turn, until it serves linearizable reads
  catch-up  start a killed follower that has missed more than the log keeps, until it serves linearizable reads
  replace   remove a follower, and add a node with an empty disk as a voter
  scrub     scrub all members
  list      read all keys page by page, at one revision
  delete    delete half of the keys and compact, until 70 % of their space is free

One client for each member writes all the time, and uses another member while its own is down. The pause is the longest
time of one of these writes, with its retries. Memory is resident memory. Leader changes and collector pauses are
those of all members together; a restart of the leader and the start of the restored cluster count as changes.

With --churn, an empty cluster gets a load like that of Kubernetes instead: keys with new names, updates, leases,
deletes and compactions. The check fails if index, disk, memory or live heap grow by more than 20 % after the second
compaction. "Used" is paxoskv_space_used_bytes. The live heap is the least that a collection has left in the period.

Requires Linux and Python 3.15 or later; --etcd also requires etcd, etcdctl and etcdutl 3.6 or later (ETCD names the
server). The restore needs memory and disk for one more node, and for the backup. Builds PaxosKV if necessary.
Uses free loopback ports and stops only its own processes.
"""

import argparse
import contextlib
import os
import pathlib
import re
import subprocess
import sys
from collections.abc import Callable, Iterator

from etcd_and_paxoskv import PAXOSKV, ROOT, START_LIMIT

from scale.churn import Churn
from scale.dataset import MAX_VALUE_BYTES
from scale.gateway import CheckFailed
from scale.meter import Meter, Row, say, time_limit
from scale.steps import PaxosKvSteps, Skipped, Steps
from scale.systems import EtcdSystem, PaxosKvSystem, System
from scale.writers import Writers

STEPS = ("load", "backup", "restore", "restart", "catch-up", "replace", "scrub", "list", "delete")


def between(low: float, high: float, kind: Callable[[str], float] = int) -> Callable[[str], float]:
    def number(text: str) -> float:
        if not low <= (value := kind(text)) <= high:
            raise argparse.ArgumentTypeError(f"must be between {low:,} and {high:,} (got {text})")
        return value

    return number


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="scale-check", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )

    def option(name: str, kind: Callable[[str], object], default: object, meaning: str) -> None:
        parser.add_argument(name, type=kind, default=default, help=f"{meaning} (default: %(default)s)")

    option("--keys", between(2, 10**9), 1_000_000, "number of keys")
    option("--value-size", between(1, MAX_VALUE_BYTES), 100, "bytes of each value")
    option("--members", between(1, 9), 3, "catch-up needs 3, and replace 2")
    option("--heap", str, "1g", "maximum heap of each node, and of the restore")
    option("--only", str, ",".join(STEPS), "steps to run; load always runs")
    option("--missed", between(0, 10**9), 12_000, "log entries of 8 KiB that the follower misses before its catch-up")
    option("--delete-batch", between(1, 10**9), 10_000, "keys that one request deletes")
    option("--step-minutes", between(0.01, 10_000, float), 60, "time limit of each step")
    option("--seed", int, 1, "selects the values and their order")
    option("--work", pathlib.Path, ROOT / "kvstore-node/target/scale-check", "directory for data and logs")
    parser.add_argument("--verify-all", action="store_true", help="read all keys after each step, not only a sample")
    parser.add_argument("--etcd", action="store_true", help="first run load, backup, restart and catch-up on etcd")
    parser.add_argument("--paxoskv", type=pathlib.Path, help="run this launcher instead of building this working copy")
    parser.add_argument("--churn", type=between(0.01, 100_000, float), metavar="MINUTES", help="run the churn instead")
    option("--churn-rate", between(1, 100_000), 100, "new pods per second; each causes four writes")
    option("--compact-seconds", between(1, 86_400), 300, "time between two compactions of the churn")
    options = parser.parse_args()
    options.only = {"load", *options.only.split(",")}
    options.work = options.work.absolute()
    options.limit = 60 * options.step_minutes
    if problem := find_problem(options):
        parser.error(problem)
    return options


def find_problem(options: argparse.Namespace) -> str | None:
    if unknown := options.only.difference(STEPS):
        return f"invalid --only {','.join(sorted(unknown))!r}: expected some of {','.join(STEPS)}"
    if "restore" in options.only and "backup" not in options.only:
        return "invalid --only: restore needs backup"
    if not re.fullmatch(r"[1-9]\d*[mMgG]", options.heap):
        return f"invalid --heap {options.heap!r}: expected a size such as 512m or 4g"
    if options.paxoskv and not (options.paxoskv.is_file() and os.access(options.paxoskv, os.X_OK)):
        return f"invalid --paxoskv {str(options.paxoskv)!r}: expected an executable file"
    if options.etcd and options.churn:
        return "--etcd cannot be combined with --churn"
    if options.etcd and not (EtcdSystem.program("etcdctl") and EtcdSystem.program("etcdutl")):
        return "etcd, etcdctl or etcdutl was not found; set ETCD=/path/to/etcd"
    return None


@contextlib.contextmanager
def running(system: System, options: argparse.Namespace) -> Iterator[Writers]:
    """Runs a cluster and its writers."""
    say(f"{system.name}: starting the cluster in {system.directory}")
    with contextlib.ExitStack() as stack:
        with time_limit(START_LIMIT):
            stack.enter_context(system)
        yield stack.enter_context(Writers(system, options.limit))


def paxoskv(options: argparse.Namespace) -> PaxosKvSystem:
    return PaxosKvSystem(options.work, options.members, (options.paxoskv or PAXOSKV).absolute(), options.heap)


def run_steps(system: System, kind: type[Steps], options: argparse.Namespace, rows: list[Row]) -> None:
    """Adds a row for each step, up to the first one that fails."""
    with running(system, options) as writers:
        for name, step in kind(system, writers, options).all().items():
            if name in options.only:
                rows.append(Row(system.name, name, result="not complete"))
                run_step(step, Meter(rows[-1], writers), options.limit)


def run_step(step: Callable[[Meter], str], meter: Meter, limit: float) -> None:
    try:
        with time_limit(limit), meter.showing_progress():
            meter.row.result = f"ok: {step(meter)}"
    except Skipped as reason:
        meter.row.result = f"skipped: {reason}"
    except CheckFailed as failure:
        meter.row.result = f"**failed**: {failure}"
        raise
    say(str(meter.row))


def check_steps(options: argparse.Namespace) -> None:
    rows: list[Row] = []
    try:
        if options.etcd:
            run_steps(EtcdSystem(options.work, options.members), Steps, options, rows)
        run_steps(paxoskv(options), PaxosKvSteps, options, rows)
    finally:
        print(f"{options.keys:,} keys of {options.value_size:,} bytes", end="; ")
        print(f"members: {options.members}; heap: {options.heap}\n")
        print(Row.HEADER, *sorted(rows, key=lambda row: STEPS.index(row.step)), sep="\n")


def check_churn(options: argparse.Namespace) -> None:
    system = paxoskv(options)
    with running(system, options) as writers, time_limit(60 * options.churn + options.compact_seconds + options.limit):
        Churn(system, writers, options).run()


def main() -> int:
    options = arguments()
    if not options.paxoskv:
        subprocess.run([ROOT / "deploy/local/build"], check=True)
    try:
        if options.churn:
            check_churn(options)
        else:
            check_steps(options)
    except CheckFailed as failure:
        print(f"scale-check: {failure}\nThe logs are in {options.work}.", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130
    return 0


if __name__ == "__main__":
    sys.exit(main())
