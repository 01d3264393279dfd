"""A local copy of the keys with a prefix."""

import threading
from collections.abc import Callable, Generator
from contextlib import closing, suppress

from ._arguments import Duration, Text, _bytes, _seconds
from ._blocks import _AsyncExit
from ._deadline import _Deadline
from ._follower import _Following
from ._forks import _FORKS
from ._green import _Timer
from ._mirror import _Update, _updates
from ._model import Change, Entry
from ._threads import _LOG, _spawn
from ._transport import _Transport

# The delay of `resume_at_fork`. The child may first close files, patch modules or call exec.
_RESUME_SECONDS = 0.5


class PrefixCopy(_AsyncExit):
    """The keys with a prefix, which a thread keeps current. `Client.copy` creates it. Any thread may use it.

    It always has the state of one revision, and keeps the last one while it is stale.
    """

    def __init__(
        self,
        transport: _Transport,
        prefix: bytes,
        on_change: Callable[[list[Change]], object] | None,
        resume_at_fork: bool = False,
    ) -> None:
        self._transport = transport
        self._prefix = prefix
        self._on_change = on_change
        self._resume_at_fork = resume_at_fork
        self._state = state = _Following()
        self._guard = threading.Condition()
        self._entries: dict[bytes, Entry] = {}
        self._revision = 0
        self._cluster = ""
        self._untold: _Update | None = None
        """The update that is being applied or reported. A forked child finishes it."""
        self._listening_thread: int | None = None
        self._paused: list[Callable[[], None]] = []
        updates = _updates(transport, state, prefix, self._entries, endless=True)
        self._apply(next(updates))
        state.confirm()
        transport.at_shutdown.add(self.close)
        if resume_at_fork:
            _Timer.prepare()
        _FORKS.add_heir(self)
        _spawn("copy", lambda: self._follow(state, updates))

    def _follow(self, state: _Following, updates: Generator[_Update]) -> None:
        try:
            with closing(updates):
                self._tell(state)
                for update in updates:
                    if state.stop.is_set():
                        return
                    with self._guard:
                        self._apply(update)
                        if update.listed:
                            state.confirm()
                    if not update.changes:
                        self._untold = None
                    self._tell(state)
        except BaseException as error:  # such as sys.exit in the function for the token
            state.fail(RuntimeError(f"the thread of the copy has ended with {error!r}"))
            raise

    def _apply(self, update: _Update) -> None:
        with self._guard:
            self._untold = update
            update.apply(self._entries)
            self._cluster, self._revision = update.cluster, update.revision
            self._guard.notify_all()

    def _tell(self, state: _Following) -> None:
        try:
            if self._on_change is not None and self._untold is not None and not state.stop.is_set():
                self._listening_thread = threading.get_ident()
                self._on_change(list(self._untold.changes))
        except BaseException:
            if state is not self._state:  # it ends a child that it has forked
                raise
            _LOG.exception("on_change of a copy failed")
        if state is self._state:
            self._untold = self._listening_thread = None

    def _after_fork(self) -> None:
        self._guard = threading.Condition()
        if self._untold is not None:
            self._apply(self._untold)
        if self._state.stop.for_child().is_set():
            return
        self._state = state = _Following()
        position = self._cluster, self._revision
        updates = _updates(
            self._transport, state, self._prefix, self._entries, endless=True, started=True, position=position
        )
        self._paused = paused = [lambda: self._follow(state, updates)]
        self._transport.at_shutdown.add(self.close)
        if self._listening_thread == threading.get_ident():
            self._on_change = None  # it has forked, and would do so again in each child
            return  # another thread would keep that child from ending with sys.exit
        if self._resume_at_fork:
            _Timer(_RESUME_SECONDS, lambda: _resume_if_paused(paused)).start()

    def _resume(self) -> None:
        _FORKS.notice()
        if self._paused:
            with suppress(IndexError):  # another thread was faster
                _spawn("copy", self._paused.pop())

    def get(self, key: Text) -> Entry | None:
        """Returns the entry of a key, which includes the prefix."""
        self._resume()
        with self._guard:
            return self._entries.get(_bytes(key))

    def snapshot(self) -> tuple[int, list[Entry]]:
        """Returns a revision, and the entries at this revision in the order of their keys."""
        self._resume()
        with self._guard:
            revision, entries = self._revision, list(self._entries.values())
        return revision, sorted(entries, key=lambda entry: entry.raw_key)

    def entries(self) -> list[Entry]:
        return self.snapshot()[1]

    @property
    def revision(self) -> int:
        """The revision of the last list or change."""
        self._resume()
        return self._revision

    def wait_for_revision(self, revision: int, timeout: Duration) -> bool:
        """Waits until the copy has a write to one of its keys. Returns False after the timeout, or if it is closed."""
        self._resume()
        seconds = _Deadline(_seconds("timeout", timeout)).left()
        with self._guard:
            self._guard.wait_for(lambda: self._revision >= revision or self._state.stop.is_set(), seconds)
            return self._revision >= revision

    def is_stale(self) -> bool:
        """Whether it may be behind: it has lost its member, or may lack changes that are 10 seconds old."""
        self._resume()
        return self._state.is_stale()

    @property
    def failure(self) -> Exception | None:
        """The last failure since the copy was current."""
        self._resume()
        return self._state.error

    def close(self) -> None:
        """Stops the updates. The copy is stale from now on."""
        _FORKS.notice()
        self._transport.at_shutdown.discard(self.close)
        self._state.stop.set()
        with self._guard:
            self._guard.notify_all()

    def __enter__(self) -> PrefixCopy:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()


def _resume_if_paused(paused: list[Callable[[], None]]) -> None:
    with suppress(IndexError):  # a use has resumed it
        paused.pop()()
