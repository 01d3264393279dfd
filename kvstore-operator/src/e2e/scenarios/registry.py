"""Docker builds the native image, and pushes it to a registry that needs a login. Members and jobs pull it."""

import json
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from .addons import HOST, back_up, listens, program, running
from .kube import ROOT, Json, expect, say
from .site import BUCKET, Site, Skipped
from .store import Store

REGISTRY = f"{HOST}:5000"
USERS = "e2e:$2y$05$1hIe/IueuxH9qMV5vGIsC.MUDKBdPOpBttQEG6O0s98sKdeIpInW."  # htpasswd -nbB e2e e2e


@contextmanager
def registry(site: Site, work: Path) -> Iterator[None]:
    (work / "users").write_text(USERS)
    settings = {
        "version": "0.1",
        "http": {"addr": REGISTRY},
        "storage": {"filesystem": {"rootdirectory": str(work / "registry")}},
        "auth": {"htpasswd": {"realm": "e2e", "path": str(work / "users")}},
    }
    (work / "registry.json").write_text(json.dumps(settings))
    with running(site, "docker-registry", "serve", work / "registry.json"):
        site.kube.until("the registry listens", lambda: listens(5000))
        yield


def build_and_push(site: Site, work: Path) -> None:
    """The daemon runs on a node, which has its own /run, /var/lib and cgroups. The login stays in config.json."""
    host, docker = f"unix://{work}/docker.sock", program("docker")
    settings = {"hosts": [host], "insecure-registries": [REGISTRY], "deprecated-key-path": str(work / "key.json")}
    (work / "daemon.json").write_text(json.dumps(settings))
    options = (f"--config-file={work}/daemon.json", "--iptables=false", "--bridge=none", "--ip-forward=false")
    client = ("env", f"DOCKER_HOST={host}", f"DOCKER_CONFIG={work}", "DOCKER_BUILDKIT=1")
    build = (ROOT / "deploy/images/build", "--engine", docker, "--native", "--no-compile", "--push")
    with running(site, "dockerd", *options, node="control"):
        site.kube.until("Docker answers", lambda: site.kube.run(*client, docker, "ps", check=False))
        site.kube.run(*client, docker, "login", REGISTRY, "--username=e2e", "--password-stdin", stdin="e2e")
        site.kube.run(*client, *build, "--repository", f"{REGISTRY}/team", "--", "--network=none")
    say("the image is pushed")


def pull_with_login(site: Site) -> Json:
    if not (ROOT / "kvstore-node/target/paxoskv").exists():
        raise Skipped("needs the native executable")
    with tempfile.TemporaryDirectory() as work, registry(site, Path(work)):
        build_and_push(site, Path(work))
        site.install_operator(ROOT)
        kube = site.new_namespace_with_bucket()
        store = Store(kube)
        image = {"repository": f"{REGISTRY}/team/paxoskv", "variant": "Native", "pullPolicy": "Always"}
        site.create_cluster(kube, replicas=1, image={**image, "pullSecrets": ["login"]}, jvmOptions=None)
        kube.until("the status names the failed pull", lambda: "ImagePull" in json.dumps(store.status()))
        kube("create", "secret", "docker-registry", "login", f"--from-file=.dockerconfigjson={work}/config.json")
        store.await_ready()
        store.paxoskv("put", "image", "pulled")
        expect(store.paxoskv("get", "image") == "pulled", "the member serves")
        back_up(kube, BUCKET)
    site.clean_up()
    return {}
