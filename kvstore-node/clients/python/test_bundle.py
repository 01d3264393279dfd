"""Tests the files that users copy or install."""

import ast
import graphlib
import unittest
from pathlib import Path

import bundle
import paxoskv

HERE = Path(__file__).resolve().parent


class BundleTest(unittest.TestCase):
    def test_the_module_is_up_to_date(self) -> None:
        is_current = bundle.TARGET.read_text(encoding="utf-8") == bundle.bundle()
        self.assertTrue(is_current, "edit the files in src/paxoskv, then run: python3 bundle.py")

    def test_no_modules_import_each_other_even_for_types_or_in_a_function(self) -> None:
        imports = {
            path.stem: [
                node.module or "__init__"
                for node in ast.walk(ast.parse(path.read_bytes()))
                if isinstance(node, ast.ImportFrom) and node.level
            ]
            for path in bundle.SOURCES.glob("*.py")
        }
        self.assertEqual("__init__", list(graphlib.TopologicalSorter(imports).static_order())[-1])

    def test_version_and_license_are_those_of_the_project(self) -> None:
        root = HERE.parents[2]
        self.assertIn(f"\n  <version>{paxoskv.__version__}", (root / "pom.xml").read_text(encoding="utf-8"))
        self.assertEqual((root / "LICENSE").read_bytes(), (HERE / "LICENSE").read_bytes())
