"""The kernel, initial RAM disk and root file system with which a guest boots."""

import lzma
import re
import shutil
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from installations import run

from machines import debian

MODULES = ("virtio_pci", "virtio_blk", "virtio_net", "xfs")
GUEST_FILES = Path(__file__).with_name("guest")


@dataclass(frozen=True)
class System:
    version: str
    kernel: Path
    initrd: Path
    root: Path


def create_file_system(image: Path, content: Path, size: str) -> Path:
    run("mkfs.ext4", "-q", "-O", "^has_journal", "-d", content, image, size)
    return image


def modules_in_load_order(kernel_files: Path) -> dict[str, bytes]:
    files = {file.name.split(".")[0].replace("-", "_"): file for file in kernel_files.glob("lib/modules/**/*.ko*")}
    modules: dict[str, bytes] = {}

    def add(name: str) -> None:
        if name in modules or name not in files:  # then it is built into the kernel
            return
        code = files[name].read_bytes()
        code = lzma.decompress(code) if files[name].suffix == ".xz" else code
        for dependency in re.findall(rb"\0depends=([^\0]*)", code)[0].decode().split(","):
            add(dependency.replace("-", "_"))
        modules[name] = code

    for name in MODULES:
        add(name)
    return modules


def assemble(work: Path, version: str, kernel_files: Path, base_files: Path, root: Path) -> System:
    content = work / f"initrd-{version}"
    shutil.copytree(GUEST_FILES, content)
    shutil.copy(base_files / "bin/busybox", content)
    for position, (name, code) in enumerate(modules_in_load_order(kernel_files).items()):
        (content / f"{position:02}-{name}.ko").write_bytes(code)
    initrd = work / f"initrd-{version}.cpio"
    run("sh", "-c", 'find . | ./busybox cpio -o -H newc -R 0:0 >"$0"', initrd, cwd=content)
    return System(version, next(kernel_files.glob("boot/vmlinuz-*")), initrd, root)


def systems(work: Path, cache: Path, versions: Sequence[str]) -> list[System]:
    """Debian 12 with each of these kernels."""
    base_files = debian.base_files(cache)
    root = create_file_system(work / "root.img", base_files, "4G")
    return [assemble(work, version, debian.kernel_files(cache, version), base_files, root) for version in versions]
