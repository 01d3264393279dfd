"""Another program fills all volumes, and a new size repairs the cluster."""

import time

from .kube import Json, expect
from .site import Site, Skipped
from .store import MEMBERS, condition_of

# The limit protects the node if the volume is only a directory on its disk.
FILL = 'head -c 536870912 /dev/zero >>"$0/ballast"; test "$(stat -c %s "$0/ballast")" -lt 536870912'


def fill_and_grow(site: Site) -> Json:
    store = site.store()
    storage_class = store.kube.get("pvc/data-demo-0")["spec"]["storageClassName"]
    if not site.kube.get("storageclass", storage_class).get("allowVolumeExpansion"):
        raise Skipped(f"the storage class {storage_class} cannot grow volumes")
    members, volumes = store.member_ids(), {store.node_of(pod): store.volume_of(pod) for pod in MEMBERS}

    def fill() -> bool:
        for node, directory in volumes.items():  # again and again, because members give up their reserve
            site.on_node(node, "sh", "-c", FILL, directory)
        degraded = condition_of(store.resource(), "Degraded")
        return degraded.get("reason") == "VolumeFull" and all(f"data-{pod}" in degraded["message"] for pod in MEMBERS)

    with store.under_load() as report:
        site.kube.until("the status names all full volumes", fill)
        store.kube("delete", "pod", *MEMBERS)  # what a user may try first
        store.change(storage={"size": "2Gi"})
        start = time.monotonic()
    report["repaired_after"] = round(time.monotonic() - start)
    expect(report["failed"], "the full cluster has rejected writes")
    sizes = {store.kube.get(f"pvc/data-{pod}")["status"]["capacity"]["storage"] for pod in MEMBERS}
    expect(sizes <= {"2Gi", str(2 << 30)}, f"all volumes have grown: {sizes}")
    expect(store.member_ids() == members, "no member was replaced")
    return report
