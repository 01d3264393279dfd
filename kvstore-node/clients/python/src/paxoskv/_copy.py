"""A local copy of the keys with a prefix."""

from __future__ import annotations

import threading
from contextlib import closing
from typing import Callable

from ._arguments import Duration, Text, _bytes, _seconds
from ._deadline import _Deadline
from ._follower import _Following
from ._mirror import _Update, _updates
from ._model import Change, Entry
from ._threads import _LOG, _spawn
from ._transport import _Transport


class PrefixCopy:
    """The keys with a prefix, which a thread keeps current. `Client.copy` creates it. Any thread may use it.

    It always has the state of one revision, and keeps the last one while it is stale.
    """

    def __init__(
        self, transport: _Transport, prefix: bytes, on_change: Callable[[list[Change]], object] | None
    ) -> None:
        self._transport = transport
        self._on_change = on_change
        self._state = _Following()
        self._guard = threading.Condition()
        self._entries: dict[bytes, Entry] = {}
        self._revision = 0
        self._updates = _updates(transport, self._state, prefix, self._entries, endless=True)
        first = next(self._updates)
        self._apply(first)
        transport.at_shutdown.add(self.close)
        _spawn("copy", lambda: self._follow(first))

    def _follow(self, first: _Update) -> None:
        with closing(self._updates):
            self._tell(list(first.changes))
            first.changes.clear()
            for update in self._updates:
                self._apply(update)
                if update.changes:
                    self._tell(update.changes)

    def _apply(self, update: _Update) -> None:
        with self._guard:
            update.apply(self._entries)
            self._revision = update.revision
            self._guard.notify_all()
            if update.listed:
                self._state.confirm()

    def _tell(self, changes: list[Change]) -> None:
        try:
            if self._on_change is not None and not self._state.stop.is_set():
                self._on_change(changes)
        except Exception:
            _LOG.exception("on_change of a copy failed")

    def get(self, key: Text) -> Entry | None:
        """Returns the entry of a key, which includes the prefix."""
        with self._guard:
            return self._entries.get(_bytes(key))

    def snapshot(self) -> tuple[int, list[Entry]]:
        """Returns a revision, and the entries at this revision in the order of their keys."""
        with self._guard:
            revision, entries = self._revision, list(self._entries.values())
        return revision, sorted(entries, key=lambda entry: entry.raw_key)

    def entries(self) -> list[Entry]:
        return self.snapshot()[1]

    @property
    def revision(self) -> int:
        """The revision of the last list or change."""
        return self._revision

    def wait_for_revision(self, revision: int, timeout: Duration) -> bool:
        """Waits until the copy has a write to one of its keys. Returns False after the timeout, or if it is closed."""
        seconds = _Deadline(_seconds("timeout", timeout)).left()
        with self._guard:
            self._guard.wait_for(lambda: self._revision >= revision or self._state.stop.is_set(), seconds)
            return self._revision >= revision

    def is_stale(self) -> bool:
        """Whether it may be behind: it has lost its member, or may lack changes that are 10 seconds old."""
        return self._state.is_stale()

    @property
    def failure(self) -> Exception | None:
        """The last failure since the copy was current."""
        return self._state.error

    def close(self) -> None:
        """Stops the updates. The copy is stale from now on."""
        self._transport.at_shutdown.discard(self.close)
        self._state.stop.set()
        with self._guard:
            self._guard.notify_all()

    def __enter__(self) -> PrefixCopy:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()
