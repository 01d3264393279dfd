"""The blocks of the tutorial and of the installation guide run as they are, without a pause between them."""

import re
import shutil
import tempfile
from dataclasses import replace
from pathlib import Path

from .kube import ROOT, Json, expect
from .site import Site

SHELL = "set -euxo pipefail; trap 'kill $(jobs -p) 2>/dev/null || true' EXIT; cd \"$0\"\n"


def blocks_of(page: str) -> list[str]:
    return re.findall(r"```sh kubernetes\n(.*?)```", (ROOT / "src-docs" / page).read_text(), re.DOTALL)


def paste(site: Site, blocks: list[str]) -> str:
    """Runs blocks in one shell, on a Kubernetes without PaxosKV. Each command must succeed."""
    expect(not any("#" in block for block in blocks), "no block has a comment, which zsh would take as arguments")
    site.remove_operator()
    with tempfile.TemporaryDirectory() as directory:
        for name in ("deploy", "helm"):
            shutil.copytree(ROOT / name, Path(directory, name))
        kube = replace(site.new_namespace(), kubeconfig=Path(directory, "kubeconfig"))
        kube.kubeconfig.write_text(site.kube("config", "view", "--flatten"))
        kube.run("kubectl", "config", "set-context", "--current", f"--namespace={kube.namespace}")
        try:
            return kube.run("bash", "-c", SHELL + "".join(blocks), directory)
        finally:
            site.namespaces += ["shop", "billing"]
            site.foreign_operator = True


def tutorial(site: Site) -> Json:
    """Leaves out the blocks that build images."""
    blocks = [block for block in blocks_of("get-started/kubernetes.md") if not block.startswith("deploy/kind/up")]
    output = paste(site, blocks)
    expect(output.count("hello") == 3, f"paxoskv, curl and etcdctl have read the greeting: {output}")
    return {"blocks": len(blocks)}


def installation(site: Site) -> Json:
    """The ways to install exclude each other, so each starts anew."""
    blocks = blocks_of("operations/kubernetes-operator.md")
    one_file = [block for block in blocks if "deploy/install.yaml" in block]
    kustomize = [block for block in blocks if "deploy/overlays" in block]
    for way in ([block for block in blocks if block not in one_file + kustomize], one_file, kustomize):
        expect(way, "the guide has three ways")
        paste(site, way)
    return {"blocks": len(blocks)}
