"""Tests diff, revert, the list of changes, the erasure of old values, and search."""

import json
from datetime import UTC, datetime, timedelta
from urllib.parse import parse_qs, urlsplit

from paxoskv import (
    Client,
    Compacted,
    Difference,
    Entry,
    ErasedHistory,
    KVError,
    ListedChange,
    Match,
    OutcomeUnknown,
    RevertResult,
    RevisionInfo,
    Unavailable,
)
from test_operations import NUMBERS, WithAnswers, ok
from test_paxoskv import Answer, problem

LOST: Answer = (0, {}, b"")
STATE = {"value": "v", **NUMBERS}
DELETED = {"change": "deleted", "action": "restore", "key": "a", "before": STATE}
NOON = datetime(2026, 3, 1, 12, tzinfo=UTC)
BY_BOB = {"revision": "7", "time": "2026-03-01T12:00:00Z", "user": "bob"}


def page(*items: object, **more: object) -> Answer:
    return ok({"from_revision": "5", "revision": "9", "items": items, **more})


def part(reverted: int, **more: object) -> Answer:
    return ok({"reverted": reverted, "skipped": 0, "left": [], **more})


class DiffTest(WithAnswers):
    def test_a_point_before_the_history_says_what_has_ended_it(self) -> None:
        detail = "revision 2 is before the history: it is old. To keep more, raise undo.retention; do so everywhere"
        too_old: Answer = (410, {}, json.dumps({"status": 410, "code": "compacted", "detail": detail}).encode())
        self.answer_with(page(DELETED), *[too_old] * 4)
        diff = self.client.diff("app/", since=2)
        for call in (
            lambda: self.client.diff("app/", since=2),
            lambda: self.client.revert(diff),
            lambda: self.client.changes(since=2),
            lambda: self.client.revision_at(2),
        ):
            with self.assertRaises(Compacted) as caught:
                call()
            self.assertEqual(f"{detail} (HTTP 410)", str(caught.exception))

    def test_a_compacted_read_says_that_undo_reaches_further(self) -> None:
        body = b'{"status": 410, "code": "compacted", "detail": "gone; omit the cursor. A diff reaches further"}'
        self.answer_with((410, {}, body))
        with self.assertRaisesRegex(Compacted, r"^gone; read a newer .* next one\. A diff reaches further"):
            self.client.get("app/a", revision=2)

    def test_a_difference_has_the_time_and_the_author_of_its_last_change(self) -> None:
        expiry = {"revision": "8", "lease_expired": True}
        self.answer_with(page({**DELETED, "last_change": BY_BOB}, {**DELETED, "last_change": expiry}, DELETED))
        self.assertEqual(
            [RevisionInfo(7, NOON, "bob", False), RevisionInfo(8, None, None, True), None],
            [difference.last_change for difference in self.client.diff("a", since=5)],
        )

    def test_pages_are_read_when_needed_and_may_be_empty(self) -> None:
        created = {"change": "created", "action": "keep", "key_base64": "/w==", "after": STATE}
        self.answer_with(page(DELETED, cursor="A"), *[page(cursor="B"), page(created)] * 2)

        diff = self.client.diff("", since=5, page_size=5000)

        self.assertEqual((5, 9), (diff.from_revision, diff.revision))
        self.assertEqual(["/api/v1/diff?prefix=&from=5&limit=1000"], self.paths)
        expected = [
            Difference(b"a", "deleted", "restore", Entry(b"a", b"v", 5, 4, 2), None),
            Difference(b"\xff", "created", "keep", None, Entry(b"\xff", b"v", 5, 4, 2)),
        ]
        self.assertEqual([expected, expected], [list(diff), list(diff)])
        self.assertEqual([f"/api/v1/diff?limit=1000&cursor={cursor}" for cursor in "ABAB"], self.paths[1:])

    def test_a_diff_is_true_if_any_page_has_a_key(self) -> None:
        self.answer_with(page(cursor="A"), page(DELETED), page(cursor="A"), page())
        self.assertTrue(self.client.diff(undo=6))
        self.assertFalse(self.client.diff(undo=6))

    def test_points_can_be_times(self) -> None:
        self.answer_with(page())
        self.client.diff("a", since=NOON, until=timedelta(minutes=1))
        query = parse_qs(urlsplit(self.paths[0]).query)
        self.assertEqual((NOON, ["-60000ms"]), (datetime.fromisoformat(query["from"][0]), query["to"]))

    def test_invalid_arguments_send_nothing(self) -> None:
        for arguments in [
            {"prefix": "a"},
            {"since": 5},
            {"prefix": "a", "key": "a", "since": 5},
            {"since": 5, "undo": 6},
            {"undo": False},
            {"undo": 0},
            {"undo": "-5m"},
            {"undo": (7, 6)},
            {"undo": (1, 6)},
            {"undo": (6, 7, 8)},
            {"undo": (6, "7")},
            {"undo": range(6, 8)},
            {"author": "bob"},
            {"since": 5, "author": ""},
        ]:
            with self.subTest(arguments), self.assertRaises(ValueError):
                self.client.diff(**arguments)
        with self.assertRaisesRegex(TypeError, r"result of diff\(\)"):
            self.client.revert("app/")
        self.assertEqual([], self.node.requests)


class RevertTest(WithAnswers):
    def revert(self, *answers: Answer) -> RevertResult:
        self.answer_with(page(DELETED), *answers)
        return self.client.revert(self.client.diff("a", since="-5m"))

    def test_the_parts_add_up(self) -> None:
        result = self.revert(
            part(2, skipped=1, left=[{"key": "a", "reason": "changed"}], cursor="A"),
            part(0, cursor="B"),
            part(3, skipped=1, left=[{"key_base64": "/w==", "reason": "too_large"}]),
        )
        self.assertEqual(RevertResult(5, 2, {b"a": "changed", b"\xff": "too_large"}), result)
        queries = ["prefix=a&to=5&plan_revision=9", "cursor=A", "cursor=B"]
        self.assertEqual([f"POST /api/v1/revert?{query}" for query in queries], self.node.requests[1:])

    def test_a_revert_has_the_selection_of_its_diff(self) -> None:
        self.answer_with(page(), part(0))
        self.client.revert(self.client.diff(key=b"\xff", undo=6, only_deleted=True, include_leased=True))
        chosen = "key=%FF&undo=6&only_deleted=true&include_leased=true"
        self.assertEqual([f"/api/v1/diff?{chosen}&limit=1000", f"/api/v1/revert?{chosen}&plan_revision=9"], self.paths)

    def test_a_revert_has_the_range_and_the_author_of_its_diff(self) -> None:
        for arguments, compared, reverted in [
            ({"undo": (6, 8)}, "undo=6..8", "undo=6..8"),
            ({"undo": (6, 6), "author": "bob"}, "undo=6&author=bob", "undo=6&author=bob"),
            ({"since": "-1h", "author": "a&b"}, "author=a%26b&from=-1h", "author=a%26b&to=5"),
        ]:
            with self.subTest(arguments):
                self.answer_with(page(), part(0))
                self.client.revert(self.client.diff(**arguments))
                expected = [f"/api/v1/diff?{compared}&limit=1000", f"/api/v1/revert?{reverted}&plan_revision=9"]
                self.assertEqual(expected, self.paths)

    def test_a_lost_part_is_repeated_at_the_next_endpoint(self) -> None:
        for lost in LOST, problem(504, "unknown_outcome", "unknown"), (502, {}, b"Bad Gateway"):
            other = self.start_node()
            other.fault = lambda method, path: part(3)
            self.client = Client([self.node.url, other.url])
            self.assertEqual(5, self.revert(part(2, cursor="A"), lost).reverted)
            self.assertEqual(["POST /api/v1/revert?cursor=A"], other.requests)

    def test_the_last_page_says_whether_a_revert_is_atomic(self) -> None:
        empty = {"from_revision": "5", "revision": "9", "items": []}
        for last, atomic in ({"atomic": True}, True), ({"atomic": False}, False), ({}, False):
            self.answer_with(ok({**empty, "cursor": "A"}), ok({**empty, **last}))
            self.assertIs(atomic, self.client.diff("a", since=5).is_atomic())

    def test_retries_end(self) -> None:
        with self.assertRaises(OutcomeUnknown):
            self.revert(LOST, LOST, part(1))
        self.assertEqual(["/api/v1/revert?prefix=a&to=5&plan_revision=9"] * 2, self.paths[1:])

    def test_no_error_hides_a_write(self) -> None:
        no_leader, compacted = problem(503, "no_leader"), problem(410, "compacted")
        for answers, kind, text in [
            ([no_leader], Unavailable, "^no endpoint"),
            ([part(0, cursor="A"), no_leader], Unavailable, "^no endpoint"),
            ([part(2, cursor="A"), no_leader], OutcomeUnknown, "reverted keys: 2"),
            ([part(2, cursor="A"), compacted], Compacted, "reverted keys: 2"),
            ([part(2, cursor="A"), problem(507, "quota_exceeded")], KVError, "reverted keys: 2.*quota"),
            ([LOST, no_leader], OutcomeUnknown, "may have been applied.*no_leader"),
            ([LOST, part(0, left=[{"key": "a", "reason": "changed"}], cursor="A"), no_leader], OutcomeUnknown, ": 0"),
            ([LOST, compacted], OutcomeUnknown, "may have been applied.*compacted"),
        ]:
            with self.subTest(answers):
                with self.assertRaisesRegex(KVError, text) as caught:
                    self.revert(*answers)
                self.assertIs(kind, type(caught.exception))


class ChangesTest(WithAnswers):
    def test_the_list_passes_empty_pages_up_to_its_limit(self) -> None:
        put = {"type": "put", "key": "a", **BY_BOB}
        expiry = {"type": "delete", "key_base64": "/w==", "revision": "8", "lease_expired": True}
        self.answer_with(page(put, cursor="A"), page(cursor="B"), page(expiry, cursor="C"))

        changes = list(self.client.changes("a", since="-12h", until=9, author="bob", limit=2))

        expected = [ListedChange(7, NOON, "bob", False, b"a", False), ListedChange(8, None, None, True, b"\xff", True)]
        self.assertEqual(expected, changes)
        path = "/api/v1/changes?prefix=a&from=-12h&to=9&author=bob&limit="
        self.assertEqual([path + "2", path + "1&cursor=A", path + "1&cursor=B"], self.paths)

    def test_it_selects_one_key_or_all(self) -> None:
        self.answer_with(page(), page())
        self.client.changes(key="a")
        self.client.changes()
        self.assertRaises(ValueError, self.client.changes, "a", key="a")
        self.assertEqual(["/api/v1/changes?key=a&limit=1000", "/api/v1/changes?limit=1000"], self.paths)


class ErasureTest(WithAnswers):
    def test_it_names_the_members_that_are_left(self) -> None:
        self.answer_with(*[ok({"revision": "9", "pending_members": ["n3"]})] * 2)
        self.assertEqual(ErasedHistory(9, ("n3",)), self.client.erase_history("a"))
        self.client.erase_history(prefix="")
        self.assertEqual(["DELETE /api/v1/history?key=a", "DELETE /api/v1/history?prefix="], self.node.requests)

    def test_it_needs_either_a_key_or_a_prefix(self) -> None:
        self.assertRaises(ValueError, self.client.erase_history)
        self.assertRaises(ValueError, self.client.erase_history, "a", prefix="a")
        self.assertEqual([], self.node.requests)

    def test_a_lost_response_does_not_say_that_nothing_was_erased(self) -> None:
        self.answer_with(LOST)
        self.assertRaises(OutcomeUnknown, self.client.erase_history, "a")

    def test_an_erased_version_differs_from_an_empty_one(self) -> None:
        self.answer_with(page({"erased": True, **NUMBERS}, {"value": "", **NUMBERS}))
        erased, empty = self.client.history("a")
        self.assertEqual((True, False), (erased.erased, empty.erased))
        self.assertNotEqual(erased, empty)


class SearchTest(WithAnswers):
    def test_the_search_passes_empty_pages_up_to_its_limit(self) -> None:
        in_key = {"key": "a/x", "size": 3, **NUMBERS}
        in_value = {"key_base64": "/w==", "size": 9, "lease": "ab", "excerpt": "an x", **NUMBERS}
        self.answer_with(page(in_key, cursor="A"), page(cursor="B"), page(in_value, cursor="C"))

        found = self.client.search("x&", prefix="a", within="both", ignore_case=True, limit=2, stale=True)

        self.assertEqual([Match(b"a/x", 3, 5, 4, 2, 0, None), Match(b"\xff", 9, 5, 4, 2, 171, "an x")], list(found))
        path = "/api/v1/search?q=x%26&prefix=a&in=both&ignore_case=true&consistency=stale&limit="
        self.assertEqual([path + "2", path + "1&cursor=A", path + "1&cursor=B"], self.paths)

    def test_a_page_is_no_larger_than_a_node_permits(self) -> None:
        self.answer_with(page())
        self.assertEqual([], list(self.client.search("x", page_size=5000)))
        self.assertEqual(["/api/v1/search?q=x&in=keys&limit=1000"], self.paths)

    def test_invalid_arguments_send_nothing(self) -> None:
        for arguments in {"text": ""}, {"text": "ä" * 129}, {"text": "x", "within": "value"}, {"text": "x", "limit": 0}:
            with self.subTest(arguments), self.assertRaises(ValueError):
                self.client.search(**arguments)
        self.assertEqual([], self.node.requests)
