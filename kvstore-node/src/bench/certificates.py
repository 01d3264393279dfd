"""Certificates for the measurements in this folder: one for all nodes, and one for the user root."""

import pathlib
import ssl
import subprocess

CONFIGURATION = """
[req]
distinguished_name = subject
[subject]
[ca]
basicConstraints = critical, CA:true
keyUsage = critical, keyCertSign, cRLSign
subjectKeyIdentifier = hash
[node]
subjectAltName = IP:127.0.0.1
extendedKeyUsage = serverAuth, clientAuth
authorityKeyIdentifier = keyid
[root]
extendedKeyUsage = clientAuth
authorityKeyIdentifier = keyid
"""
P_256 = ("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256")
RSA_2048 = ("-newkey", "rsa:2048")


class Certificates:
    """PEM files that OpenSSL creates in a directory, from a new authority."""

    def __init__(self, directory: pathlib.Path, keys: tuple[str, ...] = P_256) -> None:
        self.keys = keys
        directory.mkdir(parents=True, exist_ok=True)
        self.configuration = directory / "openssl.cnf"
        self.configuration.write_text(CONFIGURATION)
        self.authority, authority_key = directory / "ca.pem", directory / "ca-key.pem"
        self.node, self.node_key = directory / "node.pem", directory / "node-key.pem"
        self.root, self.root_key = directory / "root.pem", directory / "root-key.pem"
        self.create("ca", "/CN=ca", self.authority, authority_key)
        issuer = ("-CA", self.authority, "-CAkey", authority_key)
        # etcd's JSON gateway rejects certificates with a common name, which would be a user.
        self.create("node", "/O=nodes", self.node, self.node_key, *issuer)
        self.create("root", "/CN=root", self.root, self.root_key, *issuer)

    def create(self, kind: str, subject: str, certificate: pathlib.Path, key: pathlib.Path, *issuer: object) -> None:
        command = [
            *("openssl", "req", "-x509", "-config", self.configuration, "-extensions", kind, "-subj", subject),
            *(*self.keys, "-noenc", "-days", 30),
            *("-out", certificate, "-keyout", key, *issuer),
        ]
        subprocess.run([str(word) for word in command], check=True, stderr=subprocess.DEVNULL)

    def context(self, certificate: pathlib.Path, key: pathlib.Path) -> ssl.SSLContext:
        """Verifies the nodes, and presents a certificate."""
        context = ssl.create_default_context(cafile=self.authority)
        context.load_cert_chain(certificate, key)
        return context
