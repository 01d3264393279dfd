"""One run of the figure "kubeshape" of compare-etcd: the members, their client, and the phases of the load.

Each phase reports the p99 and the longest wait of the small writes. A failed write is repeated for up to 30 seconds.
A list, a snapshot and a restart are repeated until 500 small writes have run beside them, and their time is the mean.

  filling   64 writers create all pods, and then update the share that --rewrite names, beside only the small writes
  steady    the traffic alone, for --seconds, after a warm-up
  list      a client lists all pods at the leader; before that, once without the traffic, to measure its CPU time
  compact   the leader compacts the history up to the end of "steady"
  snapshot  a client saves a snapshot of the leader
  restore   that snapshot is restored on the same disk as another cluster of one member, until this serves a read
  --starve  each member is limited to so many cores. Then the cluster must recover: all earlier writes have ended,
            and nine later ones in a row have taken less than 250 ms
  restart   a follower is killed and started again, until it serves a linearizable read
  rolling   each member is stopped with SIGTERM and started again, the leader last
  replace   a follower is removed. A learner with an empty disk takes its place, and becomes a voter

With --members 1, there is no rolling restart, "restart" kills the only member, and "replace" adds a second one.
The disk needs room for three copies of the store.

Each watcher must get each write once and in order, and no event after a progress notification that covers it.
A read must not be older than the last acknowledged write, and a list must have the number of objects of its revision.
A condition may fail only after a write whose outcome is unknown.

To see where a write spends its time, run `perf record -g` on native members for the shares of CPU, and start them with
-XX:+PrintGC for the pauses. To follow single writes, set uprobes on KvService.txn, Replica.write,
OpenRequests.addWrite, Replicator.propose, Learner.deliver, ResultReporter.finished and Call.send, which a write passes
in this order. A typical write waits for the processing of messages, and not for the disk. Most of the slowest ones meet
a pause of the garbage collector.
"""

import argparse
import contextlib
import json
import os
import select
import shutil
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator

import control_groups
from kubeshape_members import Members, System
from pairs import Sample

PHASES = ("steady", "list", "compact", "snapshot", "restore", "restart", "rolling", "replace")
FAILED_WRITES = "failed writes"
FAILED_READS = "failed reads"
# What must be 0, by its name in the answer of the client.
CHECKS = {
    "conflicts": "wrongly failed conditions",
    "missing": "missing events",
    "wrong": "wrong or repeated events",
    "wrong_reads": "stale reads or wrong lists",
}
PODS_PER_NODE = 30
FEWEST_WRITES = 500  # for a p99
WARM_UP_SPEED = 3  # times the usual rate
RECONNECT_SECONDS = 2  # for the clients of a member that has started
HEALTHY_SECONDS = 6  # etcd refuses changes of members until all have been connected for five seconds


class Run:
    """Keeps the figures of each finished phase, also if a later one fails."""

    def __init__(self, system: System, nodes: int, members: Members, options: argparse.Namespace) -> None:
        self.system, self.nodes, self.members, self.options = system, nodes, members, options
        self.figures: Sample = {}
        self.failure = ""
        self.phase = "start"
        self.deadline = time.monotonic() + options.run_limit
        self.revision = 0.0  # up to which the history is compacted
        self.snapshot_file = members.directory / "data/snapshot"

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
                members.require_alive()
            except (RuntimeError, OSError, ValueError, subprocess.TimeoutExpired) as failure:
                self.failure = f'in the phase "{self.phase}": {failure}; see {members.directory}'

    @contextlib.contextmanager
    def connected(self) -> Iterator[None]:
        size = ("--nodes", self.nodes, "--pods", self.options.pods or PODS_PER_NODE * self.nodes)
        command = [self.options.work.resolve() / "kubeshape/client", *size, *self.members.connection()]
        pipe = subprocess.PIPE
        self.client = subprocess.Popen([str(word) for word in command], stdin=pipe, stdout=pipe, text=True)
        with self.client:
            try:
                self.rate = self.ask("connect")["rate"]  # of the writes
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
    def writing(self, kills: bool = False, **traffic: object) -> Iterator[Sample]:
        """The traffic runs beside the block. The result has its figures after it.

        Each error counts as a failed write, even if a retry succeeds, unless the block kills a member.
        """
        writes: Sample = {}
        self.ask("begin", **traffic)
        yield writes
        writes |= self.ask("end")
        self.figures[FAILED_WRITES] += writes["failed" if kills else "errors"]
        self.figures[FAILED_READS] += writes["failed_reads"]

    @contextlib.contextmanager
    def step(self, title: str, kills: bool = False, **traffic: object) -> Iterator[Sample]:
        """Records the waits of the small writes beside the block, and the figures that it adds."""
        figures: Sample = {}
        with self.writing(kills, **traffic) as writes:
            yield figures
        self.record(title, {"p99 ms": writes["p99"], "longest wait ms": writes["longest"], **figures})

    def repeated(self, action: Callable[[], float]) -> float:
        """Repeats a short action beside the traffic, and returns the mean of its seconds."""
        seconds = [action()]
        while not self.options.quick and self.ask("count")["small_writes"] < FEWEST_WRITES:
            seconds.append(action())
        return statistics.mean(seconds)

    def load(self) -> None:
        self.phase = "fill"
        self.fill()
        self.phase = "warm-up"
        self.warm_up()
        steps = {
            "steady": self.steady,
            "list": self.list_pods,
            "compact": self.compact,
            "snapshot": self.snapshot,
            "restore": self.restore,
            "starved": self.starve_each,
            "restart": self.restart,
            "rolling": self.roll,
            "replace": self.replace,
        }
        for phase, step in steps.items():
            if phase in (*self.options.phases, "starved"):
                self.phase = phase
                step()
        self.phase = "verify"
        counts = self.ask("verify")
        self.figures |= {title: counts[name] for name, title in CHECKS.items()}

    def fill(self) -> None:
        members = self.members
        self.figures |= {FAILED_WRITES: self.ask("register")["errors"], FAILED_READS: 0}
        for title, share in (("filling", 1), ("rewriting", self.options.rewrite / 100)):
            if share:
                with self.step(title, onlyLeases=True) as figures:
                    cpu = members.cpu_seconds()
                    figures["s"] = self.ask("fill", share=share)["seconds"]
                    figures["CPU s"] = members.cpu_seconds() - cpu
        memory = max(members.statistic("status", "RssAnon")) / 1024
        self.record("a filled member", {"anonymous memory MiB": memory, "disk GB": members.disk_gb(0)})

    def warm_up(self) -> None:
        self.revision = self.ask("watch")["revision"]
        if self.system.warm_up_writes:
            with self.writing(speed=WARM_UP_SPEED):
                time.sleep(self.system.warm_up_writes / self.rate / WARM_UP_SPEED)
            self.revision = self.ask("status")["revision"]
            self.ask("compact", revision=int(self.revision))  # the other systems do not have this history
        with self.writing():
            time.sleep(max(self.options.settle, self.system.warm_up))

    def steady(self) -> None:
        members = self.members
        sent = members.peer_bytes()
        cpu, disk = members.cpu_seconds(), sum(members.statistic("io", "write_bytes"))
        with self.writing() as writes:
            time.sleep(self.options.seconds)
        count = max(1, writes["acknowledged"])
        figures = {
            "p50 ms": writes["p50"],
            "p99 ms": writes["p99"],
            "longest wait ms": writes["longest"],
            "CPU ms for each write": 1000 * (members.cpu_seconds() - cpu) / count,
            "kB to the disks for each write": (sum(members.statistic("io", "write_bytes")) - disk) / count / 1000,
            "kB between members for each write": (members.peer_bytes() - sent) / count / 1000,
        }
        self.record("steady load", figures)
        self.record("reads", {"p50 ms": writes["read_p50"], "p99 ms": writes["read_p99"]})
        self.record("from a write to its event", {"p50 ms": writes["event_p50"], "p99 ms": writes["event_p99"]})
        self.revision = self.ask("status")["revision"]

    def list_pods(self) -> None:
        """The list runs twice: first alone, for its CPU time, and then beside the traffic."""
        members = self.members
        leader, cpu = members.leader(), members.cpu_seconds()
        seconds = self.ask("list", member=leader)["seconds"]
        self.record("a list alone", {"s": seconds, "CPU s": members.cpu_seconds() - cpu})
        with self.step("a list") as figures:
            figures["s"] = self.repeated(lambda: self.ask("list", member=leader)["seconds"])
        self.record("peak memory, with the list", {"MiB": max(members.statistic("status", "VmHWM")) / 1024})

    def compact(self) -> None:
        leader = self.members.leader()
        with self.step("a compaction"):
            self.ask("compact", member=leader, revision=int(self.revision))
            time.sleep(self.options.compact_seconds or self.options.seconds)

    def snapshot(self) -> None:
        """The time includes a sync of the file, as in etcdctl. The writes end before it, as they share the disk."""
        leader, file = self.members.leader(), self.snapshot_file
        with self.step("a snapshot"):
            seconds = self.repeated(lambda: self.ask("snapshot", member=leader, file=str(file))["seconds"])
        started = time.monotonic()
        with file.open("rb") as saved:
            os.fsync(saved)
        self.record("a snapshot", {"s": seconds + time.monotonic() - started, "GB": file.stat().st_size / 1e9})

    def restore(self) -> None:
        """Another cluster of one member, up to its first read. The traffic stays at the first one, on the same disk."""
        restored = Members(self.system, self.members.directory / "restored", self.members.files, 1)
        with contextlib.ExitStack() as stack:
            stack.callback(shutil.rmtree, restored.directory / "data", ignore_errors=True)
            with self.step("a restore") as figures:
                started = time.monotonic()
                restored.restore(self.snapshot_file)
                stack.enter_context(restored)
                figures["s"] = restored.ready_at - started
            if restored.revision(0) < self.revision:
                raise RuntimeError("the restored cluster is older than the snapshot")
        self.snapshot_file.unlink()

    def restart(self) -> None:
        """Kills a follower, or the only member."""
        node = (self.members.leader() + 1) % self.options.members

        def once() -> float:
            seconds = self.members.kill_and_restart(node)
            time.sleep(RECONNECT_SECONDS)
            return seconds

        with self.step("a restart after a kill", kills=True) as figures:
            figures["s"] = self.repeated(once)

    def roll(self) -> None:
        """Restarts the followers, and then the leader."""
        leader, count = self.members.leader(), self.options.members
        with self.step("a rolling restart"):
            for offset in range(1, count + 1):
                self.members.restart((leader + offset) % count)
                time.sleep(RECONNECT_SECONDS)

    def replace(self) -> None:
        """Replaces a follower. A single member gets a second one instead.

        Like a kill, the removal ends the writes that are open at that member. They fail only if their retries do.
        """
        members, is_single = self.members, self.options.members == 1
        time.sleep(HEALTHY_SECONDS)
        leader = members.leader()
        node = 1 if is_single else (leader + 1) % self.options.members
        with self.step("a new member" if is_single else "the replacement of a member") as figures:
            started = time.monotonic()
            if not is_single:
                members.remove(leader, node)
                figures["errors during the removal"] = self.ask("count")["errors"]
                self.figures[FAILED_WRITES] -= figures["errors during the removal"]
            members.add(leader, node)
            figures["s"] = time.monotonic() - started

    def starve_each(self) -> None:
        for cores in self.options.starve:
            self.starve(cores)

    @contextlib.contextmanager
    def limited(self, cores: float) -> Iterator[None]:
        """The members join their groups only here, because groups change how Linux shares the processors."""
        try:
            for group, process in zip(self.cpu_groups, self.members.processes, strict=False):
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
        self.record(title, {f"useful writes a second (of {self.rate:.0f})": rate})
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
