"""What the owner of a renewed lease or a lock can do."""

import math
from collections.abc import Callable

from ._arguments import Duration, _seconds
from ._blocks import _AsyncExit
from ._errors import LeaseLost
from ._keeper import _Keeper


class _Held:
    def __init__(self, keeper: _Keeper) -> None:
        self._keeper = keeper
        self._told = False
        """Whether the program has learned of a loss, or has asked to be told."""

    def is_held(self) -> bool:
        """Whether it cannot have expired yet, and no other loss is known. Once this is false, it stays false."""
        if self._keeper.is_held():
            return True
        self._told = True
        return False

    def _require(self) -> None:
        if not self.is_held():
            self._keeper.require()

    @property
    def loss(self) -> LeaseLost | None:
        """Why it was lost. None while it is held, and after its owner has released it."""
        return None if self.is_held() else self._keeper.loss

    def wait_for_loss(self, timeout: Duration | None = None) -> bool:
        """Waits until it is lost or released. Returns False if it is still held after the timeout."""
        self._keeper.wait(math.inf if timeout is None else _seconds("timeout", timeout))
        return not self.is_held()

    def on_loss(self, action: Callable[[], object]) -> None:
        """Runs an action in another thread if it is lost, or has been. A release by its owner is no loss."""
        self._keeper.on_loss(action)
        self._told = True


class RenewedLease(_Held, _AsyncExit):
    """A lease that a thread renews until it is closed or lost. `Client.lease` creates it."""

    @property
    def id(self) -> int:
        return self._keeper.lease

    def close(self) -> None:
        """Revokes the lease, which deletes its keys. If that fails for 5 seconds, the lease ends after its TTL."""
        self._keeper.release()

    def __enter__(self) -> RenewedLease:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()
