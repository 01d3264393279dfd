"""Members join and leave, and no request fails, although the clients keep their connections and repeat nothing."""

from .kube import Json, expect
from .nodes import await_replacement
from .site import OPERATOR, Site
from .store import MEMBERS, Store, is_ready

INTERVAL = 0.5  # with more writes, five new JVMs overload two cores, and requests time out for that reason


def scale(store: Store, replicas: int) -> None:
    store.change(replicas=replicas)
    store.await_ready()


def replace(store: Store, pod: str) -> None:
    old = store.member_ids()[pod]
    store.kube("annotate", "--overwrite", "pkv/demo", f"paxoskv.dev/replace={old}")
    await_replacement(store, pod, old)


def scale_and_replace(site: Site) -> Json:
    """Each step has new clients, so that some of them are connected to the members that leave."""
    store = site.store()
    with store.under_load(INTERVAL) as up:
        scale(store, 5)
    with store.under_load(INTERVAL) as down:
        scale(store, 3)
    with store.under_load(INTERVAL) as replacement:
        replace(store, store.leader())
    reports = {"up": up, "down": down, "replacement": replacement}
    expect(not any(report["failed"] for report in reports.values()), f"no write has failed: {reports}")
    expect(tuple(store.member_ids()) == MEMBERS, "the status lists no former member")
    store.kube("delete", "pvc", "data-demo-3", "data-demo-4")
    return reports


def take_back(site: Site) -> Json:
    """The operator dies while a leaving member stops, and the user withdraws the request."""
    store, operator = site.store(), site.kube.within(OPERATOR)
    members, pod = store.member_ids(), MEMBERS[-1]
    with store.under_load(INTERVAL) as report:
        store.kube("annotate", "--overwrite", "pkv/demo", f"paxoskv.dev/replace={members[pod]}")
        store.kube("wait", "pod", pod, "--for=jsonpath={.metadata.deletionTimestamp}", "--timeout=5m")
        operator("scale", "deployment/paxoskv-operator", "--replicas=0")
        try:
            site.kube.until("all members serve again", lambda: sum(map(is_ready, store.pods())) == len(MEMBERS))
            store.kube("annotate", "pkv/demo", "paxoskv.dev/replace-")
        finally:
            operator("scale", "deployment/paxoskv-operator", "--replicas=1")
    expect(not report["failed"], f"no write has failed: {report}")
    expect(store.member_ids() == members, "no member was replaced")
    return report
