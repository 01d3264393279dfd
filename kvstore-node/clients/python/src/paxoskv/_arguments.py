"""Checks arguments, and converts them to their form in requests."""

import base64
import math
import re
import urllib.parse
from datetime import datetime, timedelta
from decimal import Decimal

Text = str | bytes
Duration = float | str | timedelta
Point = int | str | datetime | timedelta

_UNITS = {"ms": Decimal("0.001"), "s": Decimal(1), "m": Decimal(60), "h": Decimal(3600), "d": Decimal(86400)}
_NUMBER = r"[0-9]+(?:\.[0-9]+)?"
_DURATION_PART = rf"({_NUMBER}) *(ms|[smhd]) *"


def _seconds(name: str, duration: Duration) -> float:
    """Converts a duration. A number without a unit means seconds."""
    if isinstance(duration, timedelta):
        return duration.total_seconds()
    if isinstance(duration, str):
        text = duration.strip().lower()
        if re.fullmatch(_NUMBER, text):
            return float(text)
        if re.fullmatch(f"(?:{_DURATION_PART})+", text):
            return float(sum(Decimal(number) * _UNITS[unit] for number, unit in re.findall(_DURATION_PART, text)))
    elif not isinstance(duration, bool) and hasattr(duration, "__float__") and not math.isnan(duration):
        return float(duration)
    raise ValueError(f"invalid {name} {duration!r}: expected seconds, a timedelta, or a text such as '1m30s'")


def _timeout_of(duration: Duration | None) -> float | None:
    """Converts the timeout of a request. None means no limit."""
    seconds = math.inf if duration is None else _seconds("timeout", duration)
    if seconds <= 0:
        raise ValueError(f"invalid timeout {duration!r}: must be more than 0")
    return None if seconds == math.inf else seconds


def _ttl_of(duration: Duration) -> int:
    seconds = _seconds("ttl", duration)
    if not seconds.is_integer():
        raise ValueError(f"invalid ttl {duration!r}: expected whole seconds")
    return int(seconds)


def _point_of(point: Point | None) -> str | None:
    """Converts a point in time. A datetime without a time zone is local time, and so is a text such as '10:42'."""
    if isinstance(point, str):
        local = re.fullmatch(r"([0-9]{4}-[0-9-]{5})?[T ]?([0-9]{1,2})((?::[0-9]{2}){1,2})", point.strip())
        if local is None:
            return point
        day = local[1] or datetime.now().astimezone().date().isoformat()
        point = datetime.fromisoformat(f"{day}T{int(local[2]):02d}{local[3]}")
        if point.timestamp() != point.replace(fold=1).timestamp():
            raise ValueError(f"the local clocks skip or repeat {point}: give the time with an offset, such as +01:00")
    if isinstance(point, datetime):
        return point.astimezone().isoformat()
    if isinstance(point, timedelta):
        return f"-{abs(point) // timedelta(milliseconds=1)}ms"
    if isinstance(point, bool) or not (point is None or isinstance(point, int)):
        raise TypeError(f"expected a revision, a datetime, a timedelta or a text, not {type(point).__name__}")
    return None if point is None else str(point)


def _limit_of(limit: int | None) -> int | None:
    if limit is not None and (isinstance(limit, bool) or not isinstance(limit, int) or limit < 1):
        raise ValueError(f"invalid limit {limit!r}: expected an integer of 1 or more, or None")
    return limit


def _revisions_of(undo: int | tuple[int, int] | None) -> str | None:
    """Converts one revision, or the first and the last of a range."""
    match undo:
        case None:
            return None
        case int() if undo >= 2:
            return str(undo)
        case (int(first), int(last)) if 2 <= first <= last and not isinstance(undo, range):
            return str(first) if first == last else f"{first}..{last}"
    raise ValueError(f"invalid undo {undo!r}: expected a revision of 2 or more, or a range of them as (first, last)")


def _author_of(author: str | None) -> str | None:
    if author is not None and (not isinstance(author, str) or not author):
        raise ValueError(f"invalid author {author!r}: expected the name of a user")
    return author


def _key_or_prefix(key: Text | None, prefix: Text | None) -> dict[str, bytes]:
    if prefix is not None and key is not None:
        raise ValueError("prefix and key exclude each other")
    return {name: _bytes(text) for name, text in (("prefix", prefix), ("key", key)) if text is not None}


def _bytes(text: Text) -> bytes:
    if isinstance(text, str):
        return text.encode("utf-8")
    if isinstance(text, bytes):
        return text
    raise TypeError(f"expected str or bytes, not {type(text).__name__}")


def _base64(text: Text) -> str:
    return base64.urlsafe_b64encode(_bytes(text)).decode("ascii")


def _quoted(text: Text) -> str:
    return urllib.parse.quote(_bytes(text), safe="")


def _lease_id(lease: int) -> str:
    if isinstance(lease, str):
        raise TypeError(f"a lease is an int; convert a hexadecimal id with int({lease!r}, 16)")
    return f"{lease:016x}"


def _range(prefix: Text, start: Text, end: Text) -> dict[str, bytes]:
    given = {"prefix": _bytes(prefix), "start": _bytes(start), "end": _bytes(end)}
    return {name: key for name, key in given.items() if key}


def _query(**options: object) -> str:
    given = {
        name: "true" if value is True else value
        for name, value in options.items()
        if value is not None and value is not False
    }
    return "?" + urllib.parse.urlencode(given, quote_via=urllib.parse.quote) if given else ""


def _if_match(revision: int | None) -> dict[str, str]:
    return {} if revision is None else {"If-Match": f'"{revision:d}"'}
