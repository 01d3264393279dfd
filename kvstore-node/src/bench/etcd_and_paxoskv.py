"""Clusters of etcd and of PaxosKV with the same interface, for compare-etcd: processes on free loopback ports."""

import base64
import json
import os
import pathlib
import random
import shutil
import signal
import socket
import subprocess
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Iterable

from certificates import Certificates
from delayed_links import DelayedPort

ROOT = pathlib.Path(__file__).resolve().parents[3]
PAXOSKV = ROOT / "deploy/local/paxoskv"
PORTS = range(20_000, 32_000)  # below the ports that systems use for outgoing connections
START_LIMIT = 180.0
STOP_LIMIT = 60.0
PASSWORD = "benchmark"  # of the user root, on loopback


def free_ports(count: int) -> list[int]:
    found: list[int] = []
    while len(found) < count:
        port = random.choice(PORTS)
        with socket.socket() as probe:
            if port not in found and probe.connect_ex(("127.0.0.1", port)) != 0:
                found.append(port)
    return found


def wait_until(what: str, condition, seconds: float = START_LIMIT, pause: float = 0.005) -> None:
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            raise RuntimeError(f"timed out after {seconds:.0f} s: {what}")
        time.sleep(pause)


class Cluster:
    """The nodes of one system, with TLS and by default with users if there are certificates. Stops only its own processes."""

    name = ""
    client = PAXOSKV  # the program whose command `bench` generates the load
    round_trip_ms = 0.0  # added between the members
    poll_seconds = 0.005  # between the reads that wait for a start

    def __init__(self, work: pathlib.Path, nodes: int, certificates: Certificates | None = None, users: bool = True) -> None:
        self.users = users
        self.directory = work / self.name
        shutil.rmtree(self.directory, ignore_errors=True)
        self.directory.mkdir(parents=True)
        ports = free_ports(4 * nodes)
        self.peer_ports, self.http_ports, self.grpc_ports = ports[:nodes], ports[nodes : 2 * nodes], ports[2 * nodes : 3 * nodes]
        self.listening_ports = ports[3 * nodes :] if self.round_trip_ms else self.peer_ports  # for members
        self.delays: list[DelayedPort] = []
        self.processes: list[subprocess.Popen] = []
        self.certificates = certificates
        self.scheme = "https" if certificates else "http"
        self.tls = certificates.context(certificates.root, certificates.root_key) if certificates else None
        self.headers: dict[str, str] = {}
        self.wrapper: list[object] = []  # a command that replaces itself with that of a node
        self.ready_at = 0.0  # when the last node served its first read

    def __enter__(self) -> Cluster:
        signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the nodes are stopped then, too
        try:
            for port, target in zip(self.peer_ports, self.listening_ports) if self.round_trip_ms else ():
                self.delays.append(DelayedPort(port, target, self.round_trip_ms))
            for node in range(len(self.grpc_ports)):
                self.processes.append(self.launch(node))
            for node in range(len(self.grpc_ports)):
                self.wait_until_ready(node)
                self.ready_at = time.monotonic()
                self.wait_for_state(node)
            if self.certificates and self.users:
                self.enable_authentication()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        for process in self.processes:
            process.terminate()
        for process in self.processes:
            try:
                process.wait(STOP_LIMIT)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()
        while self.delays:
            self.delays.pop().close()
        shutil.rmtree(self.directory / "data", ignore_errors=True)

    def command(self, node: int) -> list[object]:
        """The command that runs a node."""
        raise NotImplementedError

    def state(self, node: int) -> dict | None:
        """`revision` and `leader` (whether it leads) of a node, from its own state; None if it does not answer."""
        raise NotImplementedError

    def enable_authentication(self) -> None:
        """Creates the user root, who logs in with a certificate."""
        self.administer("user/add", {"name": "root", "password": PASSWORD})
        self.administer("user/grant", {"user": "root", "role": "root"})
        self.administer("enable", {})

    def administer(self, path: str, body: dict) -> dict:
        """Sends a request about users. Both systems have etcd's JSON gateway."""
        response = self.request(self.grpc_ports[0], f"/v3/auth/{path}", body, START_LIMIT)
        if response is None:
            raise RuntimeError(f"{self.name} rejected /v3/auth/{path}")
        return response

    def request(self, port: int, path: str, body: dict | None = None, limit: float = 5) -> dict | None:
        """The JSON of a response; an empty object if the key does not exist; None after any other failure."""
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{self.scheme}://127.0.0.1:{port}{path}", data, self.headers)
        try:
            with urllib.request.urlopen(request, timeout=limit, context=self.tls) as response:
                content = response.read()
                return json.loads(content) if response.headers.get_content_type() == "application/json" else {}
        except urllib.error.HTTPError as error:
            return {} if error.code == 404 else None
        except (OSError, ValueError):
            return None

    def launch(self, node: int) -> subprocess.Popen:
        with (self.directory / f"node{node}.log").open("a") as log:
            return subprocess.Popen([str(word) for word in (*self.wrapper, *self.command(node))], stdout=log, stderr=log)

    def wait_until_ready(self, node: int) -> None:
        def ready() -> bool:
            if self.processes[node].poll() is not None:
                raise RuntimeError(f"a node of {self.name} exited; see {self.directory}/node{node}.log")
            return self.get(node, "ready")

        wait_until(f"start of {self.name} node {node}", ready, pause=self.poll_seconds)

    def wait_for_state(self, node: int) -> None:
        """PaxosKV serves REST, which has the state, later than reads and writes over etcd's API."""
        wait_until(f"state of {self.name} node {node}", lambda: self.state(node) is not None)

    def kill_and_restart(self, node: int) -> float:
        """Seconds from the start of the new process to its first linearizable read."""
        self.processes[node].kill()
        self.processes[node].wait()
        started = time.monotonic()
        self.processes[node] = self.launch(node)
        self.wait_until_ready(node)
        seconds = time.monotonic() - started
        self.wait_for_state(node)
        return seconds

    def kill_and_restart_all(self) -> float:
        """Seconds from the start of the new processes until a write succeeds."""
        for process in self.processes:
            process.kill()
        for process in self.processes:
            process.wait()
        started = time.monotonic()
        self.processes = [self.launch(node) for node in range(len(self.processes))]
        wait_until(f"restart of {self.name}", lambda: self.put(0, "restarted"))
        return time.monotonic() - started

    def get(self, node: int, key: str) -> bool:
        """Whether a linearizable read of a key succeeds. The key need not exist."""
        body = {"key": base64.b64encode(key.encode()).decode()}
        return self.request(self.grpc_ports[node], "/v3/kv/range", body) is not None

    def put(self, node: int, key: str) -> bool:
        """Whether a write of a key succeeds."""
        name = base64.b64encode(key.encode()).decode()
        return self.request(self.grpc_ports[node], "/v3/kv/put", {"key": name, "value": name}) is not None

    def peer_listener(self, node: int) -> str:
        return f"{self.scheme}://127.0.0.1:{self.listening_ports[node]}"

    def leader(self) -> int:
        return next(node for node in range(len(self.processes)) if (self.state(node) or {}).get("leader"))

    def follower(self) -> int:
        return next(node for node in range(len(self.processes)) if not (self.state(node) or {"leader": True})["leader"])

    def revision(self, node: int) -> int:
        return (self.state(node) or {"revision": 0})["revision"]

    def endpoints(self) -> str:
        return ",".join(f"127.0.0.1:{port}" for port in self.grpc_ports)

    def connection(self, nodes: Iterable[int] | None = None) -> list[object]:
        """The options with which `paxoskv bench` connects to some nodes, or to all."""
        ports = self.grpc_ports if nodes is None else [self.grpc_ports[node] for node in nodes]
        options: list[object] = ["--endpoints", ",".join(f"{self.scheme}://127.0.0.1:{port}" for port in ports)]
        if files := self.certificates:
            options += ["--cacert", files.authority, "--cert", files.root, "--key", files.root_key]
        return options

    def pids(self) -> str:
        return ",".join(str(process.pid) for process in self.processes)

    def cpu_seconds(self) -> float:
        """CPU time of all nodes. The numbers of Linux for the CPU clocks of processes are those of clock_getcpuclockid."""
        return sum(time.clock_gettime(~process.pid << 3 | 2) for process in self.processes)

    def resident_mib(self) -> float:
        """Resident memory of a node, the mean of all."""
        sizes = []
        for process in self.processes:
            status = pathlib.Path(f"/proc/{process.pid}/status").read_text()
            sizes.append(next(int(line.split()[1]) for line in status.splitlines() if line.startswith("VmRSS:")))
        return sum(sizes) / len(sizes) / 1024


class Etcd(Cluster):
    name = "etcd"
    binary = os.environ.get("ETCD", "etcd")

    def command(self, node: int) -> list[object]:
        peers = [f"{self.scheme}://127.0.0.1:{port}" for port in self.peer_ports]
        client = f"{self.scheme}://127.0.0.1:{self.grpc_ports[node]}"
        return [
            *(self.binary, "--name", f"e{node}", "--data-dir", self.directory / f"data/e{node}"),
            *("--initial-cluster", ",".join(f"e{index}={url}" for index, url in enumerate(peers))),
            *("--listen-peer-urls", self.peer_listener(node), "--initial-advertise-peer-urls", peers[node]),
            *("--listen-client-urls", client, "--advertise-client-urls", client),
            *("--quota-backend-bytes", 8 << 30, "--log-level", "error"),
            # PaxosKV keeps old revisions for five minutes, too.
            *("--auto-compaction-mode", "periodic", "--auto-compaction-retention", "5m"),
            *self.security(),
        ]

    def security(self) -> list[object]:
        """The options for TLS, client certificates, and tokens that stay valid when nodes restart."""
        if not (files := self.certificates):
            return []
        return [
            *("--cert-file", files.node, "--key-file", files.node_key),
            *("--trusted-ca-file", files.authority, "--client-cert-auth"),
            *("--peer-cert-file", files.node, "--peer-key-file", files.node_key),
            *("--peer-trusted-ca-file", files.authority, "--peer-client-cert-auth"),
            *("--auth-token", f"jwt,sign-method=HS256,priv-key={files.node_key},ttl=24h"),
        ]

    def enable_authentication(self) -> None:
        """Also gets a token, because etcd's JSON gateway does not accept the certificates of users."""
        super().enable_authentication()
        self.tls = self.certificates.context(self.certificates.node, self.certificates.node_key)
        token = self.administer("authenticate", {"name": "root", "password": PASSWORD})["token"]
        self.headers = {"Authorization": token}

    def state(self, node: int) -> dict | None:
        status = self.request(self.grpc_ports[node], "/v3/maintenance/status", {})
        if not status:
            return None
        header = status["header"]
        return {"revision": int(header.get("revision", 0)), "leader": status.get("leader") == header["member_id"]}


class PaxosKv(Cluster):
    name = "PaxosKV"
    executable = ""  # the native executable, if only the nodes use it

    def command(self, node: int) -> list[object]:
        file = self.directory / "cluster.json"
        if not file.exists():
            file.write_text(json.dumps([
                {
                    "data": str(self.directory / f"data/n{index}"),
                    "rpc": f"127.0.0.1:{self.peer_ports[index]}",
                    "store": f"127.0.0.1:{self.http_ports[index]}",
                    "grpc": f"127.0.0.1:{self.grpc_ports[index]}",
                }
                for index in range(len(self.peer_ports))
            ]))
        security = []
        if files := self.certificates:
            security = ["--tls-cert", files.node, "--tls-key", files.node_key, "--tls-ca", files.authority]
        listener = ["env", f"PAXOSKV_LISTEN_PEER_URLS={self.peer_listener(node)}"] if self.round_trip_ms else []
        return [*listener, self.executable or PAXOSKV, "node", "--cluster", file, "--index", node, *security]

    def state(self, node: int) -> dict | None:
        cluster = self.request(self.http_ports[node], "/api/v1/cluster")
        return cluster and {"revision": int(cluster.get("revision", 0)), "leader": cluster.get("role") == "leader"}


SYSTEMS: tuple[type[Cluster], ...] = (Etcd, PaxosKv)
