"""Prometheus scrapes a cluster, its archiver and the operator, and evaluates the alerts and the dashboards."""

import json
import re
import tempfile
from pathlib import Path
from string import Template
from typing import Any

from .addons import HOST, curl, program, running
from .kube import ROOT, Json, Kube, expect
from .site import Site
from .store import MEMBERS, Store, is_ready

MONITORING = ROOT / "deploy/monitoring"
URL = f"http://{HOST}:9090"
# These metrics appear with their first event, or with a feature that the cluster does not use.
LATE = re.compile("damaged|diverged|fallbacks|installed|learner_|schedule_|backups_")
# The counters of these alerts include the failures of earlier scenarios.
CUMULATIVE = {"PaxosKVBackupFailed", "PaxosKVOperatorFails", "PaxosKVOperatorRejected"}


def spec_of(kube: Kube, file: Path) -> Json:
    return dict(json.loads(kube("patch", "--local", "-f", file, "--type=merge", "-p", "{}", "-o", "json"))["spec"])


def label(name: str) -> str:
    return re.sub(r"\W", "_", name)


def snake_case(fields: Json) -> Json:
    return {re.sub("(?=[A-Z])", "_", name).lower(): value for name, value in fields.items()}


def target(pod: Json, port: str, copied_labels: list[str]) -> Json:
    metadata = pod["metadata"]
    (number,) = (one["containerPort"] for one in pod["spec"]["containers"][0]["ports"] if one["name"] == port)
    labels = {"namespace": metadata["namespace"], "pod": metadata["name"]}
    labels.update({label(name): metadata["labels"][name] for name in copied_labels})
    for name in metadata.get("annotations", {}):
        labels[f"__meta_kubernetes_pod_annotationpresent_{label(name)}"] = "true"
    return {"targets": [f"{pod['status']['podIP']}:{number}"], "labels": labels}


def scrape_config(kube: Kube, file: Path) -> Json:
    """Translates a PodMonitor in place of the Prometheus operator. Debian's Prometheus cannot discover pods."""
    monitor = spec_of(kube, file)
    (endpoint,) = monitor["podMetricsEndpoints"]
    selector = ",".join(map("=".join, monitor["selector"]["matchLabels"].items()))
    pods = filter(is_ready, kube.items("pods", "-l", selector, *([] if "namespaceSelector" in monitor else ["-A"])))
    return {
        "job_name": file.stem,
        "metrics_path": endpoint["path"],
        "tls_config": snake_case(endpoint.get("tlsConfig", {})),
        "relabel_configs": list(map(snake_case, endpoint.get("relabelings", []))),
        "metric_relabel_configs": list(map(snake_case, endpoint.get("metricRelabelings", []))),
        "static_configs": [target(pod, endpoint["port"], monitor.get("podTargetLabels", [])) for pod in pods],
    }


def configure(kube: Kube, work: Path) -> Path:
    for file in MONITORING.glob("*-alerts.yaml"):
        (work / file.name).write_text(json.dumps(spec_of(kube, file)))
    settings = {
        "global": {"scrape_interval": "3s", "evaluation_interval": "2s"},
        "rule_files": ["*-alerts.yaml"],
        "scrape_configs": [scrape_config(kube, file) for file in MONITORING.glob("*-podmonitor.yaml")],
    }
    (work / "prometheus.json").write_text(json.dumps(settings))
    return work / "prometheus.json"


def api(kube: Kube, path: str, *options: str) -> Any:
    return json.loads(curl(kube, f"{URL}/api/v1/{path}", *options))["data"]


def query(kube: Kube, expression: str) -> list[Json]:
    return list(api(kube, "query", "--data-urlencode", f"query={expression}")["result"])


def active_alerts(kube: Kube) -> dict[str, str]:
    """With their descriptions, and also while they wait for the time in `for`."""
    return {one["labels"]["alertname"]: one["annotations"]["description"] for one in api(kube, "alerts")["alerts"]}


def dashboard_queries(namespace: str) -> list[str]:
    variables = {"namespace": namespace, "cluster": "demo", "pod": ".*", "__rate_interval": "1m"}
    panels = [one for file in MONITORING.glob("dashboards/*") for one in json.loads(file.read_text())["panels"]]
    return [Template(one["expr"]).safe_substitute(variables) for panel in panels for one in panel.get("targets", [])]


def check_queries(kube: Kube) -> Json:
    rules = [rule for group in api(kube, "rules")["groups"] for rule in group["rules"]]
    failed = [rule for rule in rules if rule["health"] != "ok"]
    expect(not failed, f"each rule is evaluated: {failed}")
    panels = dashboard_queries(kube.namespace)
    with_data = sum(bool(query(kube, expression)) for expression in panels)
    used = set(re.findall(r"\bpaxoskv_(?!dev_)\w+", " ".join(panels + [rule["query"] for rule in rules])))
    missing = sorted(name for name in used - set(api(kube, "label/__name__/values")) if not LATE.search(name))
    expect(not missing, f"each metric of a query exists: {missing}")
    return {"rules": len(rules), "queries": len(panels), "queries_with_data": with_data}


def lose_quorum(site: Site, store: Store) -> None:
    kube, expected = store.kube, {"PaxosKVNoQuorum", "PaxosKVNoLeader", "PaxosKVClusterDegraded"}
    kube("cordon", *site.zones)
    kube("delete", "pods", *MEMBERS[1:], "--now")
    kube.until("the alerts report the lost quorum", lambda: expected <= set(active_alerts(kube)))
    texts = active_alerts(kube)
    expect(all(f"{kube.namespace}/demo" in texts[name] for name in expected), f"they name the cluster: {texts}")


def alerts_and_dashboards(site: Site) -> Json:
    program("prometheus")
    site.clean_up()
    store = site.store()
    kube = store.kube
    store.await_condition("Archived", "UpToDate")
    store.paxoskv("put", "watched", "by Prometheus")
    with tempfile.TemporaryDirectory() as work:
        files = (f"--config.file={configure(kube, Path(work))}", f"--storage.tsdb.path={work}/data")
        with running(site, "prometheus", *files, f"--web.listen-address={HOST}:9090"):
            kube.until("Prometheus is ready", lambda: "is Ready" in curl(kube, f"{URL}/-/ready", check=False))
            kube.until("it has scraped five pods twice", lambda: len(query(kube, "sum_over_time(up[1m]) > 1")) == 5)
            expect(len(query(kube, 'up{paxoskv_dev_cluster="demo"}')) == 3, "the archiver counts as no member")
            expect(query(kube, 'paxoskv_archive_failing{paxoskv_dev_cluster="demo"}'), "the archive has its cluster")
            kube.until("no alert is active", lambda: set(active_alerts(kube)) <= CUMULATIVE)
            lose_quorum(site, store)
            report = check_queries(kube)
    site.clean_up()
    return report
