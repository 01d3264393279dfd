"""Run etcd's own tests, and controller-runtime's envtest, against PaxosKV or etcd.

  common      the package of this name in go.etcd.io/etcd/tests/v3, unchanged
  robustness  the traffic and the validation of that module, while members are killed, paused, cut off or replaced
  envtest     an API server that envtest starts; needs kube-apiserver on the PATH or in KUBE_APISERVER

Prints each result, and the counts of each suite. Exits with 1 if a test fails, or if an entry of not-applicable.ini
is stale: it matches no test, or its test passes, is skipped, or fails in another way than the entry says.

Most tests allow 10 seconds, including the start of the cluster, so use the native executable. Requires Linux, Go,
Python 3.15 or later, ip, unshare, and root or user namespaces. Each test has its own network and PID namespace, so
that it reaches nothing else and leaves no process behind.
"""

import argparse
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path

from suites.gotests import SOURCES, SUITES, Suite, build_tool
from suites.verdicts import Exemption, Verdict, judge, read_exemptions, unused

TARGET = SOURCES.parents[2] / "target"


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser("etcd-suites", None, __doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    add = parser.add_argument
    add("suites", nargs="*", metavar="SUITE", help="default: all")
    add("--system", choices=("paxoskv", "etcd"), default="paxoskv", help="what the program is (default: paxoskv)")
    add("--program", help="default: NATIVE_PAXOSKV or kvstore-node/target/paxoskv; etcd is built from its module")
    add("--only", default="", metavar="REGEX", help="run the tests whose name contains a match")
    add("--resume", action="store_true", help="keep earlier results, and run the tests that failed or have none")
    add("--jobs", type=int, default=1, help="how many tests run at once (default: 1)")
    add("--deadline", type=int, default=180, metavar="SECONDS", help="the limit for one test (default: 180)")
    add("--directory", type=Path, default=TARGET / "etcd-suites", help="for programs, results and logs")
    options = parser.parse_args()
    if not set(options.suites) <= set(SUITES):
        parser.error(f"invalid suite in {options.suites}: expected {', '.join(SUITES)}")
    if min(options.jobs, options.deadline) < 1:
        parser.error("--jobs and --deadline must be positive")
    try:
        options.only = re.compile(options.only)
    except re.error as error:
        parser.error(f"invalid --only: {error}")
    options.suites = options.suites or list(SUITES)
    options.directory = options.directory.resolve()
    return options


def find(program: str) -> str:
    path = shutil.which(program)
    if path is None:
        sys.exit(f"etcd-suites: cannot find the program {program}; see --help")
    return os.path.abspath(path)


def install_programs(options: argparse.Namespace, directory: Path) -> None:
    """Fills the directory in which the suites look for their programs."""
    for tool in ("go", "ip", "unshare"):
        find(tool)
    if options.system == "etcd":
        commands = {"etcd": [find(options.program or build_tool("server", options.directory))]}
    else:
        program = options.program or os.environ.get("NATIVE_PAXOSKV") or str(TARGET / "paxoskv")
        # etcd's tests clear the environment.
        kept = [f"{name}={os.environ[name]}" for name in ("JAVA_HOME", "PAXOSKV_JAVA_OPTS") if name in os.environ]
        commands = {"etcd": ["env", *kept, find(program), "etcd"]}
    if "envtest" in options.suites:
        commands["kube-apiserver"] = [find(os.environ.get("KUBE_APISERVER", "kube-apiserver"))]
    commands["etcdctl"] = [build_tool("etcdctl", options.directory)]
    directory.mkdir(parents=True, exist_ok=True)
    for name, command in commands.items():
        (directory / name).write_text(f'#!/bin/sh\nexec {shlex.join(command)} "$@"\n')
        (directory / name).chmod(0o755)


def run(suite: Suite, exemptions: list[Exemption], options: argparse.Namespace) -> Counter[Verdict]:
    tests = suite.tests()
    if stale := unused(exemptions, tests):
        sys.exit(f"etcd-suites: these entries of not-applicable.ini match no test: {', '.join(stale)}")
    tests = [test for test in tests if options.only.search(test)]

    def verdict(test: str) -> Verdict:
        return judge(test, suite.outcome(test), exemptions)

    pending = [test for test in tests if not options.resume or verdict(test).is_failure]
    for test in pending:
        suite.forget(test)
    with ThreadPoolExecutor(options.jobs) as pool:
        try:
            running = {pool.submit(suite.run, test, options.deadline): test for test in pending}
            for number, done in enumerate(as_completed(running), 1):
                test = running[done]
                print(f"{number}/{len(pending)} {verdict(test).value}: {test} ({done.result():.1f} s)", flush=True)
                if verdict(test).is_failure:
                    print(f"    see {suite.log(test)}", flush=True)
        finally:
            suite.stop()
            pool.shutdown(cancel_futures=True)
    counts = Counter(verdict(test) for test in tests)
    summary = ", ".join(f"{counts[kind]} {kind.value}" for kind in Verdict)
    kept = f" ({len(tests) - len(pending)} results are from earlier runs)" if options.resume else ""
    print(f"{suite.name} on {options.system}: {summary}{kept}", flush=True)
    return counts


def main() -> int:
    options = parse_options()
    results = options.directory / options.system
    install_programs(options, results / "bin")
    counts: Counter[Verdict] = Counter()
    for name in options.suites:
        listed = options.system == "paxoskv" and name == "common"
        exemptions = read_exemptions((SOURCES / "not-applicable.ini").read_text()) if listed else []
        counts += run(Suite(name, options.directory, results / "bin", results / name), exemptions, options)
    if not counts:
        sys.exit(f"etcd-suites: no test matches {options.only.pattern}")
    return int(any(verdict.is_failure for verdict in counts))


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit("etcd-suites: interrupted; continue with --resume")
    except subprocess.SubprocessError as failure:
        sys.exit(f"etcd-suites: {failure}")
