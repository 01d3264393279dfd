"""The chart paxoskv-etcd as the dependency `etcd` of another chart, without an operator."""

import json
import shutil
import subprocess
import tempfile
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from .kube import ROOT, Failure, Json, expect, say
from .site import Site, version_of
from .store import TOOLS, client, is_ready, next_line

NAME = "shop-etcd"
SET = f"statefulset/{NAME}"
TLS = {"secureTransport": True, "existingSecret": "{{ .Release.Name }}-tls"}


class Release:
    """The release `shop` of a parent chart, in a namespace that enforces the Pod Security Standard `restricted`."""

    def __init__(self, site: Site, directory: Path, auth: Json, name: str = NAME) -> None:
        self.site, self.kube, self.chart, self.name = site, site.new_namespace(), directory / "shop", name
        self.kube("label", "namespace", self.kube.namespace, "pod-security.kubernetes.io/enforce=restricted")
        self.domain = f"{name}-headless.{self.kube.namespace}.svc.cluster.local"
        self.values: Json = {"replicaCount": 3, "persistence": {"size": "512Mi"}, "auth": auth}
        if name != NAME:
            self.values["fullnameOverride"] = name
        self.use(ROOT)

    def use(self, checkout: Path) -> None:
        """Takes the chart and the image of a working copy. A release always runs on the JVM."""
        shutil.rmtree(self.chart, ignore_errors=True)
        shutil.copytree(checkout / "helm/paxoskv-etcd", self.chart / "charts/paxoskv-etcd")
        dependency = {"name": "paxoskv-etcd", "alias": "etcd", "version": version_of(checkout)}
        parent = {"apiVersion": "v2", "name": "shop", "version": "1.0.0", "dependencies": [dependency]}
        (self.chart / "Chart.yaml").write_text(json.dumps(parent))
        self.values["extraEnvVars"] = [{"name": "PAXOSKV_JAVA_OPTS", "value": "-XX:TieredStopAtLevel=1"}]
        current = {"variant": "Native" if self.site.native else "JVM"}
        self.values["image"] = current if checkout == ROOT else {"repository": f"{self.site.release_images}/paxoskv"}

    def pod_ids(self) -> set[str]:
        return {pod["metadata"]["uid"] for pod in self.kube.items("pods")}

    def helm(self, *command: str, **changes: object) -> str:
        values = json.dumps({"etcd": {**self.values, **changes}})
        return self.kube.run("helm", *command, "shop", self.chart, "-n", self.kube.namespace, "-f", "-", stdin=values)

    def uninstall(self) -> None:
        self.kube.run("helm", "uninstall", "shop", "-n", self.kube.namespace)
        self.kube.until("no pod is left", lambda: not self.kube.items("pods"))

    def await_ready(self) -> None:
        self.kube("rollout", "status", f"statefulset/{self.name}")
        self.kube.until("three members are ready", lambda: list(map(is_ready, self.kube.items("pods"))) == [True] * 3)

    def await_log(self, pod: str, text: str) -> None:
        self.kube.until(f"{pod} logs '{text}'", lambda: text in self.kube("logs", pod, check=False))

    def paxoskv(self, *arguments: str, member: int = 0, check: bool = True) -> str:
        return self.kube("exec", f"{self.name}-{member}", "--", "paxoskv", *arguments, check=check).strip()

    def run_on_first_claim(self, image: str, user: int, *command: str) -> None:
        """Starts the pod `tool`, with the claim at /volume."""
        limits = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}
        mounts = [{"name": "data", "mountPath": "/volume"}]
        tool = {"name": "tool", "image": image, "command": command, "securityContext": limits, "volumeMounts": mounts}
        ids = {"runAsNonRoot": True, "runAsUser": user, "fsGroup": user, "seccompProfile": {"type": "RuntimeDefault"}}
        volume = {"name": "data", "persistentVolumeClaim": {"claimName": f"data-{NAME}-0"}}
        spec = {"restartPolicy": "Never", "securityContext": ids, "containers": [tool], "volumes": [volume]}
        self.kube("wait", "--for=create", "serviceaccount/default")
        self.kube.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "tool"}, "spec": spec})


def expect_refusal(action: Callable[[], object], *reasons: str) -> None:
    try:
        action()
    except Failure as refusal:
        expect(all(reason in str(refusal) for reason in reasons), f"the refusal has {reasons}: {refusal}")
    else:
        raise Failure(f"expected a refusal with {reasons}")
    say(f"refused: {reasons[0]}")


def create_certificate(release: Release, directory: Path) -> str:
    """Creates the Secret `shop-tls`, and returns the certificate of its CA."""
    ca, signer, certificate, key = (directory / name for name in ("ca.crt", "ca.key", "cert.pem", "key.pem"))
    issue = ("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc", "-subj")
    release.kube.run(*issue, "/CN=ca", "-out", ca, "-keyout", signer)
    leaf = ("-addext", "basicConstraints=CA:FALSE", "-addext", f"subjectAltName=DNS:*.{release.domain}")
    release.kube.run(*issue, "/CN=etcd", "-out", certificate, "-keyout", key, "-CA", ca, "-CAkey", signer, *leaf)
    release.kube("create", "secret", "generic", "shop-tls", *(f"--from-file={one}" for one in (ca, certificate, key)))
    return ca.read_text()


@contextmanager
def anonymous_client(release: Release) -> Iterator[Counter[str]]:
    """Asks each pod from the moment at which it has an address, and counts the answers by their status."""
    kube, total = release.kube, Counter[str]()
    addresses = ("get", "pods", "--watch", "-o", 'jsonpath={.status.podIP} 2379{"\\n"}')
    with client(kube, "anonymous.py") as process:
        next_line(kube, process)
        command = ("kubectl", "-n", kube.namespace, *addresses)
        with subprocess.Popen(command, stdout=process.stdin, env=kube.environment()) as watch:
            try:
                yield total
            finally:
                watch.kill()
        for answers in json.loads(process.communicate(timeout=kube.timeout)[0]).values():
            for answer, count in answers.items():
                total[answer.split()[0]] += count


@contextmanager
def under_writes(release: Release, ca: str) -> Iterator[Json]:
    """Runs writer.py through the Service. The block must restart each member, and no write may fail."""
    kube, before = release.kube, release.pod_ids()
    with client(kube, "writer.py") as writer:

        def ask(order: object) -> str:
            print(json.dumps(order), file=writer.stdin, flush=True)
            return next_line(kube, writer)

        secret = {"ca.crt": ca, "token": release.paxoskv("login")}
        ask({"host": f"{release.name}.{kube.namespace}.svc:2379", "secret": secret, "interval": 0.5})
        report: Json = {}
        yield report
        release.await_ready()
        report.update(json.loads(ask([f"{pod['status']['podIP']}:2379" for pod in kube.items("pods")])))
    say(f"writes: {report}")
    expect(before.isdisjoint(release.pod_ids()), "each member has restarted")
    expect(report["lost"] == 0, "no acknowledged write is lost")
    expect(not report["failed"], f"no write has failed: {report}")


def change_password(release: Release) -> None:
    release.values["auth"]["rbac"]["rootPassword"] = "second"
    release.helm("upgrade")
    release.kube("annotate", "pods", "--all", "refresh=secrets")  # or the kubelets take a minute
    release.kube.until("the new password works", lambda: release.paxoskv("login", "--password=second", check=False))
    expect_refusal(lambda: release.paxoskv("login", "--password=first"), "exit code 1")


def replace_lost_volume(release: Release) -> None:
    """That of the first member, which must not found a second cluster."""
    lost = f"{NAME}-0"
    release.kube("delete", f"pvc/data-{lost}", f"pod/{lost}")
    release.await_log(lost, "has a new data directory")
    release.paxoskv("member", "remove", lost, member=1)
    add = ("member", "add", f"https://{lost}.{release.domain}:2379", "--voter")
    release.kube.until("the member is added", lambda: release.paxoskv(*add, member=1, check=False))
    release.await_ready()
    expect(release.paxoskv("keys", "-o", "raw").startswith("writer/"), "the new member has the data")


def with_tls_and_password(site: Site) -> Json:
    with tempfile.TemporaryDirectory() as directory:
        release = Release(site, Path(directory), {"rbac": {"rootPassword": "first"}, "client": TLS, "peer": TLS})
        ca = create_certificate(release, Path(directory))
        site.kube.until("the client runs", lambda: is_ready(site.kube.within(TOOLS).get("pod/tools")))
        with anonymous_client(release) as answers:
            release.helm("install")
            release.await_ready()
        say(f"answers without a login: {answers}")
        expect(answers["503"], "a client without a login has asked before the cluster was ready")
        expect(not any(status.startswith("2") for status in answers), "it was never served")
        with under_writes(release, ca) as report:
            release.values["autoCompactionRetention"] = "1h"
            release.helm("upgrade")
        change_password(release)
        replace_lost_volume(release)
        release.uninstall()
    return {**report, "anonymous": answers}


def refuse_other_sizes(release: Release) -> None:
    kube = release.kube
    expect_refusal(lambda: release.helm("upgrade", replicaCount=5), "cannot change from 3 to 5", "operator")
    rendered = release.helm("template", replicaCount=1)
    expect_refusal(lambda: kube("apply", "-f", "-", stdin=rendered), "spec: Forbidden")
    expect(kube.get(SET)["spec"]["replicas"] == 3, "the StatefulSet is unchanged")
    expect(kube.get(f"cm/{NAME}-resizing-needs-the-operator")["data"] == {"replicaCount": "3"}, "so is the ConfigMap")
    kube("apply", "-f", "-", stdin=release.helm("template"))  # gives the Services their pods again
    kube("scale", SET, "--replicas=4")
    release.await_log(f"{NAME}-3", "lacks")
    expect(len(release.paxoskv("member", "list", "-o", "raw").splitlines()) == 3, "the fourth pod is no member")
    release.uninstall()
    expect_refusal(lambda: release.helm("install", replicaCount=1), "cannot change from 3 to 1", "claim")


def recover_from_first_volume(release: Release) -> None:
    kube = release.kube
    image = kube.get(SET)["spec"]["template"]["spec"]["containers"][0]["image"]
    cluster = json.loads(release.paxoskv("status", "-o", "json"))[0]["cluster"]["cluster_id"]
    kube("scale", SET, "--replicas=0")
    kube.until("no pod is left", lambda: not kube.items("pods"))
    kube("delete", "pvc", f"data-{NAME}-1", f"data-{NAME}-2")
    options = ("--data-dir=/volume/data", "--keep-members", "--assume-stopped", f"--acknowledge-data-loss={cluster}")
    release.run_on_first_claim(image, 10001, "paxoskv", "recover", *options)
    kube.until("the recovery has ended", lambda: kube.get("pod/tool")["status"]["phase"] in ("Succeeded", "Failed"))
    expect(kube.get("pod/tool")["status"]["phase"] == "Succeeded", f"it has succeeded: {kube('logs', 'tool')}")
    kube("delete", "pod/tool")
    kube("scale", SET, "--replicas=3")
    release.await_ready()


def keeps_size_and_data(site: Site) -> Json:
    with tempfile.TemporaryDirectory() as directory:
        release = Release(site, Path(directory), {"rbac": {"create": False}})
        release.helm("install")
        release.await_ready()
        release.paxoskv("put", "greeting", "hello")
        refuse_other_sizes(release)
        release.helm("install")
        release.await_ready()
        expect(release.paxoskv("get", "greeting") == "hello", "a new installation has the data of the claims")
        recover_from_first_volume(release)
        expect(release.paxoskv("get", "greeting", member=2) == "hello", "the recovered cluster has the data")
        release.uninstall()
    return {}


def on_volume_of_etcd(site: Site) -> Json:
    """The claim has the name, the directory and the owner that Bitnami's chart gives it."""
    with tempfile.TemporaryDirectory() as directory:
        release = Release(site, Path(directory), {"rbac": {"create": False}})
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "512Mi"}}}
        claim = {"metadata": {"name": f"data-{NAME}-0"}, "spec": spec}
        release.kube.create({"apiVersion": "v1", "kind": "PersistentVolumeClaim", **claim})
        release.run_on_first_claim("registry.k8s.io/etcd:3.7.4-0", 1001, "etcd", "--data-dir=/volume/data")
        release.await_log("tool", "ready to serve")
        release.kube("delete", "pod/tool")
        release.helm("install", replicaCount=1)
        release.await_log(f"{NAME}-0", "has data of etcd")
        release.uninstall()
    return {}
