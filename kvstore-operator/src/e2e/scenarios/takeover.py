"""A StatefulSet of etcd moves to a PaxosKVCluster, beside a writer and the owners of locks."""

import itertools
import json
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path

from .kube import ROOT, Failure, Json, Kube, expect
from .popular_charts import IMAGE, METRICS_PORT, PASSWORD, Etcd, bitnami, groundhog2k
from .site import OPERATOR, Site
from .store import TOOLS, Store, client, condition_of, is_ready, next_line

ROOT_LOGIN = {"name": "etcd", "key": "etcd-root-password"}
RESOLVE = "import socket, sys; print([socket.gethostbyname(name) for name in sys.argv[1:]])"
FOLLOW: Json = {"statefulSet": "etcd", "services": ["etcd"]}

# What the job of the cut-over or the operator logs at the end of each step of the pause.
STEPS = {
    "fence": "fenced etcd",
    "copy": "copied everything",
    "scale": "scaled etcd to 0",
    "stop": "retired etcd",
    "route": "switched the clients",
    "verify": "live: the cluster accepts writes",
}


def start(site: Site, kube: Kube, etcd: Etcd) -> None:
    kube("apply", "-f", "-", stdin=etcd.manifest())
    site.install_operator(ROOT)
    kube("rollout", "status", "statefulset/etcd")
    kube.until("the pod of the clients runs", lambda: is_ready(kube.within(TOOLS).get("pod/tools")))
    # DNS remembers for half a minute that a name did not exist when the first member looked for it.
    replicas = kube.get("statefulset/etcd")["spec"]["replicas"]
    names = [f"etcd-{n}.{etcd.headless}.{kube.namespace}.svc.cluster.local" for n in range(replicas)]
    lookup = ("exec", "tools", "-c", "client", "--", "python3", "-c", RESOLVE, *names)
    kube.until("the names of the members resolve", lambda: kube.within(TOOLS)(*lookup, check=False))


def start_with_password(site: Site, kube: Kube, etcd: Etcd) -> Etcd:
    """Bitnami's image creates the user at its first start."""
    start(site, kube, etcd)
    for command in (f"user add root:{PASSWORD}", "auth enable"):
        kube("exec", "etcd-0", "--", "etcdctl", *command.split())
    return etcd


def consent(kube: Kube, etcd: Etcd) -> None:
    kube("annotate", *etcd.names(), "paxoskv.dev/successor=demo")


@contextmanager
def clients(kube: Kube, report: Json, **options: str) -> Iterator[Callable[[], str]]:
    """Yields a function that waits until the clients work."""
    with client(kube, "etcd_clients.py") as process:

        def ask(line: str = "") -> str:
            print(line, file=process.stdin, flush=True)
            return next_line(kube, process)

        ask(json.dumps({"host": f"etcd.{kube.namespace}.svc.cluster.local", **options}))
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
def midway(store: Store, etcd: Etcd) -> Iterator[None]:
    """Holds a cut-over while etcd stops, as a pod on a silent node would."""
    patch = ("patch", "pod/etcd-0", "--type=merge", "-p")
    store.kube(*patch, '{"metadata": {"finalizers": ["e2e.paxoskv.dev/hold"]}}')
    request(store)
    reach(store, "StoppingEtcd")
    selector = store.kube.get("service/etcd")["spec"]["selector"]
    expect(selector == {**etcd.labels, "paxoskv.dev/stopped": "true"}, "the Service has no pods until etcd's end")
    yield
    store.kube(*patch, '{"metadata": {"finalizers": null}}')


def survive_the_chart(kube: Kube, etcd: Etcd) -> None:
    def is_repaired() -> bool:
        selector = kube("get", "service/etcd", "--ignore-not-found", "-o", "jsonpath={.spec.selector}")
        return bool(json.loads(selector or "{}") == {"paxoskv.dev/cluster": "demo"})

    kube("apply", "-f", "-", stdin=etcd.manifest())
    expect(kube.get("statefulset/etcd")["spec"]["template"]["spec"]["schedulingGates"], "etcd cannot start")
    kube.until("the reverted Service is repaired", is_repaired)
    kube("delete", *etcd.names(), "--wait=false")
    kube.until("the deleted Service is back", is_repaired)

    def is_retired() -> bool:
        spec = kube.get("statefulset/etcd")["spec"]
        return bool(spec["replicas"] == 0 and spec["template"]["spec"].get("schedulingGates"))

    kube("apply", "-f", "-", stdin=etcd.manifest())
    kube.until("the etcd that was installed again is retired", lambda: is_retired() and is_repaired())


def admits(kube: Kube, pod: str) -> bool:
    """Whether a StatefulSet could create this pod."""
    label = f"--labels=statefulset.kubernetes.io/pod-name={pod}"
    return bool(kube("run", pod, f"--image={IMAGE}", label, "--dry-run=server", check=False))


def rehearse(store: Store, times: int) -> None:
    """The operator starts the next rehearsal when the job of the last one is gone. A new spec lets it look at once."""
    for done in range(times):
        store.kube("delete", "job/demo-rehearsal", "--ignore-not-found")
        request(store, dryRun=True, maxPause=f"{20 + done}s")
        store.kube("wait", "--for=create", "job/demo-rehearsal", f"--timeout={store.kube.timeout}s")
        store.kube.until(f"rehearsal {done + 1} has passed", lambda: has_passed(store.kube, "job/demo-rehearsal"))
    reach(store, "DryRunPassed")


def has_passed(kube: Kube, job: str) -> bool:
    status = kube.get(job)["status"]
    if status.get("failed"):
        raise Failure(f"{job} has failed: {kube('logs', job)}")
    return bool(status.get("succeeded"))


def steps_of_pause(site: Site, kube: Kube) -> dict[str, float]:
    """The seconds from the end of the previous step."""
    operator = site.kube.within(OPERATOR)("logs", "--timestamps", "deployment/paxoskv-operator")
    lines = (operator + kube("logs", "--timestamps", "job/demo-cutover")).splitlines()
    ends = [
        (step, max(datetime.fromisoformat(line.split()[0]) for line in lines if text in line))
        for step, text in STEPS.items()
    ]
    return {step: round((end - last).total_seconds(), 1) for (_, last), (step, end) in itertools.pairwise(ends)}


@contextmanager
def lock_owners(kube: Kube) -> Iterator[None]:
    """etcdctl exits when it loses its lock. The TTL outlasts the pause, but not a connection attempt that hangs."""
    owners = [f"owner-{n}" for n in range(3)]
    etcdctl = ("etcdctl", "--endpoints=etcd:2379", f"--user=root:{PASSWORD}")
    for pod in owners:
        kube("run", pod, f"--image={IMAGE}", "--restart=Never", "--command", "--", *etcdctl, "lock", "--ttl=20", pod)
    kube.until("etcdctl has its locks", lambda: all(kube("logs", pod, check=False).startswith(pod) for pod in owners))
    yield
    phases = [pod["status"]["phase"] for pod in kube.items("pods", *owners)]
    expect(set(phases) == {"Running"}, f"etcdctl has kept its locks: {phases}")


def undisturbed(site: Site, rehearsals: int) -> Json:
    kube = site.new_namespace()
    store = Store(kube)
    consent(kube, start_with_password(site, kube, bitnami(kube, first_probe=0)))  # etcd starts only once
    report: Json = {"rehearsals": rehearsals}
    follow = {**FOLLOW, "password": ROOT_LOGIN}
    with clients(kube, report, password=PASSWORD, name="etcd.example.org"), lock_owners(kube):
        site.create_cluster(kube, bootstrap={"follow": follow}, tls={"allowPlaintext": True})
        reach(store, "ReadyForCutover")
        rehearse(store, rehearsals)
        request(store, dryRun=False)
        reach(store, "CutoverComplete")
    report["steps"] = steps_of_pause(site, kube)
    site.clean_up()
    return report


def repeatedly(site: Site) -> Json:
    """Twenty rehearsals and three takeovers of Bitnami's etcd, whose clients use the name of a load balancer."""
    return {"takeovers": [undisturbed(site, rehearsals) for rehearsals in (7, 7, 6)]}


def with_faults(site: Site) -> Json:
    """Three members with a password. One cut-over is withdrawn, and the operator dies during the next."""
    kube = site.new_namespace()
    store, etcd, operator = Store(kube), start_with_password(site, kube, bitnami(kube)), site.kube.within(OPERATOR)
    kube("apply", "-f", "-", stdin=(ROOT / "deploy/takeover-policy.yaml").read_text())
    timeouts = ("--dial-timeout=30s", "--command-timeout=30s")
    etcdctl = ("etcdctl", "--endpoints=etcd:2379", f"--user=root:{PASSWORD}", *timeouts)
    # The TTL outlasts the abort's pause of over a minute, and the backoff that gRPC has reached by then.
    kube("run", "owner", f"--image={IMAGE}", "--restart=Never", "--command", "--", *etcdctl, "lock", "--ttl=360", "go")
    follow = {**FOLLOW, "password": ROOT_LOGIN}
    report: Json = {}
    with clients(kube, report, password=PASSWORD) as await_clients:
        site.create_cluster(kube, bootstrap={"follow": follow}, tls={"allowPlaintext": True})
        reach(store, "Following")
        store.await_condition("TakenOver", "Following", "annotate")
        consent(kube, etcd)
        reach(store, "ReadyForCutover")
        expect("lagMillis" in store.status()["follow"], "the status has the lag")
        with midway(store, etcd):
            store.change(cutover=None)
            reach(store, "Aborting")
        reach(store, "ReadyForCutover")
        await_clients()
        with midway(store, etcd):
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
    store, etcd = Store(kube), groundhog2k(kube, 3)
    start(site, kube, etcd)
    consent(kube, etcd)
    bootstrap = {"follow": FOLLOW}
    report: Json = {}
    with clients(kube, report):
        site.create_cluster(kube, replicas=1, bootstrap=bootstrap, tls={"allowPlaintext": True}, networkPolicy={})
        reach(store, "ReadyForCutover")
        with midway(store, etcd):
            kube("delete", "pkv/demo", "--wait=false")
            reach(store, "DeletionHeld")
        kube.until("the cluster is gone", lambda: not kube.items("pkv"))
    site.clean_up()
    return report


def certificates(kube: Kube) -> dict[str, str]:
    """One certificate for both stores and their clients."""
    domain = f"{kube.namespace}.svc"
    hosts = [f"{name}.{domain}.cluster.local" for name in ("etcd", "*.etcd-internal")]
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
    store, credentials, etcd = Store(kube), certificates(kube), groundhog2k(kube, 1, tls=True, volumes=False)
    start(site, kube, etcd)
    consent(kube, etcd)
    follow: Json = {"statefulSet": "etcd", "services": ["etcd", etcd.headless]}
    for field, key in (("ca", "ca.crt"), ("cert", "tls.crt"), ("key", "tls.key")):
        follow[field] = {"name": "etcd", "key": key}
    tls = {"mode": "Secret", "secretName": "etcd", "trustIssuerForClients": True, "clientCertAuth": True}
    report: Json = {}
    with clients(kube, report, **credentials):
        site.create_cluster(kube, replicas=1, bootstrap={"follow": follow}, tls=tls)
        reach(store, "ReadyForCutover")
        request(store, dryRun=True, metricsPort=METRICS_PORT)
        reach(store, "DryRunPassed")
        request(store, dryRun=False)
        reach(store, "Completing")
        kube("delete", "job/demo-cutover")
        reach(store, "CutoverComplete")
    expect(kube.get("service", etcd.headless)["spec"]["clusterIP"] != "None", "the headless Service has an address")
    site.clean_up()
    return report


def with_lost_job(site: Site) -> Json:
    """No TLS and no logins. The job dies when there is no way back, so the user must vouch for the fence."""
    kube = site.new_namespace()
    store, etcd = Store(kube), groundhog2k(kube, 1, order="OrderedReady")
    start(site, kube, etcd)
    consent(kube, etcd)
    bootstrap = {"follow": FOLLOW}
    report: Json = {}
    with clients(kube, report):
        site.create_cluster(kube, replicas=1, bootstrap=bootstrap, tls={"allowPlaintext": True}, networkPolicy={})
        reach(store, "ReadyForCutover")
        with midway(store, etcd):
            kube("delete", "job/demo-cutover", "--cascade=foreground")
        store.await_condition("TakenOver", "GoingLive", "did not monitor its fence")
        request(store, assumeFenced=True)
        reach(store, "CutoverComplete")
    site.clean_up()
    return report
