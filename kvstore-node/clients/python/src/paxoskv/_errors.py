"""The errors of requests."""

from typing import Any


class KVError(Exception):
    """A request failed. `status` is the HTTP status and `code` names the problem; both are None without a response."""

    def __init__(self, message: str, status: int | None = None, code: str | None = None) -> None:
        super().__init__(message)
        self.status = status
        self.code = code


class ConditionFailed(KVError):
    """The key is not in the expected state. Nothing was written."""


class Compacted(KVError):
    """The requested point is no longer available.

    Reads and watches end at the last compaction: read a `snapshot`, then watch from the revision after it. `diff`,
    `revert`, `changes` and `revision_at` reach further, and their message says what has ended the history.
    """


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


# The errors for some HTTP statuses. Another member may be able to serve a request that was `Unavailable`.
_ERRORS: dict[int, type[KVError]] = {
    410: Compacted,
    412: ConditionFailed,
    429: Unavailable,
    502: Unavailable,
    503: Unavailable,
    504: Unavailable,
}

# For these problems, a node gives advice about HTTP headers and parameters, which callers of this client cannot follow.
_ADVICE = {
    "login_required": "the cluster requires a login; give Client a user and password, a token, or an ssl_context"
    " with a client certificate",
    "timed_out": "the read timed out; retry it, or read with stale=True",
    "uri_too_long": "the key is longer than 4 KiB; use txn() for keys of up to 64 KiB",
}

# These reach beyond a compaction, and the node says how far. A newer revision is no remedy for them.
_UNDO_PATHS = ("/api/v1/changes", "/api/v1/diff", "/api/v1/history", "/api/v1/revert", "/api/v1/revision")


def _detail_of(problem: dict[str, Any], path: str = "") -> str:
    detail = str(problem.get("detail") or "").removesuffix(": /api/v1/kv/KEY")
    if problem.get("code") == "compacted" and not path.startswith(_UNDO_PATHS):
        finding, stop, reach = detail.partition(". ")
        advice = "; read a newer revision, or call snapshot() and watch from the next one"
        return finding.partition(";")[0] + advice + stop + reach
    return _ADVICE.get(str(problem.get("code")), detail)
