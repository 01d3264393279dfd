"""Debian's kernels and base system for the guests, unpacked into a cache. The packages of the host stay as they are."""

import hashlib
import os
import shutil
import subprocess
from collections.abc import Sequence
from pathlib import Path

from installations import require, run

SUITES = {"5.10": "bullseye", "6.1": "bookworm", "6.12": "trixie"}
BASE_SUITE = "bookworm"
# What the guests' init, the launcher and the manual's installation use. Each runs without its package's setup script.
BASE_PACKAGES = "busybox-static coreutils dash grep gzip libc-bin login mount passwd systemd tar util-linux zlib1g"
KEYRING = Path("/usr/share/keyrings/debian-archive-keyring.gpg")
PUBLIC_MIRROR = "http://deb.debian.org/debian"
DOWNLOAD_PATIENCE = 900  # seconds


def mirror() -> str:
    if chosen := os.environ.get("DEBIAN_MIRROR"):
        return chosen
    for line in run("apt-get", "indextargets", "--format", "$(ORIGIN) $(LABEL) $(REPO_URI)").splitlines():
        if line.split()[:-1] == ["Debian", "Debian"]:  # the archive of security updates has another label
            return line.split()[-1]
    return PUBLIC_MIRROR


class Suite:
    """A release of Debian, with an apt configuration of its own. Apt verifies the signatures and checksums."""

    def __init__(self, cache: Path, name: str) -> None:
        require(KEYRING.exists(), f"{KEYRING} is missing; install the package debian-archive-keyring")
        self.home = cache / name
        for directory in ("lists/partial", "archives/partial", "empty"):
            (self.home / directory).mkdir(parents=True, exist_ok=True)
        (self.home / "status").touch()
        (self.home / "sources.list").write_text(f"deb [signed-by={KEYRING}] {mirror()} {name} main\n")
        (self.home / "apt.conf").write_text(f"""
            Dir::Etc {{ SourceList "{self.home}/sources.list"; SourceParts "{self.home}/empty"; }};
            Dir::Etc {{ Preferences "{self.home}/empty/none"; PreferencesParts "{self.home}/empty"; }};
            Dir::State "{self.home}"; Dir::State::status "{self.home}/status";
            Dir::Cache "{self.home}"; Dir::Cache {{ pkgcache "pkgcache.bin"; srcpkgcache ""; }};
            #clear APT::Architectures;
            #clear APT::Update;
            #clear AptCli::Hooks;
            APT {{ Architecture "amd64"; Install-Recommends "false"; }};
            Acquire {{ Languages "none"; Retries "3"; IndexTargets::deb::DEP-11::DefaultEnabled "false"; }};
        """)
        self.apt("update")

    def apt(self, *words: str, directory: str = "empty") -> str:
        command = ["apt-get", "-qq", "--config-file", str(self.home / "apt.conf"), *words]
        done = subprocess.run(
            command, cwd=self.home / directory, capture_output=True, text=True, timeout=DOWNLOAD_PATIENCE
        )
        require(done.returncode == 0, f"{' '.join(command)} exited with {done.returncode}:\n{done.stderr[-2000:]}")
        return done.stdout

    def with_dependencies(self, packages: str) -> list[str]:
        plan = self.apt("install", "--simulate", *packages.split())
        return sorted(line.split()[1] for line in plan.splitlines() if line.startswith("Inst "))

    def unpack(self, name: str, packages: Sequence[str]) -> Path:
        """Returns a directory with the files of the packages. It is replaced when one of them has a new version."""
        files = sorted(line.split()[1] for line in self.apt("download", "--print-uris", *packages).splitlines())
        root = self.home / f"{name}-{hashlib.sha256(' '.join(files).encode()).hexdigest()[:12]}"
        if root.exists():
            return root
        for outdated in self.home.glob(f"{name}-*"):
            shutil.rmtree(outdated)
        partial = self.home / f"{name}-partial"
        for directory in ("bin", "sbin", "lib", "lib64"):
            (partial / "usr" / directory).mkdir(parents=True)
            (partial / directory).symlink_to(f"usr/{directory}")
        self.apt("download", *packages, directory="archives")
        extract = 'dpkg-deb --fsys-tarfile "$0" | tar -x --keep-directory-symlink --exclude=./usr/share/{doc,locale}'
        for file in files:
            run("bash", "-o", "pipefail", "-c", extract, self.home / "archives" / file, cwd=partial)
            (self.home / "archives" / file).unlink()
        return partial.rename(root)


def kernel_files(cache: Path, version: str) -> Path:
    suite = Suite(cache, SUITES[version])
    packages = suite.with_dependencies("linux-image-cloud-amd64")
    images = [package for package in packages if package.startswith(f"linux-image-{version}.")]
    require(len(images) == 1, f"expected one kernel {version} in Debian {SUITES[version]}, but found {images}")
    return suite.unpack("kernel", images)


def base_files(cache: Path) -> Path:
    suite = Suite(cache, BASE_SUITE)
    return suite.unpack("base", suite.with_dependencies(BASE_PACKAGES))
