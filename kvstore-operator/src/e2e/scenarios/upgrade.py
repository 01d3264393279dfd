"""The operator, and then a cluster, are upgraded from a release."""

from __future__ import annotations

from .archive import archivers, await_archive_of_now
from .kube import ROOT, Json, expect
from .site import Site, Skipped, version_of


def upgrade(site: Site) -> Json:
    if not site.release:
        raise Skipped("needs --release")
    site.clean_up()
    store, version = site.new_store(site.release), version_of(ROOT)
    store.await_condition("Archived", "UpToDate")
    members, pods = store.member_ids(), [pod["metadata"]["uid"] for pod in store.pods()]
    expect(not any(one["version"].startswith(version) for one in store.status()["members"]), "the members are older")

    def archiver_is_new() -> bool:
        return {pod["spec"]["containers"][0]["image"].split(":")[-1] for pod in archivers(store)} == {version}

    with store.under_load() as report:
        site.install_operator(ROOT)
        store.await_condition("FaultTolerant", "Spread")
        store.await_ready()
        expect([pod["metadata"]["uid"] for pod in store.pods()] == pods, "the new operator has restarted no member")
        store.change(version=version)
        store.await_ready()
        site.kube.until("the archiver is upgraded", archiver_is_new)
        await_archive_of_now(store)
    expect(all(one["version"].startswith(version) for one in store.status()["members"]), "all members are upgraded")
    expect(store.member_ids() == members, "no member was replaced")
    site.clean_up()
    return report
