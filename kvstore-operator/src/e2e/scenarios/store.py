"""A PaxosKVCluster, as its user sees it."""

import base64
import json
import select
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager

from .kube import E2E, Json, Kube, expect, say

TOOLS = "paxoskv-e2e-tools"
MEMBERS = ("demo-0", "demo-1", "demo-2")


def condition_of(resource: Json, kind: str) -> Json:
    return next((one for one in resource.get("status", {}).get("conditions", []) if one["type"] == kind), {})


def is_ready(pod: Json) -> bool:
    return condition_of(pod, "Ready").get("status") == "True" and "deletionTimestamp" not in pod["metadata"]


@contextmanager
def client(kube: Kube, program: str) -> Iterator[subprocess.Popen[str]]:
    """Runs a Python program in the pod of the tools."""
    source, pipe = (E2E / program).read_text(), subprocess.PIPE
    command = ["kubectl", "-n", TOOLS, "exec", "-i", "tools", "-c", "client", "--", "python3", "-c", source]
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, text=True, env=kube.environment()) as process:
        try:
            yield process
        finally:
            process.kill()


def next_line(kube: Kube, process: subprocess.Popen[str]) -> str:
    assert process.stdout
    line: str = process.stdout.readline() if select.select([process.stdout], [], [], kube.timeout)[0] else ""
    expect(line, "the client answers")
    return line


class Store:
    """The cluster `demo` of a namespace."""

    def __init__(self, kube: Kube) -> None:
        self.kube = kube
        self.reasons: dict[str, str] = {}

    def resource(self) -> Json:
        """Also prints the conditions that have changed."""
        resource = self.kube.get("pkv/demo")
        for one in resource.get("status", {}).get("conditions", []):
            if self.reasons.get(one["type"], one["reason"]) != one["reason"]:
                say(f"    {one['type']}={one['status']} {one['reason']}: {one.get('message', '')}")
            self.reasons[one["type"]] = one["reason"]
        return resource

    def status(self) -> Json:
        return dict(self.resource().get("status", {}))

    def member_ids(self) -> dict[str, str]:
        return {one["name"]: one.get("memberId") for one in self.status()["members"]}

    def pods(self) -> list[Json]:
        return [pod for pod in self.kube.items("pods") if pod["metadata"]["name"].removeprefix("demo-").isdigit()]

    def node_of(self, pod: str) -> str:
        return str(self.kube.get("pod", pod)["spec"]["nodeName"])

    def volume_of(self, pod: str) -> str:
        """The directory on the pod's node."""
        spec = self.kube.get("pv", self.kube.get("pvc", f"data-{pod}")["spec"]["volumeName"])["spec"]
        return str((spec.get("local") or spec["hostPath"])["path"])

    def change(self, **spec: object) -> None:
        say(f"spec: {json.dumps(spec)}")
        self.kube("patch", "pkv/demo", "--type=merge", "-p", json.dumps({"spec": spec}))

    def paxoskv(self, *arguments: str, pod: str = MEMBERS[0]) -> str:
        """After a restart of the pod, DNS can have its old address for a while."""
        command = ("exec", pod, "--", "paxoskv")

        def answers() -> bool:
            return pod in self.kube(*command, "member", "list", check=False)

        if not answers():
            self.kube.until(f"the command line reaches {pod}", answers)
        return self.kube(*command, *arguments).strip()

    def leader(self) -> str:
        """From a member, because the status of the resource may be older than the last election."""
        (status,) = json.loads(self.paxoskv("status", "-o", "json"))
        return str(status["cluster"]["leader"]["name"])

    def await_condition(self, kind: str, reason: str, naming: str = "") -> int:
        def holds() -> bool:
            found = condition_of(self.resource(), kind)
            return found.get("reason") == reason and naming in found.get("message", "")

        return self.kube.until(f"{kind} says {reason} {naming}".strip(), holds)

    def await_ready(self) -> int:
        """Looks at the pods too, because the status is stale while the operator moves."""

        def holds() -> bool:
            resource = self.resource()
            ready = condition_of(resource, "Ready")
            current = ready.get("observedGeneration") == resource["metadata"]["generation"]
            all_ready = [True] * resource["spec"]["replicas"]
            return current and ready["status"] == "True" and list(map(is_ready, self.pods())) == all_ready

        return self.kube.until("the cluster is Ready", holds)

    @contextmanager
    def under_load(self, interval: float = 0.1) -> Iterator[Json]:
        """Runs writer.py. After the block, the cluster must become Ready, and have each acknowledged write."""
        data = self.kube.get("secret/demo-app")["data"]
        secret = {name: base64.b64decode(data[name]).decode() for name in ("ca.crt", "tls.crt", "tls.key")}
        with client(self.kube, "writer.py") as writer:

            def ask(order: object) -> str:
                print(json.dumps(order), file=writer.stdin, flush=True)
                return next_line(self.kube, writer)

            ask({"host": f"demo.{self.kube.namespace}.svc", "secret": secret, "interval": interval})
            report: Json = {}
            yield report
            self.await_ready()
            report.update(json.loads(ask([pod["status"]["podIP"] for pod in self.pods()])))
            expect(report["lost"] == 0, f"no acknowledged write is lost: {report}")
