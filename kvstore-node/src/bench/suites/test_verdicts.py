"""Checks that the runner hides no failure."""

import unittest

from suites.gotests import SOURCES, leaves
from suites.verdicts import Outcome, Verdict, judge, read_exemptions, unused

LISTED = read_exemptions("[log]\ntests = TestLog/.*\nfails with = no such line\nreason = It reads the log.")


class VerdictsTest(unittest.TestCase):
    def test_verdicts(self) -> None:
        for test, outcome, expected in (
            ("TestPut/a", Outcome(0, "--- PASS: TestPut/a (1s)"), Verdict.PASSED),
            ("TestPut/a", Outcome(0, "--- SKIP: TestPut/a (0s)"), Verdict.SKIPPED),
            ("TestPut/a", Outcome(0, "starting server...\n--- SKIP: TestPut/a (1s)"), Verdict.FAILED),
            ("TestPut/a", Outcome(0, "--- PASS: TestPut (0s)"), Verdict.FAILED),
            ("TestPut/a", Outcome(2, "--- PASS: TestPut/a (1s)\npanic"), Verdict.FAILED),
            ("TestPut/a", Outcome(1, "no such line"), Verdict.FAILED),
            ("TestLog/a", Outcome(1, "no such line"), Verdict.NOT_APPLICABLE),
            ("TestLog/a", Outcome(1, "cannot start"), Verdict.FAILED),
            ("TestLog/a", Outcome(0, "--- PASS: TestLog/a (1s)"), Verdict.STALE),
            ("TestLog/a", None, Verdict.FAILED),
        ):
            with self.subTest(test=test, outcome=outcome):
                self.assertEqual(judge(test, outcome, LISTED), expected)

    def test_entry_must_match_a_test(self) -> None:
        self.assertEqual(unused(LISTED, ["TestLog/a"]), [])
        self.assertEqual(unused(LISTED, ["TestLogin/a"]), ["log"])

    def test_entry_needs_a_reason(self) -> None:
        self.assertRaises(ValueError, read_exemptions, "[log]\ntests = a\nfails with = b")
        self.assertTrue(read_exemptions((SOURCES / "not-applicable.ini").read_text()))

    def test_parents_are_not_counted(self) -> None:
        output = "".join(f"=== RUN   {name}\n" for name in ("TestA", "TestA/x", "TestA/xy", "TestAB"))
        self.assertEqual(leaves(output), ["TestA/x", "TestA/xy", "TestAB"])
