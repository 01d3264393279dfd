"""Remembers which endpoint, and which address of its name, to ask first. Races between threads only affect that."""

from dataclasses import dataclass

from ._deadline import _Deadline
from ._endpoint import _Endpoint
from ._pool import _Pool

# How long a response shows that its member does not hang, in seconds.
_TRUSTED_SECONDS = 1.0


class _Route:
    """An endpoint with its idle connections, and the addresses that its name had last."""

    def __init__(self, endpoint: _Endpoint, pool_size: int) -> None:
        self.endpoint = endpoint
        self.pool = _Pool(pool_size)
        self.addresses: list[str] = []

    def resolve(self) -> list[str]:
        """Looks the name up again. Addresses that it still has keep their order."""
        found = self.endpoint.resolve()
        self.addresses = list(dict.fromkeys([known for known in self.addresses if known in found] + found))
        return self.addresses


@dataclass(frozen=True)
class _Target:
    """One member, unless the address is that of a load balancer."""

    route: _Route
    address: str


class _Routes:
    def __init__(self, endpoints: list[_Endpoint], pool_size: int) -> None:
        self._all = [_Route(endpoint, pool_size) for endpoint in endpoints]
        self._preferred = self._all[0]
        self._trust = _Deadline(0)

    def has_choice(self) -> bool:
        """Whether several members are known. One address of each IP family is one machine."""
        addresses = self._preferred.addresses
        return len(self._all) > 1 or len(addresses) > len({":" in address for address in addresses})

    def has_answered_lately(self, target: _Target) -> bool:
        preferred = target.route is self._preferred and target.route.addresses[:1] == [target.address]
        return preferred and self._trust.left() > 0

    def in_order(self, first: _Target | None = None) -> list[_Route]:
        index = self.position(first.route if first else self._preferred)
        return self._all[index:] + self._all[:index]

    def position(self, route: _Route) -> int:
        return self._all.index(route)

    def prefer(self, target: _Target) -> None:
        self._preferred = target.route
        self._rotate(target, 0)
        self._trust = _Deadline(_TRUSTED_SECONDS)

    def avoid(self, target: _Target) -> None:
        """Moves on from a member, unless another request has done so."""
        if target.route.addresses[:1] == [target.address]:
            self._trust = _Deadline(0)
            self._rotate(target, 1)
            if self._preferred is target.route:
                self._preferred = self.in_order(target)[1 % len(self._all)]

    @staticmethod
    def _rotate(target: _Target, beyond: int) -> None:
        addresses = target.route.addresses
        if target.address in addresses:
            index = addresses.index(target.address) + beyond
            target.route.addresses = addresses[index:] + addresses[:index]
