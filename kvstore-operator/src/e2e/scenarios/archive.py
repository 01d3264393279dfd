"""The archive outlives the node of its archiver, is verified, and undoes a mistake."""

from __future__ import annotations

import json
import time

from .kube import ROOT, Json, expect
from .site import Site
from .store import Store, is_ready


def archivers(store: Store) -> list[Json]:
    pods = store.kube.items("pods")
    return [pod for pod in pods if pod["metadata"]["name"].startswith("demo-archiver-") and is_ready(pod)]


def archiver_nodes(store: Store) -> set[str]:
    return {pod["spec"]["nodeName"] for pod in archivers(store)}


def undo(store: Store, *arguments: str) -> str:
    return store.kube.run(ROOT / "deploy/undo", "-n", store.kube.namespace, "demo", *arguments)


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
    return report
