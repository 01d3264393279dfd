"""The archive outlives the node of its archiver, is verified, and undoes a mistake. So does a backup."""

import json
import time

from .kube import ROOT, Json, expect
from .site import BUCKET, Site, custom
from .store import Store, condition_of, is_ready


def archivers(store: Store) -> list[Json]:
    pods = store.kube.items("pods")
    return [pod for pod in pods if pod["metadata"]["name"].startswith("demo-archiver-") and is_ready(pod)]


def archiver_nodes(store: Store) -> set[str]:
    return {pod["spec"]["nodeName"] for pod in archivers(store)}


def undo(store: Store, *arguments: str, backup: str = "", check: bool = True) -> str:
    source = ("--backup", backup) if backup else ()
    return store.kube.run(ROOT / "deploy/undo", "-n", store.kube.namespace, *source, "demo", *arguments, check=check)


def await_archive_of_now(store: Store) -> None:
    now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())

    def reached() -> bool:
        archive = json.loads(undo(store, "status", "-o", "json"))
        expect(archive["gaps"] == 0, f"the archive has no gap: {archive}")
        return bool(archive["latest_time"] > now)

    store.kube.until(f"the archive is past {now}", reached)


def kill_archiver(site: Site) -> Json:
    store = site.store()
    store.await_condition("Archived", "UpToDate")
    site.kube.until("one archiver runs", lambda: len(archivers(store)) == 1)
    (node,) = archiver_nodes(store)
    with store.under_load() as report, site.dead(node):
        report["moved_after"] = site.kube.until("the archiver has moved", lambda: archiver_nodes(store) - {node})
        # The old pod stays Terminating, which must not block a change.
        store.change(archive={"retention": "8d"})
        site.kube.until("the changed archiver runs", lambda: any(map(keeps_eight_days, archivers(store))))
        await_archive_of_now(store)
        store.await_condition("Archived", "UpToDate")
    return report


def keeps_eight_days(archiver: Json) -> bool:
    return any(argument.split("=")[-1] == "8d" for argument in archiver["spec"]["containers"][0]["args"])


def undo_and_verify(site: Site) -> Json:
    store = site.store()
    store.change(config={"undo.retention": "0"})  # so that a compaction removes the old values
    store.await_ready()
    store.await_condition("Archived", "UpToDate")
    with store.under_load() as report:
        store.change(archive={"verification": {"schedule": "* * * * *"}})
        store.paxoskv("put", "shop/tax", "19")
        store.paxoskv("del", "--prefix", "shop/")
        store.paxoskv("put", "shop/later", "stays")
        await_archive_of_now(store)
        changes = map(json.loads, undo(store, "log", "--prefix", "shop/", "-o", "json").splitlines())
        mistake = max(int(change["revision"]) for change in changes if change["type"] == "delete")
        store.paxoskv("compact", str(mistake + 1))  # so that only the archive has the value
        undo(store, "revert", "--undo", str(mistake), "--yes")
        expect(store.paxoskv("get", "shop/tax") == "19", "the deleted key is back")
        expect(store.paxoskv("get", "shop/later") == "stays", "the later write has stayed")
        verified = json.loads(undo(store, "verify", "-o", "json"))
        expect(verified["problems"] == [] and int(verified["commands"]) > 0, f"the archive replays: {verified}")
        store.await_condition("ArchiveVerified", "Verified")
        store.change(archive={"verification": None})
        undo_from_backup(store, "in-bucket", {"s3": BUCKET})
        undo_from_backup(store, "on-volume", encrypted_volume(store))
    store.change(config={"undo.retention": None})
    store.await_ready()
    return report


def encrypted_volume(store: Store) -> Json:
    """Returns the destination of a backup. Its claim and its Secret are new."""
    store.paxoskv("snapshot", "keygen", "/tmp/undo-keys")
    keys = store.kube("exec", "demo-0", "--", "sh", "-c", "cat /tmp/undo-keys && rm /tmp/undo-keys")
    named = {"apiVersion": "v1", "metadata": {"name": "undo-backups"}}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    store.kube.create(
        {**named, "kind": "Secret", "stringData": {"keys": keys}},
        {**named, "kind": "PersistentVolumeClaim", "spec": claim},
    )
    return {"claimName": "undo-backups", "directory": "nightly", "encryptionSecret": "undo-backups"}


def undo_from_backup(store: Store, name: str, destination: Json) -> None:
    kube, tax, later = store.kube, f"{name}/tax", f"{name}/later"
    store.paxoskv("put", tax, "19")
    kube.create(custom("PaxosKVBackup", name, {"clusterName": "demo", "destination": destination}))
    kube.until(
        "the backup is saved", lambda: condition_of(kube.get(f"pkvb/{name}"), "Complete").get("status") == "True"
    )
    store.paxoskv("del", tax)
    store.paxoskv("compact", store.paxoskv("put", later, "stays", "-o", "raw"))
    expect(undo(store, "get", tax, backup=name).strip() == "19", "the backup has the key")
    # It exits with 4, because the revisions between the backup and the compaction are gone.
    undo(store, "revert", "--prefix", f"{name}/", "--only-deleted", "--yes", backup=name, check=False)
    expect(store.paxoskv("get", tax) == "19", "the deleted key is back")
    expect(store.paxoskv("get", later) == "stays", "the later write has stayed")
    kube("delete", f"pkvb/{name}")
