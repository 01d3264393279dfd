"""A client without a login tries from before a cluster exists."""

import json
import subprocess
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

from .kube import ROOT, Json, Kube, expect
from .site import BUCKET, OPERATOR, Site, custom
from .store import Store, client, next_line


@contextmanager
def anonymous_client(kube: Kube) -> Iterator[Counter[str]]:
    """Counts the answers. It learns addresses as early as the operator does, because DNS would be late."""
    total: Counter[str] = Counter()
    with client(kube, "anonymous.py") as process:
        next_line(kube, process)
        with ExitStack() as watches:
            for kind, field in (("pods", "{.status.podIP}"), ("services", "{.spec.clusterIP}")):
                options = ("-l", "paxoskv.dev/cluster", "--watch", "-o", "jsonpath=" + field + '{"\\n"}')
                command = ("kubectl", "-n", kube.namespace, "get", kind, *options)
                watch = subprocess.Popen(command, stdout=process.stdin, env=kube.environment())
                watches.callback(watches.enter_context(watch).kill)
            yield total
        by_address = json.loads(process.communicate(timeout=kube.timeout)[0])
    service = kube.get("service/demo")["spec"]["clusterIP"]
    for address in (service, *(pod["status"]["podIP"] for pod in Store(kube).pods())):
        expect(set(by_address.get(address, ())) - {"none"}, f"{address} has answered: {by_address}")
    for answers in by_address.values():
        total.update(answers)


def served(answers: Counter[str]) -> set[str]:
    return {answer[4:] for answer in answers if answer.startswith("2")}


def with_late_password(site: Site) -> Json:
    """The operator is also killed while it forms the cluster."""
    site.install_operator(ROOT)
    kube = site.new_namespace_with_bucket()
    store = Store(kube)
    with anonymous_client(kube) as answers:
        site.create_cluster(kube, auth={"users": [{"name": "alice", "passwordSecret": "alice", "roles": ["root"]}]})
        kube("wait", "--for=create", "configmap/demo-formed", f"--timeout={kube.timeout}s")
        kube.within(OPERATOR)("delete", "pods", "--all", "--force")
        store.await_condition("UsersApplied", "UsersNotApplied", naming="Secret alice")
        store.await_condition("Progressing", "Stable")
        kube("create", "secret", "generic", "alice", "--from-literal=password=late")
        store.await_ready()
    expect(not served(answers), f"no request was served: {answers}")
    site.clean_up()
    return dict(answers)


def after_restore(site: Site) -> Json:
    """The backup is of an open cluster, which also shows that the client's requests can succeed."""
    site.install_operator(ROOT)
    original, restored = site.new_namespace_with_bucket(), site.new_namespace_with_bucket()
    with anonymous_client(original) as control:
        site.create_cluster(original, replicas=1, auth={"enabled": False})
        Store(original).await_ready()
        original.create(custom("PaxosKVBackup", "open", {"clusterName": "demo", "destination": {"s3": BUCKET}}))
        original("wait", "pkvb/open", "--for=condition=Complete", f"--timeout={original.timeout}s")
    source = {"s3": BUCKET, "path": original.get("pkvb/open")["status"]["file"]}
    with anonymous_client(restored) as answers:
        site.create_cluster(restored, bootstrap={"restore": source})
        Store(restored).await_ready()
    expect(served(control) == {one[4:] for one in answers if one != "none"}, f"the open cluster served all: {control}")
    expect(not served(answers), f"no request was served: {answers}")
    expect(Store(restored).paxoskv("get", "anonymous") == "value", "the restored cluster has the data")
    site.clean_up()
    return dict(answers)
