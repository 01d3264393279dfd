"""Checks that the files of a release carry the licenses of what they contain. It starts nothing."""

import json
import re
import tarfile
import zipfile
from pathlib import Path

from installations import require

OURS = (Path(__file__).resolve().parents[2] / "LICENSE").read_text()
OF_JAVA = '"CLASSPATH" EXCEPTION TO THE GPL'
LEGAL = re.compile(r"(LICENSE|-NOTICES\.txt)$")


def texts_of_tar(archive: tarfile.TarFile) -> dict[str, str]:
    texts = {}
    for member in archive:
        if member.isfile() and LEGAL.search(member.name) and (content := archive.extractfile(member)):
            texts[member.name.removeprefix("./")] = content.read().decode(errors="replace")
    return texts


def texts_of_image(image: tarfile.TarFile) -> dict[str, str]:
    manifest = image.extractfile("manifest.json")
    assert manifest
    texts: dict[str, str] = {}
    for name in json.load(manifest)[0]["Layers"]:
        with tarfile.open(fileobj=image.extractfile(name)) as layer:
            texts |= texts_of_tar(layer)
    return texts


def legal_texts(file: Path) -> dict[str, str]:
    if file.suffix in (".jar", ".whl"):
        with zipfile.ZipFile(file) as package:
            return {name: package.read(name).decode() for name in package.namelist() if LEGAL.search(name)}
    with tarfile.open(file) as archive:
        return texts_of_image(archive) if file.suffix == ".tar" else texts_of_tar(archive)


def libraries(bill: Path) -> set[str]:
    """Their directories in a Maven repository."""
    found = {
        f"{each['group'].replace('.', '/')}/{each['name']}/{each['version']}/"
        for each in json.loads(bill.read_text())["components"]
        if each["group"] != "dev.paxoskv"
    }
    require(found, f"{bill.name} names no library")
    return found


def require_notices(file: Path, version: str) -> None:
    texts = legal_texts(file)
    require(OURS in texts.values(), f"{file.name} lacks the license of PaxosKV")
    if file.suffix not in (".tar", ".gz"):
        return
    program = "paxoskv-operator" if "-operator-" in file.name else "paxoskv"
    notices = "".join(text for name, text in texts.items() if name.endswith("/LIBRARY-NOTICES.txt"))
    missing = [each for each in libraries(file.with_name(f"{program}-{version}.cdx.json")) if each not in notices]
    require(not missing, f"{file.name} lacks the notices of {len(missing)} libraries, such as {sorted(missing)[:3]}")
    if file.name != f"paxoskv-{version}.tar.gz":
        java = [text for name, text in texts.items() if name.endswith(("/JAVA-NOTICES.txt", "/java.base/LICENSE"))]
        require(any(OF_JAVA in text for text in java), f"{file.name} lacks the license of Java")
