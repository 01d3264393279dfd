"""The credentials of a client."""

import base64
import json
from collections.abc import Callable

from ._endpoint import _Endpoint


class _Login:
    """The headers that identify the client.

    Basic authentication cannot carry a user name with a colon. For such a user, `request` is the body of a login, and
    the transport replaces `headers` with the token that it gets for it.
    """

    def __init__(
        self, user: str | None, password: str, token: str | Callable[[], str] | None, endpoints: list[_Endpoint]
    ) -> None:
        in_urls = {endpoint.login for endpoint in endpoints if endpoint.login}
        if user is None and token is None and in_urls:
            if len(in_urls) > 1:
                raise ValueError("the endpoints contain different logins; pass one as user and password")
            user, password = in_urls.pop()
        self.current_token: Callable[[], str] | None = None
        self.request: bytes | None = None
        self.headers: dict[str, str] | None = {}
        if user is not None and ":" in user:
            self.request = json.dumps({"user": user, "password": password}).encode()
            self.headers = None
        elif user is not None:
            pair = base64.b64encode(f"{user}:{password}".encode()).decode("ascii")
            self.headers = {"Authorization": f"Basic {pair}"}
        elif callable(token):
            self.current_token = token
        elif token is not None:
            self.headers = _bearer(token)

    def of_function(self, function: Callable[[], str]) -> dict[str, str]:
        """Uses the last token while the function has none, as when its file is being replaced."""
        try:
            token = function()
            if token.strip() or not self.headers:
                self.headers = _bearer(token)
        except Exception:
            if not self.headers:
                raise
        return self.headers


def _bearer(token: str) -> dict[str, str]:
    token = token.lstrip("\ufeff").strip()  # a token is often read from a file
    if not token.isascii() or not token.isprintable():
        raise ValueError("invalid token: expected one line of ASCII characters")
    return {"Authorization": f"Bearer {token}"}
