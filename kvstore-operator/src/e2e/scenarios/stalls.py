"""A quota rejects a pod, and its volume is rolled back. The user follows the status."""

import time
from collections.abc import Iterator
from contextlib import contextmanager

from .kube import ROOT, Json, expect
from .site import Site
from .store import Store, condition_of

POD = "demo-2"


@contextmanager
def without_pod(store: Store) -> Iterator[None]:
    store.kube("create", "quota", "team", "--hard=pods=2")
    store.kube.until("the quota applies", lambda: store.kube.get("quota/team").get("status", {}).get("used"))
    store.kube("delete", "pod", POD)
    yield
    store.kube("delete", "quota", "team")
    store.kube("annotate", "statefulset/demo", "--overwrite", f"retry={int(time.time())}")


def follow_the_status(site: Site) -> Json:
    site.install_operator(ROOT)
    store = Store(site.new_namespace())
    site.create_cluster(store.kube, podTemplate={"securityContext": {"seccompProfile": {"type": "RuntimeDefault"}}})
    store.await_ready()
    node, directory, member = store.node_of(POD), store.volume_of(POD), store.member_ids()[POD]
    volume = store.kube.get(f"pvc/data-{POD}")["spec"]["volumeName"]
    with without_pod(store):
        store.await_condition("Degraded", "PodMissing", naming="exceeded quota: team")
        site.on_node(node, "cp", "-a", directory, f"{directory}.old")
    store.await_ready()
    store.paxoskv("put", "key", "after the copy")
    with without_pod(store):
        site.on_node(node, "sh", "-ec", 'rm -r "$0"/*; cp -a "$0.old/." "$0"; rm -r "$0.old"', directory)
    store.await_condition("Stalled", "MemberExcluded", naming=f"{POD} is excluded as rolled_back")

    store.kube.run("sh", "-c", condition_of(store.resource(), "Stalled")["message"].split("run: ")[1])
    replaced_after = store.await_ready()
    expect(store.member_ids()[POD] != member, "the member was replaced")
    expect(not condition_of(store.resource(), "Stalled"), "the stall has ended")
    expect(store.paxoskv("get", "key", pod=POD) == "after the copy", "the new member has the write")
    expect("paxoskv.history" in site.on_node(node, "ls", directory), "the old volume has its files")
    expect(site.kube.get("pv", volume)["status"]["phase"] == "Released", "the old volume is retained")
    site.kube("patch", "pv", volume, "-p", '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}')
    # The end of its pods can freeze a small machine for long enough to depose the leader of the next scenario.
    site.kube("delete", "namespace", store.kube.namespace)
    return {"replaced_after": replaced_after}
