"""A cluster moves to another storage class, after a wrong name was corrected, and no request fails."""

import json

from .kube import ROOT, Json, expect
from .planned import INTERVAL
from .site import Site
from .store import Store


def classes_of(store: Store) -> list[str]:
    return [claim["spec"]["storageClassName"] for claim in store.kube.items("pvc")]


def set_reclaim_policy(site: Site, volumes: list[str], policy: str) -> None:
    site.kube("patch", "pv", *volumes, "-p", json.dumps({"spec": {"persistentVolumeReclaimPolicy": policy}}))


def change_class(site: Site) -> Json:
    """With --release, its operator creates the cluster."""
    site.install_operator(site.release or ROOT)
    store = Store(site.new_namespace())
    site.create_cluster(store.kube)
    store.await_ready()
    store.await_condition("UsersApplied", "LoginRequired")
    members, old, new = set(store.member_ids().values()), classes_of(store)[0], store.kube.namespace
    volumes = [claim["spec"]["volumeName"] for claim in store.kube.items("pvc")]
    site.install_operator(ROOT)
    site.kube.create({**site.kube.get("storageclass", old), "metadata": {"name": new}})
    try:
        with store.under_load(INTERVAL) as report:
            store.change(storage={"storageClassName": "missing"}, updateStrategy={"readyTimeout": "10s"})
            store.await_condition("Stalled", "StorageClassStalled", "reclaim policy")
            set_reclaim_policy(site, volumes, "Retain")
            store.await_condition("Stalled", "StorageClassStalled", "missing")
            expect(classes_of(store).count(old) == 2, "the other members have kept their volumes")
            store.change(storage={"storageClassName": new, "size": "600Mi"}, updateStrategy=None)
            site.kube.until("all claims have the class", lambda: store.resource() and classes_of(store) == [new] * 3)
    finally:
        site.kube("delete", "storageclass", new)
    expect(all(site.kube.get("pv", volume) for volume in volumes), "the old volumes still exist")
    set_reclaim_policy(site, volumes, "Delete")
    expect(not report["failed"], f"no write has failed: {report}")
    expect(members.isdisjoint(store.member_ids().values()), "all members are new")
    sizes = {claim["status"]["capacity"]["storage"] for claim in store.kube.items("pvc")}
    expect(sizes == {"600Mi"}, f"all volumes have the new size: {sizes}")
    site.kube("delete", "namespace", site.namespaces.pop(), "--wait=false")
    return report
