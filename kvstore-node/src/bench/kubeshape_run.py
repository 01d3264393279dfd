"""One run of the figure "kubeshape" of compare-etcd: three members, their client, and the phases of the load."""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import pathlib
import re
import select
import subprocess
import sys
import time
import urllib.request
from collections.abc import Iterator, Sequence
from typing import NamedTuple

import control_groups
from certificates import Certificates
from etcd_and_paxoskv import Etcd, wait_until
from pairs import Sample

PHASES = ("steady", "list", "compact", "snapshot", "restart")
FAILED_WRITES = "failed writes"
# What must be 0, by its name in the answer of the client.
CHECKS = {"conflicts": "wrongly failed conditions", "missing": "missing events", "wrong": "wrong or repeated events"}
MIB = 1 << 20


class System(NamedTuple):
    """A program that takes etcd's flags."""

    name: str
    command: Sequence[object]
    warm_up: int = 0  # seconds


class Members(Etcd):
    """Three members with the same flags for each system, and mutual TLS on all ports."""

    poll_seconds = 0.025  # each attempt costs a starting member a handshake

    def __init__(self, system: System, work: pathlib.Path, files: Certificates) -> None:
        self.name = pathlib.Path(system.name).name
        super().__init__(work, 3, files, users=False)
        self.program, self.files = system.command, files
        self.memory_groups: list[pathlib.Path] = []

    def command(self, node: int) -> list[object]:
        peers = [f"https://127.0.0.1:{port}" for port in self.peer_ports]
        client = f"https://127.0.0.1:{self.grpc_ports[node]}"
        tls = [f"cert-file={self.files.node}", f"key-file={self.files.node_key}"]
        tls += [f"trusted-ca-file={self.files.authority}", "client-cert-auth"]
        return [
            *(control_groups.wrapper(self.memory_groups[node]) if self.memory_groups else ()),
            *(*self.program, "--name", f"n{node}", "--data-dir", self.directory / f"data/n{node}"),
            *("--initial-cluster", ",".join(f"n{index}={url}" for index, url in enumerate(peers))),
            *("--listen-peer-urls", self.peer_listener(node), "--initial-advertise-peer-urls", peers[node]),
            *("--listen-client-urls", client, "--advertise-client-urls", client, "--quota-backend-bytes", 8 << 30),
            *(f"--{port}{flag}" for port in ("", "peer-") for flag in tls),
        ]

    def __exit__(self, *_: object) -> None:
        for process in self.processes:
            process.kill()  # an orderly stop of all members takes seconds
        super().__exit__()

    def leader(self) -> int:
        """Waits for the end of an election."""
        found: list[int] = []

        def find() -> list[int]:
            self.require_alive()
            found.extend(node for node in range(3) if (self.state(node) or {}).get("leader"))
            return found

        wait_until(f"a leader of {self.name}", find, pause=self.poll_seconds)
        return found[0]

    def require_alive(self) -> None:
        for node, group in enumerate(self.memory_groups):
            if control_groups.ran_out_of_memory(group):
                raise RuntimeError(f"member {node} was killed at its memory limit")
        for node, process in enumerate(self.processes):
            if process.poll() is not None:
                raise RuntimeError(f"member {node} exited with {process.returncode}")

    def statistic(self, file: str, name: str) -> list[int]:
        """A number of each member in /proc."""
        texts = [pathlib.Path(f"/proc/{process.pid}/{file}").read_text().split() for process in self.processes]
        return [int(words[words.index(f"{name}:") + 1]) for words in texts]

    def peer_bytes(self) -> float:
        """What the members have sent to each other, by their own count."""
        total = 0.0
        for port in self.grpc_ports:
            with urllib.request.urlopen(f"https://127.0.0.1:{port}/metrics", timeout=60, context=self.tls) as page:
                values = re.findall(rb"(?m)^etcd_network_peer_sent_bytes_total{.*} (\S+)$", page.read())
            if not values:
                raise RuntimeError("the metrics lack the bytes between members")
            total += sum(map(float, values))
        return total

    def peer_connections(self) -> set[frozenset[int]]:
        """The ports of the connections between members. Linux lists most closed ones for another minute."""
        tables = [pathlib.Path("/proc/net", name) for name in ("tcp", "tcp6")]
        lines = [line for table in tables if table.exists() for line in table.read_text().splitlines()[1:]]
        ends = {frozenset(int(address[-4:], 16) for address in line.split()[1:3]) for line in lines}
        return {ports for ports in ends if ports.intersection(self.peer_ports)}


class Run:
    """Keeps the figures of each finished phase, also if a later one fails."""

    def __init__(self, system: System, nodes: int, members: Members, options: argparse.Namespace) -> None:
        self.system, self.nodes, self.members, self.options = system, nodes, members, options
        self.figures: Sample = {}
        self.failure = ""
        self.phase = "start"
        self.deadline = time.monotonic() + options.run_limit
        self.revision = 0.0  # up to which the history is compacted

    def measure(self) -> None:
        options, members = self.options, self.members
        with contextlib.ExitStack() as stack:
            enter = stack.enter_context
            if options.memory:
                members.memory_groups = [enter(control_groups.memory_group(options.memory, node)) for node in range(3)]
            self.cpu_groups = [enter(control_groups.cpu_group(None, node)) for node in range(3) if options.starve]
            try:
                enter(members)
                with self.connected():
                    self.load()
                if "restart" in options.phases:
                    self.phase = "restart"
                    self.record("a follower's restart", {"s": members.kill_and_restart((members.leader() + 1) % 3)})
                members.require_alive()
            except (RuntimeError, OSError, ValueError) as failure:
                self.failure = f'in the phase "{self.phase}": {failure}; see {members.directory}'

    @contextlib.contextmanager
    def connected(self) -> Iterator[None]:
        command = [self.options.work.resolve() / "kubeshape/client", "--nodes", self.nodes, *self.members.connection()]
        pipe = subprocess.PIPE
        self.client = subprocess.Popen([str(word) for word in command], stdin=pipe, stdout=pipe, text=True)
        with self.client:
            try:
                self.ask("connect")
                yield
            finally:
                self.client.kill()

    def ask(self, step: str, **arguments: object) -> Sample:
        """Lets clients/go/kubeshape take a step. Ends early if a member dies."""
        assert self.client.stdin and self.client.stdout
        print(json.dumps({"step": step, **arguments}), file=self.client.stdin, flush=True)
        while not select.select([self.client.stdout], [], [], 0.5)[0]:
            self.members.require_alive()
            if time.monotonic() > self.deadline:
                raise RuntimeError(f"the run took over {self.options.run_limit} s")
        self.members.require_alive()
        answer = json.loads(self.client.stdout.readline() or '{"error": "the client exited"}')
        if "error" in answer:
            raise RuntimeError(answer["error"])
        return dict(answer)

    def record(self, title: str, figures: Sample) -> None:
        self.figures |= {f"{title}: {name}": value for name, value in figures.items()}
        print(f"  {title}: " + "; ".join(f"{name} {value:.4g}" for name, value in figures.items()), file=sys.stderr)

    @contextlib.contextmanager
    def writing(self) -> Iterator[Sample]:
        """Steady writes run beside the block. The result has their figures after it."""
        writes: Sample = {}
        self.ask("begin")
        yield writes
        writes |= self.ask("end")
        self.figures[FAILED_WRITES] += writes["failed"]

    def load(self) -> None:
        self.phase = "fill"
        self.fill()
        self.phase = "warm-up"
        self.revision = self.ask("watch")["revision"]
        with self.writing():
            time.sleep(max(self.options.settle, self.system.warm_up))
        steps = {"steady": self.steady, "list": self.list_pods, "compact": self.compact, "snapshot": self.snapshot}
        for phase, step in steps.items():
            if phase in self.options.phases:
                self.phase = phase
                step()
        for cores in self.options.starve:
            self.phase = "starved"
            self.starve(cores)
        self.phase = "verify"
        counts = self.ask("verify")
        self.figures |= {title: counts[name] for name, title in CHECKS.items()}

    def fill(self) -> None:
        cpu = self.members.cpu_seconds()
        result = self.ask("fill")
        self.figures[FAILED_WRITES] = result["failed"]
        self.record("filling", {"s": result["seconds"], "CPU s": self.members.cpu_seconds() - cpu})

    def steady(self) -> None:
        members = self.members
        sent = members.peer_bytes()
        cpu, disk = members.cpu_seconds(), sum(members.statistic("io", "write_bytes"))
        with self.writing() as writes:
            time.sleep(self.options.seconds)
        count = max(1, writes["acknowledged"])
        figures = {
            "CPU ms for each": 1000 * (members.cpu_seconds() - cpu) / count,
            "p50 ms": writes["p50"],
            "p99 ms": writes["p99"],
            "kB to the disks for each": (sum(members.statistic("io", "write_bytes")) - disk) / count / 1000,
            "kB between members for each": (members.peer_bytes() - sent) / count / 1000,
        }
        self.record("steady writes", figures)
        self.record("from a write to its event", {"p50 ms": writes["event_p50"], "p99 ms": writes["event_p99"]})
        self.revision = self.ask("status")["revision"]

    def list_pods(self) -> None:
        leader = self.members.leader()
        with self.writing() as writes:
            seconds = self.ask("list", member=leader)["seconds"]
        self.record("a list of all pods", {"s": seconds})
        self.record("writes beside that list", {"p99 ms": writes["p99"]})
        self.record("events beside that list", {"p99 ms": writes["event_p99"]})
        self.record("peak memory, with the list", {"MiB": max(self.members.statistic("status", "VmHWM")) / 1024})

    def compact(self) -> None:
        leader = self.members.leader()
        with self.writing() as writes:
            self.ask("compact", member=leader, revision=int(self.revision))
            time.sleep(self.options.compact_seconds or self.options.seconds)
        self.record("writes after a compaction", {"p99 ms": writes["p99"]})

    def snapshot(self) -> None:
        """The time includes a sync of the file, as in etcdctl. The writes end before it, as they share the disk."""
        leader, file = self.members.leader(), self.members.directory / "data/snapshot"
        with self.writing() as writes:
            seconds = self.ask("snapshot", member=leader, file=str(file))["seconds"]
        started = time.monotonic()
        with file.open("rb") as saved:
            os.fsync(saved)
        self.record("a snapshot", {"s": seconds + time.monotonic() - started, "MiB": file.stat().st_size / MIB})
        self.record("writes beside that snapshot", {"p99 ms": writes["p99"]})

    @contextlib.contextmanager
    def limited(self, cores: float) -> Iterator[None]:
        """The members join their groups only here, because groups change how Linux shares the processors."""
        try:
            for group, process in zip(self.cpu_groups, self.members.processes):
                (group / "cgroup.procs").write_text(str(process.pid))
            for group in self.cpu_groups:
                control_groups.limit_cpu(group, cores)
            yield
        finally:
            for group in self.cpu_groups:
                control_groups.limit_cpu(group, None)

    def starve(self, cores: float) -> None:
        """All figures but the first include the recovery, during which the writes continue."""
        members, title = self.members, f"with {cores:g} cores"
        leader, term, sent = members.leader(), self.ask("status")["term"], members.peer_bytes()
        old = members.peer_connections()
        seen = set(old)
        with self.limited(cores):
            started = time.monotonic()
            self.ask("begin", member=leader, list=self.options.starve_with_list)
            while time.monotonic() - started < (self.options.starve_seconds or self.options.seconds):
                time.sleep(0.5)
                seen |= members.peer_connections()
            rate = self.ask("count")["acknowledged"] / (time.monotonic() - started)
        self.record(title, {f"useful writes a second (of {self.nodes / 8:g})": rate})
        recovery = self.ask("recover")["seconds"]
        writes = self.ask("end")
        figures = {
            "p50 ms": writes["p50"],
            "p99 ms": writes["p99"],
            FAILED_WRITES: writes["failed"],
            **({"failed lists": writes["failed_lists"]} if self.options.starve_with_list else {}),
            "elections": self.ask("status")["term"] - term,
            "new connections between members": len((seen | members.peer_connections()) - old),
            "kB between members for each write": (members.peer_bytes() - sent) / max(1, writes["acknowledged"]) / 1000,
            "s to recover": recovery,
        }
        self.record(title, figures)
