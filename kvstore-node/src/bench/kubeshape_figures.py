"""Figures of compare-etcd for the storage traffic of a large Kubernetes: options, pairs of runs, and tables."""

import argparse
import itertools
import json
import os
import pathlib
import shutil
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from functools import partial

import control_groups
import pairs
from certificates import RSA_2048, Certificates
from etcd_and_paxoskv import PAXOSKV, Etcd, PaxosKv
from kubeshape_members import Members, System
from kubeshape_run import CHECKS, FAILED_READS, FAILED_WRITES, PHASES, Run
from limited_figures import cores
from noisy_figures import positive
from pairs import Sample

SYSTEMS = ("native", "etcd", "jvm")  # both builds run next to etcd
WARM_JVM = "warm-jvm"
WARM_UP_WRITES = 65_000  # after these, the JIT compiler has little left to do
ERRORS = (FAILED_WRITES, FAILED_READS, *CHECKS.values())



def several[Item](item: Callable[[str], Item]) -> Callable[[str], list[Item]]:
    def comma_separated(text: str) -> list[Item]:
        return list(dict.fromkeys(map(item, text.split(","))))

    return comma_separated


def system_name(text: str) -> str:
    if text not in (*SYSTEMS, WARM_JVM) and not shutil.which(text):
        raise argparse.ArgumentTypeError(f'"{text}" is neither one of {",".join(SYSTEMS)},{WARM_JVM} nor a program')
    return text


def phase_name(text: str) -> str:
    if text not in PHASES:
        raise argparse.ArgumentTypeError(f'unknown phase "{text}"; the phases are {",".join(PHASES)}')
    return text


def add_options(parser: argparse.ArgumentParser) -> None:
    add = parser.add_argument_group('the figure "kubeshape"', "Only the JVM gets --warm-up.").add_argument
    add("--nodes", type=several(positive), help="sizes of Kubernetes (default: 1000,5000)")
    add("--pods", type=positive, help="of all nodes together; 670000 have 10 GB (default: 30 for each node)")
    add("--members", type=int, choices=(1, 3), default=3, help="a single member needs less disk (default: 3)")
    rewrite = "after the filling, update this share of the pods, so that the compaction has more work"
    add("--rewrite", type=int, choices=range(101), default=0, metavar="PERCENT", help=rewrite)
    systems = f"etcd, jvm, {WARM_JVM}, native, or paths of other builds of paxoskv, in the order of the first round"
    add("--systems", type=several(system_name), help=f"{systems} (default: etcd,jvm, or native,etcd,jvm with --native)")
    phases = f"after the filling, some of {','.join(PHASES)} (default: all that can run)"
    add("--phases", type=several(phase_name), help=phases)
    add("--settle", type=positive, default=3, help="seconds of unmeasured writes after the filling (default: 3)")
    add("--compact-seconds", type=positive, help="seconds of writes after the compaction (default: --seconds)")
    add("--run-limit", type=positive, default=1800, help="seconds after which a stuck run fails (default: 1800)")
    add("--memory", type=positive, metavar="MIB", help="limit of each member, with its page cache; needs root")
    starve = "adds a phase for each of these CPU limits of a member, such as 0.1,0.03; needs root"
    add("--starve", type=several(cores), default=[], metavar="CORES", help=starve)
    add("--starve-seconds", type=positive, help="length of such a phase (default: --seconds)")
    add("--starve-with-list", action="store_true", help="begin a list of all pods in such a phase")


def has_executable(options: argparse.Namespace) -> bool:
    return bool(options.native or os.environ.get("NATIVE_PAXOSKV"))


def set_defaults(options: argparse.Namespace) -> None:
    """Sets those that depend on other options."""
    options.systems = options.systems or [name for name in SYSTEMS if name != "native" or has_executable(options)]
    options.nodes = options.nodes or ([100] if options.quick else [1000, 5000])
    options.phases = options.phases or [name for name in PHASES if name != "rolling" or options.members > 1]
    options.kubeshape_rounds = options.rounds or (1 if options.quick else 2)


def obstacle(options: argparse.Namespace) -> str | None:
    if missing := [tool for tool in ("go", "openssl") if not shutil.which(tool)]:
        return f"{missing[0]} was not found on the PATH"
    if "native" in options.systems and not has_executable(options):
        return 'the system "native" needs --native or NATIVE_PAXOSKV'
    if "rolling" in options.phases and options.members == 1:
        return 'the phase "rolling" needs three members'
    if "restore" in options.phases and "snapshot" not in options.phases:
        return 'the phase "restore" needs the phase "snapshot"'
    if options.memory and (reason := control_groups.obstacle(control_groups.memory_group(options.memory))):
        return reason
    return control_groups.obstacle(control_groups.cpu_group(None)) if options.starve else None


def system_of(name: str, options: argparse.Namespace) -> System:
    if name == "etcd":
        return System(name, [Etcd.binary])
    if name in ("jvm", WARM_JVM):
        # Half of the limit, as in a container. The launcher of a working copy would set a fixed size.
        heap = f"-Xmx{options.memory // 2}m " if options.memory else ""
        java = f"PAXOSKV_JAVA_OPTS={heap}{os.environ.get('PAXOSKV_JAVA_OPTS', '')}"
        return System(name, ["env", java, PAXOSKV, "etcd"], options.warm_up, WARM_UP_WRITES if name == WARM_JVM else 0)
    return System(name, [PaxosKv.executable if name == "native" else name, "etcd"])


def measure(options: argparse.Namespace) -> bool:
    """Prints the figures of each run, and a table for each size and build. Returns whether PaxosKV made no error."""
    work = options.work.resolve() / "kubeshape"
    files = Certificates(work / "tls", RSA_2048)
    sources = pathlib.Path(__file__).parent / "clients/go/kubeshape"
    subprocess.run(["go", "build", "-buildvcs=false", "-o", work / "client", "."], cwd=sources, check=True)
    numbers = itertools.count(1)

    def sample(nodes: int, name: str) -> Run:
        print(f"{name}: the traffic of {nodes:,} nodes", file=sys.stderr, flush=True)
        system, started = system_of(name, options), time.monotonic()
        run = Run(system, nodes, Members(system, work / f"run-{next(numbers)}", files, options.members), options)
        os.sync()  # what the last run has left to write
        run.measure()
        raw = {"system": name, "nodes": nodes, "seconds": round(time.monotonic() - started), "failure": run.failure}
        print(json.dumps(raw | {figure: round(value, 3) for figure, value in run.figures.items()}), flush=True)
        return run

    correct = True
    for nodes in options.nodes:
        rounds = pairs.run(partial(sample, nodes), options.systems, options.kubeshape_rounds)
        runs = dict(zip(options.systems, rounds, strict=True))
        samples = {name: [run.figures for run in of_system] for name, of_system in runs.items()}
        etcd = samples.pop("etcd", [])
        title = f"{nodes:,} nodes" + (f", {options.memory:,} MiB for a member" if options.memory else "")
        for name, paxoskv in (samples or {"etcd": []}).items():
            print_table(f"{title}, {name}", etcd, paxoskv)
        print()
        for run in itertools.chain.from_iterable(runs.values()):
            correct &= judge(run.system.name, run.figures, run.failure)
    return correct


def judge(system: str, figures: Sample, failure: str) -> bool:
    """Prints what went wrong in a run. Returns whether it is acceptable: a failure of etcd is only a result."""
    reason = failure or ", ".join(f"with {figures[name]:,.0f} {name}" for name in ERRORS if figures[name])
    if reason:
        print(f"{system} failed {reason}", flush=True)
    return not reason or system == "etcd"


def print_table(title: str, etcd: Sequence[Sample], paxoskv: Sequence[Sample]) -> None:
    """Errors are exact sums, because a median would hide a bad run."""
    pairs.print_header(title, "etcd", "PaxosKV", "ratio", "range")
    for name in dict.fromkeys(name for sample in (*paxoskv, *etcd) for name in sample if name not in ERRORS):
        pairs.print_row(name, *pairs.columns(etcd, paxoskv, name))
    finished = [[sample for sample in runs if all(name in sample for name in ERRORS)] for runs in (etcd, paxoskv)]
    for name in ERRORS:
        sums = (f"{sum(sample[name] for sample in runs):,.0f}" if runs else "–" for runs in finished)
        pairs.print_row(name, *sums, "–", "–")
    unfinished = [len(runs) - len(done) for runs, done in zip((etcd, paxoskv), finished, strict=False)]
    if any(unfinished):
        pairs.print_row("runs that ended early", *unfinished, "–", "–")
