"""Lists a prefix, watches it, and lists it again if the watch cannot continue."""

from collections.abc import Generator
from contextlib import closing
from dataclasses import dataclass

from ._arguments import _query
from ._errors import Compacted, Unavailable
from ._follower import _Follower, _Following
from ._model import Change, Entry, _entry_of_json
from ._request import _Request
from ._transport import RETRY_PAUSE, _Transport

# The pause between lists that fail doubles up to this time, in seconds.
_LONGEST_PAUSE = 4.0


@dataclass(frozen=True)
class _Update:
    cluster: str
    revision: int
    changes: list[Change]
    listed: bool = False

    def apply(self, entries: dict[bytes, Entry]) -> None:
        for change in self.changes:
            if change.entry is None:
                entries.pop(change.raw_key, None)
            else:
                entries[change.raw_key] = change.entry


def _updates(
    transport: _Transport,
    state: _Following,
    prefix: bytes,
    entries: dict[bytes, Entry],
    endless: bool,
    started: bool = False,
    position: tuple[str, int] | None = None,
) -> Generator[_Update]:
    """Yields what the caller must apply to `entries`. If it is `endless`, it raises only before it has `started`.

    A `position` is the cluster and the revision of the entries, and saves the first list.
    """
    pause = 0.0
    while not state.stop.wait(pause):
        try:
            cluster, revision, listed = (*position, None) if position else _list_prefix(transport, state, prefix)
            position = None
            query = _query(prefix=prefix, from_revision=revision + 1)
            with closing(_Follower(transport, state, query, prefix, revision, cluster).revisions()) as revisions:
                next(revisions)
                started, pause = True, 0.0
                if listed is not None:
                    yield _Update(cluster, revision, _replacement(entries, revision, listed), listed=True)
                del listed
                for changes in filter(None, revisions):
                    yield _Update(cluster, changes[0].revision, changes)
        except Exception as error:
            if not started or not (endless or isinstance(error, (Compacted, Unavailable))):
                raise
            state.fail(error)
            pause = min(max(RETRY_PAUSE, 2 * pause), _LONGEST_PAUSE)


def _list_prefix(transport: _Transport, state: _Following, prefix: bytes) -> tuple[str, int, dict[bytes, Entry]]:
    """Returns the cluster and the revision of the first page, with the entries of all pages."""
    entries: dict[bytes, Entry] = {}
    cursor = origin = None
    while True:
        path = "/api/v1/kv" + _query(prefix=prefix or None, cursor=cursor)
        answer = transport.send(_Request("GET", path, stop=state.stop))
        page = answer.json()
        entries.update((entry.raw_key, entry) for entry in map(_entry_of_json, page["items"]))
        origin = origin or (answer.cluster, int(page["revision"]))
        if not (cursor := page.get("cursor")):
            return *origin, entries


def _replacement(old: dict[bytes, Entry], revision: int, new: dict[bytes, Entry]) -> list[Change]:
    keys = sorted(key for key in old.keys() | new.keys() if old.get(key) != new.get(key))
    return [Change(revision, key, new.get(key), ends_revision=key == keys[-1]) for key in keys]


def _leaders(
    transport: _Transport, name: bytes, state: _Following, last: list[Entry | None]
) -> Generator[list[Entry | None]]:
    """Yields the oldest key below a name when it or its value changes. Repeated requests rewrite it unchanged."""
    contenders: dict[bytes, Entry] = {}
    with closing(_updates(transport, state, name + b"/", contenders, endless=False, started=bool(last))) as updates:
        for update in updates:
            update.apply(contenders)
            if update.listed:
                state.confirm()
            leader = min(contenders.values(), key=lambda each: (each.create_revision, each.raw_key), default=None)
            if not last or _identity(leader) != _identity(last[0]):
                last = [leader]
                yield [leader]


def _identity(leader: Entry | None) -> object:
    return leader and (leader.raw_key, leader.create_revision, leader.value)
