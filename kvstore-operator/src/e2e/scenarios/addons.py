"""Runs the programs that addons/install provides, in the network of namespaces/cluster."""

import os
import socket
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from .kube import ROOT, Json, Kube, expect
from .site import Site, Skipped, custom
from .store import condition_of

ADDONS = ROOT / "target/addons"
HOST = "10.77.0.1"  # the address at which nodes and pods reach these programs
# Ends a program with its input, so also on a node, and if the scenarios are killed.
UNTIL_END_OF_INPUT = ("sh", "-c", '"$@" & read -r _; kill $!; wait', "sh")


def program(name: str) -> Path:
    path = ADDONS / "bin" / name
    if not path.exists():
        raise Skipped(f"needs {name} of addons/install")
    return path


def state_directory() -> Path:
    """The servers have known passwords, so they run only in the cluster's own network."""
    network = Path(os.environ.get("KUBE_RUN", "/"), "network")
    if not network.is_file() or network.read_text().strip() != os.readlink("/proc/self/ns/net"):
        raise Skipped("runs only below 'namespaces/cluster run'")
    return network.parent


@contextmanager
def running(site: Site, name: str, *arguments: str | Path, node: str = "", **variables: str) -> Iterator[None]:
    place = (str(site.driver), "exec", node, "nsenter", "--target=1", "--cgroup") if node else ()
    command = (*place, *UNTIL_END_OF_INPUT, program(name), *arguments)
    environment = {**site.kube.environment(), **variables}
    with (state_directory() / "log" / node / f"{name}.log").open("w") as log:
        process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=log, stderr=log, env=environment)
    try:
        yield
    finally:
        process.communicate(timeout=site.kube.timeout)


def listens(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((HOST, port)) == 0


def curl(kube: Kube, *arguments: str, check: bool = True) -> str:
    return kube.run("curl", "--silent", "--show-error", "--fail-with-body", "--noproxy", "*", *arguments, check=check)


def back_up(kube: Kube, bucket: Json) -> str:
    """Returns the file of the backup `saved`."""
    kube.create(custom("PaxosKVBackup", "saved", {"clusterName": "demo", "destination": {"s3": bucket}}))

    def is_complete() -> bool:
        backup = kube.get("pkvb/saved")
        expect(condition_of(backup, "Failed").get("status") != "True", f"the backup succeeds: {backup['status']}")
        return condition_of(backup, "Complete").get("status") == "True"

    kube.until("the backup is saved", is_complete)
    return str(kube.get("pkvb/saved")["status"]["file"])
