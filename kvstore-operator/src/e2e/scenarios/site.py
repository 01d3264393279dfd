"""The Kubernetes cluster of a run: its nodes, the operator, and the store that the scenarios share."""

import secrets
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from .kube import E2E, ROOT, Failure, Json, Kube, expect, say
from .store import TOOLS, Store, is_ready

OPERATOR = "paxoskv-system"
CHART = "helm/paxoskv-operator"
IMAGES = "ghcr.io/paxoskv"
BUCKET = {"bucket": "backups", "region": "us-east-1", "credentialsSecret": "s3", "endpoint": f"http://s3.{TOOLS}:8333"}


class Skipped(Exception):
    """The scenario cannot run here."""


def version_of(checkout: Path) -> str:
    return (checkout / CHART / "Chart.yaml").read_text().split("\nappVersion:")[1].split()[0].strip('"')


class Site:
    def __init__(self, kube: Kube, driver: Path, native: bool, release: Path | None, release_images: str) -> None:
        self.kube, self.driver, self.native, self.release = kube, driver, native, release
        self.release_images = release_images
        self.namespaces: list[str] = []
        self.shared: Store | None = None
        self.foreign_operator = False  # whether the blocks of the manual have installed one
        expect(len(kube("config", "get-contexts", "-o", "name").split()) == 1, "the kubeconfig has one context")
        workers = [node["metadata"] for node in kube.items("nodes", "-l", "!node-role.kubernetes.io/control-plane")]
        self.zones: dict[str, str] = {one["name"]: one["labels"].get("topology.kubernetes.io/zone") for one in workers}
        expect(len(workers) == len(set(filter(None, self.zones.values()))) == 3, "three workers are in three zones")
        for node in self.zones:
            self.on_node(node, "true")  # fails if the driver belongs to another cluster

    def on_node(self, node: str, *command: str) -> str:
        return self.kube.run(self.driver, "exec", node, *command)

    def start_node(self, node: str) -> None:
        self.kube.run(self.driver, "start", node)
        self.kube.until(f"{node} is ready", lambda: self.is_alive(node))

    def is_alive(self, node: str) -> bool:
        return any(map(is_ready, self.kube.items("nodes", f"--field-selector=metadata.name={node}")))

    @contextmanager
    def dead(self, node: str) -> Iterator[None]:
        """After a failure, the node stays dead until its state is saved."""
        pods = self.kube.items("pods", "-A", f"--field-selector=spec.nodeName={node}")
        say(f"killing {node} with {', '.join(pod['metadata']['name'] for pod in pods)}")
        self.kube.run(self.driver, "kill", node)
        yield
        self.start_node(node)

    def start_tools(self) -> None:
        tools = self.kube.within(TOOLS)
        tools("apply", "-f", "-", stdin=tools("create", "namespace", TOOLS, "--dry-run=client", "-o", "json"))
        tools("wait", "--for=create", "serviceaccount/default")
        tools("apply", "-f", E2E / "tools.yaml")

    def create_bucket(self) -> None:
        tools = self.kube.within(TOOLS)
        tools.until("the client and the bucket run", lambda: is_ready(tools.get("pod/tools")))
        shell = ("exec", "-i", "tools", "-c", "s3", "--", "weed", "shell", "-master=127.0.0.1:9333")
        if BUCKET["bucket"] not in tools(*shell, stdin="s3.bucket.list\n"):
            tools(*shell, stdin=f"s3.bucket.create -name {BUCKET['bucket']}\n")

    def remove_operator(self) -> None:
        """However it was installed, and with all clusters."""
        self.clean_up()
        self.kube.run("helm", "uninstall", "paxoskv-operator", "--namespace", OPERATOR, "--ignore-not-found")
        self.kube.run("kubectl", "delete", "-f", ROOT / "deploy/install.yaml", "--ignore-not-found")
        self.foreign_operator = False

    def install_operator(self, checkout: Path) -> None:
        if self.foreign_operator:
            self.remove_operator()
        image = f"--set=image.repository={IMAGES if checkout == ROOT else self.release_images}/paxoskv-operator"
        options = ("--namespace", OPERATOR, "--create-namespace", "--reset-then-reuse-values", image)
        self.kube.run("helm", "upgrade", "--install", "paxoskv-operator", checkout / CHART, *options)
        self.kube.within(OPERATOR)("rollout", "status", "deployment/paxoskv-operator")
        say(f"the operator {version_of(checkout)} runs")

    def new_namespace(self) -> Kube:
        name = f"e2e-{secrets.token_hex(3)}"
        self.kube("create", "namespace", name)
        self.namespaces.append(name)
        return self.kube.within(name)

    def new_namespace_with_bucket(self) -> Kube:
        self.create_bucket()
        kube = self.new_namespace()
        keys = (f"--from-literal={key}=e2e" for key in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"))
        kube("create", "secret", "generic", "s3", *keys)
        return kube

    def create_cluster(self, kube: Kube, checkout: Path = ROOT, **spec: object) -> None:
        """A release always runs on the JVM."""
        native = self.native and checkout == ROOT
        runtime: Json = {"image": {"variant": "Native"}} if native else {"jvmOptions": ["-XX:TieredStopAtLevel=1"]}
        if checkout != ROOT:
            runtime["image"] = {"repository": f"{self.release_images}/paxoskv"}
        base = {"version": version_of(checkout), "storage": {"size": "512Mi"}}
        kube.create(custom("PaxosKVCluster", "demo", {**base, **runtime, **spec}))

    def new_store(self, checkout: Path) -> Store:
        self.install_operator(checkout)
        kube = self.new_namespace_with_bucket()
        self.create_cluster(kube, checkout, archive={"destination": {"s3": BUCKET, "directory": kube.namespace}})
        store = Store(kube)
        store.await_ready()
        store.await_condition("UsersApplied", "LoginRequired")
        expect({pod["spec"]["nodeName"] for pod in store.pods()} == set(self.zones), "each worker has a member")
        return store

    def store(self) -> Store:
        """Three members with TLS, a login and an archive. A scenario that passes leaves one on each worker."""
        self.shared = self.shared or self.new_store(ROOT)
        return self.shared

    def dump(self, directory: Path) -> None:
        directory.mkdir(exist_ok=True)
        with suppress(Failure):
            (directory / "overview").write_text(self.kube("get", "nodes,pods,pvc,events", "-A", "-o", "wide"))
            alive = list(filter(self.is_alive, self.zones))
            for kube in map(self.kube.within, [OPERATOR, *self.namespaces]):
                (directory / f"{kube.namespace}.yaml").write_text(kube("get", "pkv,pkvb,pvc,all", "-o", "yaml"))
                for pod in kube.items("pods"):
                    name = pod["metadata"]["name"]
                    if pod["spec"].get("nodeName") in alive:
                        (directory / f"{kube.namespace}.{name}.log").write_text(kube("logs", name, check=False))

    def clean_up(self) -> None:
        self.shared = None
        while self.namespaces:
            self.kube("delete", "namespace", self.namespaces.pop(), "--wait=false", "--ignore-not-found")
        for node in self.zones:
            self.start_node(node)
        self.kube("uncordon", *self.zones)


def custom(kind: str, name: str, spec: Json) -> Json:
    return {"apiVersion": "paxoskv.dev/v1alpha1", "kind": kind, "metadata": {"name": name}, "spec": spec}
