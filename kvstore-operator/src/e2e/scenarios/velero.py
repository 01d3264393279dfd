"""Velero saves members under load. The manual's commands restore them beside the original, and in place.

This uses Velero's file system backup, with Kopia and MinIO. The copy must become a cluster of its own, while no write
to the original fails. After the restore in place, the commands in the status must recover the cluster.
"""

import base64
import hashlib
import json
import re
import shlex
import tarfile
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from string import Template

from . import minio
from .addons import back_up, curl, program
from .kube import ROOT, Json, Kube, expect, say
from .restore import have_started, make_independent
from .site import BUCKET, Site
from .store import Store, condition_of

IMAGE = "localhost/e2e/velero:1"
SAVE, RESTORE_MEMBERS, RESTORE_REST = range(3)  # the commands of the manual


def load_image(site: Site, work: Path) -> None:
    with tarfile.open(work / "layer", "w") as layer:
        layer.add(work, "tmp", recursive=False)
        for name in ("velero", "velero-restore-helper"):
            layer.add(program(name), name)
    digest = hashlib.sha256((work / "layer").read_bytes()).hexdigest()
    config = {
        "architecture": site.kube.items("nodes")[0]["status"]["nodeInfo"]["architecture"],
        "os": "linux",
        "config": {"Entrypoint": ["/velero"], "Env": ["HOME=/tmp", "AWS_EC2_METADATA_DISABLED=true"]},
        "rootfs": {"type": "layers", "diff_ids": [f"sha256:{digest}"]},
    }
    (work / "config").write_text(json.dumps(config))
    (work / "manifest.json").write_text(json.dumps([{"Config": "config", "RepoTags": [IMAGE], "Layers": ["layer"]}]))
    site.kube.run("tar", "-C", work, "-cf", work / "image", "manifest.json", "config", "layer")
    site.kube.run(site.driver, "load", work / "image")


def velero(server: Kube, *arguments: str) -> str:
    return server.run(program("velero"), "--namespace", server.namespace, *arguments)


@contextmanager
def installed(site: Site, work: Path) -> Iterator[Kube]:
    load_image(site, work)
    (work / "keys").write_text(f"[default]\naws_access_key_id={minio.ADMIN}\naws_secret_access_key={minio.ADMIN}\n")
    server = site.new_namespace()
    parts = (f"--image={IMAGE}", f"--plugins={IMAGE}", "--use-node-agent", "--use-volume-snapshots=false")
    location = f"--backup-location-config=region=us-east-1,s3ForcePathStyle=true,s3Url={minio.URL}"
    velero(server, "install", *parts, "--provider=aws", "--bucket=backups", f"--secret-file={work}/keys", location)
    try:
        yield server
    finally:
        server("delete", "clusterrolebinding", f"velero-{server.namespace}")
        for name in server("get", "restores,podvolumebackups,podvolumerestores", "-o", "name").split():
            server("patch", name, "--type=merge", "-p", '{"metadata":{"finalizers":null}}')


def run_step(server: Kube, number: int, source: Store, target: Store) -> None:
    """Runs a command of the manual. It exits with 0 also if Velero fails."""
    page = (ROOT / "src-docs/operations/kubernetes-backups.md").read_text().replace("\\\n", "")
    command = Template(re.findall(r"^ *velero (.*)", page, re.MULTILINE)[number])
    kind, *arguments = shlex.split(command.substitute(FROM=source.kube.namespace, TO=target.kube.namespace))
    output = velero(server, kind, *arguments)
    name = output.split('"')[1]
    status = server.get(f"{kind}.velero.io/{name}")["status"]
    expect(status["phase"] == "Completed", f"Velero succeeds: {velero(server, kind, 'describe', name)}")
    say(f"the {kind} {name} is complete: {status['progress']}")


def answers(store: Store, path: str) -> list[str]:
    """Asks each pod at its address, also if it is not ready. Leaves out errors."""
    data = store.kube.get("secret/demo-app")["data"]
    with tempfile.NamedTemporaryFile(buffering=0) as login:
        login.write(b"\n".join(base64.b64decode(data[name]) for name in ("tls.crt", "tls.key")))
        options = ("--insecure", "--cert", login.name, "--max-time", "3", "--write-out", "%{http_code}")
        urls = [f"https://{pod['status']['podIP']}:4000/api/v1/{path}" for pod in store.pods()]
        replies = [curl(store.kube, *options, url, check=False) for url in urls]
    return [reply[:-3] for reply in replies if reply.endswith(("200", "404"))]


def expect_value(store: Store, value: str) -> None:
    found = answers(store, "kv/drill")
    expect(found == [value] * 3, f"each member has '{value}': {found}")


def restore(server: Kube, source: Store, target: Store) -> None:
    run_step(server, RESTORE_MEMBERS, source, target)
    server.until("the restored pods have started", lambda: len(target.pods()) == 3 and have_started(target.pods()))
    end = time.monotonic() + 10
    while time.monotonic() < end:
        expect(not answers(target, "kv/drill"), "no member answers before the Services are restored")
        time.sleep(1)
    run_step(server, RESTORE_REST, source, target)


def restore_copy(server: Kube, original: Store, copy: Store) -> None:
    members = original.member_ids()
    restore(server, original, copy)
    copy.await_condition("Degraded", "CopiedClaim")
    server.until("the copy has no pods", lambda: not copy.kube.items("pods"))
    copy.kube("wait", "pkvb/saved", "--for=condition=Complete")
    same_file = len({store.kube.get("pkvb/saved")["status"]["file"] for store in (copy, original)}) == 1
    expect(same_file and not copy.kube.items("jobs"), "the backup does not run again")
    make_independent(copy)
    expect(copy.status()["clusterId"] != original.status()["clusterId"], "the copy has an id of its own")
    expect_value(copy, "before the backup")
    copy.paxoskv("put", "drill", "in the copy")
    expect_value(original, "after the backup")
    expect(original.member_ids() == members, "the original has kept its members")


def follow_the_status(store: Store) -> list[str]:
    """Which members count as rolled back depends on the order in which their files were read."""
    commands: list[str] = []

    def is_ready() -> bool:
        resource = store.resource()
        stall = condition_of(resource, "Stalled")
        if stall.get("reason") in ("MemberExcluded", "OldVolumes"):
            for command in set(re.findall("[Rr]un: (.*)", stall["message"])) - set(commands):
                commands.append(command)
                store.kube.run("sh", "-c", command)
        return condition_of(resource, "Ready").get("status") == "True"

    store.kube.until("the commands of the status have made the cluster Ready", is_ready)
    return commands


@contextmanager
def velero_and_store(site: Site) -> Iterator[tuple[Kube, Store]]:
    program("velero")
    site.clean_up()
    with minio.server(site), tempfile.TemporaryDirectory() as work, installed(site, Path(work)) as server:
        store = site.store()
        server("rollout", "status", "daemonset/node-agent")
        server("wait", "backupstoragelocation/default", "--for=jsonpath={.status.phase}=Available")
        yield server, store
    site.clean_up()


def save(server: Kube, store: Store) -> None:
    store.paxoskv("put", "drill", "before the backup")
    run_step(server, SAVE, store, store)
    store.paxoskv("put", "drill", "after the backup")


def beside_the_original(site: Site) -> Json:
    with velero_and_store(site) as (server, original):
        back_up(original.kube, BUCKET)
        with original.under_load(interval=1) as report:
            save(server, original)
            restore_copy(server, original, Store(site.new_namespace()))
    return report


def in_place(site: Site) -> Json:
    with velero_and_store(site) as (server, store):
        with store.under_load(interval=1):
            save(server, store)
        site.kube("delete", "namespace", store.kube.namespace, "--wait=false")
        store.kube("delete", "pods", "--all", "--now")
        site.kube("wait", "--for=delete", f"namespace/{store.kube.namespace}", "--timeout=-1s")
        restore(server, store, store)
        commands = follow_the_status(store)
        expect_value(store, "before the backup")
        store.paxoskv("put", "drill", "after the restore")
        expect_value(store, "after the restore")
        store.await_condition("Archived", "UpToDate")
    return {"commands": commands}
