"""etcd as two popular Helm charts deploy it, for a release named etcd.

The labels, URLs, ports and probes are those of the charts. The image is etcd's own, so the probes run the command that
the charts' scripts would. It lacks Bitnami's start scripts, which make a member start more slowly.
"""

import json
from dataclasses import dataclass

from .kube import Json, Kube

IMAGE = "registry.k8s.io/etcd:3.7.4-0"
PASSWORD = "secret"
RELEASE = {"app.kubernetes.io/name": "etcd", "app.kubernetes.io/instance": "etcd"}
PORTS = {"client": 2379, "peer": 2380}
METRICS_PORT = 12379


@dataclass(frozen=True)
class Etcd:
    """The objects of a release, and the name of its headless Service."""

    objects: list[Json]
    headless: str
    labels: dict[str, str]

    def manifest(self) -> str:
        return json.dumps({"apiVersion": "v1", "kind": "List", "items": self.objects})

    def names(self) -> list[str]:
        """What a takeover changes."""
        return ["statefulset/etcd", "service/etcd", f"service/{self.headless}"]


def bitnami(kube: Kube, first_probe: int = 60) -> Etcd:
    """Three members that also advertise their Service. They have a root password, signed tokens and a budget.

    After each start, the Service has no pod until the first probe.
    """
    labels, headless = {**RELEASE, "app.kubernetes.io/component": "etcd"}, "etcd-headless"
    key = kube.run("openssl", "genrsa", "2048")
    secret = {"stringData": {"etcd-root-password": PASSWORD, "token.pem": key}}
    variables = addresses(kube, headless, 3, "http")
    variables["ETCD_ADVERTISE_CLIENT_URLS"] += f",http://etcd.{kube.namespace}.svc.cluster.local:2379"
    variables["ETCD_AUTH_TOKEN"] = "jwt,priv-key=/secret/token.pem,sign-method=RS256,ttl=10m"
    variables["ETCD_DISASTER_RECOVERY"] = "no"
    timing = {"initialDelaySeconds": first_probe, **patience(5)}
    container = {
        "livenessProbe": {"httpGet": {"path": "/livez", "port": 2379}, "periodSeconds": 30, **timing},
        "readinessProbe": {**health_check(f"--user=root:{PASSWORD}"), **timing},
        "resources": {"requests": {"cpu": "250m", "memory": "256Mi"}, "limits": {"cpu": "375m", "memory": "384Mi"}},
    }
    open_ports = [{"ports": [{"port": port} for port in PORTS.values()]}]
    selector = {"matchLabels": labels}
    objects = [
        named("v1", "Secret", "etcd", secret),
        *services(labels, headless),
        members(labels, headless, 3, variables, container),
        named("policy/v1", "PodDisruptionBudget", "etcd", {"spec": {"minAvailable": "51%", "selector": selector}}),
        named(
            "networking.k8s.io/v1", "NetworkPolicy", "etcd", {"spec": {"podSelector": selector, "ingress": open_ports}}
        ),
    ]
    return Etcd(objects, headless, labels)


def groundhog2k(kube: Kube, replicas: int, tls: bool = False, volumes: bool = True, order: str = "Parallel") -> Etcd:
    """No logins, and a port for metrics. All three probes fail while etcd is fenced. TLS uses the Secret etcd."""
    headless = "etcd-internal"
    variables = addresses(kube, headless, replicas, "https" if tls else "http")
    variables["ETCD_LISTEN_METRICS_URLS"] = f"http://0.0.0.0:{METRICS_PORT}"
    probe = health_check()
    if tls:
        files = {"CERT": "tls.crt", "KEY": "tls.key", "TRUSTED_CA": "ca.crt"}
        variables |= {f"ETCD_{kind}_FILE": f"/secret/{name}" for kind, name in files.items()}
        variables["ETCD_CLIENT_CERT_AUTH"] = "true"
        login = ("--cert=/secret/tls.crt", "--key=/secret/tls.key")
        probe = health_check("--insecure-skip-tls-verify", "--insecure-transport=false", *login)
    container = {
        "startupProbe": {**probe, **patience(30)},
        "livenessProbe": {**probe, **patience(3)},
        "readinessProbe": {**probe, **patience(3)},
    }
    statefulset = members(RELEASE, headless, replicas, variables, container)
    statefulset["spec"]["podManagementPolicy"] = order
    if not volumes:
        del statefulset["spec"]["volumeClaimTemplates"]
        statefulset["spec"]["template"]["spec"]["volumes"].append({"name": "data", "emptyDir": {}})
    return Etcd([*services(RELEASE, headless), statefulset], headless, RELEASE)


def named(version: str, kind: str, name: str, content: Json) -> Json:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, "labels": RELEASE}, **content}


def health_check(*options: str) -> Json:
    return {"exec": {"command": ["etcdctl", "endpoint", "health", *options]}, "periodSeconds": 10}


def patience(failures: int) -> Json:
    return {"timeoutSeconds": 5, "failureThreshold": failures}


def addresses(kube: Kube, headless: str, replicas: int, scheme: str) -> dict[str, str]:
    domain = f"{headless}.{kube.namespace}.svc.cluster.local"
    return {
        "ETCD_NAME": "$(POD)",
        "ETCD_DATA_DIR": "/data/etcd",
        "ETCD_INITIAL_CLUSTER": ",".join(f"etcd-{n}=http://etcd-{n}.{domain}:2380" for n in range(replicas)),
        "ETCD_LISTEN_PEER_URLS": "http://0.0.0.0:2380",
        "ETCD_INITIAL_ADVERTISE_PEER_URLS": f"http://$(POD).{domain}:2380",
        "ETCD_LISTEN_CLIENT_URLS": f"{scheme}://0.0.0.0:2379",
        "ETCD_ADVERTISE_CLIENT_URLS": f"{scheme}://$(POD).{domain}:2379",
    }


def services(labels: dict[str, str], headless: str) -> list[Json]:
    ports = [{"name": name, "port": port, "targetPort": name} for name, port in PORTS.items()]
    spec = {"selector": labels, "ports": ports}
    return [
        named("v1", "Service", "etcd", {"spec": spec}),
        named("v1", "Service", headless, {"spec": {**spec, "clusterIP": "None", "publishNotReadyAddresses": True}}),
    ]


def members(labels: dict[str, str], headless: str, replicas: int, variables: dict[str, str], more: Json) -> Json:
    pod_name = {"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}
    container = {
        "name": "etcd",
        "image": IMAGE,
        "env": [pod_name, *({"name": name, "value": value} for name, value in variables.items())],
        "ports": [{"name": name, "containerPort": port} for name, port in PORTS.items()],
        "volumeMounts": [{"name": "data", "mountPath": "/data"}, {"name": "secret", "mountPath": "/secret"}],
        **more,
    }
    pod = {
        "securityContext": {"runAsUser": 1001, "fsGroup": 1001},
        "containers": [container],
        "volumes": [{"name": "secret", "secret": {"secretName": "etcd", "optional": True}}],
    }
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "400Mi"}}}
    spec = {
        "replicas": replicas,
        "serviceName": headless,
        "podManagementPolicy": "Parallel",
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
    }
    return named("apps/v1", "StatefulSet", "etcd", {"spec": spec})
