"""The operator, and then a cluster, are upgraded from a release."""

from .archive import archivers, await_archive_of_now
from .kube import ROOT, Json, expect
from .site import IMAGES, OPERATOR, Site, Skipped, version_of


def upgrade(site: Site) -> Json:
    if not site.release:
        raise Skipped("needs --release")
    site.clean_up()
    store, version = site.new_store(site.release), version_of(ROOT)
    store.await_condition("Archived", "UpToDate")
    members, pods = store.member_ids(), [pod["metadata"]["uid"] for pod in store.pods()]

    def are_new(found: list[Json]) -> bool:
        return {pod["spec"]["containers"][0]["image"] for pod in found} == {f"{IMAGES}/paxoskv:{version}"}

    expect(not are_new(store.pods()), "the release has another version, or --release-images")
    with store.under_load(interval=0.5) as report:
        site.install_operator(ROOT)
        store.kube.until("the old operator has ended", lambda: len(site.kube.within(OPERATOR).items("pods")) == 1)
        store.change(updateStrategy={"readyTimeout": "11m"})  # a generation that only the new operator can report
        store.await_condition("FaultTolerant", "Spread")
        store.await_ready()
        expect([pod["metadata"]["uid"] for pod in store.pods()] == pods, "the new operator has restarted no member")
        store.change(version=version, image={"repository": f"{IMAGES}/paxoskv"})
        store.await_ready()
        site.kube.until("the archiver is upgraded", lambda: are_new(archivers(store)))
        await_archive_of_now(store)
    expect(not report["failed"], f"no write has failed: {report}")
    expect(are_new(store.pods()), "all members have the new image")
    expect(all(one["version"].startswith(version) for one in store.status()["members"]), "all members are upgraded")
    expect(store.member_ids() == members, "no member was replaced")
    site.clean_up()
    return report
