"""What to send, and how to ask several members for it."""

import json
from collections.abc import Callable
from dataclasses import dataclass, field

from ._answer import _Answer
from ._route import _Target
from ._threads import _Signal

_JSON = {"Content-Type": "application/json"}

# Asks a member that cannot make progress to send a write back, and marks that response.
_FAILOVER = "X-KV-Failover"


@dataclass(frozen=True)
class _Request:
    method: str
    path: str
    body: bytes | None = None
    headers: dict[str, str] = field(default_factory=dict)
    timeout: float | None = None
    """Replaces the timeout of the client."""
    repeatable: bool = False
    """Marks a request other than a GET that does no harm if it is executed late or several times."""
    unknown_too: bool = False
    """Makes its `Unavailable` an `OutcomeUnknown` too, which programs for leases and locks catch."""
    patience: float = 1.0
    """The longest silence after which the next member is asked too. A short timeout shortens it."""
    urgent: bool = False
    """Also asks a silent address again, because it may be that of a load balancer."""
    streams: bool = False
    first: _Target | None = None
    """Replaces the member that has served last."""
    doubt: Callable[[_Answer], bool] | None = None
    """Selects responses that count only if no member has a better one."""
    meanwhile: Callable[[], None] | None = None
    """For a request that waits in the node: runs instead of asking the next member, and raises to end the wait."""
    stop: _Signal | None = None

    @property
    def is_write(self) -> bool:
        return self.method != "GET" and not self.repeatable


def _post(path: str, body: object, repeatable: bool = False) -> _Request:
    return _Request("POST", path, json.dumps(body).encode(), _JSON, repeatable=repeatable)
