"""Runs the code of the manual and the recipes against the empty cluster at TEST_ENDPOINTS, as PythonManualIT does."""

import contextlib
import io
import os
import re
import subprocess
import sys
import tempfile
import threading
import unittest
from pathlib import Path
from unittest import mock

from paxoskv import Client, Compacted, OutcomeUnknown

HERE = Path(__file__).resolve().parent
ENDPOINTS = os.environ.get("TEST_ENDPOINTS", "")
PAGES = (
    "how-to/connect-clients.md",
    "how-to/read-and-write.md",
    "how-to/transactions.md",
    "how-to/watch.md",
    "how-to/recipes.md",
    "reference/python.md",
)


@unittest.skipUnless(ENDPOINTS, "needs a cluster")
class ManualTest(unittest.TestCase):
    def run_blocks(self, page: str) -> dict:
        """Runs each program of a page by itself, and returns the names that the last one has defined."""
        manual = (HERE.parents[2] / "src-docs" / page).read_text(encoding="utf-8")
        manual = manual.replace("localhost:4000,localhost:4001,localhost:4002", ENDPOINTS)
        manual = manual.replace('"5s"', '"60s"')  # the cluster may be slow
        recipes = "".join(file.read_text(encoding="utf-8") for file in (HERE.parent / "examples/python").glob("*.py"))
        names: dict = {}
        for block in re.findall(r"(?s)```python\n(.*?)```", manual):
            if block.startswith("def "):  # a part of a recipe, which the other test runs
                self.assertIn(block, recipes)
                continue
            names = {}
            with contextlib.redirect_stdout(io.StringIO()) as output:
                exec(block, names)
            if expected := re.findall(r"print\(.*\)  # (.*)", block):
                self.assertEqual(expected, output.getvalue().splitlines(), block)
        self.assertTrue(names, f"{page} has no program")
        return names

    def test_each_block_prints_what_its_comments_say(self) -> None:
        directory = tempfile.TemporaryDirectory()  # for the files that the programs write
        self.addCleanup(directory.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(directory.name)
        for page in PAGES:
            with self.subTest(page):
                self.run_blocks(page)

    def test_the_safe_retry_survives_a_lost_response(self) -> None:
        names = self.run_blocks("how-to/exactly-once.md")
        client = names["client"]
        put = client.put

        def lose_the_response(*arguments: str, if_revision: int) -> None:
            put(*arguments, if_revision=if_revision)
            raise OutcomeUnknown("lost")

        with mock.patch.object(client, "put", lose_the_response):
            self.assertTrue(names["claim"](client, "orders/8", put("orders/8", "open")))
        self.assertEqual(2, client.get("orders/8").version)

    def test_undo_outlasts_a_compaction_but_not_an_erasure(self) -> None:
        with Client(ENDPOINTS) as client:
            client.put("past/secret", "leaked")
            good = client.put("past/mode", "safe")
            client.put("past/mode", "broken")
            last = client.put("past/secret", "new")

            self.assertEqual((), client.erase_history("past/secret").pending_members)

            self.assertRaises(Compacted, client.get, "past/mode", revision=good)
            self.assertEqual([False, True], [change.erased for change in client.history("past/secret")])
            changes = client.changes("past/", since=good, page_size=1)
            self.assertEqual(["past/mode", "past/secret"], [change.key for change in changes])
            diff = client.diff(undo=(good + 1, last))
            plan = [(each.action, each.last_change.revision) for each in diff]
            self.assertEqual([("reset", good + 1), ("erased", last)], plan)
            self.assertEqual({b"past/secret": "erased"}, client.revert(diff).left)
            self.assertEqual(["safe", "new"], [entry.text for entry in client.entries("past/")])

    @contextlib.contextmanager
    def recipe(self, name: str):
        command = [sys.executable, "-B", "-u", HERE.parent / f"examples/python/{name}.py"]
        environment = {**os.environ, "PYTHONPATH": str(HERE), "PAXOSKV_ENDPOINTS": ENDPOINTS}
        with (
            tempfile.TemporaryDirectory() as directory,
            subprocess.Popen(command, cwd=directory, env=environment, stdout=subprocess.PIPE, text=True) as process,
        ):
            limit = threading.Timer(60, process.kill)
            limit.start()
            try:
                yield process.stdout
            finally:
                limit.cancel()
                process.kill()

    def test_the_recipes_start_again_after_a_loss(self) -> None:
        client = Client(ENDPOINTS)
        with self.recipe("lock") as output:
            self.assertIn("fencing token", output.readline())
        with self.recipe("elect") as output:
            self.assertIn("leading", output.readline())
            client.delete_range("elections/")
            self.assertIn("leading", output.readline())
        with self.recipe("cache") as copy, self.recipe("register") as output:
            key = output.readline().split()[1]
            self.assertTrue(any(key in line for line in copy))
            client.revoke_lease(client.get(key).lease)
            self.assertIn("registered", output.readline())
