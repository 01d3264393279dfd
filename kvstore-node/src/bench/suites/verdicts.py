"""Decides what the outcome of a test means, given the list of tests that cannot apply."""

import configparser
import enum
import re
from typing import NamedTuple


class Outcome(NamedTuple):
    exit_code: int
    output: str


class Exemption(NamedTuple):
    """An entry of not-applicable.ini, which explains the fields."""

    title: str
    tests: str
    fails_with: str
    reason: str


class Verdict(enum.Enum):
    PASSED = "passed"
    FAILED = "failed"
    NOT_APPLICABLE = "not applicable"
    SKIPPED = "skipped by the suite"
    STALE = "wrongly listed as not applicable"

    @property
    def is_failure(self) -> bool:
        return self in (Verdict.FAILED, Verdict.STALE)


def read_exemptions(text: str) -> list[Exemption]:
    entries = configparser.ConfigParser(interpolation=None)
    entries.read_string(text)
    exemptions = []
    for title in entries.sections():
        fields = [entries[title].get(name, "") for name in ("tests", "fails with", "reason")]
        if not all(fields):
            raise ValueError(f'the entry [{title}] needs "tests", "fails with" and "reason"')
        exemptions.append(Exemption(title, *fields))
    return exemptions


def unused(exemptions: list[Exemption], tests: list[str]) -> list[str]:
    """Returns the titles of the entries that match no test."""
    return [entry.title for entry in exemptions if not any(re.fullmatch(entry.tests, test) for test in tests)]


def judge(test: str, outcome: Outcome | None, exemptions: list[Exemption]) -> Verdict:
    if outcome is None:
        return Verdict.FAILED
    listed = [entry for entry in exemptions if re.fullmatch(entry.tests, test)]
    if outcome.exit_code != 0:
        expected = any(re.search(entry.fails_with, outcome.output) for entry in listed)
        return Verdict.NOT_APPLICABLE if expected else Verdict.FAILED
    if listed:
        return Verdict.STALE
    if f"--- SKIP: {test} (" in outcome.output:
        # Some tests probe the server, and skip what it cannot do.
        return Verdict.FAILED if "starting server" in outcome.output else Verdict.SKIPPED
    # Go also exits with 0 if it has run nothing.
    return Verdict.PASSED if f"--- PASS: {test} (" in outcome.output else Verdict.FAILED
