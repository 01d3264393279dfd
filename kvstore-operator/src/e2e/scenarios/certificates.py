"""cert-manager issues the members' certificate from a CA that ends before it, and replaces it while clients write."""

import base64
import ssl

from .addons import ADDONS, program, running
from .kube import ROOT, Json, Kube, expect
from .site import Site
from .store import MEMBERS, Store


def create_issuer(kube: Kube) -> None:
    authority = {"isCA": True, "commonName": "e2e", "duration": "720h", "secretName": "ca"}
    for kind, name, spec in (
        ("Issuer", "root", {"selfSigned": {}}),
        ("Certificate", "ca", {**authority, "issuerRef": {"name": "root"}}),
        ("Issuer", "internal-ca", {"ca": {"secretName": "ca"}}),
    ):
        kube.create({"apiVersion": "cert-manager.io/v1", "kind": kind, "metadata": {"name": name}, "spec": spec})


def certificate_in(kube: Kube, secret: str) -> bytes:
    chain = base64.b64decode(kube.get("secret", secret)["data"]["tls.crt"]).decode()
    return base64.b64decode(chain.split("-----")[2])


def served(store: Store) -> set[bytes]:
    addresses = ((pod["status"]["podIP"], 4000) for pod in store.pods())
    return {ssl.PEM_cert_to_DER_cert(ssl.get_server_certificate(address)) for address in addresses}


def issue_and_renew(site: Site) -> Json:
    program("cert-manager")
    site.kube("apply", "--server-side", "-f", ADDONS / "cert-manager.yaml")
    site.kube("wait", "--for=condition=Established", "-f", ADDONS / "cert-manager.yaml")
    with running(site, "cert-manager"):
        site.install_operator(ROOT)
        kube = site.new_namespace()
        store = Store(kube)
        site.create_cluster(kube, tls={"mode": "CertManager", "issuerRef": {"name": "internal-ca"}})
        store.await_condition("Encrypted", "WaitingForCertificate")
        create_issuer(kube)
        store.await_ready()
        report = renew(store)
        end, tls = kube.get("certificate/ca")["status"]["notAfter"], store.status()["tls"]
        expect(tls["certificateExpiresAt"] == end, f"the status has the end of the CA, {end}: {tls}")
    site.clean_up()
    return report


def renew(store: Store) -> Json:
    kube = store.kube
    first, pods = certificate_in(kube, "demo-cert-manager"), [pod["metadata"]["uid"] for pod in store.pods()]
    expect(served(store) == {first}, "the members serve the certificate of cert-manager")
    with store.under_load(interval=0.5) as report:
        kube("delete", "secret", "demo-cert-manager")
        kube.until("the operator has a new certificate", lambda: certificate_in(kube, "demo-node-tls") != first)
        kube("annotate", "pods", *MEMBERS, "e2e=renewed")  # so that the kubelets update the files at once
        second = certificate_in(kube, "demo-cert-manager")
        kube.until("the members serve it", lambda: served(store) == {second})
    expect([pod["metadata"]["uid"] for pod in store.pods()] == pods, "no member was restarted")
    expect(not report["failed"], f"no write has failed: {report}")
    return report
