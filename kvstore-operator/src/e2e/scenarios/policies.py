"""kube-router enforces the network policies, in a namespace that denies everything else."""

from contextlib import ExitStack

from .addons import back_up, running
from .archive import archivers, await_archive_of_now
from .kube import ROOT, Json
from .site import BUCKET, Site
from .store import TOOLS, Store

DENY_ALL = {
    "apiVersion": "networking.k8s.io/v1",
    "kind": "NetworkPolicy",
    "metadata": {"name": "deny-all"},
    "spec": {"podSelector": {}, "policyTypes": ["Ingress", "Egress"]},
}
TOOLS_PEER = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": TOOLS}}}
PROBE = """
import socket, sys
socket.setdefaulttimeout(1)
print(*(port for port in sys.argv[2:] if socket.socket().connect_ex((sys.argv[1], int(port))) == 0))
"""


def open_ports(store: Store) -> list[str]:
    """Those of a member and of the archiver, for the pod of the tools."""
    tools, probe = store.kube.within(TOOLS), ("exec", "tools", "-c", "client", "--", "python3", "-c", PROBE)
    member, archiver = (pods[0]["status"]["podIP"] for pods in (store.pods(), archivers(store)))
    return (tools(*probe, member, "3000", "4000", "5000") + tools(*probe, archiver, "9090")).split()


def enforced(site: Site) -> Json:
    with ExitStack() as firewalls:
        for node in site.zones:
            firewalls.enter_context(running(site, "network-policies", node=node))
        site.install_operator(ROOT)
        kube = site.new_namespace_with_bucket()
        store = Store(kube)
        kube.create(DENY_ALL)
        policy = {"clients": {"matchLabels": {"app": "tools"}}, "egress": {"rules": [{"to": [TOOLS_PEER]}]}}
        archive = {"destination": {"s3": BUCKET, "directory": kube.namespace}}
        site.create_cluster(kube, networkPolicy=policy, archive=archive)
        store.await_ready()
        back_up(kube, BUCKET)
        store.await_condition("Archived", "UpToDate")
        await_archive_of_now(store)
        kube.until("a client's label opens no port for another namespace", lambda: not open_ports(store))
        store.change(networkPolicy={"from": [TOOLS_PEER]})
        kube.until("a client reaches all but the peer port", lambda: open_ports(store) == ["4000", "5000", "9090"])
    kube.until("the peer port is open without enforcement", lambda: "3000" in open_ports(store))
    site.clean_up()
    return {}
