"""The archive, a backup and a restore use MinIO, with temporary keys that have only the policy of the manual."""

import json
import re
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from xml.etree import ElementTree

from .addons import HOST, back_up, curl, running
from .archive import await_archive_of_now, undo
from .kube import ROOT, Json, Kube, expect
from .site import BUCKET, Site
from .store import Store

URL = f"http://{HOST}:9000"
MINIO = {**BUCKET, "endpoint": URL}
ADMIN = "administrator"
SETTINGS = {"MINIO_ROOT_USER": ADMIN, "MINIO_ROOT_PASSWORD": ADMIN, "MINIO_BROWSER": "off", "MINIO_UPDATE": "off"}
KEYS = {
    "AWS_ACCESS_KEY_ID": "AccessKeyId",
    "AWS_SECRET_ACCESS_KEY": "SecretAccessKey",
    "AWS_SESSION_TOKEN": "SessionToken",
}


def as_admin(kube: Kube, service: str, *arguments: str) -> str:
    return curl(kube, "--aws-sigv4", f"aws:amz:us-east-1:{service}", "--user", f"{ADMIN}:{ADMIN}", *arguments)


def namespace_with_keys(site: Site, bucket: str) -> Kube:
    page = (ROOT / "src-docs/operations/object-storage.md").read_text()
    policy = page.split("```json")[1].split("```")[0].replace("BUCKET", bucket)
    form = ("--data", "Action=AssumeRole&Version=2011-06-15", "--data-urlencode", f"Policy={policy}")
    answer = ElementTree.fromstring(as_admin(site.kube, "sts", *form, f"{URL}/"))
    kube = site.new_namespace()
    keys = (f"--from-literal={key}={answer.findtext('.//{*}' + element)}" for key, element in KEYS.items())
    kube("create", "secret", "generic", "s3", *keys)
    return kube


@contextmanager
def server(site: Site) -> Iterator[None]:
    """MinIO with the empty bucket `backups`."""
    with tempfile.TemporaryDirectory() as data:
        with running(site, "minio", "server", f"--address={HOST}:9000", data, **SETTINGS):
            health = ("--write-out", "%{http_code}", f"{URL}/minio/health/cluster")
            site.kube.until("MinIO is ready", lambda: curl(site.kube, *health, check=False) == "200")
            as_admin(site.kube, "s3", "--request", "PUT", f"{URL}/backups")
            yield


def save_and_restore(site: Site) -> Json:
    with server(site):
        site.install_operator(ROOT)
        use_bucket(site)
    site.clean_up()
    return {}


def use_bucket(site: Site) -> None:
    original, restored, denied = (Store(namespace_with_keys(site, name)) for name in ("backups", "backups", "other"))
    site.create_cluster(original.kube, replicas=1, archive={"destination": {"s3": MINIO, "directory": "archive"}})
    original.await_ready()
    original.paxoskv("put", "kept", "in MinIO")
    file = back_up(original.kube, MINIO)
    for store in (restored, denied):
        site.create_cluster(store.kube, replicas=1, bootstrap={"restore": {"s3": MINIO, "path": file}})
    original.await_condition("Archived", "UpToDate")
    await_archive_of_now(original)
    expect(json.loads(undo(original, "verify", "-o", "json"))["problems"] == [], "the archive replays")
    restored.await_ready()
    expect(restored.paxoskv("get", "kept") == "in MinIO", "the restored cluster has the data")
    logs = ("logs", "-l", "job-name=demo-restore")
    site.kube.until("the keys for another bucket fail", lambda: re.search("403|enied", denied.kube(*logs, check=False)))
