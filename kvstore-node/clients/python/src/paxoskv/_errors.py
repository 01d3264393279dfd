"""The errors of requests."""

from __future__ import annotations


class KVError(Exception):
    """A request failed. `status` is the HTTP status and `code` names the problem; both are None without a response."""

    def __init__(self, message: str, status: int | None = None, code: str | None = None) -> None:
        super().__init__(message)
        self.status = status
        self.code = code


class ConditionFailed(KVError):
    """The key is not in the expected state. Nothing was written."""


class TokenConflict(ConditionFailed):
    """Deprecated. Another write has used the token of `Client.set`, or `KVStore` has used all of its `attempts`."""


class Compacted(KVError):
    """The requested revision is no longer available. Read a `snapshot`, then watch from the revision after it."""


class LockTimeout(KVError):
    """Another client held the lock for all of the time."""


class LeaseLost(KVError):
    """A lease or its lock is gone, or may be about to expire. Stop the work that depends on it."""


class Unavailable(KVError):
    """No endpoint could serve the request. Nothing was written."""


class OutcomeUnknown(KVError):
    """The response to a write was lost or late. It may be applied, even later: retry only with `if_revision`."""


class _Unanswered(Unavailable, OutcomeUnknown):
    """A request that is safe to repeat may have been executed. Programs catch this under either name."""
