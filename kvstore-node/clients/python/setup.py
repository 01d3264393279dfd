"""Installs paxoskv.py as a package, because type checkers trust only a package with the file py.typed."""

from pathlib import Path

from setuptools import setup  # type: ignore[import-untyped, import-not-found, unused-ignore]
from setuptools.command.build_py import build_py  # type: ignore[import-untyped, import-not-found, unused-ignore]


class BuildPackage(build_py):  # type: ignore[misc, unused-ignore]
    def run(self) -> None:
        package = Path(self.build_lib, "paxoskv")
        package.mkdir(parents=True, exist_ok=True)
        (package / "__init__.py").write_bytes(Path("paxoskv.py").read_bytes())
        (package / "py.typed").touch()


setup(cmdclass={"build_py": BuildPackage})
