"""A StatefulSet of etcd moves to a PaxosKVCluster, beside a writer and the owners of locks."""

from __future__ import annotations

import json
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from .kube import ROOT, Json, Kube, expect
from .site import OPERATOR, Site
from .store import TOOLS, Store, client, condition_of, is_ready, next_line

IMAGE = "registry.k8s.io/etcd:3.7.4-0"
LABELS = {"app": "etcd"}
OBJECTS = ("statefulset/etcd", "service/etcd", "service/etcd-headless")


def manifest(kube: Kube, replicas: int, tls: bool) -> str:
    """Like that of a Helm chart. With TLS, etcd has no persistent volume."""
    scheme, domain = "https" if tls else "http", f"{kube.namespace}.svc.cluster.local"
    peers = ",".join(f"etcd-{n}=http://etcd-{n}.etcd-headless.{domain}:2380" for n in range(replicas))
    command = f"""etcd --name=$(POD) --data-dir=/data/etcd --initial-cluster={peers} --bcrypt-cost=4
        --listen-peer-urls=http://0.0.0.0:2380 --initial-advertise-peer-urls=http://$(POD).etcd-headless.{domain}:2380
        --listen-client-urls={scheme}://0.0.0.0:2379 --listen-metrics-urls=http://0.0.0.0:2381
        --advertise-client-urls={scheme}://$(POD).etcd-headless.{domain}:2379,{scheme}://etcd.{domain}:2379"""
    if tls:
        command += " --cert-file=/tls/tls.crt --key-file=/tls/tls.key --trusted-ca-file=/tls/ca.crt --client-cert-auth"
    container = {
        "name": "etcd",
        "image": IMAGE,
        "command": command.split(),
        "env": [{"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}],
        "resources": {"requests": {"cpu": "200m"}},
        "readinessProbe": {"httpGet": {"path": "/health", "port": 2381}, "periodSeconds": 2},
        "volumeMounts": [{"name": "tls", "mountPath": "/tls"} if tls else {"name": "data", "mountPath": "/data"}],
    }
    volumes = [{"name": "tls", "secret": {"secretName": "etcd"}}] if tls else []
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "400Mi"}}}
    members = {
        "replicas": replicas,
        "serviceName": "etcd-headless",
        "podManagementPolicy": "Parallel",
        "selector": {"matchLabels": LABELS},
        "template": {"metadata": {"labels": LABELS}, "spec": {"containers": [container], "volumes": volumes}},
        "volumeClaimTemplates": [] if tls else [{"metadata": {"name": "data"}, "spec": claim}],
    }
    service = {"selector": LABELS, "ports": [{"name": "client", "port": 2379}, {"name": "peer", "port": 2380}]}
    headless = {**service, "clusterIP": "None", "publishNotReadyAddresses": True}
    items = [
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "etcd"}, "spec": service},
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "etcd-headless"}, "spec": headless},
        {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "etcd"}, "spec": members},
    ]
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": items})


def start(site: Site, kube: Kube, etcd: str) -> None:
    kube("apply", "-f", "-", stdin=etcd)
    site.install_operator(ROOT)
    kube("rollout", "status", "statefulset/etcd")
    kube.until("the pod of the clients runs", lambda: is_ready(kube.within(TOOLS).get("pod/tools")))


@contextmanager
def clients(kube: Kube, report: Json, **credentials: str) -> Iterator[Callable[[], str]]:
    """Yields a function that waits until the clients work."""
    with client(kube, "etcd_clients.py") as process:

        def ask(line: str = "") -> str:
            print(line, file=process.stdin, flush=True)
            return next_line(kube, process)

        ask(json.dumps({"host": f"etcd.{kube.namespace}.svc.cluster.local", **credentials}))
        yield ask
        ask()
        report.update(json.loads(ask("stop")))
    expect(report["lost"] == 0, f"no acknowledged write is lost: {report}")
    expect(report["overlaps"] == 0, f"no lock has two owners: {report}")
    expect(report["owners"][-1] == 1, f"the lock with the long TTL keeps its owner: {report}")


def reach(store: Store, reason: str) -> None:
    def holds() -> bool:
        resource = store.resource()
        found = condition_of(resource, "TakenOver")
        expect(not found.get("reason", "").endswith(("Failed", "Unusable", "Needed")), f"no job fails: {found}")
        expect(condition_of(resource, "Degraded").get("reason") != "RestoreFailed", "the snapshot is restored")
        return bool(found.get("reason") == reason)

    store.kube.until(f"TakenOver says {reason}", holds)


def request(store: Store, **more: object) -> None:
    store.change(cutover={"clusterId": store.status()["clusterId"], "maxPause": "20s", **more})


@contextmanager
def midway(store: Store) -> Iterator[None]:
    """Holds a cut-over while etcd stops, as a pod on a silent node would."""
    patch = ("patch", "pod/etcd-0", "--type=merge", "-p")
    store.kube(*patch, '{"metadata": {"finalizers": ["e2e.paxoskv.dev/hold"]}}')
    request(store)
    reach(store, "StoppingEtcd")
    expect(store.kube.get("service/etcd")["spec"]["selector"] == LABELS, "the Service waits for etcd's end")
    yield
    store.kube(*patch, '{"metadata": {"finalizers": null}}')


def survive_the_chart(kube: Kube, etcd: str) -> None:
    def is_repaired() -> bool:
        selector = kube("get", "service/etcd", "--ignore-not-found", "-o", "jsonpath={.spec.selector}")
        return bool(json.loads(selector or "{}") == {"paxoskv.dev/cluster": "demo"})

    kube("apply", "-f", "-", stdin=etcd)
    expect(kube.get("statefulset/etcd")["spec"]["template"]["spec"]["schedulingGates"], "etcd cannot start")
    kube.until("the reverted Service is repaired", is_repaired)
    kube("delete", *OBJECTS, "--wait=false")
    kube.until("the deleted Service is back", is_repaired)

    def is_retired() -> bool:
        spec = kube.get("statefulset/etcd")["spec"]
        return bool(spec["replicas"] == 0 and spec["template"]["spec"].get("schedulingGates"))

    kube("apply", "-f", "-", stdin=etcd)
    kube.until("the etcd that was installed again is retired", lambda: is_retired() and is_repaired())


def admits(kube: Kube, pod: str) -> bool:
    """Whether a StatefulSet could create this pod."""
    label = f"--labels=statefulset.kubernetes.io/pod-name={pod}"
    return bool(kube("run", pod, f"--image={IMAGE}", label, "--dry-run=server", check=False))


def with_faults(site: Site) -> Json:
    """Three members with a password. One cut-over is withdrawn, and the operator dies during the next."""
    kube = site.new_namespace()
    store, etcd, operator = Store(kube), manifest(kube, 3, tls=False), site.kube.within(OPERATOR)
    start(site, kube, etcd)
    kube("apply", "-f", "-", stdin=(ROOT / "deploy/takeover-policy.yaml").read_text())
    kube("create", "secret", "generic", "etcd", "--from-literal=root=secret")
    for command in ("user add root:secret", "auth enable"):
        kube("exec", "etcd-0", "--", "etcdctl", *command.split())
    etcdctl = ("etcdctl", "--endpoints=etcd:2379", "--user=root:secret", "--dial-timeout=30s", "--command-timeout=30s")
    kube("run", "owner", f"--image={IMAGE}", "--restart=Never", "--command", "--", *etcdctl, "lock", "--ttl=180", "go")
    follow = {"statefulSet": "etcd", "services": ["etcd"], "password": {"name": "etcd", "key": "root"}}
    report: Json = {}
    with clients(kube, report, password="secret") as await_clients:
        site.create_cluster(kube, bootstrap={"follow": follow}, tls={"allowPlaintext": True})
        reach(store, "Following")
        store.await_condition("TakenOver", "Following", "annotate")
        kube("annotate", *OBJECTS, "paxoskv.dev/successor=demo")
        reach(store, "ReadyForCutover")
        expect("lagMillis" in store.status()["follow"], "the status has the lag")
        with midway(store):
            store.change(cutover=None)
            reach(store, "Aborting")
        reach(store, "ReadyForCutover")
        await_clients()
        with midway(store):
            operator("delete", "pods", "-l", "app.kubernetes.io/name=paxoskv-operator", "--force")
        reach(store, "CutoverComplete")
        survive_the_chart(kube, etcd)
        expect(admits(kube, "etcd-other-7") and not admits(kube, "etcd-7"), "the policy refuses only etcd's pods")
    held = kube("exec", "owner", "--", *etcdctl, "get", "--prefix", "go/", "--keys-only").split()
    expect(len(held) == 1 and held[0] in kube("logs", "owner"), "etcdctl has kept its lock")
    site.clean_up()
    return report


def with_deletion(site: Site) -> Json:
    """The resource is deleted while etcd is fenced and stopped. The clients continue with etcd."""
    kube = site.new_namespace()
    store = Store(kube)
    start(site, kube, manifest(kube, 3, tls=False))
    kube("annotate", *OBJECTS, "paxoskv.dev/successor=demo")
    bootstrap = {"follow": {"statefulSet": "etcd", "services": ["etcd"]}}
    report: Json = {}
    with clients(kube, report):
        site.create_cluster(kube, replicas=1, bootstrap=bootstrap, tls={"allowPlaintext": True}, networkPolicy={})
        reach(store, "ReadyForCutover")
        with midway(store):
            kube("delete", "pkv/demo", "--wait=false")
            reach(store, "DeletionHeld")
        kube.until("the cluster is gone", lambda: not kube.items("pkv"))
    site.clean_up()
    return report


def certificates(kube: Kube) -> dict[str, str]:
    """One certificate for both stores and their clients."""
    domain = f"{kube.namespace}.svc"
    hosts = [f"{name}.{domain}.cluster.local" for name in ("etcd", "*.etcd-headless")]
    hosts += [f"{name}.{domain}" for name in ("demo", "*.demo-peers")]
    new = ("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "30")
    with tempfile.TemporaryDirectory() as directory:
        ca, ca_key, cert, key = (Path(directory, name) for name in ("ca.crt", "ca.key", "tls.crt", "tls.key"))
        kube.run(*new, "-subj", "/CN=ca", "-out", ca, "-keyout", ca_key, "-addext", "keyUsage=keyCertSign")
        extensions = (
            "-addext=basicConstraints=CA:FALSE",
            "-addext=extendedKeyUsage=serverAuth,clientAuth",
            "-addext=subjectAltName=" + ",".join(f"DNS:{host}" for host in hosts),
        )
        kube.run(*new, "-subj", "/CN=etcd", "-out", cert, "-keyout", key, "-CA", ca, "-CAkey", ca_key, *extensions)
        kube("create", "secret", "generic", "etcd", *(f"--from-file={file}" for file in (ca, cert, key)))
        return {"ca": ca.read_text(), "identity": cert.read_text() + key.read_text()}


def with_certificates(site: Site) -> Json:
    """One member that cannot be restarted, a dry run, a headless Service, and a job that dies at the end."""
    kube = site.new_namespace()
    store, credentials = Store(kube), certificates(kube)
    start(site, kube, manifest(kube, 1, tls=True))
    kube("annotate", *OBJECTS, "paxoskv.dev/successor=demo")
    follow: Json = {"statefulSet": "etcd", "services": ["etcd", "etcd-headless"]}
    for field, key in (("ca", "ca.crt"), ("cert", "tls.crt"), ("key", "tls.key")):
        follow[field] = {"name": "etcd", "key": key}
    tls = {"mode": "Secret", "secretName": "etcd", "trustIssuerForClients": True, "clientCertAuth": True}
    report: Json = {}
    with clients(kube, report, **credentials):
        site.create_cluster(kube, replicas=1, bootstrap={"follow": follow}, tls=tls)
        reach(store, "ReadyForCutover")
        request(store, dryRun=True, metricsPort=2381)
        reach(store, "DryRunPassed")
        request(store, dryRun=False)
        reach(store, "Completing")
        kube("delete", "job/demo-cutover")
        reach(store, "CutoverComplete")
    expect(kube.get("service/etcd-headless")["spec"]["clusterIP"] != "None", "the headless Service has an address")
    site.clean_up()
    return report


def with_lost_job(site: Site) -> Json:
    """No TLS and no logins. The job dies when there is no way back, so the user must vouch for the fence."""
    kube = site.new_namespace()
    store = Store(kube)
    start(site, kube, manifest(kube, 1, tls=False).replace("Parallel", "OrderedReady"))
    kube("annotate", *OBJECTS, "paxoskv.dev/successor=demo")
    bootstrap = {"follow": {"statefulSet": "etcd", "services": ["etcd"]}}
    report: Json = {}
    with clients(kube, report):
        site.create_cluster(kube, replicas=1, bootstrap=bootstrap, tls={"allowPlaintext": True}, networkPolicy={})
        reach(store, "ReadyForCutover")
        with midway(store):
            kube("delete", "job/demo-cutover", "--cascade=foreground")
        store.await_condition("TakenOver", "GoingLive", "did not monitor its fence")
        request(store, assumeFenced=True)
        reach(store, "CutoverComplete")
    site.clean_up()
    return report
