"""A whole namespace is copied, with its workloads. The copied pods run while a member of the original is down."""

import time

from .kube import Json, Kube, expect
from .site import BUCKET, Site, custom
from .store import MEMBERS, Store, condition_of, is_ready

# Longer than DNS caches an address, and than members wait between two attempts to connect.
INTRUSION_SECONDS = 35


def saved(kube: Kube, *selection: str) -> list[Json]:
    objects = [one for one in kube.items(*selection) if one["metadata"]["name"] not in ("default", "kube-root-ca.crt")]
    for one in objects:
        old, spec = one["metadata"], one.get("spec", {})
        annotations = {name: text for name, text in old.get("annotations", {}).items() if not name.startswith("pv.")}
        one["metadata"] = {"name": old["name"], "labels": old.get("labels"), "annotations": annotations}
        one.pop("status", None)
        for field in ("volumeName", "nodeName", "clusterIPs"):
            spec.pop(field, None)
        if spec.get("clusterIP") != "None":
            spec.pop("clusterIP", None)
    return objects


def await_backup(kube: Kube) -> str:
    kube.until("the backup is saved", lambda: condition_of(kube.get("pkvb/monday"), "Complete").get("status") == "True")
    return str(kube.get("pkvb/monday")["status"]["file"])


def copy_volumes(site: Site, original: Store, copy: Store) -> None:
    """The claims keep the annotation that selects their node, so they are bound without pods."""
    kube = copy.kube
    kube.create(*saved(original.kube, "pvc"))
    kube.until("the claims are bound", lambda: all(one["status"]["phase"] == "Bound" for one in kube.items("pvc")))
    for pod in MEMBERS:
        site.on_node(original.node_of(pod), "cp", "-a", original.volume_of(pod) + "/.", copy.volume_of(pod))


def expect_no_intrusion(copy: Store, seconds: int) -> None:
    """A copy that is admitted as a member becomes ready."""
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        expect(not any(map(is_ready, copy.pods())), "no copied pod becomes ready")
        time.sleep(2)


def have_started(pods: list[Json]) -> bool:
    return all(pod["status"]["phase"] == "Running" for pod in pods)


def beside_the_original(site: Site) -> Json:
    original, copy = site.store(), Store(site.new_namespace())
    original.paxoskv("put", "drill", "before the copy")
    original.kube.create(custom("PaxosKVBackup", "monday", {"clusterName": "demo", "destination": {"s3": BUCKET}}))
    file, members = await_backup(original.kube), original.member_ids()
    copy_volumes(site, original, copy)
    workloads = saved(original.kube, "secrets,configmaps,serviceaccounts,services")
    workloads += saved(original.kube, "pods", *MEMBERS)
    workloads += saved(original.kube, "statefulsets,deployments,cronjobs,pdb,networkpolicies")
    down = original.status()["leader"]
    node = original.node_of(down)
    with original.under_load() as report:
        copy.kube.create(*workloads)
        site.kube.until("the copied pods have started", lambda: have_started(copy.pods()))
        expect_no_intrusion(copy, 10)
        site.kube("cordon", node)
        original.kube("delete", "pod", down)
        expect_no_intrusion(copy, INTRUSION_SECONDS)
        site.kube("uncordon", node)
        original.await_ready()

        copy.kube.create(*saved(original.kube, "pkv,pkvb"))
        copy.await_condition("Degraded", "CopiedClaim")
        site.kube.until("the copy has no pods", lambda: not copy.kube.items("pods"))
        expect(await_backup(copy.kube) == file and not copy.kube.items("jobs"), "the backup does not run again")
        make_independent(copy)
        expect(copy.status()["clusterId"] != original.status()["clusterId"], "the copy has an id of its own")
        expect(copy.paxoskv("get", "drill") == "before the copy", "the copy has the data")
        copy.paxoskv("put", "drill", "in the copy")
        expect(original.paxoskv("get", "drill") == "before the copy", "the copy does not write to the original")
        site.kube("delete", "namespace", copy.kube.namespace)
    expect(original.member_ids() == members, "the original has kept its members")
    return report


def make_independent(copy: Store) -> None:
    claim = copy.kube.get("pvc/data-demo-0")
    request = {
        "acknowledgeDataLoss": claim["metadata"]["annotations"]["paxoskv.dev/cluster-id"],
        "configEpoch": "0",
        "requestedAt": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()),
    }
    copy.change(recovery=request)
    copy.await_condition("Degraded", "OldVolumes")
    copy.change(recovery={"deleteOtherVolumes": True})
    copy.await_ready()
