"""Nodes in a guest: their settings, and what must hold for each of them, whatever started it."""

import abc
import re
import time
from collections.abc import Iterator
from contextlib import closing, suppress
from dataclasses import dataclass
from pathlib import Path

from installations import Failure, require

from machines.client import Client
from machines.qemu import PATIENCE, Machine

MIB = 2**20
SETTINGS = {
    "PAXOSKV_LISTEN": "0.0.0.0",  # the host's connections do not arrive on the guest's loopback
    "PAXOSKV_TLS_CERT_FILE": "/etc/paxoskv/node.pem",
    "PAXOSKV_TLS_KEY_FILE": "/etc/paxoskv/node-key.pem",
    "PAXOSKV_TLS_CA_FILE": "/etc/paxoskv/ca.pem",
    # Emulation is slow.
    "PAXOSKV_PROTOCOL_TICK": "200ms",
    "PAXOSKV_REQUEST_TIMEOUT": "60s",
}


@dataclass(frozen=True)
class Place:
    """An entry of the cluster file."""

    data: str
    rpc: str
    store: str
    grpc: str

    @staticmethod
    def at(data: str, addresses: Iterator[str]) -> Place:
        return Place(data, next(addresses), next(addresses), next(addresses))

    def client_ports(self) -> list[int]:
        return [int(address.split(":")[1]) for address in (self.store, self.grpc)]


class Node(abc.ABC):
    memory_limit: int

    def __init__(self, machine: Machine, name: str, place: Place, certificates: Path) -> None:
        self.machine, self.name, self.place, self.certificates = machine, name, place, certificates

    @abc.abstractmethod
    def control_group(self) -> str: ...

    @abc.abstractmethod
    def require_running(self) -> None: ...

    def client(self) -> closing[Client]:
        return closing(Client(self.place.store, self.certificates))

    def await_ready(self) -> None:
        deadline = time.monotonic() + PATIENCE
        while time.monotonic() < deadline:
            self.require_running()
            with suppress(Failure), self.client() as client:
                client.call("GET", "/q/health/ready")
                return
            time.sleep(1)
        raise Failure(f"{self.name} is not ready after {PATIENCE} s")

    def require_confined_and_on_epoll(self) -> None:
        group = self.control_group()
        (pid,) = self.machine.run(f"cat {group}/cgroup.procs").split()
        state = self.machine.run(f"grep -E '^(Uid|CapEff)' /proc/{pid}/status; cat {group}/memory.max").split()
        user, capabilities, limit = int(state[2]), int(state[-2], 16), state[-1]
        require(user != 0 and capabilities == 0, f"{self.name} has privileges: {state}")
        require(limit == str(self.memory_limit), f"{self.name} has the memory limit {limit}")
        with self.client() as client:
            metrics = client.call("GET", "/q/metrics")
        planned = float(re.findall(r"(?m)^paxoskv_memory_limit_bytes\S* (\S+)", metrics)[0])
        # The heap gets half of the limit, and the index a part of the heap.
        require(planned < self.memory_limit / 2, f"{self.name} plans {planned:.0f} bytes for its index, with {limit}")
        mapped = self.machine.run(f"grep -c netty_transport_native_epoll /proc/{pid}/maps || true")
        require(mapped != "0", f"{self.name} runs without epoll")
