"""The clusters of etcd_and_paxoskv, with the operations of an operator."""

import json
import os
import pathlib
import shutil
import subprocess
import time
import urllib.request
from collections.abc import Callable

from etcd_and_paxoskv import Cluster, Etcd, PaxosKv

from scale.events import EventLogs, Events
from scale.gateway import TIMEOUT, CheckFailed, Endpoints

POLL = 0.05  # seconds

INDEX_BYTES = "paxoskv_memory_index_bytes"


class System(Cluster):
    """A cluster whose members can be taken out of service. It waits without a limit, because each step has one."""

    installed_snapshots = ""  # the name of the metric

    def __init__(self, work: pathlib.Path, nodes: int) -> None:
        super().__init__(work, nodes)
        self.nodes = range(nodes)
        self.clients = Endpoints(self.grpc_ports)
        self.tool: subprocess.Popen[str] | None = None  # the command that runs now

    def save(self, node: int, file: pathlib.Path) -> None:
        """Saves a backup."""
        raise NotImplementedError

    def describe(self, file: pathlib.Path) -> tuple[int, int]:
        """Verifies the checksums of a backup, and returns its revision and its number of keys."""
        raise NotImplementedError

    def take_events(self) -> Events | None:
        """The events since the last call; None if the nodes do not log them."""
        return None

    def run(self, *command: object) -> str:
        """Runs a command, and returns its output."""
        words = [str(word) for word in command]
        with subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as tool:
            self.tool = tool
            try:
                output, errors = tool.communicate()
            finally:
                self.tool = None
                tool.kill()
        if tool.returncode != 0:
            raise CheckFailed(f"{' '.join(words)} exited with {tool.returncode}: {errors.strip()[-1000:]}")
        return output

    def require_running(self, node: int) -> None:
        if (code := self.processes[node].poll()) is not None:
            raise CheckFailed(f"node {node} exited with {code}; see {self.directory}/node{node}.log")

    def wait_for(self, condition: Callable[[], object], interval: float = POLL) -> None:
        """Waits for a condition, unless a member in service exits."""
        while not condition():
            for node in self.nodes:
                if self.clients.in_service[node]:
                    self.require_running(node)
            time.sleep(interval)

    def wait_until_ready(self, node: int) -> None:
        """Waits until a member serves a linearizable read, so it has caught up. Then clients may use it."""
        while not self.get(node, "ready"):
            self.require_running(node)
            time.sleep(POLL)
        self.clients.in_service[node] = 1

    def stop(self, node: int, kill: bool = False) -> None:
        self.clients.in_service[node] = 0
        process = self.processes[node]
        if kill:
            process.kill()
        else:
            process.terminate()
        process.wait()

    def start(self, node: int) -> None:
        self.processes[node] = self.launch(node)

    def metrics(self, node: int) -> dict[str, float]:
        """The metrics of a member, each as the sum over its labels."""
        try:
            with urllib.request.urlopen(f"http://127.0.0.1:{self.grpc_ports[node]}/metrics", timeout=TIMEOUT) as reply:
                lines = reply.read().decode().splitlines()
        except OSError as failure:
            raise CheckFailed(f"cannot read the metrics of node {node}: {failure}") from None
        sums: dict[str, float] = {}
        for line in lines:
            if line.startswith(("paxoskv_", "etcd_")):
                series, _, value = line.rpartition(" ")
                name = series.partition("{")[0]
                sums[name] = sums.get(name, 0) + float(value)
        return sums

    def largest(self, *names: str) -> list[float | None]:
        """The largest value of each metric among the members; None if they do not have it."""
        members = [self.metrics(node) for node in self.nodes]
        return [max((metrics[name] for metrics in members if name in metrics), default=None) for name in names]


class EtcdSystem(System, Etcd):
    installed_snapshots = "etcd_network_snapshot_receive_success"

    @staticmethod
    def program(name: str) -> str | None:
        """Finds a program of etcd beside the server, or on the PATH."""
        server = shutil.which(Etcd.binary)
        return server and (shutil.which(name, path=os.path.dirname(server)) or shutil.which(name))

    def save(self, node: int, file: pathlib.Path) -> None:
        self.run(self.program("etcdctl"), "--endpoints", f"127.0.0.1:{self.grpc_ports[node]}", "snapshot", "save", file)

    def describe(self, file: pathlib.Path) -> tuple[int, int]:
        status = json.loads(self.run(self.program("etcdutl"), "snapshot", "status", file, "-w", "json"))
        return int(status["revision"]), int(status["totalKey"])


class PaxosKvSystem(System, PaxosKv):
    installed_snapshots = "paxoskv_snapshots_installed_total"

    def __init__(self, work: pathlib.Path, nodes: int, launcher: pathlib.Path, heap: str) -> None:
        super().__init__(work, nodes)
        self.launcher = launcher
        self.heap = heap
        self.logs = EventLogs(self.directory)

    def take_events(self) -> Events:
        return self.logs.take()

    def with_heap(self, more: str = "") -> list[object]:
        """The start of a command that needs the heap of a node."""
        options = f"{os.environ.get('PAXOSKV_JAVA_OPTS', '')} -Xmx{self.heap} {more}".strip()
        return ["env", f"PAXOSKV_JAVA_OPTS={options}", self.launcher]

    def command(self, node: int) -> list[object]:
        # A synchronous log would extend a pause while the disk is busy.
        log = "-XX:+PrintGC" if os.environ.get("NATIVE_PAXOSKV") else "-Xlog:async -Xlog:gc:stderr:time"
        return [*self.with_heap(log), *super().command(node)[1:]]

    def data(self, node: int) -> pathlib.Path:
        return self.directory / f"data/n{node}"

    def url(self, node: int) -> str:
        return f"http://127.0.0.1:{self.http_ports[node]}"

    def save(self, node: int, file: pathlib.Path) -> None:
        self.run(self.launcher, "snapshot", "save", file, "--endpoints", self.url(node))

    def describe(self, file: pathlib.Path) -> tuple[int, int]:
        status = json.loads(self.run(self.launcher, "snapshot", "status", file, "-o", "json"))
        return int(status["revision"]), int(status["keys"])

    def restore(self, file: pathlib.Path) -> None:
        """Creates the data directory of this cluster's only node, before it starts."""
        self.run(
            *(*self.with_heap(), "snapshot", "restore", file, "--data-dir", self.data(0), "--name", "n1"),
            *("--peer", f"127.0.0.1:{self.peer_ports[0]}", "--http", f"127.0.0.1:{self.http_ports[0]}"),
            *("--grpc", f"127.0.0.1:{self.grpc_ports[0]}"),
        )

    def member(self, *arguments: object) -> str:
        """Runs `paxoskv member` against the members in service."""
        endpoints = ",".join(self.url(node) for node in self.nodes if self.clients.in_service[node])
        return self.run(self.launcher, "member", *arguments, "--endpoints", endpoints)
