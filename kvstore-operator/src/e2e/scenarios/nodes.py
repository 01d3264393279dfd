"""Nodes are drained, die or are lost, and the leader follows its zone."""

from .kube import Json, expect, say
from .site import OPERATOR, Site
from .store import Store, is_ready


def drain_each(site: Site) -> Json:
    store = site.store()
    members = store.member_ids()
    with store.under_load() as report:
        for node in site.zones:
            say(f"draining {node}")
            site.kube("drain", node, "--ignore-daemonsets", "--delete-emptydir-data")
            store.await_condition("Ready", "MembersNotReady")  # the local volume keeps the pod away
            site.kube("uncordon", node)
            store.await_ready()
    expect(store.member_ids() == members, "no member was replaced")
    return report


def kill_leader(site: Site) -> Json:
    store = site.store()
    members, leader = store.member_ids(), store.leader()
    with store.under_load() as report, site.dead(store.node_of(leader)):
        report["noticed_after"] = store.await_condition("Ready", "MembersNotReady")
        store.await_condition("Degraded", "NodeUnreachable", naming=leader)
        site.kube.until("another member leads", lambda: store.status().get("leader") not in (None, leader))
        store.paxoskv("put", "without", leader, pod=store.status()["leader"])
    expect(store.member_ids() == members, "no member was replaced")
    return report


def kill_operator(site: Site) -> Json:
    store = site.store()
    node = next(filter(is_ready, site.kube.within(OPERATOR).items("pods")))["spec"]["nodeName"]
    with store.under_load() as report, site.dead(node):
        store.await_condition("Ready", "MembersNotReady")  # which only its successor can report
    return report


def await_replacement(store: Store, pod: str, old_id: str) -> None:
    store.kube.until(f"{pod} is a new member", lambda: store.member_ids().get(pod) not in (None, old_id))
    store.await_ready()


def lose_with_volume(site: Site) -> Json:
    store = site.store()
    store.change(replacement={"policy": "Auto", "after": "10s"})
    pod = store.leader()
    node, lost = store.node_of(pod), store.member_ids()[pod]
    with store.under_load() as report:
        with site.dead(node):
            site.kube("delete", "node", node)
            await_replacement(store, pod, lost)
            store.await_condition("FaultTolerant", "QuorumOnOneNode")
        crowded = store.member_ids()[pod]
        store.kube("annotate", "--overwrite", "pkv/demo", f"paxoskv.dev/replace={crowded}")
        await_replacement(store, pod, crowded)
        store.await_condition("FaultTolerant", "Spread")
    return report


def leader_zone(site: Site) -> Json:
    store = site.store()
    status, pods = store.status(), [pod["metadata"]["uid"] for pod in store.pods()]
    for member in status["members"]:
        expect(member["zone"] == site.zones[store.node_of(member["name"])], f"the zone is that of the node: {member}")
    wanted = next(member for member in status["members"] if member["name"] != status["leader"])

    def leads() -> bool:
        return bool(store.status().get("leader") == wanted["name"])

    with store.under_load() as report:
        store.change(leaderZones=[wanted["zone"]])
        report["moved_after"] = site.kube.until(f"{wanted['name']} leads", leads)
        expect([pod["metadata"]["uid"] for pod in store.pods()] == pods, "no member has restarted")
        site.kube("cordon", wanted["node"])
        store.kube("delete", "pod", wanted["name"])
        site.kube.until("another zone leads", lambda: store.status().get("leader") not in (None, wanted["name"]))
        site.kube("uncordon", wanted["node"])
        report["returned_after"] = site.kube.until(f"{wanted['name']} leads again", leads)
    store.change(leaderZones=None)
    return report
