"""Compares keys at two points in time, writes the older state back, and erases old values."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from ._arguments import Point, Text, _author_of, _key_or_prefix, _point_of, _query, _revisions_of
from ._deadline import _Deadline
from ._errors import KVError, OutcomeUnknown, Unavailable
from ._model import Entry, RevisionInfo, _entry_of_json, _field, _revision_info_of_json
from ._request import _Request
from ._transport import _Transport

_MAX_DIFF_PAGE_SIZE = 1000


@dataclass(frozen=True)
class Difference:
    """A key whose value or lease differs between two points. `before` and `after` are None where it is missing."""

    raw_key: bytes
    change: str
    """One of "created", "changed" and "deleted"."""
    action: str
    """What a revert does: "restore", "reset", "delete", "skip" for a lease, "keep" for a later write, or "erased".

    With "erased", the revert leaves the key alone, because a value of it was erased. That value is empty here.
    """
    before: Entry | None
    after: Entry | None
    last_change: RevisionInfo | None = field(default=None, compare=False)
    """The last write or deletion of the key up to the newer point; None if the member is too old to say."""

    @property
    def key(self) -> str:
        """The key as text. Raises UnicodeDecodeError if it is not UTF-8."""
        return self.raw_key.decode("utf-8")


@dataclass(frozen=True)
class RevertResult:
    """The numbers of keys that a revert has `reverted`, and `skipped` because of a lease."""

    reverted: int
    skipped: int
    left: dict[bytes, str]
    """The keys that were left alone, each with its reason: "changed", "too_large" or "erased"."""


@dataclass(frozen=True)
class ErasedHistory:
    """The result of an erasure. It covers the values that were replaced or deleted up to `revision`."""

    revision: int
    pending_members: tuple[str, ...]
    """The names of the members that erase the values when they are back."""


class Diff:
    """The differences between `from_revision` and `revision`, in the order of their keys. `Client.diff` creates it.

    Each iteration has the same differences. Pages are requested when they are needed.
    """

    def __init__(self, transport: _Transport, selection: dict[str, object], first: Any, page_size: int) -> None:
        self.from_revision = int(first["from_revision"])
        self.revision = int(first["revision"])
        self._transport = transport
        self._selection = selection
        self._first = first
        self._page_size = page_size

    def __iter__(self) -> Iterator[Difference]:
        return (_difference_of_json(item) for page in self._pages() for item in page["items"])

    def is_atomic(self) -> bool:
        """Whether a revert is one transaction. Requests all pages."""
        return any(page.get("atomic") for page in self._pages())

    def _pages(self) -> Iterator[Any]:
        page = self._first
        while True:
            yield page
            if not page.get("cursor"):
                return
            page = self._transport.get("/api/v1/diff" + _query(limit=self._page_size, cursor=page["cursor"]))

    def __bool__(self) -> bool:
        """Whether any key differs."""
        return any(True for _ in self)

    def __repr__(self) -> str:
        return f"Diff(from_revision={self.from_revision}, revision={self.revision})"

    def _revert_query(self) -> str:
        """Names both points as revisions, because a time such as '-5m' would move with each retry."""
        older = self.from_revision if self._selection["undo"] is None else None
        return _query(**self._selection, to=older, plan_revision=self.revision)


class _Undo:
    _transport: _Transport

    def diff(
        self,
        prefix: Text | None = None,
        *,
        key: Text | None = None,
        since: Point | None = None,
        until: Point | None = None,
        undo: int | tuple[int, int] | None = None,
        author: str | None = None,
        only_deleted: bool = False,
        include_leased: bool = False,
        page_size: int = 1000,
    ) -> Diff:
        """Compares a prefix or a `key` at the points `since` and `until` (now), as the plan for a `revert`.

        For the points, see `revision_at`. `undo` replaces `since`: it selects the changes of one revision, or those of
        the revisions `(first, last)` with both ends. `author` selects the changes of one user. With either, a revert
        keeps each key whose last change is not selected. `only_deleted` selects the keys that were deleted in between
        and are still missing, with their last values. A revert skips keys that had or have a lease, unless
        `include_leased` is set.
        """
        if (since is None) == (undo is None):
            raise ValueError("diff requires either since or undo")
        if prefix is None and key is None and undo is None and author is None:
            raise ValueError("diff requires a prefix, a key or an author; the prefix '' means all keys")
        selection: dict[str, object] = {
            **_key_or_prefix(key, prefix),
            "undo": _revisions_of(undo),
            "author": _author_of(author),
            "only_deleted": bool(only_deleted),
            "include_leased": bool(include_leased),
        }
        points = {"from": _point_of(since), "to": _point_of(until)}
        size = min(page_size, _MAX_DIFF_PAGE_SIZE)
        first = self._transport.get("/api/v1/diff" + _query(**selection, **points, limit=size))
        return Diff(self._transport, selection, first, size)

    def revert(self, diff: Diff) -> RevertResult:
        """Writes the older state of a diff back. Keys that were written after `diff.revision` are left alone.

        After any error but `Unavailable`, keys may be reverted: even just some, unless `diff.is_atomic()`. To finish,
        call this method again with the same diff. A new diff would also undo what others have written since.
        """
        if not isinstance(diff, Diff):
            raise TypeError(f"expected the result of diff(), not {type(diff).__name__}")
        return _revert(self._transport, diff)

    def erase_history(self, key: Text | None = None, *, prefix: Text | None = None) -> ErasedHistory:
        """Erases the old values of a key or a prefix on all members, so that no undo can bring them back.

        Current values stay, so overwrite or delete a leaked secret first. It needs an administrator, and also compacts
        the store. After `OutcomeUnknown`, call it again.
        """
        if key is None and prefix is None:
            raise ValueError("erase_history requires a key or a prefix; the prefix '' means all keys")
        path = "/api/v1/history" + _query(**_key_or_prefix(key, prefix))
        erased = self._transport.send(_Request("DELETE", path)).json()
        return ErasedHistory(int(erased["revision"]), tuple(erased["pending_members"]))


def _difference_of_json(item: dict[str, Any]) -> Difference:
    key = _field(item, "key")
    before, after = (_entry_of_json(item[side], key) if item.get(side) else None for side in ("before", "after"))
    last_change = _revision_info_of_json(item["last_change"]) if item.get("last_change") else None
    return Difference(key, item["change"], item["action"], before, after, last_change)


def _revert(transport: _Transport, diff: Diff) -> RevertResult:
    reverted = skipped = 0
    left: dict[bytes, str] = {}
    query = diff._revert_query()
    while query:
        try:
            part = _revert_part(transport, query)
        except KVError as error:
            if not reverted and not left:  # a lost request may have written a key that its retry has left
                raise
            # Unavailable promises that nothing was written.
            kind = OutcomeUnknown if isinstance(error, Unavailable) else type(error)
            message = f"the revert is incomplete (reverted keys: {reverted}): {error}"
            raise kind(message, error.status, error.code) from error
        reverted += int(part["reverted"])
        skipped += int(part["skipped"])
        left.update((_field(item, "key"), item["reason"]) for item in part["left"])
        query = _query(cursor=part.get("cursor") or None)
    return RevertResult(reverted, skipped, left)


def _revert_part(transport: _Transport, query: str) -> Any:
    """Repeats a part with an unknown outcome, once for each endpoint. A node does not write a reverted key again."""
    lost: list[OutcomeUnknown] = []
    deadline = _Deadline(transport.timeout)
    while not lost or (len(lost) <= len(transport.endpoints) and deadline.left()):
        timeout = deadline.left() / min(2, len(transport.endpoints))  # a member that hangs leaves time for the next
        try:
            return transport.send(_Request("POST", "/api/v1/revert" + query, timeout=timeout)).json()
        except OutcomeUnknown as error:
            lost.append(error)
        except KVError as error:
            if not lost:
                raise
            raise OutcomeUnknown(f"{lost[-1]}; the retry failed: {error}", error.status, error.code) from error
    raise lost[-1]
