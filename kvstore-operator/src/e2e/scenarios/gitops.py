"""The health rules of Flux, and those of deploy/argocd for Argo CD, judge resources that the operator keeps."""

import json
import re

from .addons import program
from .kube import ROOT, Json, Kube, expect
from .site import BUCKET, Site, custom
from .store import Store


def health(kube: Kube, resource: str) -> str:
    """The verdict of Flux, and that of Argo CD."""
    rules = (ROOT / "deploy/argocd/health-rules.yaml").read_text()
    (rule,) = re.findall(rf"health\.paxoskv\.dev_{json.loads(resource)['kind']}: \|\n((?:    .*\n)+)", rules)
    return kube.run(program("gitops-health"), rule, stdin=resource).strip()


def await_health(kube: Kube, name: str, verdicts: str) -> None:
    kube.until(f"{name} is {verdicts}", lambda: health(kube, kube("get", name, "-o", "json")) == verdicts)


def expect_progress(kube: Kube, *change: str, stdin: str = "") -> None:
    """The answer of the API server has the status from before the operator saw the change."""
    verdicts = health(kube, kube(*change, "-o", "json", stdin=stdin))
    expect(verdicts == "InProgress Progressing", f"the tools wait after {change}: {verdicts}")


def health_rules(site: Site) -> Json:
    program("gitops-health")
    site.install_operator(ROOT)
    kube = site.new_namespace_with_bucket()
    site.create_cluster(kube, replicas=1)
    await_health(kube, "pkv/demo", "InProgress Progressing")
    await_health(kube, "pkv/demo", "Current Healthy")
    for name, spec in (("good", {"clusterName": "demo"}), ("bad", {"clusterName": "missing", "timeout": "1s"})):
        backup = custom("PaxosKVBackup", name, {**spec, "destination": {"s3": BUCKET}})
        expect_progress(kube, "create", "-f", "-", stdin=json.dumps(backup))
    await_health(kube, "pkvb/good", "Current Healthy")
    await_health(kube, "pkvb/bad", "Failed Degraded")
    expect_progress(kube, "patch", "pkv/demo", "--type=merge", "-p", '{"spec": {"hibernate": true}}')
    await_health(kube, "pkv/demo", "InProgress Suspended")
    kube.until("the member has stopped", lambda: not Store(kube).pods())
    kube("create", "quota", "no-pods", "--hard=pods=0")
    Store(kube).change(hibernate=False, updateStrategy={"readyTimeout": "5s"})
    await_health(kube, "pkv/demo", "Failed Degraded")
    kube("delete", "quota", "no-pods")
    await_health(kube, "pkv/demo", "Current Healthy")
    site.clean_up()
    return {}
