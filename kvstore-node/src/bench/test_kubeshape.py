"""The verdict and the table of the figure "kubeshape"."""

import contextlib
import io
import unittest

from kubeshape_figures import ERRORS, judge, print_table

CLEAN = dict.fromkeys(ERRORS, 0.0)


class KubeshapeTest(unittest.TestCase):
    def test_only_errors_of_paxoskv_fail(self) -> None:
        self.assertTrue(judge("native", CLEAN, ""))
        for figures, failure in [({}, "at its memory limit"), *((CLEAN | {name: 1}, "") for name in ERRORS)]:
            with contextlib.redirect_stdout(io.StringIO()) as printed:
                self.assertFalse(judge("native", figures, failure))
                self.assertTrue(judge("etcd", figures, failure))
            self.assertIn("etcd failed", printed.getvalue())

    def test_a_run_that_ends_early_keeps_the_other_figures(self) -> None:
        etcd = [{"fill": 10.0}, CLEAN | {"fill": 20, "list": 4}]
        paxoskv = [CLEAN | {"fill": 5, "list": 1}, CLEAN | {"fill": 14, "list": 3, "missing events": 123}]
        with contextlib.redirect_stdout(io.StringIO()) as printed:
            print_table("title", etcd, paxoskv)
        rows = printed.getvalue().splitlines()
        self.assertIn("| fill | 15 | 9.5 | 0.60 | 0.50 to 0.70 |", rows)
        self.assertIn("| list | 4.0 | 2.0 | 0.75 | – |", rows)
        self.assertIn("| missing events | 0 | 123 | – | – |", rows)
        self.assertIn("| runs that ended early | 1 | 0 | – | – |", rows)
