"""The cluster of the figure "kubeshape" of compare-etcd, which is the same for etcd and for `paxoskv etcd`."""

import pathlib
import re
import shutil
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

import control_groups
from certificates import Certificates
from etcd_and_paxoskv import STOP_LIMIT, Etcd, free_ports, wait_until

STEP_LIMIT = 3600.0
PROGRESS_SECONDS = 15
PROMOTION_PAUSE = 0.2  # seconds between two questions about a learner


class System(NamedTuple):
    """A program that takes etcd's flags."""

    name: str
    command: Sequence[object]
    warm_up: int = 0  # seconds
    warm_up_writes: int = 0  # at a higher rate, before those seconds


class Members(Etcd):
    """Members with the same flags for each system, and mutual TLS on all ports."""

    poll_seconds = 0.025  # each attempt costs a starting member a handshake

    def __init__(self, system: System, work: pathlib.Path, files: Certificates, count: int) -> None:
        self.name = pathlib.Path(system.name).name
        super().__init__(work, count, files, users=False)
        self.system, self.files = system, files
        self.memory_groups: list[pathlib.Path] = []
        self.joined: set[int] = set()  # the members that are no founders
        self.removed: set[int] = set()

    def data(self, node: int) -> pathlib.Path:
        return self.directory / f"data/n{node}"

    def peer_url(self, node: int) -> str:
        return f"https://127.0.0.1:{self.peer_ports[node]}"

    def membership(self, node: int) -> list[object]:
        """The flags that a start and etcd's restore share."""
        cluster = ",".join(f"n{each}={self.peer_url(each)}" for each in range(len(self.peer_ports)))
        return [
            *("--name", f"n{node}", "--data-dir", self.data(node)),
            *("--initial-cluster", cluster, "--initial-advertise-peer-urls", self.peer_url(node)),
        ]

    def command(self, node: int) -> list[object]:
        client = f"https://127.0.0.1:{self.grpc_ports[node]}"
        tls = [f"cert-file={self.files.node}", f"key-file={self.files.node_key}"]
        tls += [f"trusted-ca-file={self.files.authority}", "client-cert-auth"]
        return [
            *(control_groups.wrapper(self.memory_groups[node]) if self.memory_groups else ()),
            *(*self.system.command, *self.membership(node)),
            *("--initial-cluster-state", "existing" if node in self.joined else "new"),
            *("--listen-peer-urls", self.peer_listener(node)),
            *("--listen-client-urls", client, "--advertise-client-urls", client, "--quota-backend-bytes", 64 << 30),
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
            found.extend(node for node in range(len(self.processes)) if (self.state(node) or {}).get("leader"))
            return found

        wait_until(f"a leader of {self.name}", find, pause=self.poll_seconds)
        return found[0]

    def wait_for(self, what: str, condition: Callable[[], object], node: int) -> None:
        """Waits for a long step of a member, and shows the size of its data meanwhile."""
        started = shown = time.monotonic()

        def is_done() -> object:
            nonlocal shown
            self.require_alive()
            if time.monotonic() - shown > PROGRESS_SECONDS:
                shown = time.monotonic()
                print(f"  {what}: {self.disk_gb(node):.1f} GB after {shown - started:.0f} s", file=sys.stderr)
            return condition()

        wait_until(what, is_done, STEP_LIMIT, self.poll_seconds)

    def restart(self, node: int) -> None:
        """Stops a member in order, and starts it again, until it serves a linearizable read."""
        self.stop(node)
        self.processes[node] = self.launch(node)
        self.wait_until_ready(node)

    def stop(self, node: int) -> None:
        self.processes[node].terminate()
        self.processes[node].wait(STOP_LIMIT)

    def change(self, via: int, action: str, body: dict[str, object]) -> dict[str, Any]:
        """Changes or lists the members."""
        answer = self.request(self.grpc_ports[via], f"/v3/cluster/member/{action}", body, limit=30)
        if answer is None:
            raise RuntimeError(f"the cluster refused member/{action}")
        return answer

    def remove(self, via: int, node: int) -> None:
        """Removes a member, and deletes its data."""
        members = self.change(via, "list", {})["members"]
        (member,) = (each["ID"] for each in members if each["peerURLs"] == [self.peer_url(node)])
        self.change(via, "remove", {"ID": member})
        self.removed.add(node)
        self.stop(node)
        shutil.rmtree(self.data(node))

    def add(self, via: int, node: int) -> None:
        """Adds a learner with an empty disk, in the place of a removed member or after all. Ends when it is a voter."""
        if node == len(self.processes):
            for ports, port in zip((self.peer_ports, self.grpc_ports), free_ports(2), strict=False):
                ports.append(port)
        member = self.change(via, "add", {"peerURLs": [self.peer_url(node)], "isLearner": True})["member"]["ID"]
        self.joined.add(node)
        self.removed.discard(node)
        self.processes[node : node + 1] = [self.launch(node)]

        def is_promoted() -> bool:
            time.sleep(PROMOTION_PAUSE)
            return self.request(self.grpc_ports[via], "/v3/cluster/member/promote", {"ID": member}) is not None

        self.wait_for("the new member", lambda: self.has_applied(node, self.revision(via)), node)
        self.wait_for("its promotion", is_promoted, node)
        self.wait_until_ready(node)

    def has_applied(self, node: int, revision: int) -> bool:
        time.sleep(PROMOTION_PAUSE)
        answer = self.request(self.grpc_ports[node], "/v3/kv/range", {"key": "AA==", "serializable": True}, limit=1)
        return answer is not None and int(answer["header"].get("revision", 0)) >= revision

    def restore(self, snapshot: pathlib.Path) -> None:
        """Creates the data of the only member, before its start."""
        if self.system.name == "etcd":
            program: list[object] = [pathlib.Path(shutil.which(self.binary) or "").with_name("etcdutl")]
            options = self.membership(0)
        else:
            program, options = [*self.system.command[:-1]], ["--name", "n0", "--data-dir", self.data(0)]
            for option, ports in (("peer", self.peer_ports), ("http", self.http_ports), ("grpc", self.grpc_ports)):
                options += [f"--{option}", f"127.0.0.1:{ports[0]}"]
        command = [str(word) for word in (*program, "snapshot", "restore", snapshot, *options)]
        with (self.directory / "restore.log").open("w") as log:
            process = subprocess.Popen(command, stdout=log, stderr=log)
        try:
            self.wait_for("the restore", lambda: process.poll() is not None, 0)
        finally:
            process.kill()
        if process.wait():
            raise RuntimeError(f"the restore failed; see {log.name}")

    def disk_gb(self, node: int) -> float:
        """du can miss files that vanish meanwhile, and then still prints a sum."""
        words = subprocess.run(["du", "-sk", self.data(node)], capture_output=True, check=False).stdout.split()
        return int(words[0]) * 1024 / 1e9 if words else 0.0

    def require_alive(self) -> None:
        for node, group in enumerate(self.memory_groups):
            if control_groups.ran_out_of_memory(group):
                raise RuntimeError(f"member {node} was killed at its memory limit")
        for node, process in enumerate(self.processes):
            if process.poll() is not None and node not in self.removed:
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
            if not values and len(self.grpc_ports) > 1:
                raise RuntimeError("the metrics lack the bytes between members")
            total += sum(map(float, values))
        return total

    def peer_connections(self) -> set[frozenset[int]]:
        """The ports of the connections between members. Linux lists most closed ones for another minute."""
        tables = [pathlib.Path("/proc/net", name) for name in ("tcp", "tcp6")]
        lines = [line for table in tables if table.exists() for line in table.read_text().splitlines()[1:]]
        ends = {frozenset(int(address[-4:], 16) for address in line.split()[1:3]) for line in lines}
        return {ports for ports in ends if ports.intersection(self.peer_ports)}
