"""The charts are upgraded from a release while clients write, and paxoskv-etcd is left for the operator."""

import json
import re
import tempfile
import textwrap
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from .etcd_chart import NAME, TLS, Release, create_certificate, under_writes
from .kube import ROOT, Json, Kube, expect
from .site import OPERATOR, Site, Skipped
from .store import TOOLS, Store, is_ready

RENAMED = "shop-kv"


def released(site: Site) -> Path:
    if not site.release:
        raise Skipped("needs --release")
    site.clean_up()
    site.kube.until("the client runs", lambda: is_ready(site.kube.within(TOOLS).get("pod/tools")))
    return site.release


@contextmanager
def released_etcd_chart(site: Site, name: str) -> Iterator[tuple[Release, str]]:
    """Installs the release, and then puts this working copy into the parent chart. Also yields the CA."""
    checkout = released(site)
    with tempfile.TemporaryDirectory() as directory:
        release = Release(site, Path(directory), {"rbac": {"rootPassword": "first"}, "client": TLS, "peer": TLS}, name)
        ca = create_certificate(release, Path(directory))
        release.use(checkout)
        release.helm("install")
        release.await_ready()
        release.use(ROOT)
        yield release, ca
        release.uninstall()


def upgrade_etcd_chart(site: Site) -> Json:
    with released_etcd_chart(site, NAME) as (release, ca), under_writes(release, ca) as report:
        release.helm("upgrade")
    return report


def upgrade_renamed_etcd_chart(site: Site) -> Json:
    """A second upgrade restarts nobody, and a rollback works."""
    with released_etcd_chart(site, RENAMED) as (release, ca), under_writes(release, ca) as report:
        release.helm("upgrade")
        release.await_ready()
        pods = release.pod_ids()
        release.helm("upgrade")
        release.await_ready()
        expect(release.pod_ids() == pods, "the second upgrade has restarted no member")
        release.kube.run("helm", "rollback", "shop", "1", "-n", release.kube.namespace)
    return report


def runtime(site: Site, checkout: Path) -> Json:
    """The fields of a cluster's spec that select the program. A release always runs on the JVM."""
    if site.native and checkout == ROOT:
        return {"image": {"variant": "Native"}}
    image = {} if checkout == ROOT else {"image": {"repository": f"{site.release_images}/paxoskv"}}
    return {"jvmOptions": ["-XX:TieredStopAtLevel=1"], **image}


def install_cluster_chart(site: Site, kube: Kube, checkout: Path) -> None:
    """As a dependency without `name`. At the upgrade, the parent is one that only an existing cluster may have."""
    with tempfile.TemporaryDirectory() as directory:
        parent = Path(directory)
        (parent / "Chart.yaml").write_text(json.dumps({"apiVersion": "v2", "name": "demo", "version": "1.0.0"}))
        if checkout == ROOT:
            (parent / "templates").mkdir()
            (parent / "templates/_helpers.tpl").write_text('{{ define "demo.fullname" }}{{ .Release.Name }}{{ end }}')
        (parent / "charts").mkdir()
        kube.run("helm", "package", checkout / "helm/paxoskv-cluster", "--destination", parent / "charts")
        values = json.dumps({"paxoskv-cluster": {"spec": {"storage": {"size": "512Mi"}, **runtime(site, checkout)}}})
        kube.run("helm", "upgrade", "--install", "demo", parent, "-n", kube.namespace, "-f", "-", stdin=values)


def upgrade_operator_and_cluster_charts(site: Site) -> Json:
    checkout = released(site)
    site.install_operator(checkout)
    store = Store(site.new_namespace())
    install_cluster_chart(site, store.kube, checkout)
    store.await_ready()
    store.await_condition("UsersApplied", "LoginRequired")
    members, pods = store.member_ids(), {pod["metadata"]["uid"] for pod in store.pods()}
    with store.under_load(interval=0.5) as report:
        site.install_operator(ROOT)
        site.kube.until("the old operator has ended", lambda: len(site.kube.within(OPERATOR).items("pods")) == 1)
        install_cluster_chart(site, store.kube, ROOT)
    expect(not report["failed"], f"no write has failed: {report}")
    expect(pods.isdisjoint(pod["metadata"]["uid"] for pod in store.pods()), "each member has restarted")
    expect(store.member_ids() == members, "no member was replaced")
    store.kube.run("helm", "test", "demo", "-n", store.kube.namespace)
    site.clean_up()
    return report


def move_to_operator(site: Site) -> Json:
    """Runs the commands of the manual, with small volumes and the images of this run."""
    page = (ROOT / "src-docs/how-to/etcd-chart.md").read_text()
    section = page.split("\n## Move to the operator\n")[1].split("\n## ")[0]
    commands = "".join(map(textwrap.dedent, re.findall(r"```sh kubernetes\n(.*?) *```", section, re.DOTALL)))
    site.install_operator(ROOT)
    with tempfile.TemporaryDirectory() as directory:
        release = Release(site, Path(directory), {"rbac": {"existingSecret": "root"}})
        kube, values = release.kube, Path(directory) / "cluster.json"
        kube("create", "secret", "generic", "root", "--from-literal=etcd-root-password=first")
        release.helm("install")
        release.await_ready()
        release.paxoskv("put", "greeting", "hello")
        values.write_text(json.dumps({"spec": {"storage": {"size": "512Mi"}, **runtime(site, ROOT)}}))
        setup = f"""cd '{ROOT}'
            kubectl() {{ command kubectl -n {kube.namespace} "$@"; }}
            helm() {{ command helm -n {kube.namespace} "$@" -f '{values}'; }}
        """
        kube.run("bash", "-ec", setup + commands.replace("8Gi", "512Mi"))
    stored = kube("exec", "store-0", "--", "paxoskv", "get", "greeting")
    expect(stored.strip() == "hello", "the new cluster has the data")
    site.clean_up()
    return {}
