"""The store as a dict."""

from collections.abc import ItemsView, Iterable, Iterator, MutableMapping, ValuesView
from typing import Any

from ._arguments import Duration, Text, _bytes
from ._client import Client
from ._endpoint import DEFAULT_ENDPOINT
from ._errors import ConditionFailed
from ._model import Entry


class KVStore(MutableMapping[str, str]):
    """A store as a dict of text.

    Each lookup is a linearizable read. Each write of a key is atomic, including `pop`, `popitem` and `setdefault`.
    An iteration has the keys that existed when it started, except those that are not UTF-8. `items` and `values` read
    each value when they reach it, and skip keys that were deleted in the meantime.
    """

    def __init__(
        self, endpoints: str | Iterable[str] | Client = DEFAULT_ENDPOINT, timeout: Duration | None = 30.0
    ) -> None:
        """Uses a client, or creates one with these `endpoints` and this `timeout`."""
        if isinstance(endpoints, Client) and timeout != 30.0:
            raise TypeError("a client has its own endpoints and timeout: pass them to Client")
        self.client = endpoints if isinstance(endpoints, Client) else Client(endpoints, timeout)

    def items(self) -> ItemsView[str, str]:
        return _Items(self)

    def values(self) -> ValuesView[str]:
        return _Values(self)

    def __getitem__(self, key: str) -> str:
        entry = self.client.get(key)
        if entry is None:
            raise KeyError(key)
        return entry.text

    def __setitem__(self, key: str, value: Text) -> None:
        self.client.put(key, value)

    def __delitem__(self, key: str) -> None:
        if not self.client.delete(key):
            raise KeyError(key)

    def __contains__(self, key: object) -> bool:
        return isinstance(key, str) and self.client.get(key) is not None

    def __iter__(self) -> Iterator[str]:
        return (key for key in map(_text_key, self.client.entries(keys_only=True)) if key is not None)

    def __len__(self) -> int:
        return self.client.count()

    def __str__(self) -> str:
        return str(dict(self.items()))

    def __repr__(self) -> str:
        return f"KVStore({self.client.endpoints!r})"

    def pop(self, key: str, *default: Any) -> Any:
        """Deletes a key and returns its value. Without the key, returns `default` or raises KeyError."""
        if len(default) > 1:
            raise TypeError(f"pop accepts a key and one default (got {len(default)} defaults)")
        while True:
            entry = self.client.get(key)
            if entry is None:
                if default:
                    return default[0]
                raise KeyError(key)
            value = entry.text
            try:
                if self.client.delete(key, if_revision=entry.revision):
                    return value
            except ConditionFailed:
                pass  # another client wrote the key: read it again

    def popitem(self) -> tuple[str, str]:
        """Deletes a key and returns it with its value. Raises KeyError if the store is empty."""
        while True:
            key = next(iter(self), None)
            if key is None:
                raise KeyError("the store is empty")
            try:
                return key, self.pop(key)
            except KeyError:
                pass  # another client deleted the key: take the next one

    def clear(self) -> None:
        """Deletes the keys that exist now, one after the other."""
        for key in list(self):
            self.client.delete(key)

    def setdefault(self, key: str, default: Text | None = None) -> str:
        """Returns the value of a key. If the key does not exist, sets it to `default` first."""
        if default is None:
            raise TypeError("setdefault requires a default of type str or bytes")
        while True:
            entry = self.client.get(key)
            if entry is not None:
                return entry.text
            try:
                self.client.put(key, default, if_absent=True)
                return _bytes(default).decode("utf-8")
            except ConditionFailed:
                pass  # another client created the key: read it


class _Items(ItemsView[str, str]):
    _mapping: KVStore

    def __iter__(self) -> Iterator[tuple[str, str]]:
        for key in self._mapping:
            value = self._mapping.get(key)
            if value is not None:
                yield key, value


class _Values(ValuesView[str]):
    _mapping: KVStore

    def __iter__(self) -> Iterator[str]:
        return (value for _, value in self._mapping.items())

    def __contains__(self, value: object) -> bool:
        return any(value == each for each in self)


def _text_key(entry: Entry) -> str | None:
    try:
        return entry.key
    except UnicodeDecodeError:
        return None
