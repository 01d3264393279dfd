"""Kubernetes' API server on a cluster, for the measurements in this folder."""

import http.client
import json
import os
import pathlib
import shutil
import ssl
import subprocess
import time
from collections.abc import Mapping

from etcd_and_paxoskv import Cluster, free_ports, wait_until

API_SERVER = os.environ.get("KUBE_APISERVER", "kube-apiserver")
OBJECTS = "/api/v1/namespaces/default/configmaps"
TOKEN = "trial"
REQUEST_LIMIT = 30  # seconds


class ApiServer:
    """A kube-apiserver that keeps its objects in a cluster."""

    def __init__(self, cluster: Cluster, directory: pathlib.Path) -> None:
        shutil.rmtree(directory, ignore_errors=True)
        directory.mkdir(parents=True)
        self.port = free_ports(1)[0]
        key, tokens = directory / "accounts.key", directory / "tokens.csv"
        subprocess.run(["openssl", "genrsa", "-out", key, "2048"], check=True, capture_output=True)
        tokens.write_text(f'{TOKEN},admin,1,"system:masters"\n')
        servers = ",".join(f"{cluster.scheme}://{each}" for each in cluster.endpoints().split(","))
        command: list[object] = [
            *(API_SERVER, "--etcd-servers", servers),
            *("--bind-address", "127.0.0.1", "--secure-port", self.port, "--cert-dir", directory / "certificates"),
            *("--service-cluster-ip-range", "10.96.0.0/16", "--token-auth-file", tokens),
            *("--service-account-issuer", "https://kubernetes.default.svc"),
            *("--service-account-key-file", key, "--service-account-signing-key-file", key),
        ]
        if files := cluster.certificates:
            command += ["--etcd-cafile", files.authority, "--etcd-certfile", files.root]
            command += ["--etcd-keyfile", files.root_key]
        self.log = directory / "log"
        self.started = time.monotonic()
        with self.log.open("w") as log:
            self.process = subprocess.Popen([str(word) for word in command], stdout=log, stderr=log)
        self.tls = ssl.create_default_context()
        # The certificate is created by this server, for its host name and not for the loopback address.
        self.tls.check_hostname = False
        self.tls.verify_mode = ssl.CERT_NONE

    def __enter__(self) -> ApiServer:
        try:
            wait_until("start of kube-apiserver", self.is_ready)
        except BaseException:
            self.__exit__()
            raise
        self.start_seconds = time.monotonic() - self.started
        return self

    def __exit__(self, *_: object) -> None:
        self.process.kill()
        self.process.wait()

    def connect(self) -> http.client.HTTPSConnection:
        return http.client.HTTPSConnection("127.0.0.1", self.port, timeout=REQUEST_LIMIT, context=self.tls)

    def is_ready(self) -> bool:
        if self.process.poll() is not None:
            raise RuntimeError(f"kube-apiserver exited; see {self.log}")
        try:
            return send(self.connect(), "GET", "/readyz")[0] == 200
        except OSError:
            return False


def send(
    connection: http.client.HTTPSConnection, method: str, path: str, body: Mapping[str, object] | None = None
) -> tuple[int, bytes]:
    headers = {"Authorization": f"Bearer {TOKEN}", "Content-Type": "application/json"}
    connection.request(method, path, None if body is None else json.dumps(body), headers)
    response = connection.getresponse()
    return response.status, response.read()


def config_map(name: str, content: str) -> dict[str, object]:
    """An object with 1 KiB for each character of the content."""
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": {"content": content * 1024}}
