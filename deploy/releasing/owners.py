"""Fails if a file of a release names the owner "paxoskv" on GitHub, unless that is its publisher.

Whoever registers that name could supply the images and the runbooks. It searches all bytes, also in nested archives.
"""

import argparse
import gzip
import io
import re
import sys
import tarfile
import zipfile
import zlib
from collections.abc import Iterator
from pathlib import Path

# For lower case. It begins with the name, which makes the search fast. A longer name belongs to another owner.
OWNER = re.compile(
    rb"paxoskv(?![\w-])((?<=ghcr\.io/paxoskv)|(?<=github\.com[/:]paxoskv)|(?<=githubusercontent\.com/paxoskv))"
)
MAX_DEPTH = 8


class Unreadable(Exception):
    """An archive that could hide the name."""


def members(content: bytes) -> Iterator[tuple[str, bytes]]:
    """Unpacks by the content, because the layers of an image have no suffix. Yields nothing for other files."""
    if content.startswith(b"\x1f\x8b\x08"):
        yield "", gzip.decompress(content)
    elif content.startswith(b"PK\x03\x04"):
        with zipfile.ZipFile(io.BytesIO(content)) as package:
            for entry in package.infolist():
                yield f"!{entry.filename}", package.read(entry)
    elif content[257:262] == b"ustar":
        with tarfile.open(fileobj=io.BytesIO(content), mode="r:") as archive:
            for member in archive:
                if member.isfile() and (file := archive.extractfile(member)):
                    yield f"!{member.name}", file.read()


def plain_files(name: str, content: bytes, depth: int = 0) -> Iterator[tuple[str, bytes]]:
    """Yields the file itself, or all files inside it."""
    if depth > MAX_DEPTH:
        raise Unreadable(f"{name} is inside more than {MAX_DEPTH} archives")
    is_archive = False
    try:
        for suffix, inner in members(content):
            is_archive = True
            yield from plain_files(name + suffix, inner, depth + 1)
    except (OSError, EOFError, zlib.error, zipfile.BadZipFile, tarfile.TarError) as problem:
        raise Unreadable(f"cannot unpack {name}: {problem}") from problem
    if not is_archive:
        yield name, content


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", type=Path, help="the release")
    parser.add_argument("publisher", nargs="+", help="its repository of images, and its page of the source code")
    options = parser.parse_args()
    if any(OWNER.search(name.lower().encode()) for name in options.publisher):
        return 0
    passed = True
    for file in sorted(options.directory.iterdir()):
        try:
            for name, content in plain_files(file.name, file.read_bytes()):
                if OWNER.search(content.lower()):
                    print(f'{name} names the owner "paxoskv" on GitHub', file=sys.stderr)
                    passed = False
        except Unreadable as problem:
            print(problem, file=sys.stderr)
            passed = False
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
