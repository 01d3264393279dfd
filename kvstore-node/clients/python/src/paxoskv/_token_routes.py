"""The deprecated methods of `Client`. They emit no DeprecationWarning, which would stop programs under `-W error`."""

from ._arguments import Text, _bytes, _quoted
from ._attempt import _MAYBE_APPLIED
from ._errors import OutcomeUnknown, TokenConflict, Unavailable
from ._request import _Request
from ._transport import _Transport


class _TokenRoutes:
    _transport: _Transport

    @property
    def url(self) -> str:
        """Deprecated: use `endpoints`."""
        return self._transport.endpoints[0].url

    def get_bytes(self, key: Text) -> bytes | None:
        """Deprecated: use `get`. Returns the value of a key, or None if it does not exist."""
        answer = self._transport.send(_Request("GET", "/kvstore/" + _quoted(key)))
        return None if answer.status == 404 and answer.body.strip() == b"key not found" else answer.checked().body

    def keys(self) -> list[str]:
        """Deprecated: use `entries`. Returns all keys that are UTF-8."""
        answer = self._transport.send(_Request("GET", "/kvstore_keys"))
        keys = answer.json()
        if not isinstance(keys, list) or not all(isinstance(key, str) for key in keys):
            raise answer.unexpected("is not a list of keys")
        return keys

    def next_token(self) -> int:
        """Deprecated: use `put` with `if_revision`. Returns the token for the next `set`."""
        answer = self._transport.send(_Request("GET", "/kvstore_next")).checked()
        try:
            return int(answer.body)
        except ValueError as error:
            raise answer.unexpected("is no token") from error

    def set(self, key: Text, value: Text, token: int) -> None:
        """Deprecated: use `put`. Writes a key, or deletes it if the value is empty. Raises `TokenConflict`."""
        try:
            answer = self._transport.send(_Request("PUT", f"/kvstore/{_quoted(key)}?token={token:d}", _bytes(value)))
        except OutcomeUnknown as error:
            if error.status == 503:  # on these routes, it means that nothing was done
                raise Unavailable(str(error).removesuffix(_MAYBE_APPLIED), error.status) from error
            raise
        if answer.status == 409:
            raise TokenConflict(answer.reason, answer.status)
        answer.checked()
