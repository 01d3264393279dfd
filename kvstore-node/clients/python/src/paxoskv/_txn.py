"""The parts of a transaction, and its result."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from ._arguments import Text, _base64, _lease_id, _limit_of
from ._model import Entry, _entry_of_json

# The fields of `Entry` that a condition can compare, with their names in the API.
_COMPARED = {
    "value": "value_base64",
    "revision": "mod_revision",
    "create_revision": "create_revision",
    "version": "version",
    "lease": "lease",
}
_OPERATORS = {"=": "=", "==": "=", "!=": "!=", "<": "<", ">": ">"}


@dataclass(frozen=True)
class Compare:
    """A condition, such as `Compare("color", "revision", "=", 5)`.

    `field` is "value", "revision", "create_revision", "version" or "lease". `operator` is "=", "!=", "<" or ">". For a
    key that does not exist, the numbers are 0, and no condition on the value holds.
    """

    key: Text
    field: str
    operator: str
    operand: int | Text

    def _json(self) -> dict[str, str]:
        name = _COMPARED.get("revision" if self.field == "mod_revision" else self.field)
        if name is None:
            raise ValueError(f"invalid field {self.field!r}: expected one of {', '.join(_COMPARED)}")
        if self.operator not in _OPERATORS:
            raise ValueError(f"invalid operator {self.operator!r}: expected =, !=, < or >")
        if self.field == "value" and isinstance(self.operand, (str, bytes)):
            operand = _base64(self.operand)
        elif self.field != "value" and isinstance(self.operand, int):
            operand = _lease_id(self.operand) if self.field == "lease" else f"{self.operand:d}"
        else:
            expected = "str or bytes" if self.field == "value" else "int"
            raise TypeError(f"the {self.field} of a key is {expected}, not {type(self.operand).__name__}")
        return {"key_base64": _base64(self.key), "operator": _OPERATORS[self.operator], name: operand}


@dataclass(frozen=True)
class Put:
    """Writes a key in a transaction."""

    key: Text
    value: Text
    lease: int | None = None

    def _json(self) -> dict[str, object]:
        lease = {} if self.lease is None else {"lease": _lease_id(self.lease)}
        return {"put": {"key_base64": _base64(self.key), "value_base64": _base64(self.value), **lease}}


@dataclass(frozen=True)
class _Keys:
    key: Text | None = None
    prefix: Text | None = None
    start: Text | None = None
    end: Text | None = None

    def _selection(self) -> dict[str, str]:
        parts = {"key": self.key, "prefix": self.prefix, "start": self.start, "end": self.end}
        given = {name: key for name, key in parts.items() if key is not None}
        if list(given) not in (["key"], ["prefix"], ["start", "end"]) or not all(given.values()):
            raise ValueError(f"{type(self).__name__} requires a key, a prefix, or start and end, which are not empty")
        return {f"{name}_base64": _base64(key) for name, key in given.items()}


@dataclass(frozen=True)
class Delete(_Keys):
    """Deletes a `key`, the keys with a `prefix`, or those from `start` to before `end` in a transaction."""

    def _json(self) -> dict[str, object]:
        return {"delete": self._selection()}


@dataclass(frozen=True)
class Get(_Keys):
    """Reads a `key`, the keys with a `prefix`, or those from `start` to before `end` in a transaction."""

    limit: int = 1000
    """At most 10,000."""
    keys_only: bool = False

    def _json(self) -> dict[str, object]:
        return {"get": {**self._selection(), "limit": _limit_of(self.limit), "keys_only": bool(self.keys_only)}}


@dataclass(frozen=True)
class OperationResult:
    """The result of one operation. The fields of the other kinds of operations have their defaults."""

    revision: int = 0
    """The revision of a `Put`."""
    deleted: int = 0
    """The number of keys that a `Delete` has deleted."""
    entries: tuple[Entry, ...] = ()
    """The entries that a `Get` has read."""
    more: bool = False
    """Whether the range of a `Get` has more keys than its limit."""


@dataclass(frozen=True)
class TxnResult:
    """The result of a transaction. It is true if all conditions held."""

    succeeded: bool
    revision: int
    results: tuple[OperationResult, ...]
    """One for each operation that ran."""

    def __bool__(self) -> bool:
        return self.succeeded


def _txn_part(name: str, items: Iterable[Compare | Put | Delete | Get], *kinds: type) -> list[Any]:
    expected = f"{name} must be a list of {' or '.join(kind.__name__ for kind in kinds)}"
    if not isinstance(items, Iterable):
        raise TypeError(f"{expected}, not {type(items).__name__}")
    part = []
    for item in items:
        if type(item) not in kinds:
            raise TypeError(f"{expected}, but contains {type(item).__name__}")
        part.append(item._json())
    return part


def _txn_result_of_json(reply: dict[str, Any]) -> TxnResult:
    results = tuple(
        OperationResult(
            revision=int(result.get("mod_revision", 0)),
            deleted=int(result.get("deleted", 0)),
            entries=tuple(_entry_of_json(item) for item in result.get("items", ())),
            more=result.get("more", False),
        )
        for result in reply["results"]
    )
    return TxnResult(reply["succeeded"], int(reply["revision"]), results)
