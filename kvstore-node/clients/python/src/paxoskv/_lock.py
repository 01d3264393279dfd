"""Acquires a lock, and keeps its lease alive."""

from __future__ import annotations

import logging
import math
import threading
import time
from typing import TYPE_CHECKING

from ._arguments import Text, _bytes, _lease_id, _query, _quoted
from ._errors import KVError, LockTimeout, OutcomeUnknown, Unavailable
from ._model import _entry_of_json
from ._pool import _now
from ._transport import _post, _Transport
from ._watch import RETRY_PAUSE

if TYPE_CHECKING:
    from ._client import Client

# One request waits for a lock for at most this time, in seconds.
LOCK_WAIT = 10


class Lock:
    """A lock that this process holds. A thread renews its lease."""

    def __init__(self, client: Client, lease: int, ttl: int, requested: float) -> None:
        self.revision = 0
        """Grows with each owner. Send it along with writes to other systems, which can then reject an earlier owner."""
        self._client = client
        self._lease = lease
        self._ttl = ttl
        self._renewed = requested
        self._stopped = threading.Event()
        threading.Thread(target=self._renew, name="paxoskv-lock", daemon=True).start()

    def is_held(self) -> bool:
        """Whether the lock cannot have ended yet. Check this before a step that must not run twice at a time."""
        return not self._stopped.is_set() and _now() - self._renewed < self._ttl

    def stop(self) -> None:
        """Stops renewing the lease."""
        self._stopped.set()

    def _renew(self) -> None:
        """Renews the lease. The limits leave enough time to try other members if some do not answer."""
        pause = self._ttl / 5
        while not self._stopped.wait(pause):
            started = _now()
            try:
                self._client.renew_lease(self._lease, timeout=self._ttl / 6)
                self._renewed = started
                pause = self._ttl / 5
            except (Unavailable, OutcomeUnknown):
                pause = self._ttl / 20
            except KVError:
                self.stop()  # the lease has ended


def _acquire(transport: _Transport, name: Text, lease: int, deadline: float) -> int:
    """Waits for a lock, and returns its revision."""
    first = True
    interrupted = False
    while True:
        wait = math.ceil(min(LOCK_WAIT, max(0.0, deadline - _now())))
        timeout = None if transport.timeout is None else transport.timeout + wait
        request = _post(f"/api/v1/locks/{_quoted(name)}?wait={wait}", {"lease": _lease_id(lease)}, timeout)
        try:
            return int(transport.send(request).json()["revision"])
        except OutcomeUnknown:
            if _now() >= deadline:
                raise
            time.sleep(RETRY_PAUSE)  # a retry is safe: the lease has one place in the queue
        except Unavailable:
            # A wait ends when the certificate of its connection expires. A new connection may have a renewed one.
            if interrupted or _now() >= deadline:
                raise
            interrupted = True
            transport.close()
        except KVError as error:
            interrupted = False
            if error.code != "locked":
                raise
            if _now() >= deadline:
                reason = _blocking_key(transport, name) or f"another client holds the lock {name!r}"
                raise LockTimeout(reason, error.status, error.code) from None
            if first and (blocked := _blocking_key(transport, name)):
                logging.getLogger("paxoskv").warning(blocked)
            first = False


def _blocking_key(transport: _Transport, name: Text) -> str | None:
    """The oldest key below the name of a lock owns it. Describes that key if it has no lease, and so never expires."""
    try:
        page = transport.get("/api/v1/kv" + _query(prefix=_bytes(name) + b"/", keys_only=True))
    except KVError:
        return None
    owner = min(map(_entry_of_json, page["items"]), key=lambda entry: entry.create_revision, default=None)
    if owner is None or owner.lease:
        return None
    key = owner.raw_key.decode("utf-8", "backslashreplace")
    return f"the key {key!r} has no lease and blocks the lock {name!r}; delete the key, or give the lock another name"
